package httpapi

import (
	"context"
	"net/http"
	"slices"
	"strconv"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ScheduleConflicts lists all schedule conflicts of a change.
type ScheduleConflicts struct {
	Clashes []changeservice.ScheduleConflict `json:"clashes" doc:"the longest first"`
	Free    *time.Time                       `json:"free" doc:"the next time without a conflict; null if there is no conflict now, no free time within 60 days, or the change has no dates"`
}

// ConflictingChange is a change with its schedule conflicts.
type ConflictingChange struct {
	Change  site.RecordSummary               `json:"change"`
	Clashes []changeservice.ScheduleConflict `json:"clashes"`
}

// ConflictingChanges lists the user's changes that have schedule conflicts.
type ConflictingChanges struct {
	Changes []ConflictingChange `json:"changes"`
}

type conflictsInput struct {
	web.ByID
	Start time.Time `query:"start" doc:"check this start instead of the planned one"`
	End   time.Time `query:"end" doc:"check this end instead of the planned one"`
}

type riskInput struct {
	web.ByID
	Body struct {
		Answers map[string]int `json:"answers" doc:"the zero-based index of the answer, by question; merged with the existing answers"`
	}
}

// registerChanges adds the routes that return the change schedule and its conflicts, and read or answer a change's risk assessment.
func (s routes) registerChanges(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/changes/clashing", "list-clashing-changes", "List your planned changes that have schedule conflicts",
		s.listConflictingChanges,
	)
	web.Handle(router, http.MethodGet, "/changes/schedule", "change-schedule",
		"List the changes in a period by affected record, with maintenance windows and change freezes", s.getSchedule)
	web.Handle(router, http.MethodGet, "/changes/{id}/clashes", "list-clashes", "List a change's schedule conflicts", s.listConflicts)
	web.Handle(router, http.MethodGet, "/changes/{id}/risk", "get-risk", "Get a change's risk assessment", s.getRisk)
	web.Handle(router, http.MethodPost, "/changes/{id}/risk", "answer-risk", "Answer questions of a change's risk assessment", s.answerRisk)
}

// loadChange loads a record and fails with fault.NotFound unless it is a change.
func (s routes) loadChange(ctx context.Context, op, id string) (*site.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != change.Change {
		err = fault.New(fault.NotFound, op, i18n.T("change.notAChange", "This record is not a change."))
	}
	return v, state, err
}

// listConflicts returns a change's schedule conflicts at its planned times, or at those in the request, and the next free slot. A
// change in review or finished has none.
func (s routes) listConflicts(ctx context.Context, in *conflictsInput) (*web.Body[ScheduleConflicts], error) {
	v, state, err := s.loadChange(ctx, "api.clashes", in.ID)
	if err != nil {
		return nil, err
	}
	planned := change.ScheduleOf(state, state.Shown)
	if !in.Start.IsZero() {
		planned.Start = in.Start
	}
	if !in.End.IsZero() {
		planned.End = in.End
	}
	list := ScheduleConflicts{Clashes: []changeservice.ScheduleConflict{}}
	if phase := v.Desk.PhaseOf(state); phase != string(workflow.Open) && phase != string(workflow.Paused) ||
		state.Shown(trait.FieldStatus).AsText() == change.Review {
		return web.Respond(list, nil)
	}
	schedule := changeservice.ScheduleContextOf(
		v.Desk, v.Tables, changeconfig.Rules(v.Config.Published().Configuration()),
		slices.MinFunc([]time.Time{planned.Start, v.Now()}, time.Time.Compare),
	)
	for _, conflict := range schedule.Conflicts(planned) {
		list.Clashes = append(list.Clashes, changeservice.ConflictView(v, &conflict))
	}
	if len(list.Clashes) > 0 {
		if free, found := schedule.NextFreeSlot(planned, slices.MaxFunc([]time.Time{planned.Start, v.Now()}, time.Time.Compare)); found {
			list.Free = &free
		}
	}
	return web.Respond(list, nil)
}

// listConflictingChanges returns the schedule conflicts of the planned changes that the user owns or implements.
func (s routes) listConflictingChanges(ctx context.Context, _ *struct{}) (*web.Body[ConflictingChanges], error) {
	v, err := s.Services(ctx, "api.clashingChanges")
	if err != nil {
		return nil, err
	}
	all := ConflictingChanges{Changes: []ConflictingChange{}}
	table := v.Tables.For(change.Change)
	schedule := changeservice.ScheduleContextOf(v.Desk, v.Tables, changeconfig.Rules(v.Config.Published().Configuration()), v.Now())
	me := v.Actor.Person.String()
	mine := map[record.ID]bool{}
	for _, field := range []string{trait.FieldOwner, change.FieldImplementer} {
		for _, id := range table.Matching(map[string][]string{field: {me}, query.FacetPhase: {string(workflow.Open)}}) {
			mine[id] = true
		}
	}
	for planned, conflicts := range schedule.AllConflicts(func(planned *change.Planned) bool { return mine[planned.ID] }) {
		entry := ConflictingChange{Change: v.RecordSummary(planned.ID)}
		for _, conflict := range conflicts {
			entry.Clashes = append(entry.Clashes, changeservice.ConflictView(v, &conflict))
		}
		all.Changes = append(all.Changes, entry)
	}
	return web.Respond(all, nil)
}

// getRisk returns a change's risk assessment: its questions and answers, its score and its risk level.
func (s routes) getRisk(ctx context.Context, in *web.ByID) (*web.Body[changeservice.RiskView], error) {
	v, state, err := s.loadChange(ctx, "api.risk", in.ID)
	if err != nil {
		return nil, err
	}
	return web.Respond(changeservice.AssessRisk(v, state), nil)
}

// answerRisk merges answers into a change's risk assessment, saves it, and returns the new assessment. The answer about past changes is
// raised to at least the risk that the success rate of recent changes with the same procedure or team suggests.
func (s routes) answerRisk(ctx context.Context, in *riskInput) (*web.Body[changeservice.RiskView], error) {
	const op = "api.answerRisk"
	v, state, err := s.loadChange(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	answers := state.Shown(change.FieldRiskAnswers).AsNamed()
	all := make(map[string]record.Value, len(answers)+len(in.Body.Answers))
	for key, value := range answers {
		all[key] = value
	}
	for key, answerIndex := range in.Body.Answers {
		if answerIndex < 0 || answerIndex >= change.AnswersPerQuestion {
			return nil, fault.New(
				fault.Invalid, op,
				i18n.T("change.invalidAnswer", "An answer must be a number from 0 to {{.max}}.", "max", change.AnswersPerQuestion-1),
			)
		}
		all[key] = record.Text(strconv.Itoa(answerIndex))
	}
	// The track record is stored as an answer. If it were looked up on every edit, another change's failure would invalidate this one's
	// approval.
	past, _ := changeservice.WorstTrackRecord(v, state)
	if least, known := past.SuggestedAnswer(); known {
		given := change.ParseAnswers(record.Named(all))[change.QuestionHistory]
		all[change.QuestionHistory] = record.Text(strconv.Itoa(max(given, least)))
	}
	state, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{
		Record: state.ID,
		Mutations: []record.Mutation{
			{Op: record.OpSet, Field: change.FieldRiskAnswers, Value: record.Named(all), Seen: state.SeenIn(change.FieldRiskAnswers)},
		},
	})
	if err != nil {
		return nil, err
	}
	return web.Respond(changeservice.AssessRisk(v, state), nil)
}
