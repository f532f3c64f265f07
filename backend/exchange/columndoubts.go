package exchange

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/ticket"
)

// QuestionColumns is the question which fields the doubtful columns of a table hold. Its default, ColumnsUnconfirmed, keeps the detected
// mapping, so that an unattended import is not stopped.
const QuestionColumns = "columns"

// The answers to QuestionColumns.
const (
	ColumnsUnconfirmed = "unconfirmed"
	columnsConfirmed   = "confirmed" // The mapping is right.
	columnsSuggested   = "suggested" // The unrecognised columns get their likely fields too.
)

// The reasons for which a column is in doubt.
const (
	DoubtGuessed      = "guessed"      // Its field rests on its values or on a similar heading.
	DoubtAmbiguous    = "ambiguous"    // Its heading means different things in different lists.
	DoubtValues       = "values"       // Its values are unusual for its field.
	DoubtCompeting    = "competing"    // Another column has the same field, which takes only one value.
	DoubtUnrecognised = "unrecognised" // It has no field of its own.
)

// ColumnDoubt says why the user should confirm a column. The zero value means that there is no doubt.
type ColumnDoubt struct {
	Reason string
	Likely string // the field that an unrecognised column may hold, or ""
}

// askAboutColumns notes the doubts about a mapping that nobody has confirmed, and asks one question about all of them. An answer is used
// up, so that it never applies to the mapping of another record type.
func (t *Table) askAboutColumns() {
	answer := t.Mapping.Columns
	t.Mapping.Columns = ""
	if !t.Mapping.Unconfirmed {
		return
	}
	t.preferOwnNames()
	doubts := t.findDoubts()
	isAnswered := answer == columnsSuggested || answer == columnsConfirmed
	for i, doubt := range doubts {
		if doubt.Likely != "" && (answer == columnsSuggested || t.options.Proposes && !isAnswered) {
			t.Mapping.Fields[t.Headings[i]] = doubt.Likely
		}
	}
	hasDoubts := slices.ContainsFunc(doubts, func(doubt ColumnDoubt) bool { return doubt.Reason != "" })
	if t.Mapping.Unconfirmed = !isAnswered && (hasDoubts || t.hasProposal); t.Mapping.Unconfirmed {
		t.Doubts = doubts
		t.askToConfirm()
	}
}

func (t *Table) askToConfirm() {
	t.Mapping.Unconfirmed = true
	t.addQuestion(QuestionColumns, ColumnsUnconfirmed, QuestionChoice{Key: columnsSuggested}, QuestionChoice{Key: columnsConfirmed})
}

// preferOwnNames takes a proposed field from a column if a complete one has the field's own name.
func (t *Table) preferOwnNames() {
	hasOwnName := func(heading string) bool {
		field, _ := t.kind.Field(t.FieldOf(heading))
		return t.options.Proposes && t.isFreeForm(t.kind) && vocabulary.Joined(heading) == vocabulary.Joined(field.Label) &&
			len(t.sample.columns[slices.Index(t.Headings, heading)]) == len(t.sample.ahead)
	}
	for i, heading := range t.Headings {
		if t.chosenField(heading) == "" && slices.ContainsFunc(t.competitors(i), hasOwnName) && !hasOwnName(heading) {
			t.withdrawColumn(i)
		}
	}
}

