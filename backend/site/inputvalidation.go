package site

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// EnteredValues is what an edit does to the single values and sets of one record. Both states are for reading values only.
type EnteredValues struct {
	// Added holds only the values that the record did not have before, not even in a sync conflict.
	Added *record.State
	// Result is the record after the edit.
	Result *record.State
}

// ValidateInput checks the fields' bounds, and Presenter.Needs and Validate, for each record that the drafts create or edit, and returns
// the first error. An undo is exempt, because it restores what the record held, and so is an erasure, which enters nothing.
func ValidateInput(ctx context.Context, v *Services, drafts ...record.Draft) error {
	for i := range drafts {
		if drafts[i].Action == desk.ActionUndo || drafts[i].Action == record.ActionRedact {
			continue
		}
		var checked []record.ID
		for _, m := range drafts[i].Mutations {
			if slices.Contains(checked, m.Record) {
				continue
			}
			checked = append(checked, m.Record)
			if err := validateRecordInput(ctx, v, &m, &drafts[i]); err != nil {
				return err
			}
		}
	}
	return nil
}

// validateRecordInput validates what a draft enters into one record. first is its first mutation of that record.
func validateRecordInput(ctx context.Context, v *Services, first *record.Mutation, draft *record.Draft) error {
	before := &record.State{ID: first.Record, Kind: first.Kind, Space: draft.Space}
	if first.Op != record.OpCreate {
		stored, err := v.Store.View(first.Record)
		if err != nil {
			return err
		}
		before = cmp.Or(stored, before)
	}
	presenter := v.Presenter(before.Kind)
	if presenter.Needs.Since != "" { // most kinds need nothing, and an import should not look up the nodes for each row
		if err := v.Desk.Features().Require("api.validateInput", presenter.Needs); err != nil {
			return err
		}
	}
	if err := checkBounds(v, before, draft); err != nil {
		return err
	}
	if validate := presenter.Validate; validate != nil {
		if v.unfiltered == nil { // a message lists valid values, which must not come from records that the author may not read
			v = v.As(draft.Author)
		}
		return validate(ctx, v.NewReadContext(), enteredValues(before, draft.Mutations))
	}
	return nil
}

// enteredValues applies the mutations of the record before to copies of it.
func enteredValues(before *record.State, mutations []record.Mutation) EnteredValues {
	added, result := map[string]record.Field{}, map[string]record.Field{}
	maps.Copy(result, before.Fields)
	for _, m := range mutations {
		if m.Record != before.ID {
			continue
		}
		held := before.Fields[m.Field]
		isMember := func(element record.Element) bool { return element.Value.Equal(m.Value) }
		withMember := func(set record.Field) record.Field {
			return record.Field{Rule: record.RuleSet, Elements: append(slices.Clip(set.Elements), record.Element{Value: m.Value})}
		}
		switch {
		case m.Op == record.OpSet:
			result[m.Field] = record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: m.Value}}}
			if len(m.Value) > 0 && !slices.ContainsFunc(held.Values, func(h record.Held) bool { return h.Value.Equal(m.Value) }) {
				added[m.Field] = result[m.Field]
			}
		case m.Op == record.OpAdd && !slices.ContainsFunc(held.Elements, isMember):
			added[m.Field], result[m.Field] = withMember(added[m.Field]), withMember(result[m.Field])
		case m.Op == record.OpRemove:
			remaining := slices.DeleteFunc(slices.Clone(result[m.Field].Elements), isMember)
			result[m.Field] = record.Field{Rule: record.RuleSet, Elements: remaining}
		}
	}
	return EnteredValues{
		Added:  &record.State{ID: before.ID, Kind: before.Kind, Fields: added},
		Result: &record.State{ID: before.ID, Kind: before.Kind, Space: before.Space, Fields: result},
	}
}
