package exchange

import (
	"cmp"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
)

// commaNames is what a table shows about cells such as "Rocha de Souza, Ana Maria" and "Ana Lima, Ben Low" in a field for one person.
type commaNames struct {
	surnameFirst bool   // another cell can only be "Surname, Name"
	pair         string // the first cell with a common first name at the start of each half
	unclear      string // the first cell that its own words do not decide
	unclearField string
}

// halvesOf returns the parts of a cell that has one comma, and no address or other separator. It leaves out a closing remark in brackets.
func halvesOf(cell string) (before, after string, found bool) {
	cell = withoutRemark(cell)
	before, after, found = strings.Cut(cell, ",")
	before, after = strings.TrimSpace(before), strings.TrimSpace(after)
	return before, after, found && before != "" && after != "" && !strings.Contains(after, ",") &&
		!strings.ContainsAny(cell, "@;\n(/&") && !isNameSuffix(before, after)
}

// withoutRemark cuts a closing remark such as " (Contractor)" from a name, unless that may hold further people.
func withoutRemark(name string) string {
	if at := strings.Index(name, " ("); at > 0 && strings.HasSuffix(name, ")") && !strings.ContainsAny(name[at:], ",;\n") {
		return name[:at]
	}
	return name
}

func beginsWithFirstName(name string) bool {
	first, _, _ := strings.Cut(name, " ")
	return shape.MentionsGivenName(first)
}

func (c *commaNames) collect(field record.Definition, cell string) {
	before, after, found := halvesOf(cell)
	switch {
	case !found || field.Rule == record.RuleSet:
	case !strings.Contains(before, " ") || !strings.Contains(after, " "):
		c.surnameFirst = c.surnameFirst || cell != strings.ToLower(cell) // Logins are listed like that too.
	case beginsWithFirstName(before) && beginsWithFirstName(after):
		c.pair = cmp.Or(c.pair, cell)
	case c.unclear == "":
		c.unclear, c.unclearField = cell, field.Name
	}
}

// countAroundComma returns whether a cell with several words on each side of its comma names 1 or 2 people, and 0 for any other cell.
// Without evidence it is one requester, because those are seldom several, and otherwise two people.
func (t *Table) countAroundComma(field, cell string) int {
	before, after, found := halvesOf(cell)
	switch {
	case !found || !strings.Contains(before, " ") || !strings.Contains(after, " "):
		return 0
	case t.isKnownPerson(after + " " + before):
		return 1
	case t.isKnownPerson(before) || t.isKnownPerson(after):
		return 2
	case t.commaNames.surnameFirst:
		return 1
	case beginsWithFirstName(before) && beginsWithFirstName(after) || field != trait.FieldCaller:
		return 2
	}
	return 1
}

// peopleIn splits a cell for a field into its people.
func (t *Table) peopleIn(field record.Definition, cell string) []string {
	if field.Rule != record.RuleSet && t.countAroundComma(field.Name, cell) == 1 {
		return []string{cell}
	}
	if field.Rule == record.RuleSet && !strings.Contains(cell, " | ") { // With spaces, a bar may precede somebody's company.
		cell = strings.ReplaceAll(cell, "|", ";")
	}
	return splitPeople(cell, t.isKnownPerson)
}

// describeCommaNames says how the names are read that the table leaves in doubt. It needs the survey.
func (t *Table) describeCommaNames() []i18n.Text {
	c := t.commaNames
	if c.surnameFirst {
		c.unclear = c.pair
	}
	if c.unclear == "" {
		return nil
	}
	if t.countAroundComma(c.unclearField, c.unclear) == 1 {
		return []i18n.Text{i18n.T(
			"exchange.assumedOneName", "“{{.value}}” is read as one person. Separate several people with semicolons.", "value", c.unclear,
		)}
	}
	return []i18n.Text{i18n.T(
		"exchange.assumedTwoNames", "“{{.value}}” is read as two people. If it is one, write the name without the comma.",
		"value", c.unclear,
	)}
}