// findDoubts returns the doubt about each column. The headings of known tools and directories are trusted, apart from ServiceNow's custom
// ones. A proposal also offers the further columns that somebody has added to a list in GLPI.
func (t *Table) findDoubts() []ColumnDoubt {
	isUnknown := t.isFreeForm(t.kind) && !vocabulary.IsDirectoryExport(t.Headings)
	doubts := make([]ColumnDoubt, len(t.Headings))
	var unrecognised []int
	staffID := -1
	for i, heading := range t.Headings {
		_, isChosen := t.options.Corrected[heading]
		switch field := t.FieldOf(heading); {
		case isChosen || len(t.sample.columns[i]) == 0 || t.secret[i] || heading == "" || t.decidesReaders(i):
		case field != "" && field != trait.FieldOtherDetails:
			if reason := t.doubtAboutField(i, field); isUnknown || reason == DoubtValues && t.isFreeForm(t.kind) {
				doubts[i].Reason = reason
			}
		case (isUnknown || t.Tool == vocabulary.ServiceNow && t.isCustomColumn(heading)) && t.mayHoldField(i):
			unrecognised = append(unrecognised, i)
		case isUnknown && t.mayHoldEmployeeNumbers(i):
			doubts[i].Reason, staffID = DoubtUnrecognised, i
		case t.options.Proposes && t.mayHoldJobTitles(i):
			doubts[i].Reason = DoubtUnrecognised
		case t.Tool == vocabulary.GLPI && t.options.Proposes && t.mayHoldField(i) && !vocabulary.IsProgress(heading):
			if t.kind.Name == asset.Asset {
				unrecognised = append(unrecognised, i)
			} else { // The columns for a ticket's fields are all known.
				doubts[i] = ColumnDoubt{DoubtUnrecognised, t.fallbackField(i)}
			}
		}
	}
	likely := t.likelyFields(unrecognised)
	for _, i := range unrecognised {
		doubts[i] = ColumnDoubt{DoubtUnrecognised, cmp.Or(likely[i], t.fallbackField(i))}
	}
	if staffID >= 0 && !slices.Contains(slices.Collect(maps.Values(likely)), identity.FieldEmployeeNumber) && !t.contradictsStaff(staffID) {
		doubts[staffID].Likely = identity.FieldEmployeeNumber
	}
	if i := t.lastResortTitle(likely, unrecognised); i >= 0 {
		doubts[i] = ColumnDoubt{DoubtUnrecognised, t.kind.Title}
	}
	if vocabulary.IsServiceNowList(t.Headings) {
		t.trustStandardColumns(doubts)
	}
	return doubts
}

// trustStandardColumns clears the doubts about ServiceNow's own columns, unless their values or another column cause them, or an answer
// would change their field.
func (t *Table) trustStandardColumns(doubts []ColumnDoubt) {
	for i, doubt := range doubts {
		if doubt.Reason != DoubtValues && doubt.Reason != DoubtCompeting && doubt.Likely == "" && t.FieldOf(t.Headings[i]) != "" &&
			!strings.Contains("."+t.Headings[i], ".u_") {
			doubts[i] = ColumnDoubt{}
		}
	}
}

// isCustomColumn reports whether a heading in a list from ServiceNow has its prefix for custom columns. In a proposal, so does one that
// ends in the name of a priority or category that no other column supplies.
func (t *Table) isCustomColumn(heading string) bool {
	isMissing := func(field string) bool {
		return strings.HasSuffix(vocabulary.Joined(heading), field) && t.hasField(field) &&
			!kindFit{fields: t.Mapping.Fields}.mapsAnyOf(field)
	}
	return strings.HasPrefix(heading, "u_") || t.options.Proposes && (isMissing(trait.FieldPriority) || isMissing(ticket.FieldCategory))
}

// doubtAboutField returns why the field of a mapped column is in doubt, or "".
func (t *Table) doubtAboutField(column int, name string) string {
	field, _ := t.kind.Field(name)
	heading := t.Headings[column]
	switch {
	case t.hasUnusualValues(column, field):
		return DoubtValues
	case len(t.competitors(column)) > 0:
		return DoubtCompeting
	case vocabulary.IsAmbiguous(t.kind.Name, heading),
		name == asset.FieldUser && column+1 < len(t.secret) && t.secret[column+1]: // Before a password, it may be the device's login.
		return DoubtAmbiguous
	case t.Mapping.Headings == HeadingsAbsent: // The headings were made up from the values.
	case t.isNamedAfter(column, name) || vocabulary.PartOf(t.Tool, heading).IsOfName() || slices.Contains(selfEvidentFields, name):
		return ""
	}
	return DoubtGuessed
}

// competitors returns the other headings that have values, and compete with a column.
func (t *Table) competitors(column int) (headings []string) {
	if !t.takesOneValue(t.FieldOf(t.Headings[column])) {
		return nil
	}
	for i, other := range t.Headings {
		if len(t.sample.columns[i]) > 0 && t.compete(column, i) {
			headings = append(headings, other)
		}
	}
	return headings
}

// compete reports whether two columns supply the same single value. The parts of a person, of a place and of a moment complement each
// other.
func (t *Table) compete(a, b int) bool {
	name := t.FieldOf(t.Headings[a])
	if t.Headings[a] == t.Headings[b] || t.FieldOf(t.Headings[b]) != name || !t.takesOneValue(name) {
		return false
	}
	field, _ := t.kind.Field(name)
	part := t.partOf(a)
	return (!t.holdsPerson(field) || part == t.partOf(b) && part != vocabulary.SurnamePrefix) &&
		(!t.isTimeField(name) || t.holdsTimesOfDay(a) == t.holdsTimesOfDay(b)) &&
		(!t.isPlace(field) || areOnePart(name, t.Headings[a], t.Headings[b]))
}

