package lineage

import (
	"maps"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Former returns the records from which a ticket was converted, oldest first. state may be nil.
func Former(r record.Reader, state *record.State) []*record.State {
	if state == nil || len(state.Shown(conversion.FieldFrom)) == 0 {
		return nil
	}
	formers := Family(r, state, Conversion)[1:]
	slices.Reverse(formers)
	return formers
}

// WithFormer returns the records from which a ticket was converted, oldest first, followed by state itself.
func WithFormer(r record.Reader, state *record.State) []*record.State {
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
	delete(whole.Fields, conversion.FieldFrom)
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
		prepend(trait.FieldTerms, atConversion(conversion.ItemKind, former.Kind))
		for _, name := range []string{trait.FieldTeam, trait.FieldDescription} { // a copied value keeps its author and time
			if whole.Origin(name).Edit == whole.Created.Edit && whole.Shown(name).Equal(former.Shown(name)) {
				whole.Fields[name] = former.Fields[name]
			}
		}
		whole.Created = former.Created
	}
	return &whole
}
