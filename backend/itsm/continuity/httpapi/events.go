package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
)

// EventView is how a continuity event stands, or how it went.
type EventView struct {
	Course
	Records  []api.LinkedView `json:"records" doc:"several where people started it while they were cut off from each other"`
	Real     bool             `json:"real" doc:"it is no exercise"`
	Start    time.Time        `json:"start" doc:"of the outage"`
	Ended    time.Time        `json:"ended,omitzero"`
	Open     int              `json:"open" doc:"how many steps are neither done nor left out"`
	DataLost *int             `json:"dataLost,omitempty" doc:"minutes from the last restorable copy to the start"`
	Free     []api.Ref        `json:"free" doc:"who holds one of its roles and has nothing in hand"`
	Timeline []TimelineLine   `json:"timeline" nullable:"true" doc:"oldest first"`
}

// TimelineLine is something that somebody did in an event.
type TimelineLine struct {
	ID        string    `json:"id"`
	At        time.Time `json:"at"`
	By        *api.Ref  `json:"by,omitempty"`
	EnteredBy *api.Ref  `json:"enteredBy,omitempty" doc:"where that is somebody else"`
	What      string    `json:"what" enum:"started,begun,done,skipped,reopened,noted,attached,ended"`
	Step      int       `json:"step" doc:"its number; 0: the event as a whole"`
	Answer    string    `json:"answer"`
	Text      string    `json:"text"`
	Record    string    `json:"record,omitempty" doc:"the one on which a file hangs"`
}

type startEventInput struct {
	api.ByID
	Body struct {
		Occasion string `json:"occasion" enum:"exercise,real"`
		Major    string `json:"major,omitempty" format:"uuid" doc:"the major incident that it is for: time runs from when its ticket was made"`
	}
}

// NewTick is what somebody says of a step.
type NewTick struct {
	ID     string    `json:"id,omitempty" format:"uuid" doc:"made by the caller, so that a retry says it once"`
	Step   string    `json:"step,omitempty" doc:"its key; a note needs none"`
	What   string    `json:"what" enum:"begun,done,skipped,reopened,noted"`
	Answer string    `json:"answer,omitempty"`
	Text   string    `json:"text,omitempty"`
	At     time.Time `json:"at,omitzero" doc:"when it happened, if not now"`
	By     string    `json:"by,omitempty" format:"uuid" doc:"who did it, if not you"`
}

type tickInput struct {
	api.ByID
	Body NewTick
}

func (s routes) registerEvents(router huma.API) {
	api.Handle(router, http.MethodPost, "/plans/{id}/start", "start-event", "Start a plan, or get the event that runs already", api.WithReading(s.Server, startEvent))
	api.Handle(router, http.MethodGet, "/continuity/events/{id}", "get-event", "An event's steps, forecast and timeline", api.WithReading(s.Server, getEvent))
	api.Handle(router, http.MethodPost, "/continuity/events/{id}/ticks", "tick", "Begin, finish or comment on a step", api.WithReading(s.Server, tick))
	api.HandleDownload(router, "/continuity/events/{id}/report", "event-report", "How an event went", api.MediaPDF, api.WithDocument(s.Server, eventReport))
}

func startEvent(ctx context.Context, r *api.Reading, in *startEventInput) (api.RecordView, error) {
	of, err := r.Find(ctx, plan.KindPlan, in.ID)
	if err != nil {
		return api.RecordView{}, err
	}
	if in.Body.Major == "" {
		return r.RecordResponse(continuityservice.StartEvent(ctx, r.Desk, r.Actor, of, in.Body.Occasion, r.AsOf))
	}
	cause, err := r.Find(ctx, major.Kind, in.Body.Major)
	if err != nil {
		return api.RecordView{}, err
	}
	reported := cmp.Or(r.Shelf.One(cause.Shown(major.FieldIncident).AsRef()), cause).Created.When().Time()
	event, err := continuityservice.StartEvent(ctx, r.Desk, r.Actor, of, in.Body.Occasion, reported)
	if err == nil {
		_, err = r.Desk.Link(ctx, r.Actor, cause.ID, link.Causes, event.ID)
	}
	return r.RecordResponse(event, err)
}

