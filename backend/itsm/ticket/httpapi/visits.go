package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

type dayInput struct {
	Zone string `query:"zone" doc:"the time zone of the day, such as Europe/Berlin; defaults to the site's"`
}

// listJobs returns the user's open tickets and tasks, split into today's and the others in the requested time zone.
func listJobs(_ context.Context, r *site.ReadContext, in *dayInput) (ticketservice.DayOfJobs, error) {
	zone, err := r.ZoneByName(in.Zone)
	if err != nil {
		return ticketservice.DayOfJobs{}, err
	}
	return ticketservice.JobsForDay(r.Services, r.Now().In(zone))
}

// listVisits returns the on-site visits of a ticket or task, with their totals, parts and signatures.
func listVisits(_ context.Context, r *site.ReadContext, state *record.State) (ticketservice.JobVisits, error) {
	return ticketservice.BuildJobVisits(r.Services, state)
}
