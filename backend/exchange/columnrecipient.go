package exchange

import (
	"regexp"
	"slices"

	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
)

// These match joined headings with any prefix, such as "request_item.u_".
var (
	recipientHeading = regexp.MustCompile(`((requested|opened|raised|submitted|logged)for|onbehalfof|beneficiary|affecteduser)(name)?$`)
	openerHeading    = regexp.MustCompile(`(requested|opened|raised|submitted|logged|created|reported)by|submitter|creator|author`)
)

// namesRecipient reports whether a heading announces the people for whom something is requested.
func namesRecipient(heading string) bool {
	return recipientHeading.MatchString(vocabulary.Joined(heading))
}

// namesOpener reports whether a heading is about those who opened the tickets.
func namesOpener(heading string) bool { return openerHeading.MatchString(vocabulary.Joined(heading)) }

// preferRecipient makes the person for whom a ticket was opened its requester. Whoever opened it stands in where that cell is empty, but
// without their address, which would otherwise become the recipient's.
func (g *columnGuess) preferRecipient() {
	t := g.table
	if !canImportField(g.kind, trait.FieldCaller) {
		return
	}
	isRequester := func(heading string) bool {
		return !namesOpener(heading) && vocabulary.PartOf(t.Tool, heading) != vocabulary.Address &&
			len(t.sample.columns[slices.Index(t.Headings, heading)]) > 0
	}
	at := slices.IndexFunc(g.open, func(i int) bool {
		heading := t.Headings[i]
		return g.Fields[heading] == "" && namesRecipient(heading) && t.sample.columns[i].Most(t.looksLikePerson)
	})
	if at >= 0 && !slices.ContainsFunc(g.headingsOf(trait.FieldCaller), isRequester) {
		g.Fields[t.Headings[g.open[at]]] = trait.FieldCaller
	}
	for i, heading := range t.Headings {
		field := g.Fields[heading]
		isAddress := field == vocabulary.CallerAddress ||
			field == trait.FieldCaller && vocabulary.PartOf(t.Tool, heading) == vocabulary.Address
		if isAddress && t.holdsOpenersAddresses(g.Fields, i) {
			delete(g.Fields, heading)
		}
	}
}

// holdsOpenersAddresses reports whether a column of addresses is about those who opened the tickets, while fields makes the recipients
// their requesters. Unless its heading says so, the names in the addresses decide.
func (t *Table) holdsOpenersAddresses(fields map[string]string, column int) bool {
	recipient := slices.IndexFunc(t.Headings, func(heading string) bool {
		return fields[heading] == trait.FieldCaller && namesRecipient(heading)
	})
	if recipient < 0 {
		return false
	}
	for i, heading := range t.Headings {
		if namesOpener(heading) && (i == column || !t.sample.columns[i].Many(shape.IsEmail) &&
			t.countNamesInAddresses(i, column) > t.countNamesInAddresses(recipient, column)) {
			return true
		}
	}
	return false
}
