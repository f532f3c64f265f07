package httpapi

import (
	"cmp"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/monitoring/alert"
)

// knownOutage is an outage with its directly affected services and its view.
type knownOutage struct {
	outage.Outage
	services []record.ID
	view     OutageView
}

// reportedOutages returns the outages that users recorded and that had not ended by from.
func reportedOutages(r *api.ReadContext, from time.Time) (known []knownOutage) {
	table := r.Tables.For(outage.Kind)
	for _, id := range table.Matching(nil) {
		row, listed := table.Row(id)
		if !listed || (outage.Outage{To: clock.TimeOrZero(table.Date(&row, trait.FieldEnd))}).HasEnded(from) || r.Cache.Get(id) == nil {
			continue
		}
		state := r.Cache.Get(id)
		known = append(known, knownOutage{Outage: outage.FromRecord(state), services: state.Refs(outage.FieldServices), view: OutageView{
			Outage: *r.Ref(id), Message: state.Shown(outage.FieldMessage).AsText(),
			Expected: cmp.Or(state.Time(trait.FieldEnd), state.Time(outage.FieldExpected)), NextUpdate: state.Time(outage.FieldNextUpdate),
		}})
	}
	return known
}

// eventOutages returns an outage for each service that a real continuity event restores. It lasts until the service is back, and is
// titled with the service's name.
func eventOutages(r *api.ReadContext, from time.Time) (known []knownOutage) {
	for _, state := range r.Cache.Find(plan.KindEvent, map[string][]string{plan.FieldOccasion: {plan.Real}}) {
		records := plan.RecordsOf(r.Cache, state)
		if records[0] != state || plan.IsCancelled(records) || (outage.Outage{To: plan.EndOf(records)}).HasEnded(from) {
			continue
		}
		event := plan.EventOf(records)
		forecast := event.Forecast(plan.RolesOf(r.Cache, event.Steps), cmp.Or(event.Ended, r.AsOf))
		for _, service := range plan.RestoredServices(event.Steps) {
			period := outage.Outage{Extent: outage.Down, From: event.Start}
			back := forecast.RestoredAt[service]
			if !event.Ended.IsZero() || back.Before(r.AsOf) {
				period.To = back
			}
			named := api.Ref{ID: state.ID.String(), Kind: state.Kind, Title: r.Ref(service).TitleOrEmpty()}
			known = append(known, knownOutage{
				Outage: period, services: []record.ID{service}, view: OutageView{Outage: named, Expected: back},
			})
		}
	}
	return known
}

// alertedOutages derives the outages that had not ended by from out of each service's critical alerts, merging those that overlap. A
// silenced alert counts as announced maintenance, and any other as downtime. The outages are titled with the service's name, because alert
// texts are not meant for the public.
func alertedOutages(r *api.ReadContext, from time.Time) (known []knownOutage) {
	table := r.Tables.For(alert.Kind)
	for _, service := range ServicesInUse(r) {
		var own []knownOutage
		for _, id := range table.Matching(map[string][]string{
			alert.FieldService: {service.ID.String()}, alert.FieldSeverity: {alert.Critical},
		}) {
			row, listed := table.Row(id)
			if !listed {
				continue
			}
			period := outage.Outage{
				Extent: outage.Down, From: clock.TimeOrZero(table.Date(&row, trait.FieldStart)),
				To: clock.TimeOrZero(table.Date(&row, trait.FieldEnd)),
			}
			if slices.Contains(table.Values(&row, alert.FieldHandling), alert.Silenced) {
				period.Extent, period.Announced = outage.Maintenance, true
			}
			if !period.HasEnded(from) && !period.From.Equal(period.To) {
				named := api.Ref{ID: id.String(), Kind: alert.Kind, Title: service.Shown(trait.FieldTitle).AsText()}
				own = append(own, knownOutage{Outage: period, services: []record.ID{service.ID}, view: OutageView{Outage: named}})
			}
		}
		slices.SortFunc(own, func(a, b knownOutage) int { return cmp.Or(cmp.Compare(a.Extent, b.Extent), a.From.Compare(b.From)) })
		for i, next := range own {
			if i == 0 || !known[len(known)-1].Absorb(next.Outage) {
				known = append(known, next)
			}
		}
	}
	return known
}
