package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// EventView is the progress or the outcome of a continuity event.
type EventView struct {
	RecoverySchedule
	Records   []site.RecordSummary `json:"records" doc:"several if people started the event separately while offline"`
	Real      bool                 `json:"real" doc:"it is not an exercise"`
	Start     time.Time            `json:"start" doc:"the start of the outage"`
	Ended     time.Time            `json:"ended,omitzero"`
	Open      int                  `json:"open" doc:"the number of steps that are neither done nor skipped"`
	Shortfall i18n.Text            `json:"shortfall,omitzero" doc:"why an exercise does not validate a recovery; recovery is then no measured time"`
	DataLost  *int                 `json:"dataLost,omitempty" doc:"minutes from the last restorable copy to the start"`
	Free      []site.Ref           `json:"free" doc:"role holders who have no step to work on"`
	Drill     *DrillView           `json:"drill,omitempty"`
	Timeline  []TimelineLine       `json:"timeline" nullable:"true" doc:"oldest first"`
}

// TimelineLine is one entry in an event's timeline.
type TimelineLine struct {
	ID        string    `json:"id"`
	At        time.Time `json:"at"`
	By        *site.Ref `json:"by,omitempty"`
	EnteredBy *site.Ref `json:"enteredBy,omitempty" doc:"who entered it, if that was somebody else"`
	What      string    `json:"what" enum:"started,begun,done,skipped,reopened,noted,attached,ended"`
	Step      int       `json:"step" doc:"the step's number; 0 for the whole event"`
	Answer    string    `json:"answer"`
	Text      string    `json:"text"`
	Record    string    `json:"record,omitempty" doc:"the record to which the file is attached"`
}

// findEvent loads a continuity event, combining the records of all who started it separately.
func findEvent(ctx context.Context, r *site.ReadContext, id string) (*plan.Event, error) {
	state, err := r.Find(ctx, plan.KindEvent, id)
	if err != nil {
		return nil, err
	}
	return plan.EventOf(plan.RecordsOf(r.Cache, state)), nil
}

// buildEventView returns a continuity event's progress: the actual or forecast times of its steps and services, its data loss and the idle
// role holders. It leaves out the timeline and the rendered instructions.
func buildEventView(r *site.ReadContext, event *plan.Event) EventView {
	roles := plan.RolesOf(r.Cache, event.Steps)
	forecast := event.Forecast(roles, cmp.Or(event.Ended, r.AsOf))
	view := EventView{
		RecoverySchedule: buildSchedule(r, forecast, event.RTO, event.Services), Records: r.RecordSummaries(event.Records),
		Start: event.Start, Ended: event.Ended, Real: event.Records[0].Shown(plan.FieldOccasion).AsText() == plan.Real,
		Free: r.Refs(forecast.IdlePeople(roles)),
	}
	slices.SortFunc(view.Free, func(a, b site.Ref) int { return r.CompareNames(a.Title, b.Title) })
	for i := range forecast.Steps {
		if forecast.Steps[i].IsOpen() {
			view.Open++
		}
	}
	shortfall := event.Shortfall()
	view.Shortfall = describeShortfall(shortfall)
	for i := range view.Services {
		recovery := &view.Services[i]
		recovery.Unproven = slices.ContainsFunc(shortfall.Services, func(id record.ID) bool { return id.String() == recovery.Service.ID })
	}
	if !event.LastBackup.IsZero() {
		view.DataLost = new(max(plan.Minutes(event.Start.Sub(event.LastBackup)), 0))
	}
	return view
}

// eventTimeline returns an event's starts, attachments, notes, step updates and end in time order. Retracted notes are left out.
func eventTimeline(r *site.ReadContext, event *plan.Event) (lines []TimelineLine) {
	for _, state := range event.Records {
		add := func(id record.ID, origin record.Origin, what, text string) {
			lines = append(lines, TimelineLine{
				ID: id.String(), At: origin.When().Time(), By: r.Ref(origin.Author), What: what, Text: text, Record: state.ID.String(),
			})
		}
		add(state.ID, state.Created, "started", "")
		for _, file := range attachment.Of(state) {
			add(file.ID, file.Origin, "attached", file.Name)
		}
		notes := state.Fields[trait.FieldNotes].Items
		retracted := trait.Retracted(notes)
		for _, note := range notes {
			if text := note.Value.AsNamed()[trait.ItemText].AsText(); text != "" && !retracted[note.ID] {
				add(note.ID, note.Origin, plan.Noted, markdown.PlainText(text))
			}
		}
	}
	if !event.Ended.IsZero() {
		lines = append(lines, TimelineLine{ID: "ended", At: event.Ended, What: "ended"})
	}
	numbers := map[string]int{}
	for i := range event.Steps {
		numbers[event.Steps[i].Key] = i + 1
	}
	for _, entry := range event.Timeline {
		lines = append(lines, TimelineLine{
			ID: entry.ID.String(), At: entry.At, By: r.Ref(entry.By), EnteredBy: r.Ref(entry.EnteredBy),
			What: cmp.Or(entry.Action, plan.Noted), Step: numbers[entry.Step], Answer: entry.Answer, Text: entry.Text,
		})
	}
	slices.SortStableFunc(lines, func(a, b TimelineLine) int { return a.At.Compare(b.At) })
	return lines
}

// GetEvent returns a continuity event with its rendered instructions and its timeline.
func GetEvent(ctx context.Context, r *site.ReadContext, id string) (EventView, error) {
	event, err := findEvent(ctx, r, id)
	if err != nil {
		return EventView{}, err
	}
	r = r.WhenFinished(plan.LeadingRecord(event.Records))
	view := buildEventView(r, event)
	view.Drill = eventDrill(r, event)
	view.RecoverySchedule, view.Timeline = withRenderedInstructions(
		r, view.RecoverySchedule,
	), eventTimeline(r, event)
	return view, nil
}
