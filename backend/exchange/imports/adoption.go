package imports

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
)

// FormatValue returns a value of an asset as text, in the format of ImportDifference.
func (i *InventoryImporter) FormatValue(field record.Definition, value record.Value) string {
	return i.imports.formatValue(&exchange.Summary{}, asset.Asset, field, value)
}

// Adopt replaces an asset's value with that of the source that wins the field. The value counts as reported, so the field follows its
// sources again. It fails with fault.Invalid if no source reports the field, or if another asset has the value and it must be unique.
func (i *InventoryImporter) Adopt(ctx context.Context, state *record.State, name string) error {
	const op = "imports.Adopt"
	im := i.imports
	cmdb, reports := im.cmdb(ctx), asset.ReportsOf(state)
	field, _ := cmdb.Kind.Field(name)
	var value record.Value
	if sources := cmdb.Rules.Sources(reports, name); len(sources) > 0 && !state.Archived {
		value = asset.ParseValue(field, reports[sources[0]].Values[name])
	}
	if value == nil {
		return fault.New(fault.Invalid, op, i18n.T("imports.nothingToAdopt", "No inventory reports a value for this attribute."))
	}
	if field.Rule == record.RuleUnique && field.Filter {
		holders := im.config.Tables().For(asset.Asset).Matching(map[string][]string{name: {value.AsText()}})
		if slices.ContainsFunc(holders, func(id record.ID) bool { return id != state.ID }) {
			return fault.New(fault.Invalid, op, i18n.T(
				"imports.adoptedValueTaken", "Another asset already has the value “{{.value}}”. Correct that asset, or merge the two.",
				"value", value.AsText(),
			))
		}
	}
	mutation := state.SetMutation(name, value)
	mutation.On = max(clock.At(cmdb.Now), state.Changed.At+1)
	item := exchange.Item{Mutations: []record.Mutation{mutation}}
	draft := item.Draft(state.Space, im.config.Actor.Person)
	reason, err := im.config.refusalOf(draft)
	if err != nil {
		return err
	}
	if !reason.IsZero() {
		return fault.New(fault.Forbidden, op, reason)
	}
	_, err = im.config.Store.Append(ctx, draft)
	return err
}
