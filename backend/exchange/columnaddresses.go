package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/contract/licence"
)

// matchAddresses gives each column of email addresses to the people whose names they contain, because a heading such as "E-mail" does
// not say whose they are.
func (g *columnGuess) matchAddresses() {
	t := g.table
	for i, heading := range t.Headings {
		field := g.Fields[heading]
		isOpen := field == "" && slices.Contains(g.open, i)
		if !isOpen && field != vocabulary.CallerAddress || vocabulary.PartOf("", heading) != vocabulary.Address ||
			!t.sample.columns[i].Most(shape.IsEmail) {
			continue
		}
		owner := g.ownerOfAddresses(i)
		switch of := g.Fields[owner]; {
		case owner == "":
		case of == trait.FieldCaller:
			g.offer(i, vocabulary.CallerAddress)
		case isOpen || len(g.headingsOf(of)) == 1:
			g.Fields[heading] = of
		default: // Of several columns that seem to name the assignee, the one with the requester's addresses names the requester.
			for _, other := range g.headingsOf(trait.FieldCaller) {
				delete(g.Fields, other)
			}
			g.Fields[owner] = trait.FieldCaller
		}
	}
}

// ownerOfAddresses returns the heading of the column of people whose names are found most often in a column of addresses, and in most of
// them, or else "". The requester wins a tie.
func (g *columnGuess) ownerOfAddresses(column int) (owner string) {
	t, most := g.table, len(g.table.sample.columns[column])
	for i, heading := range t.Headings {
		field, _ := g.kind.Field(g.Fields[heading])
		namesOne := field.Rule == record.RuleRegister || g.kind.Name == licence.Licence
		if field.Target != identity.Person || !namesOne || t.sample.columns[i].Many(shape.IsEmail) {
			continue
		}
		score := 2 * t.countNamesInAddresses(i, column)
		if score > most || score == most && owner != "" && field.Name == trait.FieldCaller {
			owner, most = heading, score
		}
	}
	return owner
}

// countNamesInAddresses counts the first rows in which a word of one column's name stands before the @ in another column.
func (t *Table) countNamesInAddresses(names, addresses int) (count int) {
	const wordBytesMin = 3
	for _, row := range t.sample.ahead {
		if !row.Problem.IsZero() {
			continue
		}
		local, _, _ := strings.Cut(strings.ToLower(row.Cells[addresses]), "@")
		if slices.ContainsFunc(strings.Fields(vocabulary.Normalise(row.Cells[names])), func(word string) bool {
			return word == local || len(word) >= wordBytesMin && strings.Contains(local, word)
		}) {
			count++
		}
	}
	return count
}

// evidentPart returns the part of a person that a column's heading names. Under any other heading, email addresses complete the names in
// another column of their field if three quarters of them contain those names. Who opened a ticket and for whom are two people.
func (t *Table) evidentPart(column int) vocabulary.Part {
	part, values := vocabulary.PartOf(t.Tool, t.Headings[column]), t.sample.columns[column]
	field, _ := t.kind.Field(t.FieldOf(t.Headings[column]))
	if part != vocabulary.Whole || field.Target != identity.Person || !t.takesOneValue(field.Name) || !values.Most(shape.IsEmail) ||
		namesOpener(t.Headings[column]) || namesRecipient(t.Headings[column]) {
		return part
	}
	for i, heading := range t.Headings {
		if t.FieldOf(heading) == field.Name && !t.sample.columns[i].Many(shape.IsEmail) &&
			4*t.countNamesInAddresses(i, column) >= 3*len(values) {
			return vocabulary.Address
		}
	}
	return part
}
