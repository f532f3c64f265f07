package succession

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
)

// Mergeable marks the kinds whose duplicates are merged by making one record the other's successor in Everything.
const Mergeable record.Trait = "mergeable"

// The hidden fields of Mergeable kinds. They hold ids as text, so that a merge does not repoint them.
const (
	// FieldDuplicates lists the records that were merged into this one. Every edit that brings values of one adds it again, so the adds
	// of an element are the edits that an undo reverses.
	FieldDuplicates = "merged_records"
	// FieldCarried names a merged record's newest edit from each incarnation that has been considered for the surviving record.
	FieldCarried = "merge_carried"
	// FieldUndoing lists a restored record's merges that are still being reversed, each as the survivor and the person who undid it.
	FieldUndoing = "merge_undoing"
	// FieldDistinct lists the records that somebody has found not to be duplicates of this one.
	FieldDistinct = "distinct_from"
)

// MergedInto returns the record into which one was merged, or the zero id. state may be nil.
func MergedInto(state *record.State) record.ID {
	if choice, chosen := Of(state); chosen && choice.Scope == Everything && state.Archived && sitemove.MovedTo(state) == "" {
		return choice.To
	}
	return record.ID{}
}

// WithMerging returns a copy of kinds in which the named ones are Mergeable.
func WithMerging(kinds record.Catalogue, names ...string) record.Catalogue {
	kinds = slices.Clone(kinds)
	for _, name := range names {
		kind, _ := kinds.Kind(name)
		kind.Traits = append(slices.Clip(kind.Traits), Mergeable)
		kind.Fields = slices.Concat(kind.Fields, []record.Definition{
			{Name: FieldDuplicates, Label: "Merged duplicates", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
			{Name: FieldCarried, Label: "Merged edits", Rule: record.RuleRegister, Type: record.TypeText, Hidden: true},
			{Name: FieldUndoing, Label: "Merges being undone", Rule: record.RuleSet, Type: record.TypeText, Hidden: true, Filter: true},
			{Name: FieldDistinct, Label: "Not a duplicate of", Rule: record.RuleSet, Type: record.TypeText, Hidden: true},
		})
	}
	return kinds
}