// takesOneValue reports whether a target is a field that does not collect the values of all its columns.
func (t *Table) takesOneValue(name string) bool {
	field, _ := t.kind.Field(name)
	return name != "" && name != trait.FieldOtherDetails && field.Rule != record.RuleSet && field.Rule != record.RuleList &&
		!t.isArticleText(name)
}

// selfEvidentFields are guessed only from values of a fixed format, or from the attribute names of directories and inventories.
var selfEvidentFields = []string{
	identity.FieldEmail, identity.FieldLogin, identity.FieldPhone, identity.FieldMobilePhone, identity.FieldActive,
	"own_ip_address", "own_mac_address", "own_operating_system", "own_disk", "own_disk_encrypted", fieldMemory,
}

// isNamedAfter reports whether a column's heading is a known name of a field, apart from words that only qualify it.
func (t *Table) isNamedAfter(column int, field string) bool {
	heading := t.Headings[column]
	forms := append(vocabulary.Shortenings(t.kind.Name, t.sample.wordings[0][column]), heading)
	return slices.ContainsFunc(forms, func(form string) bool {
		named := fieldForHeading(t.kind, form, t.Tool)
		return named == field || field == identity.FieldJobTitle && vocabulary.Normalise(form) == "title" ||
			named == vocabulary.CallerAddress && field == trait.FieldCaller
	})
}

// hasUnusualValues reports whether a column's values are unlike those of its field, although they do not rule it out.
func (t *Table) hasUnusualValues(column int, field record.Definition) bool {
	values := t.sample.columns[column].Distinct()
	isGiven := func(heading string) bool {
		return t.FieldOf(heading) == field.Name && vocabulary.PartOf(t.Tool, heading) == vocabulary.Given
	}
	isWhole := vocabulary.PartOf(t.Tool, t.Headings[column]) == vocabulary.Whole && !slices.ContainsFunc(t.Headings, isGiven)
	switch {
	case field.Type == record.TypeRef && field.Target == identity.Person, t.kind.Name == identity.Person && field.Name == t.kind.Title:
		isPerson := func(value string) bool {
			return t.looksLikePerson(value) || t.kind.Name == identity.Person && t.isOwnLogin(value)
		}
		return isWhole && 5*values.Count(isPerson) < 4*len(values)
	case field.Name == t.kind.Title && isKnownByName(t.kind) && 2*len(values) <= len(t.sample.columns[column]):
		// Rows with the same name would become one record, which is right for the seats of a licence.
		return len(t.sample.ahead) > fewRows && t.kind.Name != licence.Licence
	case field.Name == t.kind.Title && !isKnownByName(t.kind) && t.kind.Name != asset.Asset &&
		(values.Most(shape.IsCode) || 2*len(t.sample.columns[column]) < len(t.sample.ahead)):
		return true
	case field.Name == t.kind.Title, field.Name == asset.FieldLocation, field.Target == identity.Team:
		return values.Many(shape.MentionsGivenName) && values.Most(shape.IsFullName) || !values.Most(shape.IsWords)
	case field.Name == asset.FieldSerial, field.Name == asset.FieldTag:
		return !values.Most(shape.HasDigit) || 4*len(values) < 3*len(t.sample.columns[column])
	case field.Type == record.TypeChoice && !AcceptsUnknownWords(field.Name):
		return !values.Many(t.isChoiceOf(t.kind, field.Name))
	}
	return false
}

// looksLikePerson reports whether a cell is written like the name, address or login of somebody, or says that there is nobody.
func (t *Table) looksLikePerson(cell string) bool {
	first := splitPeople(cell, t.isKnownPerson)
	if len(first) == 0 || vocabulary.IsNobody(cell) || t.isKnownPerson(first[0]) {
		return true
	}
	name := parsePerson(first[0]).name
	return shape.IsPersonsName(name) || strings.Contains(cell, "@") || shape.IsDottedLogin(first[0])
}

// isOwnLogin reports whether a value is the login of one of the first rows, by which a list of people names their managers.
func (t *Table) isOwnLogin(value string) bool {
	return slices.Contains(t.valuesOf(kindFit{fields: t.Mapping.Fields}, identity.FieldLogin), value) &&
		!slices.Contains(t.valuesOf(kindFit{fields: t.Mapping.Fields}, identity.FieldTitle), value)
}
