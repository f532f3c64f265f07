package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/query"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/service/sla"
)

// ChangeCalendarPath is the path of the iCalendar feed of changes, relative to api.Base.
const ChangeCalendarPath = "/changes/calendar.ics"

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
	Times   []PeriodTime `json:"times" doc:"up to two years ahead"`
	Zone    string       `json:"zone"`
	Foreign string       `json:"foreign,omitempty" doc:"an unknown time zone in the file; its times were read in zone instead"`
	Omitted *PeriodTime  `json:"omitted,omitempty" doc:"the first future time that was left out because there are more than 1,000"`
}

// PeriodTime is one interval of a maintenance window or blackout.
type PeriodTime struct {
	From string `json:"from" doc:"such as 2026-12-18 22:00"`
	To   string `json:"to"`
}

type periodTimesInput struct {
	Body struct {
		Text string `json:"text"`
		Zone string `json:"zone,omitempty" doc:"defaults to the time zone of the calendar named office"`
	}
}

// registerChangeCalendar adds the routes that export the change calendar as iCalendar, and read periods from such a file.
func (s routes) registerChangeCalendar(router *api.Router) {
	api.HandleDownload(
		router, ChangeCalendarPath, "change-calendar", "Download changes, maintenance windows and change freezes as iCalendar",
		"text/calendar",
		s.changeCalendar,
	)
	api.Handle(
		router, http.MethodPost, "/config/period-times", "read-period-times", "Read the times of an iCalendar file", s.readPeriodTimes,
	)
}

// changeCalendar returns an iCalendar feed of the changes, maintenance windows and blackouts from feedDaysBack to feedDaysAhead. It
// leaves out restricted changes, because the feed ends up in other calendars.
func (s routes) changeCalendar(ctx context.Context, _ *api.None) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.changeCalendar")
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	v = v.WithoutRestricted()
	today := v.Now().Truncate(24 * time.Hour)
	from, to := today.AddDate(0, 0, -feedDaysBack), today.AddDate(0, 0, feedDaysAhead)
	var events []icalendar.Event
	for row, planned := range changesBetween(v, from, to) {
		events = append(events, calendarEvent(v, row, planned))
	}
	for _, period := range changeconfig.Rules(v.Config.Published().Configuration()).Periods {
		for _, span := range period.Times.SpansBetween(from, to) {
			events = append(events, icalendar.Event{
				UID: fmt.Sprintf("%s-%d@holdfast", period.Key, span.From.Unix()), Summary: period.Label, Status: icalendar.Confirmed,
				From: span.From, To: span.To, Changed: today,
			})
		}
	}
	return api.Download("text/calendar; charset=utf-8", "changes.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, "Holdfast", events)
	}), nil
}

// calendarEvent converts a change to a calendar event. It uses only list data, so that plans do not leave Holdfast.
func calendarEvent(v *api.Services, row *query.Row, planned *change.Planned) icalendar.Event {
	shown := v.RecordSummary(row.ID)
	lines := []string{shown.StatusLabel}
	for _, touched := range v.Refs(planned.Assets) {
		lines = append(lines, touched.Title)
	}
	certainty := icalendar.Confirmed
	switch {
	case change.IsBeforeApproval(shown.Status):
		certainty = icalendar.Tentative
	case shown.Status == change.Cancelled:
		certainty = icalendar.Cancelled
	}
	return icalendar.Event{
		UID: row.ID.String() + "@holdfast", Summary: cmp.Or(row.Number, row.Provisional) + " " + row.Title,
		Description: strings.Join(lines, "\n"), Status: certainty, From: planned.Start, To: planned.End, Changed: row.Edited.Time(),
		Sequence: max(int(row.Edited.Time().Sub(row.Created.Time())/time.Second), 0),
	}
}

// readPeriodTimes parses an iCalendar file into merged intervals for a maintenance window or blackout, keeping the maxPeriodTimes
// nearest to now. Nothing is saved.
func (s routes) readPeriodTimes(ctx context.Context, in *periodTimesInput) (*api.Body[PeriodTimes], error) {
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
		view.Times = append(view.Times, periodTimeOf(span, zone))
	}
	if len(omitted) > 0 {
		view.Omitted = new(periodTimeOf(omitted[0], zone))
	}
	return api.Respond(view, err)
}

// periodTimeOf formats the start and end of a span as local times in zone, such as "2026-03-01 22:00".
func periodTimeOf(span sla.Span, zone *time.Location) PeriodTime {
	const layout = "2006-01-02 15:04"
	return PeriodTime{From: span.From.In(zone).Format(layout), To: span.To.In(zone).Format(layout)}
}
