package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

// repeatsInventoryCreation reports whether an inventory creates an asset that another device has created from the same source, with all
// of its attributes, software and links. Only the reports can then differ, and the next one replaces them, so there is nothing to decide.
func repeatsInventoryCreation(_ *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if e.Action != desk.ActionImport || len(e.Mutations) == 0 || e.Mutations[0].Op != record.OpCreate ||
		e.Mutations[0].Kind != asset.Asset {
		return false, nil
	}
	existing, err := r.Committed(e.Mutations[0].Record)
	if err != nil || existing == nil || existing.Space != e.Space {
		return false, err
	}
	reports := asset.ReportsOf(existing)
	differs := func(m record.Mutation) bool {
		switch {
		case m.Record != existing.ID:
			return true
		case m.Field == asset.FieldReports:
			return reports[asset.SourceOfHalf(m.Value.AsText())] == nil
		case m.Field == asset.FieldReadings, m.Field == asset.FieldKeys, m.Field == asset.FieldInventoriedOn:
			return false
		case m.Op == record.OpAdd:
			return !slices.ContainsFunc(existing.Fields[m.Field].Elements, func(held record.Element) bool {
				return held.Value.Equal(m.Value)
			})
		}
		return m.Op != record.OpSet && m.Op != record.OpTransition || !existing.Shown(m.Field).Equal(m.Value)
	}
	return len(reports) > 0 && !slices.ContainsFunc(e.Mutations[1:], differs), nil
}

// keepLatestInventoryDate resolves the sync conflict between two devices that inventoried an asset on different days.
func keepLatestInventoryDate(c *desk.EffectContext) []record.Mutation {
	dates := c.State.Fields[asset.FieldInventoriedOn]
	if c.State.Kind != asset.Asset || len(dates.Conflicts()) == 0 {
		return nil
	}
	latest := dates.Values[0].Value.AsInstant()
	for _, held := range dates.Values {
		latest = max(latest, held.Value.AsInstant())
	}
	return []record.Mutation{c.State.SetMutation(asset.FieldInventoriedOn, record.Instant(latest))}
}
