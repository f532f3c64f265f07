package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/depreciation"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
)

// movedAssetFact marks what a moved asset left behind, because its former site bears the months before the move.
func movedAssetFact(c *desk.FactContext, f *metrics.Fact) error {
	if c.State.Archived && sitemove.MovedTo(c.State) != "" {
		*f = metrics.Fact{ID: c.State.ID}
		f.AddValue(metrics.InputArchived, c.State.Changed.At.Time(), 0)
	}
	return nil
}

// splitMovedAssets gives each site the months for which it had an asset, so that a move adjusts no closed month. The month of the move
// belongs to the new site.
func (b *Books) splitMovedAssets(assets map[record.ID]assetData) {
	moving := b.r.Tables.For(asset.Asset).Matching(map[string][]string{query.FacetPhase: {query.PhaseMoved}})
	for id, data := range assets {
		if data.stay = (finance.Stay{}); len(b.r.Tables.FormerNumbers(id)) > 0 && b.r.Cache.Get(id) != nil {
			data.stay.From = b.monthOfMove(b.r.Cache.Get(id), sitemove.FieldMovedFrom)
		}
		assets[id] = data
	}
	for _, old := range slices.Concat(b.r.Archived, b.r.Cache.OfKind(asset.Asset, moving)) {
		if old.Kind != asset.Asset {
			continue
		}
		latest, err := lineage.Follow(b.r.Cache.Reader(), old, lineage.Move)
		b.r.Cache.Fail(err)
		data, hasCosts := assets[latest.ID]
		switch {
		case !old.Archived && latest == old: // it has not arrived yet
			continue
		case latest.Archived && sitemove.MovedTo(latest) != "": // this device does not sync its new site
			data = b.assetAsItLeft(old)
		case !hasCosts:
			continue
		}
		data.row, data.book = query.Row{}, finance.BookOf(old)
		data.stay = finance.Stay{From: b.monthOfMove(old, sitemove.FieldMovedFrom), Until: b.monthOfMove(old, sitemove.FieldMovedTo)}
		assets[old.ID] = data
	}
}

// assetAsItLeft returns the plan of an asset at the time of its move, and the services that it was linked with.
func (b *Books) assetAsItLeft(old *record.State) (data assetData) {
	rules := b.r.Desk.Rulebook()
	data.plan, _ = depreciation.PlanOf(old, financeconfig.UsefulLives(rules.Lineage, rules.PublishedAt), b.zone)
	data.currency = b.r.AmountOf(old, asset.FieldPrice).Currency
	for _, service := range b.r.Cache.Linked(catalog.Service, old) {
		data.services = append(data.services, service.ID)
	}
	return data
}

// monthOfMove returns the month in which a field of a move was set, or zero if it is empty.
func (b *Books) monthOfMove(state *record.State, field string) finance.Month {
	if len(state.Shown(field)) == 0 {
		return 0
	}
	return finance.MonthOf(sla.DateOf(state.Origin(field).When().Time().In(b.zone)))
}
