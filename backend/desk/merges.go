package desk

import (
	"bytes"
	"cmp"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// NoteSeenForMerge makes a merge name the decisions that its author saw, and a decision the merge. A merge also names the record's
// creation, which tells it from one of an earlier release. A phone has not seen what its node shows.
func NoteSeenForMerge(d *Desk, state *record.State, m *record.Mutation) {
	rules := d.RulesOf(state.Kind)
	var seen []record.EditID
	switch {
	case rules.MergeField == "" || d.IsClientAction():
	case m.Field == rules.MergeField && len(m.Value) > 0:
		seen = append(state.SeenIn(trait.FieldStatus), state.Created.Edit)
		for _, field := range rules.Together {
			seen = append(seen, state.SeenIn(field)...)
		}
	case len(state.Shown(rules.MergeField)) > 0 && (m.Op == record.OpTransition || slices.Contains(rules.Together, m.Field)):
		seen = state.SeenIn(rules.MergeField)
	}
	for _, id := range seen {
		if !slices.Contains(m.Seen, id) {
			m.Seen = append(slices.Clip(m.Seen), id)
		}
	}
}

// A person merges two records and undoes that. The system's edits follow.
const (
	ActionMergeRecords  = "merge_records"
	ActionUnmerge       = "unmerge"
	ActionCarryOver     = "carry_over"     // brings a late edit of a duplicate to the survivor
	ActionFollowMerge   = "follow_merge"   // replaces a reference to a duplicate
	ActionFollowUnmerge = "follow_unmerge" // reverses either
	ActionFollowRename  = "follow_rename"
)

// KeepsMeaning reports whether an edit only follows a merge, its undoing or a rename, so that no rule or message is due for it.
func KeepsMeaning(author record.ID, action string) bool {
	return author == record.ID{} && (action == ActionFollowMerge || action == ActionFollowUnmerge || action == ActionFollowRename)
}

// Duplicates returns the records that were merged into one, directly or through others, as far as the reader has them.
func (c *RecordCache) Duplicates(survivor *record.State) []*record.State {
	return lineage.Family(c, survivor, lineage.RecordMerge)[1:]
}

// UnmergedFields describe a record instead of the thing that it stands for, or are secret.
var UnmergedFields = []string{
	record.FieldFormerNumbers, trait.FieldSource, trait.FieldSourceNumber, trait.FieldMentioned, trait.FieldIntendedWork,
	sitemove.FieldMovedTo, sitemove.FieldMovedAs, sitemove.FieldMovedFrom, sitemove.FieldManualEntries,
	identity.FieldActive, identity.FieldWasInactive, identity.FieldDirectoryGrants, identity.FieldHoldsRestricted,
	identity.FieldStatusFeedToken, identity.FieldConfirmedAt,
	succession.Field, succession.FieldDuplicates, succession.FieldCarried, succession.FieldUndoing, succession.FieldDistinct,
}

// IsMergedField reports whether a field's values can pass to a survivor. Notes and files stay, and are shown with the survivor's.
func IsMergedField(field *record.Definition) bool {
	return field.Rule != record.RuleList && field.Rule != record.RuleNumber && field.Rule != record.RuleCounter &&
		field.Meaning != record.Binding && !slices.Contains(UnmergedFields, field.Name)
}

// ReleaseUniqueValues returns the mutations that empty a duplicate's unique fields.
func ReleaseUniqueValues(d *Desk, duplicate *record.State) (released []record.Mutation) {
	kind, _ := d.Kinds().Kind(duplicate.Kind)
	for _, field := range kind.Fields {
		if field.Rule == record.RuleUnique && IsMergedField(&field) && len(duplicate.Shown(field.Name)) > 0 {
			released = append(released, duplicate.SetMutation(field.Name, nil))
		}
	}
	return released
}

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
