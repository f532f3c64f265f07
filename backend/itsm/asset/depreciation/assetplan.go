package depreciation

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// PlanOf returns an asset's depreciation plan and the fields that are missing or invalid for it. monthsOf returns the default useful
// life of a class.
func PlanOf(state *record.State, monthsOf func(class string) int, zone *time.Location) (Plan, []string) {
	plan := Plan{
		Price: state.Shown(asset.FieldPrice).AsInteger(), ResidualValue: state.Shown(asset.FieldResidualValue).AsInteger(),
		Months: int(min(max(state.Shown(asset.FieldUsefulLifeMonths).AsInteger(), 0), maxUsefulLifeMonths)),
		Bought: sla.FieldDate(state, asset.FieldPurchasedAt, zone), Disposed: sla.FieldDate(state, asset.FieldDisposedOn, zone),
	}
	if len(state.Shown(asset.FieldUsefulLifeMonths)) == 0 {
		plan.Months = monthsOf(state.Shown(asset.FieldClass).AsText())
	}
	if status := state.Fields[asset.FieldStatus]; plan.Disposed.IsZero() && len(status.Values) > 0 &&
		status.Values[0].Value.AsText() == asset.Disposed {
		plan.Disposed = sla.DateOf(status.Values[0].Origin.When().Time().In(zone))
	}
	missing := []string{}
	for _, check := range []struct {
		field string
		there bool
	}{
		{asset.FieldPrice, plan.Price > 0}, {asset.FieldPurchasedAt, !plan.Bought.IsZero()}, {asset.FieldUsefulLifeMonths, plan.Months > 0},
		{asset.FieldResidualValue, plan.ResidualValue >= 0 && plan.ResidualValue <= max(plan.Price, 0)},
	} {
		if !check.there {
			missing = append(missing, check.field)
		}
	}
	return plan, missing
}

// maxUsefulLifeMonths is a hundred years. Anything longer is a typing error.
const maxUsefulLifeMonths = 1200