func findEvent(ctx context.Context, r *api.Reading, id string) (*plan.Event, error) {
	state, err := r.Find(ctx, plan.KindEvent, id)
	if err != nil {
		return nil, err
	}
	return plan.EventOf(plan.RecordsOf(r.Shelf, state)), nil
}

func getEvent(ctx context.Context, r *api.Reading, in *api.ByID) (EventView, error) {
	event, err := findEvent(ctx, r, in.ID)
	if err != nil {
		return EventView{}, err
	}
	view := eventView(r, event)
	view.Course, view.Timeline = rendered(r, view.Course), timeline(r, event)
	return view, nil
}

func tick(ctx context.Context, r *api.Reading, in *tickInput) (EventView, error) {
	event, err := findEvent(ctx, r, in.ID)
	if err != nil {
		return EventView{}, err
	}
	id, _ := api.ParseID(in.Body.ID) // without one, the desk makes it
	by, _ := api.ParseID(in.Body.By)
	tick := plan.Tick{ID: id, By: by, Step: in.Body.Step, What: in.Body.What, Answer: in.Body.Answer, Text: in.Body.Text, At: in.Body.At}
	if err := continuityservice.AddTick(ctx, r.Desk, r.Actor, event, tick, r.AsOf); err != nil {
		return EventView{}, err
	}
	*r = *r.Services.NewReading()
	return getEvent(ctx, r, &in.ByID)
}

// eventView gives all but the timeline and the instructions.
func eventView(r *api.Reading, event *plan.Event) EventView {
	roles := plan.RolesOf(r.Shelf, event.Steps)
	forecast := event.Forecast(roles, cmp.Or(event.Ended, r.AsOf))
	view := EventView{
		Course: course(r, forecast, event.RTO, event.Services), Records: r.LinkedViews(event.Records), Start: event.Start, Ended: event.Ended,
		Real: event.Records[0].Shown(plan.FieldOccasion).AsText() == plan.Real, Free: r.Refs(forecast.Free(roles)),
	}
	slices.SortFunc(view.Free, func(a, b api.Ref) int { return cmp.Compare(a.Title, b.Title) })
	for i := range forecast.Steps {
		if forecast.Steps[i].Open() {
			view.Open++
		}
	}
	if !event.LastCopy.IsZero() {
		view.DataLost = new(max(plan.Minutes(event.Start.Sub(event.LastCopy)), 0))
	}
	return view
}

func timeline(r *api.Reading, event *plan.Event) (lines []TimelineLine) {
	for _, state := range event.Records {
		add := func(id record.ID, origin record.Origin, what, text string) {
			lines = append(lines, TimelineLine{ID: id.String(), At: origin.When().Time(), By: r.Ref(origin.Author), What: what, Text: text, Record: state.ID.String()})
		}
		add(state.ID, state.Created, "started", "")
		for _, file := range attachment.Of(state) {
			add(file.ID, file.Origin, "attached", file.Name)
		}
		notes := state.Fields[trait.FieldNotes].Items
		takenBack := trait.TakenBack(notes)
		for _, note := range notes {
			if text := note.Value.AsNamed()[trait.ItemText].AsText(); text != "" && !takenBack[note.ID] {
				add(note.ID, note.Origin, plan.Noted, text)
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
	for _, tick := range event.Ticks {
		lines = append(lines, TimelineLine{
			ID: tick.ID.String(), At: tick.At, By: r.Ref(tick.By), EnteredBy: r.Ref(tick.EnteredBy),
			What: cmp.Or(tick.What, plan.Noted), Step: numbers[tick.Step], Answer: tick.Answer, Text: tick.Text,
		})
	}
	slices.SortStableFunc(lines, func(a, b TimelineLine) int { return a.At.Compare(b.At) })
	return lines
}
