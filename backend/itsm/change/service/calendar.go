package service

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/engine/query"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/itsm/change"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// ChangeCalendarPath is the path of the iCalendar feed of changes, relative to web.Base.
const ChangeCalendarPath = "/changes/calendar.ics"

// PeriodTime is one interval of a maintenance window or blackout.
type PeriodTime struct {
	From string `json:"from" doc:"such as 2026-12-18 22:00"`
	To   string `json:"to"`
}

// CalendarEvent converts a change to a calendar event. It uses only list data, so that plans do not leave Holdfast.
func CalendarEvent(v *site.Services, row *query.Row, planned *change.Planned) icalendar.Event {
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

// PeriodTimeOf formats the start and end of a span as local times in zone, such as "2026-03-01 22:00".
func PeriodTimeOf(span sla.Span, zone *time.Location) PeriodTime {
	const layout = "2006-01-02 15:04"
	return PeriodTime{From: span.From.In(zone).Format(layout), To: span.To.In(zone).Format(layout)}
}
