// Package conversion defines how a ticket changes its kind. One edit creates a record of the new kind and merges the former one into it.
// The values are copied; messages, files, tasks and visits stay where they are, as after any merge.
package conversion

import (
	"maps"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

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

// hopsMax limits the conversions that are followed, because an import can bring a cycle.
const hopsMax = 100

// Fields returns the definitions of FieldConverted and FieldFrom.
func Fields() []record.Definition {
	return []record.Definition{
		{Name: FieldConverted, Label: "Converted", Rule: record.RuleRegister, Type: record.TypeFlag, Hidden: true},
		{Name: FieldFrom, Label: "Converted from", Rule: record.RuleRegister, Type: record.TypeRef, Hidden: true},
	}
}

// NextID returns the id of the record that converting one creates. Two people who convert a ticket offline thus work on the same record.
func NextID(former record.ID) record.ID { return uuid.NewSHA1(former, []byte("converted")) }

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

// Current follows conversions to a ticket's newest record that r can read. It returns any other record, and nil, unchanged.
func Current(r record.Reader, state *record.State) *record.State {
	for hops := 0; IsFormer(state) && hops < hopsMax; hops++ {
		next, err := r.Committed(state.Ref(FieldMergedInto))
		if err != nil || next == nil || next.Ref(FieldFrom) != state.ID {
			break
		}
		state = next
	}
	return state
}

// Former returns the former records of a ticket that r can read, oldest first. state may be nil.
func Former(r record.Reader, state *record.State) (all []*record.State) {
	for state != nil && len(state.Shown(FieldFrom)) > 0 && len(all) < hopsMax {
		former, err := r.Committed(state.Ref(FieldFrom))
		if err != nil || !IsFormer(former) || former.Ref(FieldMergedInto) != state.ID {
			break
		}
		all, state = append(all, former), former
	}
	slices.Reverse(all)
	return all
}

// Records returns the former records of a ticket, oldest first, followed by state itself.
func Records(r record.Reader, state *record.State) []*record.State {
	return append(Former(r, state), state)
}

// Whole returns a ticket as if it had always been one record: with its first creation, and the replies, phases and SLA terms of its former
// records. It returns state itself if there are none.
func Whole(r record.Reader, state *record.State) *record.State {
	formers := Former(r, state)
	if len(formers) == 0 {
		return state
	}
	whole := *state
	whole.Fields = maps.Clone(state.Fields)
	delete(whole.Fields, FieldFrom)
	for _, former := range slices.Backward(formers) {
		prepend := func(name string, more ...record.Item) {
			list := whole.Fields[name]
			earlier := slices.DeleteFunc(slices.Clone(former.Fields[name].Items), func(item record.Item) bool {
				return name == trait.FieldPhases && item.When() > whole.Created.When() // by then, the new ticket's status counted
			})
			list.Rule, list.Items = record.RuleList, slices.Concat(earlier, more, list.Items)
			whole.Fields[name] = list
		}
		atConversion := func(key, text string) record.Item {
			value := record.Named(map[string]record.Value{key: record.Text(text)})
			return record.Item{Origin: whole.Created, ID: uuid.NewSHA1(former.ID, []byte(key)), Value: value}
		}
		prepend(trait.FieldReplies)
		prepend(trait.FieldPhases, atConversion(trait.ItemText, string(workflow.Open)))
		prepend(trait.FieldTerms, atConversion(ItemKind, former.Kind))
		for _, name := range []string{trait.FieldTeam, trait.FieldDescription} { // a copied value keeps its author and time
			if whole.Origin(name).Edit == whole.Created.Edit && whole.Shown(name).Equal(former.Shown(name)) {
				whole.Fields[name] = former.Fields[name]
			}
		}
		whole.Created = former.Created
	}
	return &whole
}
