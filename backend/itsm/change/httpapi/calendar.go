package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/icalendar"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/web"
)

// The range of the feed before and after today, and how far ahead times are imported from a file, in days.
const (
	feedDaysBack    = 90
	feedDaysAhead   = 366
	importDaysAhead = 2 * 366
)

// maxPeriodTimes limits the times imported from one calendar file.
const maxPeriodTimes = 1000

// PeriodTimes holds the times of an iCalendar file in the format of the files in changes/periods.
type PeriodTimes struct {
	Times   []changeservice.PeriodTime `json:"times" doc:"up to two years ahead"`
	Zone    string                     `json:"zone"`
	Foreign string                     `json:"foreign,omitempty" doc:"an unknown time zone in the file; its times were read in zone instead"`
	Omitted *changeservice.PeriodTime  `json:"omitted,omitempty" doc:"the first future time that was left out because there are more than 1,000"`
}

type periodTimesInput struct {
	Body struct {
		Text string `json:"text"`
		Zone string `json:"zone,omitempty" doc:"defaults to the time zone of the calendar named office"`
	}
}

// registerChangeCalendar adds the routes that export the change calendar as iCalendar, and read periods from such a file.
func (s routes) registerChangeCalendar(router *web.Router) {
	web.HandleDownload(
		router, changeservice.ChangeCalendarPath, "change-calendar",
		"Download changes, maintenance windows and change freezes as iCalendar",
		"text/calendar",
		s.changeCalendar,
	)
	web.Handle(
		router, http.MethodPost, "/config/period-times", "read-period-times", "Read the times of an iCalendar file", s.readPeriodTimes,
	)
}

// changeCalendar returns an iCalendar feed of the changes, maintenance windows and blackouts from feedDaysBack to feedDaysAhead. It
// leaves out restricted changes, because the feed ends up in other calendars.
func (s routes) changeCalendar(ctx context.Context, _ *web.None) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.changeCalendar")
	if err != nil {
		return nil, err
	}
	v = v.WithoutRestricted()
	today := v.Now().Truncate(24 * time.Hour)
	from, to := today.AddDate(0, 0, -feedDaysBack), today.AddDate(0, 0, feedDaysAhead)
	var events []icalendar.Event
	for row, planned := range changeservice.ChangesBetween(v, from, to) {
		events = append(events, changeservice.CalendarEvent(v, row, planned))
	}
	for _, period := range changeconfig.Rules(v.Config.Published().Configuration()).Periods {
		for _, span := range period.Times.SpansBetween(from, to) {
			events = append(events, icalendar.Event{
				UID: fmt.Sprintf("%s-%d@holdfast", period.Key, span.From.Unix()), Summary: period.Label, Status: icalendar.Confirmed,
				From: span.From, To: span.To, Changed: today,
			})
		}
	}
	return web.Download("text/calendar; charset=utf-8", "changes.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, "Holdfast", events)
	}), nil
}

// readPeriodTimes parses an iCalendar file into merged intervals for a maintenance window or blackout, keeping the maxPeriodTimes
// nearest to now. Nothing is saved.
func (s routes) readPeriodTimes(ctx context.Context, in *periodTimesInput) (*web.Body[PeriodTimes], error) {
	v, err := s.Services(ctx, "api.periodTimes")
	if err != nil {
		return nil, err
	}
	zone, err := v.ZoneByName(cmp.Or(in.Body.Zone, changeconfig.Rules(v.Config.Published().Configuration()).Office.Zone().String()))
	if err != nil {
		return nil, err
	}
	times, foreign, err := icalendar.ReadTimes(in.Body.Text, zone, v.Now().AddDate(0, 0, importDaysAhead))
	view := PeriodTimes{Zone: zone.String(), Foreign: foreign}
	kept, omitted := icalendar.Nearest(change.MergeSpans(times), v.Now(), maxPeriodTimes)
	for _, span := range kept {
		view.Times = append(view.Times, changeservice.PeriodTimeOf(span, zone))
	}
	if len(omitted) > 0 {
		view.Omitted = new(changeservice.PeriodTimeOf(omitted[0], zone))
	}
	return web.Respond(view, err)
}
