package configedit

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// ConfigReplacement chooses a successor for an entry of ConfigRemovals.
type ConfigReplacement struct {
	Kind      string `json:"kind"`
	Field     string `json:"field"`
	Key       string `json:"key"`
	Successor string `json:"successor"`
}

// ConfigReplacementResult says how far a replacement has come.
type ConfigReplacementResult struct {
	Changed   int       `json:"changed" doc:"the number of records and saved queries that were edited"`
	Remaining int       `json:"remaining" doc:"the number of records not looked at yet; repeat the request until it is 0"`
	Refused   int       `json:"refused" doc:"the number of records that you cannot edit in this way"`
	Reason    i18n.Text `json:"reason,omitzero" doc:"why one of them was refused"`
}

// A replacement saves replacementBatch records atomically, and reports its progress once it has changed replacementsPerRequest.
const (
	replacementBatch       = 1_000
	replacementsPerRequest = 10_000
)

// Replace puts a successor in the place of an item: in the draft's files while the item is in force or refused, and in records
// and saved queries once its removal is published. Those are the actor's own edits, with all their checks, and a repeated request does
// what is left. It fails with fault.Invalid unless ListRemovals would offer the successor.
func Replace(ctx context.Context, r *Editor, in *ConfigReplacement) (result ConfigReplacementResult, err error) {
	draft, err := r.Repository.CompareDraft(ctx)
	if err != nil {
		return result, err
	}
	isMeant := func(item config.Item) bool {
		return item.Kind == in.Kind && item.Field == in.Field && item.Name() == in.Key
	}
	for _, change := range draft.Reinterpreted() {
		if isMeant(change.Item) && in.Successor == draft.UnusedName(change.Item) {
			return result, r.Repository.ReplaceInDraft(ctx, change.Item, in.Successor)
		}
	}
	uses, removed := newConfigUses(r, draft), draft.Removed()
	if at := slices.IndexFunc(removed, isMeant); at >= 0 {
		for _, successor := range draft.After.Successors(removed[at]) {
			switch {
			case successor.Name() != in.Successor:
			case uses.isInForce(removed[at]):
				return result, r.Repository.ReplaceInDraft(ctx, removed[at], in.Successor)
			case uses.isInForce(successor):
				return uses.replaceInRecords(ctx, removed[at], uses.inForce[successor.ItemID])
			}
		}
	}
	return result, fault.New(fault.Invalid, "site.ReplaceConfigItem", i18n.T(
		"api.notASuccessor", "“{{.successor}}” cannot replace “{{.key}}”. Review the draft again, and choose one of the offered successors.",
		"successor", in.Successor, "key", in.Key,
	))
}

// replaceInRecords edits the saved queries first, because only remaining records keep an interrupted replacement among the leftovers.
func (u *configUses) replaceInRecords(ctx context.Context, item, successor config.Item) (result ConfigReplacementResult, err error) {
	kind, _ := u.v.Kinds.Kind(item.Kind)
	d := desk.WithEarlierField(u.v.Desk, kind, item.Field)
	save := func(intents []desk.Intent) error {
		if u.err != nil || len(intents) == 0 {
			return u.err
		}
		saved, err := d.BulkEdit(ctx, u.v.Actor, intents, false)
		if err != nil {
			return err
		}
		result.Changed += len(saved.Changed)
		if result.Refused += len(saved.Refused); len(saved.Refused) > 0 {
			result.Reason = fault.MessageOf(saved.Refused[0].Why)
		}
		return nil
	}
	ids := u.movable(ctx, item)
	result.Remaining = len(ids)
	err = save(u.queryEdits(ctx, item, successor.Name()))
	for batch := range slices.Chunk(ids, replacementBatch) {
		if err != nil || result.Changed >= replacementsPerRequest {
			break
		}
		var intents []desk.Intent
		for state := range u.states(ctx, batch) {
			mutations := u.succession(state, item, successor)
			intents = append(intents, desk.Intent{Record: state.ID, Action: desk.ActionReplaceRemoved, Mutations: mutations})
		}
		result.Remaining -= len(batch)
		err = save(intents)
	}
	return result, err
}

// succession returns the mutations that move a record from an item to its successor, or none.
func (u *configUses) succession(state *record.State, item, successor config.Item) []record.Mutation {
	value := record.Text(successor.Key)
	switch {
	case item.IsField():
		return u.conversion(state, item, successor)
	case slices.Contains(state.Texts(item.Field), item.Key):
		return []record.Mutation{
			{Op: record.OpAdd, Field: item.Field, Value: value}, {Op: record.OpRemove, Field: item.Field, Value: record.Text(item.Key)},
		}
	case state.Text(item.Field) != item.Key: // the lists lag behind
		return nil
	case item.Phase != "":
		return []record.Mutation{{Op: record.OpTransition, Field: item.Field, Value: value}}
	case u.v.Repository.Published().Configuration().LacksSubcategory(successor.ItemID, state.Text(config.FieldSubcategory)):
		return []record.Mutation{state.SetMutation(item.Field, value), state.SetMutation(config.FieldSubcategory, nil)}
	case item.Field == trait.FieldPriority && u.v.Kinds.Has(item.Kind, trait.Prioritised):
		reason := state.Shown(trait.FieldPriorityReason)
		if !desk.HasText(reason) {
			reason = record.Text(item.Label + " → " + successor.Label)
		}
		return []record.Mutation{state.SetMutation(item.Field, value), state.SetMutation(trait.FieldPriorityReason, reason)}
	}
	return []record.Mutation{state.SetMutation(item.Field, value)}
}

// conversion returns the mutations that move a value to another field. It returns nil if that would overwrite or lose anything.
func (u *configUses) conversion(state *record.State, from, to config.Item) []record.Mutation {
	value := config.Convert(state.Shown(from.Field), from.Definition, to.Definition, u.zone)
	isRival := func(held record.Held) bool { return !held.Value.Equal(state.Shown(from.Field)) }
	if len(value) == 0 || len(state.Shown(to.Field)) > 0 || slices.ContainsFunc(state.Fields[from.Field].Values, isRival) {
		return nil
	}
	mutations := []record.Mutation{site.Overwrite(state, to.Definition, value), site.Overwrite(state, from.Definition, nil)}
	if to.Definition.Type != record.TypeMoney {
		return mutations
	}
	switch currency := desk.CurrencyAtEntry(u.v.Desk, state, from.Definition); {
	case currency == u.v.Desk.CurrencyFor(state) && u.v.Currencies().IsImplied(currency):
		return mutations
	case currency == u.v.Desk.CurrencyFor(state), !desk.HasAmountsBesides(u.v.Desk, state, from.Field):
		return append(mutations, state.SetMutation(record.FieldCurrency, record.Text(currency)))
	}
	return nil
}
