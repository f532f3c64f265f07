package depreciation

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// PlanOf reads how an asset is written off, and the fields that are missing for it.
func PlanOf(state *record.State, monthsOf func(class string) int, zone *time.Location) (Plan, []string) {
	plan := Plan{
		Price: state.Shown(asset.FieldPrice).AsInteger(), Rest: state.Shown(asset.FieldRestValue).AsInteger(),
		Months: int(min(max(state.Shown(asset.FieldLifeMonths).AsInteger(), 0), lifeMonthsMax)),
		Bought: sla.FieldDate(state, asset.FieldPurchasedAt, zone), Left: sla.FieldDate(state, asset.FieldLeftOn, zone),
	}
	if len(state.Shown(asset.FieldLifeMonths)) == 0 {
		plan.Months = monthsOf(state.Shown(asset.FieldClass).AsText())
	}
	if status := state.Fields[asset.FieldStatus]; plan.Left.IsZero() && len(status.Values) > 0 && status.Values[0].Value.AsText() == asset.Disposed {
		plan.Left = sla.DateOf(status.Values[0].Origin.When().Time().In(zone))
	}
	lacking := []string{}
	for _, one := range []struct {
		field string
		there bool
	}{
		{asset.FieldPrice, plan.Price > 0}, {asset.FieldPurchasedAt, !plan.Bought.IsZero()}, {asset.FieldLifeMonths, plan.Months > 0},
		{asset.FieldRestValue, plan.Rest >= 0 && plan.Rest <= max(plan.Price, 0)},
	} {
		if !one.there {
			lacking = append(lacking, one.field)
		}
	}
	return plan, lacking
}

// lifeMonthsMax is a hundred years: more is a slip of the key.
const lifeMonthsMax = 1200
