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

func (s routes) changeCalendar(ctx context.Context, _ *web.None) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.changeCalendar")
	if err != nil {
		return nil, err
	}
	events := changeservice.CalendarEvents(v)
	return web.Download("text/calendar; charset=utf-8", "changes.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, "Holdfast", events)
	}), nil
}

func readPeriodTimes(_ context.Context, r *site.ReadContext, in *periodTimesInput) (changeservice.PeriodTimes, error) {
	return changeservice.ReadPeriodTimes(r, in.Body.Text, in.Body.Zone)
}
