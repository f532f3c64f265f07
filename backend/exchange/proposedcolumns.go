package exchange

import (
	"regexp"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/ticket"
)

// affectedItemHeading matches the joined headings under which ServiceNow names the asset that a record is about.
var affectedItemHeading = regexp.MustCompile(`^(affected)?(configurationitem|cmdbci|ci)s?$`)

const fieldWorkLocation = "work_location"

// proposeColumns preselects fields that the user will see, but that an unattended import must not assume.
func (t *Table) proposeColumns() {
	if !t.options.Proposes || !t.isDetected {
		return
	}
	chosen := kindFit{fields: t.options.Corrected}
	for i, heading := range t.Headings {
		if _, isChosen := t.options.Corrected[heading]; !isChosen {
			if field := t.proposedField(i); field != "" && !(t.takesOneValue(field) && chosen.mapsAnyOf(field)) {
				t.Mapping.Fields[heading] = field
			}
		}
	}
}

// proposedField returns a better field for a column than the detected one, or "".
func (t *Table) proposedField(column int) string {
	heading, values := t.Headings[column], t.sample.columns[column]
	field, isPerson := t.Mapping.Fields[heading], t.kind.Name == identity.Person
	isFree := func(fields ...string) bool { return len(t.valuesOf(kindFit{fields: t.Mapping.Fields}, fields...)) == 0 }
	isJournal := func(cell string) bool { return parseComments(cell)[0].journal != "" }
	isSite := func(name string) bool { return len(t.options.Directory.Match(identity.Site, name)) > 0 }
	switch {
	case (field == "" || field == trait.FieldDescription) && values.Most(isJournal) && t.hasField(trait.FieldNotes) &&
		isFree(commentFields...): // A further journal usually repeats the others.
		return trait.FieldNotes
	case field == "" && affectedItemHeading.MatchString(vocabulary.Joined(heading)) && !values.Most(shape.IsGUID) &&
		canImportField(t.kind, trait.FieldOtherDetails): // A search for the asset then finds the record.
		return trait.FieldOtherDetails
	case field == "" && vocabulary.IsDue(heading) && values.Most(shape.IsDate) && (t.Tool == vocabulary.Jira || t.isFreeForm(t.kind)) &&
		canImportField(t.kind, trait.FieldOtherDetails): // A person has set it, whereas other tools compute it from their SLAs.
		return trait.FieldOtherDetails
	case slices.Contains(looseTargets, field) && ticket.IsTicket(t.kind.Name) && t.isFreeForm(t.kind) && isFree(vocabulary.TicketKind) &&
		listsTicketTypes(values, field != ticket.FieldCategory):
		return vocabulary.TicketKind
	case field == trait.FieldPriority && vocabulary.Joined(heading) == "severity" && slices.ContainsFunc(t.Headings, t.givesEveryPriority):
		return trait.FieldOtherDetails
	case isPerson && field == identity.FieldSite && t.isFreeForm(t.kind) && !slices.ContainsFunc(values, isSite),
		isPerson && field == "" && (heading == "l" || vocabulary.Joined(heading) == "city") && vocabulary.IsDirectoryExport(t.Headings) &&
			isFree(fieldWorkLocation):
		return fieldWorkLocation
	}
	return ""
}

// looseTargets are those that a column of ticket types gets by a heading such as "Label" or "Class".
var looseTargets = []string{"", trait.FieldOtherDetails, trait.FieldTags, ticket.FieldCategory}

// listsTicketTypes reports whether the values of a column name several types of ticket. allowsOthers tolerates a minority of other words.
func listsTicketTypes(values shape.Column, allowsOthers bool) bool {
	if !slices.ContainsFunc(values[:min(len(values), fewRows)], func(word string) bool { return vocabulary.KindNamedBy(word) != "" }) {
		return false // This spares a wide table from looking up all its values.
	}
	kinds := map[string]bool{}
	named := values.Count(func(word string) bool {
		kind := vocabulary.KindNamedBy(word)
		if kind != "" {
			kinds[kind] = true
		}
		return kind != ""
	})
	return len(kinds) > 1 && (named == len(values) || allowsOthers && 2*named > len(values))
}

// givesEveryPriority reports whether a column is called "Priority", and has a value in each of the first rows.
func (t *Table) givesEveryPriority(heading string) bool {
	return vocabulary.Joined(heading) == trait.FieldPriority && t.Mapping.Fields[heading] == trait.FieldPriority &&
		len(t.sample.columns[slices.Index(t.Headings, heading)]) == len(t.sample.ahead)
}
