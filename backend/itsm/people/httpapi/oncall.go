package httpapi

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/itsm/people/rota"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerOnCall adds the routes that return who is on call, set a rotation's order, and export the shifts as iCalendar.
func (s routes) registerOnCall(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/on-call", "on-call", "List the on-call schedules and their shifts",
		web.WithoutInput(s.Server, peopleservice.GetOnCall),
	)
	web.Handle(router, http.MethodPut, "/on-call/{id}/order", "set-rota-order", "Set the rotation order of an on-call schedule",
		web.WithRecordAndBody(s.Server, rota.Kind, peopleservice.SetRotationOrder))
	web.HandleDownload(
		router, peopleservice.OnCallCalendarPath, "on-call-calendar", "Download the shifts from one month ago to six months ahead",
		"text/calendar",
		web.WithDocument(s.Server, onCallCalendar),
	)
}

// onCallCalendar returns an iCalendar feed of all on-call shifts from a month ago to six months ahead.
func onCallCalendar(_ context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer) (*huma.StreamResponse, error) {
	var events []icalendar.Event
	for _, view := range peopleservice.OnCallBetween(r, r.AsOf.AddDate(0, -1, 0), r.AsOf.AddDate(0, 6, 0)).Rotas {
		for _, shift := range view.Shifts {
			events = append(events, icalendar.Event{
				UID: fmt.Sprintf("%s-%d", view.Rota.ID, shift.Start.Unix()), Summary: view.Rota.Title + ": " + shift.Person.TitleOrEmpty(),
				Status: icalendar.Confirmed, From: shift.Start, To: shift.End, Changed: r.AsOf,
			})
		}
	}
	return web.Download("text/calendar", "on-call.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, localizer.Text(i18n.T("people.onCallCalendar", "On-call")), events)
	}), nil
}
