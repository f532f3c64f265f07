package httpapi

import (
	"context"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/change/changeconfig"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Schedule is the change schedule for a period.
type Schedule struct {
	Rows     []changeservice.ScheduleRow `json:"rows" doc:"sorted by name; a change with several values appears in several rows"`
	Periods  []SchedulePeriod            `json:"periods" doc:"maintenance windows and change freezes"`
	Holidays []ScheduleHoliday           `json:"holidays" doc:"the holidays of the calendar named office"`
}

// ScheduleHoliday is a day on which the office is closed.
type ScheduleHoliday struct {
	Day  string `json:"day" doc:"such as 2026-12-25"`
	Name string `json:"name"`
}

// SchedulePeriod is a maintenance window or a blackout.
type SchedulePeriod struct {
	Label    string          `json:"label"`
	Blackout bool            `json:"blackout"`
	Spans    []site.TimeSpan `json:"spans"`
}

const maxScheduleLength = 100 * 24 * time.Hour

// getSchedule returns the changes of a period grouped into rows, with its maintenance windows, blackouts and holidays. The period is
// limited to maxScheduleLength.
func (s routes) getSchedule(ctx context.Context, in *changeservice.ScheduleInput) (*web.Body[Schedule], error) {
	const op = "api.schedule"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	if length := in.To.Sub(in.From); length <= 0 || length > maxScheduleLength {
		return nil, fault.New(
			fault.Invalid, op, i18n.T("change.invalidSchedulePeriod", "The period must end after it begins and cover at most 100 days."),
		)
	}
	rules := changeconfig.Rules(v.Config.Published().Configuration())
	schedule := Schedule{
		Rows:     changeservice.ScheduleRows(v, in, changeservice.ScheduleContextOf(v.Desk, v.Tables, rules, in.From)),
		Periods:  []SchedulePeriod{},
		Holidays: []ScheduleHoliday{},
	}
	zone := v.Zone()
	for noon := in.From.Add(12 * time.Hour); noon.Before(in.To); noon = noon.Add(24 * time.Hour) {
		day := sla.DateOf(noon.In(zone))
		if name := rules.Office.Holiday(day); name != "" {
			schedule.Holidays = append(schedule.Holidays, ScheduleHoliday{Day: day.String(), Name: name})
		}
	}
	for _, period := range rules.Periods {
		shown := SchedulePeriod{Label: period.Label, Blackout: period.Blackout, Spans: []site.TimeSpan{}}
		for _, span := range period.Times.SpansBetween(in.From, in.To) {
			shown.Spans = append(shown.Spans, site.TimeSpan{From: span.From, To: span.To})
		}
		schedule.Periods = append(schedule.Periods, shown)
	}
	return web.Respond(schedule, nil)
}
