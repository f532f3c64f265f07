package httpapi

import (
	"context"
	"fmt"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/icalendar"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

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
