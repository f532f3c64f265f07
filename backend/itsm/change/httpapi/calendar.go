package httpapi

import (
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/icalendar"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type periodTimesInput struct {
	Body struct {
		Text string `json:"text"`
		Zone string `json:"zone,omitempty" doc:"defaults to the time zone of the calendar named office"`
	}
}

func changeCalendar(_ context.Context, r *site.ReadContext, _ *web.None) (*huma.StreamResponse, error) {
	events := changeservice.CalendarEvents(r.Services)
	return web.Download("text/calendar; charset=utf-8", "changes.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, "Holdfast", events)
	}), nil
}

func readPeriodTimes(_ context.Context, r *site.ReadContext, in *periodTimesInput) (changeservice.PeriodTimes, error) {
	return changeservice.ReadPeriodTimes(r, in.Body.Text, in.Body.Zone)
}
