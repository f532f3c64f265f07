package exchange

import (
	"maps"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
)

// contextualFields returns corrections to fields, which maps each heading to the field that it names on its own. They cover the columns
// whose meaning depends on the other headings. An empty field means that the column is not imported.
func contextualFields(header []string, kind *record.Kind, fields map[string]string) map[string]string {
	found := map[string]string{}
	switch kind.Name {
	case asset.Asset:
		found = vocabulary.SnipeITFields(header)
	case identity.Person:
		found = personNameFields(header, fields)
	}
	for i, heading := range header {
		isInternalID := heading == "Parent" && slices.Contains(header, "Parent key") // as in Jira's exports
		if vocabulary.IsRegion(header, i) || isInternalID {
			found[heading] = ""
		}
	}
	if canImportField(kind, trait.FieldDescription) && !slices.Contains(slices.Collect(maps.Values(fields)), trait.FieldDescription) {
		if at := slices.IndexFunc(header, func(heading string) bool {
			return fields[heading] == "" && vocabulary.IsBody(heading)
		}); at >= 0 {
			found[header[at]] = trait.FieldDescription
		}
	}
	return found
}

// personNameFields returns corrections to fields, which maps the headings of a table of people to fields. First and last name columns
// supply the name if no column has all of it. Beside a name column, "Title" is the job title, unless another column holds that.
func personNameFields(header []string, fields map[string]string) map[string]string {
	found := map[string]string{}
	isTitle := func(heading string) bool { return vocabulary.Normalise(heading) == "title" }
	hasWhole := slices.ContainsFunc(header, func(heading string) bool {
		return fields[heading] == identity.FieldTitle && !isTitle(heading)
	})
	hasGivenName := slices.ContainsFunc(header, func(heading string) bool { return vocabulary.Normalise(heading) == "givenname" })
	isPart := func(heading string) bool {
		return vocabulary.IsNamePart(heading) || hasGivenName && vocabulary.Normalise(heading) == "sn"
	}
	parts := len(slices.DeleteFunc(slices.Clone(header), func(heading string) bool {
		return !isPart(heading) || !vocabulary.PartOf("", heading).IsOfName()
	}))
	for _, heading := range header {
		switch {
		case isTitle(heading) && (hasWhole || parts > 0):
			found[heading] = identity.FieldJobTitle
			if slices.ContainsFunc(header, func(other string) bool { return other != heading && fields[other] == identity.FieldJobTitle }) {
				found[heading] = ""
			}
		case isPart(heading) && (!hasWhole || parts == 1):
			found[heading] = identity.FieldTitle
		}
	}
	return found
}

// upgradeMapping updates a mapping that was saved by a release which did not ask for the kind and assumed that any table with names
// lists people. If the headings do not confirm that guess, only the user's answers are kept. Otherwise it corrects the columns whose
// meaning depends on other headings and maps a supply's quantity; the user's other choices stay.
func (t *Table) upgradeMapping() {
	kind, known := t.kinds.Kind(t.Mapping.Kind)
	if !known || t.Mapping.Fields == nil {
		return
	}
	guessed := t.options.SavedMapping && kind.Name == identity.Person
	byHeadings := func(kind *record.Kind) TableMapping { return SuggestTable(t.Headings, kind) }
	if guessed && !slices.Equal(suggestKinds(t.Headings, rankKinds(t.kinds, byHeadings)), []string{identity.Person}) {
		t.Mapping = TableMapping{Answers: t.Mapping.Answers}
		return
	}
	fields := map[string]string{}
	maps.Copy(fields, t.Mapping.Fields)
	maps.Copy(fields, contextualFields(t.Headings, kind, fields))
	for column, field := range SuggestTable(t.Headings, kind).Fields {
		if kind.Name == supply.Supply && field == supply.FieldQuantity && fields[column] == "" {
			fields[column] = field
		}
	}
	t.Mapping.Fields = fields
	t.Mapping.applyCorrections(t.options.Corrected, func(string) bool { return false })
}
