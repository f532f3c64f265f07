package desk

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
)

// PhaseMerged is the phase of a ticket that was merged into another one, whatever its own status is.
const PhaseMerged = query.PhaseMerged

// MergedInto returns the ticket that one was merged into, or the zero id.
func (d *Desk) MergedInto(state *record.State) record.ID {
	return d.MergedIntoBy(d.Views(), state)
}

// MergedIntoBy returns the ticket that one was merged into, or the zero id, reading other records from r.
func (d *Desk) MergedIntoBy(r record.Reader, state *record.State) record.ID {
	into, _ := lineage.MergedInto(r, state) // a cycle cannot be checked while a record is unreadable
	return into
}

// IsWorkedOnElsewhere reports whether a record was moved to another site, was merged into another record, or belongs to another tool.
func (d *Desk) IsWorkedOnElsewhere(r record.Reader, state *record.State) bool {
	return sitemove.MovedTo(state) != "" || d.MergedIntoBy(r, state) != (record.ID{}) || d.hooks.isExternal(state)
}

// MergedFrom returns the records that were merged or converted into one, directly or through others, oldest first. It leaves out archived
// tickets and whatever was merged into those.
func (d *Desk) MergedFrom(state *record.State) ([]*record.State, error) {
	records := d.Records()
	merged := lineage.Family(records, state, lineage.TicketMerge|lineage.RecordMerge)[1:]
	slices.SortFunc(merged, CompareCreations)
	return merged, records.Err()
}

// CompareCreations orders records by their creation, oldest first.
func CompareCreations(a, b *record.State) int {
	return cmp.Or(cmp.Compare(a.Created.When(), b.Created.When()), bytes.Compare(a.ID[:], b.ID[:]))
}
