package httpapi

import (
	"context"
	"net/http"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/web"
)

type dayInput struct {
	Zone string `query:"zone" doc:"the time zone of the day, such as Europe/Berlin; defaults to the site's"`
}

// registerVisits adds the routes that list a technician's jobs for today, and a record's field visits.
func (s routes) registerVisits(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/jobs", "list-jobs",
		"List the user's open tickets and tasks in the order of today's route", s.listJobs,
	)
	web.Handle(
		router,
		http.MethodGet,
		"/records/{id}/visits",
		"list-visits",
		"List a record's visits with times, parts and signatures. To add one, create a record of the kind visit with the record in visit_for",
		s.listVisits,
	)
}

// listJobs returns the user's open tickets and tasks, split into today's and the others in the requested time zone.
func (s routes) listJobs(ctx context.Context, in *dayInput) (*web.Body[ticketservice.DayOfJobs], error) {
	v, err := s.Services(ctx, "api.listJobs")
	if err != nil {
		return nil, err
	}
	zone, err := v.ZoneByName(in.Zone)
	if err != nil {
		return nil, err
	}
	return web.Respond(ticketservice.JobsForDay(v, v.Now().In(zone)))
}

// listVisits returns the on-site visits of a ticket or task, with their totals, parts and signatures.
func (s routes) listVisits(ctx context.Context, in *web.ByID) (*web.Body[ticketservice.JobVisits], error) {
	v, state, err := s.LoadRecord(ctx, "api.listVisits", in.ID)
	if err != nil {
		return nil, err
	}
	return web.Respond(ticketservice.BuildJobVisits(v, state))
}
