package desk

import (
	"slices"
	"strings"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// ActionReplaceRemoved is the action of the edits that move a record from a removed status, choice or custom field to its successor.
const ActionReplaceRemoved = "replace_removed"

// withoutReplacements returns the changed fields of a record, except those in which a successor took the place of something removed. It
// goes by the values, because anybody can give an edit that action.
func withoutReplacements(d *Desk, kind *record.Kind, before, after *record.State, changed []string) []string {
	rules := d.Rulebook()
	if before == nil || rules.Configuration == nil {
		return changed
	}
	isConverted := slices.ContainsFunc(RemovedFieldsOf(d, kind, before), func(f record.Definition) bool {
		return slices.Contains(changed, f.Name)
	})
	isReplaced := func(name string) bool {
		if machine := rules.Configuration.Workflow(kind.Name); machine != nil && name == WorkflowField(kind) {
			return d.PhaseOf(before) == d.PhaseOf(after) &&
				!slices.ContainsFunc(machine.States(), func(s workflow.State) bool { return s.Key == before.Text(name) })
		}
		if len(ValuesIn(before, name)) == 0 {
			return isConverted && (strings.HasPrefix(name, record.CustomFieldPrefix) || name == record.FieldCurrency)
		}
		choices := rules.Configuration.Choices(kind.Name, name)
		return len(choices) > 0 && slices.ContainsFunc(ValuesIn(before, name), func(value record.Value) bool {
			return !slices.ContainsFunc(choices, func(choice config.Choice) bool { return choice.Key == value.AsText() })
		})
	}
	return slices.DeleteFunc(slices.Clone(changed), func(name string) bool {
		return isReplaced(name) || name == config.FieldSubcategory && after.Text(name) == "" && slices.ContainsFunc(changed, isReplaced)
	})
}

// CurrencyAtEntry returns the currency that the value of a custom field has as an amount: its own, or else the base currency under which it
// was entered.
func CurrencyAtEntry(d *Desk, state *record.State, field *record.Definition) string {
	rules := d.Rulebook()
	if field.Type == record.TypeMoney {
		return rules.Currencies.Resolve(state.Text(record.FieldCurrency))
	}
	last := rules.Lineage.NewestWith(state.Kind, field.Name)
	if last == nil || !last.NamesOriginalCurrency {
		return rules.Currencies.Original
	}
	if origin := state.Origin(field.Name); rules.At != nil {
		then := rules.At(origin.When().Time())
		if then == nil {
			return rules.Currencies.Original
		}
		if _, existed := then.Configuration.CustomField(state.Kind, field.Name); existed { // otherwise its author was offline
			return then.Currencies.Base
		}
	}
	return last.Currencies.Base
}
