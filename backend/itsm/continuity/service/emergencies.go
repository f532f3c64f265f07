package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/site/emergencypack"
)

// Emergencies lists the running events and major incidents, and the user's open continuity duties.
type Emergencies struct {
	Events    []RunningEvent    `json:"events"`
	Drill     *DrillView        `json:"drill,omitempty" doc:"the running drill, if you or this device have a part in it"`
	Majors    []OpenMajor       `json:"majors"`
	Exercises []DueExercise     `json:"exercises" doc:"exercises of your plans that are due within 30 days"`
	Confirm   *EmergencyContact `json:"confirm,omitempty" doc:"you hold a role, and have to confirm your number"`
	Pack      i18n.Text         `json:"pack,omitzero" doc:"why the emergency pack of this device is not current"`
}

// RunningEvent is a continuity event that has not ended.
type RunningEvent struct {
	Event  site.RecordSummary `json:"event"`
	Real   bool               `json:"real"`
	Start  time.Time          `json:"start"`
	Yours  []string           `json:"yours" doc:"the titles of the steps that need your action"`
	Plan   string             `json:"plan" doc:"the id of the plan that is being carried out"`
	Majors []string           `json:"majors,omitempty" doc:"the ids of the major incidents that it is linked with"`
}

// DueExercise is a plan that is due for an exercise.
type DueExercise struct {
	Plan site.RecordSummary `json:"plan"`
	Due  time.Time          `json:"due"`
}

// exerciseReminderLead is how long before an exercise the plan's owner is reminded.
const exerciseReminderLead = 30 * 24 * time.Hour

// ListEmergencies returns the running events and open major incidents, with the user's due exercises, a phone number to confirm, and
// any trouble with the emergency pack.
func ListEmergencies(r *site.ReadContext, pack *emergencypack.Writer) (Emergencies, error) {
	view := Emergencies{Events: runningEvents(r), Majors: []OpenMajor{}, Exercises: []DueExercise{}, Pack: PackStatus(pack).Trouble}
	for _, state := range r.Cache.Find(major.Kind, map[string][]string{query.FacetPhase: {string(workflow.Open)}}) {
		primary := Declarations(r.Cache, state)[0]
		if primary.ID == state.ID || major.IsOngoing(state) && !major.IsOngoing(primary) {
			view.Majors = append(view.Majors, OpenMajorView(r, state))
		}
	}
	view.Drill = currentDrill(r)
	me := r.Actor.Person
	for _, state := range r.Cache.Referring(plan.KindPlan, trait.FieldOwner, me) {
		last, _ := plan.LastExercise(r.Cache, state.ID)
		if due := plan.ExerciseDue(state, last); !due.IsZero() && due.Sub(r.AsOf) < exerciseReminderLead {
			view.Exercises = append(view.Exercises, DueExercise{Plan: r.RecordSummary(state.ID), Due: due})
		}
	}
	roles := slices.Concat(r.Cache.Referring(plan.KindRole, plan.FieldHolder, me), r.Cache.Referring(plan.KindRole, plan.FieldDeputy, me))
	if contact := emergencyContact(r, me); len(roles) > 0 && contact != nil && contact.Stale {
		view.Confirm = contact
	}
	return view, nil
}

// runningEvents returns each active continuity event once, with the steps that need action: the user's own that are ready or under way,
// and decisions with conflicting answers.
func runningEvents(r *site.ReadContext) []RunningEvent {
	running, seen := []RunningEvent{}, map[record.ID]bool{}
	for _, state := range r.Cache.Find(plan.KindEvent, map[string][]string{trait.FieldStatus: {plan.Active}}) {
		records := plan.RecordsOf(r.Cache, state)
		if seen[records[0].ID] || !plan.EndOf(records).IsZero() {
			continue
		}
		seen[records[0].ID] = true
		view := buildEventView(r, plan.EventOf(records))
		event := RunningEvent{Event: r.RecordSummary(state.ID), Real: view.Real, Start: view.Start, Yours: []string{}}
		event.Plan = state.Ref(plan.FieldPlan).String()
		for _, part := range records {
			for _, cause := range r.Cache.OfKind(major.Kind, r.Cache.LinkedAs("", part.ID)) {
				for _, declared := range Declarations(r.Cache, cause) {
					if id := declared.ID.String(); !slices.Contains(event.Majors, id) {
						event.Majors = append(event.Majors, id)
					}
				}
			}
		}
		for _, step := range view.Steps {
			if len(step.Given) > 1 || step.Mine && (step.Status == string(plan.Ready) || step.Status == string(plan.UnderWay)) {
				event.Yours = append(event.Yours, step.Title)
			}
		}
		running = append(running, event)
	}
	return running
}
