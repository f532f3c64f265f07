package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// Limits of the events that a phone stores.
const (
	maxPhoneEvents        = 20
	maxPhoneTimelineLines = 300
)

// PhoneEvents holds the continuity events in progress, newest first.
type PhoneEvents struct {
	Events  []PhoneEvent `json:"events"`
	Omitted int          `json:"omitted" doc:"the number of events beyond the limit"`
}

// PhoneEvent is an event without its forecast, which would be out of date on an offline phone.
type PhoneEvent struct {
	Records       []string       `json:"records" doc:"their ids; several if people started the event separately while offline"`
	Plan          string         `json:"plan"`
	Title         string         `json:"title"`
	Briefing      string         `json:"briefing" doc:"sanitised HTML"`
	Real          bool           `json:"real"`
	Declared      time.Time      `json:"declared" doc:"when the plan was activated"`
	DeputyMinutes int            `json:"deputyMinutes" doc:"how long a step may be ready before it passes to the deputy"`
	Steps         []PhoneStep    `json:"steps" doc:"in dependency order"`
	Progress      []TimelineLine `json:"progress" doc:"the begun, done and skipped entries that have not been undone, oldest first"`
	Timeline      []TimelineLine `json:"timeline" doc:"the newest entries, oldest first"`
	OlderLines    int            `json:"olderLines" doc:"the number of timeline entries that are left out"`
}

// newestActiveEvents returns up to maxPhoneEvents events in progress, and the number of further ones.
func newestActiveEvents(r *site.ReadContext) (events []*plan.Event, omitted int) {
	seen := map[record.ID]bool{}
	for _, state := range slices.Backward(r.Cache.Find(plan.KindEvent, map[string][]string{trait.FieldStatus: {plan.Active}})) {
		records := plan.RecordsOf(r.Cache, state)
		if !plan.EndOf(records).IsZero() {
			continue
		}
		if !seen[records[0].ID] && len(events) < maxPhoneEvents {
			events = append(events, plan.EventOf(records))
		}
		seen[records[0].ID] = true
	}
	return events, len(seen) - len(events)
}

// BuildPhoneEvents returns the events in progress. Their instructions and contacts change less often, and come with the plans.
func BuildPhoneEvents(_ context.Context, v *site.Services) (PhoneEvents, error) {
	r := v.NewReadContext()
	events, omitted := newestActiveEvents(r)
	data := PhoneEvents{Events: []PhoneEvent{}, Omitted: omitted}
	for _, event := range events {
		data.Events = append(data.Events, phoneEventOf(r, event))
	}
	return data, r.Cache.Err()
}

// phoneEventOf converts an event for a phone.
func phoneEventOf(r *site.ReadContext, event *plan.Event) PhoneEvent {
	first, timeline := event.Records[0], eventTimeline(r, event)
	older := max(len(timeline)-maxPhoneTimelineLines, 0)
	view := PhoneEvent{
		Plan: first.Ref(plan.FieldPlan).String(), Title: first.Text(trait.FieldTitle), Real: first.Text(plan.FieldOccasion) == plan.Real,
		Briefing: r.RenderMarkdown(first.Text(trait.FieldDescription)), Declared: event.Declared,
		DeputyMinutes: plan.Minutes(event.AcknowledgeTimeout), Steps: phoneSteps(event.Steps),
		Timeline: timeline[older:], OlderLines: older,
	}
	for _, state := range event.Records {
		view.Records = append(view.Records, state.ID.String())
	}
	counts := map[string]bool{}
	for _, entries := range event.ProgressEntries() {
		for _, entry := range entries {
			counts[entry.ID.String()] = true
		}
	}
	view.Progress = slices.DeleteFunc(slices.Clone(timeline), func(line TimelineLine) bool { return !counts[line.ID] })
	return view
}
