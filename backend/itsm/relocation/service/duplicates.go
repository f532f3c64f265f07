package service

import (
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// mergeFields describe the merges of one record, and do not move with it.
var mergeFields = []string{succession.Field, succession.FieldDuplicates, succession.FieldCarried, succession.FieldUndoing}

// duplicatesOf returns the records that were merged into a moved one, without those that fewer people may read.
func duplicatesOf(d *desk.Desk, r record.Reader, old *record.State) ([]*record.State, error) {
	records := d.RecordsFrom(r)
	duplicates := append(records.Duplicates(old), lineage.Former(r, old)...)
	duplicates = slices.DeleteFunc(duplicates, func(other *record.State) bool { return !desk.KeepsRestriction(other, old) })
	return duplicates, records.Err()
}

// withDuplicates returns a copy of a record that has its duplicates' notes and files instead of links to them. The duplicates stay at
// their site, where the devices of the new one cannot read them.
func withDuplicates(r record.Reader, old *record.State, duplicates []*record.State) *record.State {
	whole := *lineage.Whole(r, old)
	whole.Fields = maps.Clone(whole.Fields)
	whole.Fields[trait.FieldReplies] = old.Fields[trait.FieldReplies] // a ticket's former records are among the duplicates
	for _, duplicate := range duplicates {
		for _, name := range []string{trait.FieldReplies, trait.FieldNotes, trait.FieldWork, attachment.Field} {
			list := whole.Fields[name]
			list.Items = slices.Concat(list.Items, duplicate.Fields[name].Items)
			whole.Fields[name] = list
		}
		links := whole.Fields[record.FieldLinks]
		links.Elements = slices.DeleteFunc(slices.Clone(links.Elements), func(element record.Element) bool {
			link, _ := record.LinkIn(element.Value)
			return link.To == duplicate.ID
		})
		whole.Fields[record.FieldLinks] = links
	}
	return &whole
}
