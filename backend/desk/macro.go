package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
)

// MacroChanges gives what a macro changes and says on a record, for whoever uses it. words gives what its texts can say of the record.
func (d Automation) MacroChanges(
	actor Actor, state *record.State, macro *automation.Macro, words func(placeholder string) string,
) ([]record.Mutation, error) {
	const op = "desk.MacroChanges"
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil, fault.New(fault.NewerFormat, op, "This record was made by a newer Holdfast. Update this device to change it.")
	}
	if !slices.Contains(macro.Kinds, kind.Name) {
		return nil, fault.New(fault.Invalid, op, "This macro is not for records of this kind.")
	}
	changes, err := d.wishes(kind, macro.Label, &macro.Do, actor.Person)
	if err != nil {
		return nil, err
	}
	return append(changes, saidBy(kind, &macro.Do, words)...), nil
}
