package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type dayInput struct {
	Zone string `query:"zone" doc:"the time zone of the day, such as Europe/Berlin; defaults to the site's"`
}

// registerVisits adds the routes that list a technician's jobs for today, and a record's field visits.
func (s routes) registerVisits(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/jobs", "list-jobs",
		"List the user's open tickets and tasks in the order of today's route", web.WithReadContext(s.Server, listJobs),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/visits", "list-visits",
		"List a record's visits with times, parts and signatures. To add one, create a record of the kind visit with the record in visit_for",
		web.OfRecord(s.Server, site.AnyKind, listVisits),
	)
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
