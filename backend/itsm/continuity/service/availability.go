package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// ServiceHistory is what a service's availability is computed from, for the status page and for reports alike.
type ServiceHistory struct {
	// Since is the start of the month in which the service was created or first failed. Nothing is known of the time before.
	Since   time.Time
	hours   *sla.Calendar
	outages []outage.Outage
}

// Availability returns the service's availability in a period.
func (h ServiceHistory) Availability(from, to time.Time) outage.Availability {
	return outage.ComputeAvailability(h.hours, clock.Later(from, h.Since), to, h.outages)
}

// HistoriesOf returns the histories of those services that are live, or have had an outage since from. Months begin in zone.
func HistoriesOf(r *site.ReadContext, services []*record.State, from time.Time, zone *time.Location) map[record.ID]ServiceHistory {
	needed := from
	if slices.ContainsFunc(services, func(service *record.State) bool { return service.Created.When().Time().After(from) }) {
		needed = time.Time{} // a backdated outage before the period shows that the service existed during it
	}
	outages := map[record.ID][]outage.Outage{}
	for _, known := range knownOutages(r, needed) {
		for _, service := range known.Services {
			outages[service] = append(outages[service], known.Outage)
		}
	}
	histories := map[record.ID]ServiceHistory{}
	for _, service := range services {
		own, since := outages[service.ID], service.Created.When().Time()
		if !slices.ContainsFunc(own, func(o outage.Outage) bool { return o.To.IsZero() || o.To.After(from) }) && !IsLive(r, service.ID) {
			continue
		}
		for _, downtime := range own {
			since = clock.Earlier(since, downtime.From)
		}
		day := sla.DateOf(since.In(zone))
		histories[service.ID] = ServiceHistory{
			day.Add(1 - day.Day).Midnight(zone), r.Config.Published().Calendar(service.Text(catalog.FieldHours)), own,
		}
	}
	return histories
}
