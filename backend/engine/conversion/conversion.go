// Package conversion defines how a ticket changes its kind. One edit creates a record of the new kind and merges the former one into it.
// The values are copied; messages, files, tasks and visits stay where they are, as after any merge.
package conversion

import "holdfast/backend/engine/record"

const (
	// FieldConverted marks a former record. The ticket continues in the one that it is merged into.
	FieldConverted = "converted"
	// FieldFrom refers to a ticket's former record.
	FieldFrom = "converted_from"
	// FieldMergedInto refers to the record in which a merged or converted ticket continues.
	FieldMergedInto = "merged_into"
	// ItemKind is the key under which an entry of trait.FieldTerms names the kind that the ticket had until then.
	ItemKind = "kind"
)

// Fields returns the definitions of FieldConverted and FieldFrom.
func Fields() []record.Definition {
	return []record.Definition{
		{Name: FieldConverted, Label: "Converted", Rule: record.RuleRegister, Type: record.TypeFlag, Hidden: true},
		{Name: FieldFrom, Label: "Converted from", Rule: record.RuleRegister, Type: record.TypeRef, Hidden: true},
	}
}

// NextID returns the id of the record that converting one creates. Two people who convert a ticket offline thus work on the same record.
func NextID(former record.ID) record.ID { return record.ConvertedID(former) }

// IsFormer reports whether a record was converted. state may be nil.
func IsFormer(state *record.State) bool {
	return state != nil && len(state.Shown(FieldConverted)) > 0 && len(state.Shown(FieldMergedInto)) > 0
}

// In returns the record that mutations convert, and whether they convert one.
func In(mutations []record.Mutation) (former record.ID, converts bool) {
	for i := range mutations {
		if mutations[i].Field == FieldConverted && mutations[i].Op == record.OpSet {
			return mutations[i].Record, true
		}
	}
	return record.ID{}, false
}
