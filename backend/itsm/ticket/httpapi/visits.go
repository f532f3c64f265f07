package httpapi

import (
	"cmp"
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/icalendar"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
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

type visitCalendarInput struct {
	site.LocaleParams
	Technician string `query:"technician" doc:"the id of a person; defaults to the user"`
}

// visitCalendar returns a technician's planned visits as an iCalendar feed.
func visitCalendar(
	ctx context.Context, r *site.ReadContext, in *visitCalendarInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	person, err := r.Find(ctx, identity.Person, cmp.Or(in.Technician, r.Actor.Person.String()))
	if err != nil {
		return nil, err
	}
	events, err := ticketservice.VisitEvents(r.Services, person.ID)
	name := localizer.Text(i18n.T("visit.calendar", "Visits: {{.name}}", "name", person.Text(identity.FieldTitle)))
	return web.Download("text/calendar", "visits.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, name, events)
	}), err
}
