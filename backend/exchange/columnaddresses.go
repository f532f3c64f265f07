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
	const wordBytesMin = 3
	t, most := g.table, len(g.table.sample.columns[column])
	for i, heading := range t.Headings {
		field, _ := g.kind.Field(g.Fields[heading])
		namesOne := field.Rule == record.RuleRegister || g.kind.Name == licence.Licence
		if field.Target != identity.Person || !namesOne || t.sample.columns[i].Many(shape.IsEmail) {
			continue
		}
		score := 0
		for _, row := range t.sample.ahead {
			if !row.Problem.IsZero() {
				continue
			}
			local, _, _ := strings.Cut(strings.ToLower(row.Cells[column]), "@")
			if slices.ContainsFunc(strings.Fields(vocabulary.Normalise(row.Cells[i])), func(word string) bool {
				return word == local || len(word) >= wordBytesMin && strings.Contains(local, word)
			}) {
				score += 2
			}
		}
		if score > most || score == most && owner != "" && field.Name == trait.FieldCaller {
			owner, most = heading, score
		}
	}
	return owner
}
