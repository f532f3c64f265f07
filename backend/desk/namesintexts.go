package desk

import (
	"iter"
	"slices"
	"strings"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
	"holdfast/backend/engine/succession"
)

// possibleNames yields a text and what precedes each of its commas, longest first.
func possibleNames(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for end := len(text); end > 0 && yield(text[:end]); {
			end = strings.LastIndex(text[:end], ",")
		}
	}
}

// BeginsWithName reports whether a text is a name, alone or followed by a comma and a detail.
func BeginsWithName(text, name string) bool {
	rest, begins := strings.CutPrefix(reference.Key(text), reference.Key(name))
	return begins && (rest == "" || strings.HasPrefix(strings.TrimSpace(rest), ","))
}

// NameIn returns the part of a text that can be the name of target: "Building 2" for "Building 2, room 14", unless that is or was itself
// the name of a record of target's kind and site.
func NameIn(d *Desk, target *record.State, text string) string {
	if !strings.Contains(text, ",") || !slices.Contains(d.NamedInTexts(), target.Kind) {
		return text
	}
	own, site := d.NameInTexts(target)
	records := d.Records()
	isNear := func(id record.ID) bool {
		return records.Get(id) != nil && (site == "" || records.Get(id).Space.Site() == site)
	}
	for name := range possibleNames(text) {
		if reference.Key(name) == reference.Key(own) || len(d.bearersOf(target, &record.Definition{Target: target.Kind}, name)) > 0 ||
			slices.ContainsFunc(d.retiredNamed(target.Kind, name), isNear) {
			return name
		}
	}
	return text
}

// textsNaming returns a test for those texts in the field of q that name target. No text follows the rename of a retired record, so its
// former names count too, unless another record has them now.
func textsNaming(d *Desk, table *query.Table, q query.Referral, target *record.State) func(string) bool {
	name, _ := d.NameInTexts(target)
	keys, texts := []string{reference.Key(name)}, map[string]bool{}
	for _, tenure := range d.names.OfRecord(target) {
		if tenure.To != 0 && succession.IsRetired(target) && !isBorneByOther(d, target, &record.Definition{Target: target.Kind}, tenure) {
			keys = append(keys, tenure.Key)
		}
	}
	q.Matches = func(text string) bool { // only collects, because the table is locked meanwhile
		if slices.ContainsFunc(keys, func(key string) bool { return BeginsWithName(text, key) }) {
			texts[text] = true
		}
		return false
	}
	table.Referrers(q)
	for text := range texts {
		texts[text] = slices.Contains(keys, reference.Key(NameIn(d, target, text)))
	}
	return func(text string) bool { return texts[text] }
}

// WithNameOf returns a text that names from, with the name of to instead and the same detail.
func WithNameOf(d *Desk, text string, from, to *record.State) string {
	old := NameIn(d, from, text)
	name, _ := d.NameInTexts(to)
	if strings.Count(name, ",") > strings.Count(old, ",") && BeginsWithName(text, name) { // "Acme, Inc." has replaced "Acme" already
		return text
	}
	// Without a current record at the end of the chain, the text could pass between retired namesakes for ever.
	if records := d.Records(); succession.IsRetired(records.Get(records.Successor(to.ID, succession.OpenWork))) {
		return text
	}
	return name + text[len(old):]
}

// HasNamed reports whether a text at a site names a record of a kind, or has done so before a rename or its retirement.
func HasNamed(d *Desk, kind, site, text string) bool {
	holder, records := &record.State{Space: record.SiteSpace(site)}, d.Records()
	isHere := func(id record.ID) bool { return records.Get(id) != nil && records.Get(id).Space.Site() == site }
	for name := range possibleNames(text) {
		if len(d.bearersOf(holder, &record.Definition{Target: kind}, name)) > 0 || slices.ContainsFunc(d.retiredNamed(kind, name), isHere) {
			return true
		}
	}
	return false
}
