package exchange

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
)

// SuggestTable maps the columns whose whole headings are a field's name, its label or a known synonym, and picks the key column.
func SuggestTable(header []string, kind *record.Kind) TableMapping {
	mapping := TableMapping{Kind: kind.Name, Fields: map[string]string{}}
	for _, column := range header {
		if name := fieldForHeading(kind, column); name != vocabulary.Number && canImportField(kind, name) &&
			!strings.HasPrefix(column, "__") { // ServiceNow's "__status" is about the export.
			mapping.Fields[column] = name
		}
	}
	maps.Copy(mapping.Fields, contextualFields(header, kind, mapping.Fields))
	maps.DeleteFunc(mapping.Fields, func(_, field string) bool { return field == "" })
	mapping.mapProblemColumn(kind)
	mapping.Key = suggestKeyColumn(header, kind)
	if fieldByNameOrLabel(kind, mapping.Key) == "" { // the key column may also be a field, such as an asset's tag
		delete(mapping.Fields, mapping.Key)
	}
	return mapping
}

// fieldForHeading returns the field that a heading names, or "". It tries the kind's own field names and labels, their released and
// translated labels, and then the synonyms.
func fieldForHeading(kind *record.Kind, column string) string {
	if name := cmp.Or(fieldByNameOrLabel(kind, column), fieldByOtherLabel(kind, column)); name != "" {
		return name
	}
	for _, name := range vocabulary.Headings(kind.Name, column) {
		if name == vocabulary.Number || canImportField(kind, name) {
			return name
		}
		if name == trait.FieldStatus && kind.Name == catalog.Service {
			return catalog.FieldStage
		}
	}
	if _, is := vocabulary.LinkOf(column); is && canImportField(kind, record.FieldLinks) {
		return record.FieldLinks
	}
	return ""
}

// suggestKeyColumn returns the column that identifies a row, preferring numbers that people quote to internal ids.
func suggestKeyColumn(header []string, kind *record.Kind) string {
	for _, wanted := range []string{"issuekey", "number", "ticketnumber", "ticketid", "assettag", "key", "id", "#"} {
		for _, column := range header {
			if vocabulary.Joined(column) == wanted {
				return column
			}
		}
	}
	for _, column := range header {
		if slices.Contains(vocabulary.Headings(kind.Name, column), vocabulary.Number) && fieldByNameOrLabel(kind, column) == "" {
			return column
		}
	}
	return ""
}

// mapProblemColumn maps a column "Problem" to links if another column holds the title. On its own, such a column is the title.
func (m *TableMapping) mapProblemColumn(kind *record.Kind) {
	isTitled := func(column, field string) bool {
		_, links := vocabulary.LinkOf(column)
		return field == kind.Title && !links
	}
	titled := false
	for column, field := range m.Fields {
		titled = titled || isTitled(column, field)
	}
	for column, field := range m.Fields {
		if titled && field == kind.Title && !isTitled(column, field) && canImportField(kind, record.FieldLinks) {
			m.Fields[column] = record.FieldLinks
		}
	}
}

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
		if vocabulary.IsRegion(header, i) || heading == "Parent" && slices.Contains(header, "Parent key") { // Jira has its id there.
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
