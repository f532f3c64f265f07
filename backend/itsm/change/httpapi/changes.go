package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"time"

	"holdfast/app/api"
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
)

// ScheduleConflict is a conflict between a change and another change, a maintenance window or a blackout.
type ScheduleConflict struct {
	Kind    string             `json:"kind" enum:"asset,related,person,window,blackout" doc:"person: the same person implements both; window: the change is outside the maintenance window"`
	Other   *api.RecordSummary `json:"other" doc:"the other change; null for a maintenance window or a change freeze"`
	Minutes int                `json:"minutes" doc:"the duration, rounded up"`
	Reason  i18n.Text          `json:"reason" doc:"a description in one sentence"`
	Asset   *api.Ref           `json:"asset" doc:"the asset of this change"`
	Touches *api.Ref           `json:"touches" doc:"the asset of the other change, if it differs"`
	Label   string             `json:"label,omitempty" doc:"the name of the maintenance window or change freeze"`
	Blocks  bool               `json:"blocks" doc:"only an emergency change with a reason can be scheduled at this time"`
}

// ScheduleConflicts lists all schedule conflicts of a change.
type ScheduleConflicts struct {
	Clashes []ScheduleConflict `json:"clashes" doc:"the longest first"`
	Free    *time.Time         `json:"free" doc:"the next time without a conflict; null if there is no conflict now, no free time within 60 days, or the change has no dates"`
}

// ConflictingChange is a change with its schedule conflicts.
type ConflictingChange struct {
	Change  api.RecordSummary  `json:"change"`
	Clashes []ScheduleConflict `json:"clashes"`
}

// ConflictingChanges lists the user's changes that have schedule conflicts.
type ConflictingChanges struct {
	Changes []ConflictingChange `json:"changes"`
}

// RiskView is the risk assessment of a change.
type RiskView struct {
	Questions []RiskQuestion `json:"questions"`
	Risk      string         `json:"risk" doc:"low, moderate, high or very_high; empty until it is assessed"`
	Score     *int           `json:"score" doc:"0 to 100; null while a question is open"`
	Sum       int            `json:"sum" doc:"the sum of the answers' points"`
	MaxSum    int            `json:"most" doc:"the highest possible sum"`
	Condition i18n.Text      `json:"condition" doc:"the condition that raises the risk above its score; empty if there is none"`
}

// RiskQuestion is a question about a change, with the answer to it.
type RiskQuestion struct {
	Key     string       `json:"key"`
	Label   i18n.Text    `json:"label"`
	Weight  int          `json:"weight"`
	Answers []i18n.Text  `json:"answers" doc:"from lowest to highest risk"`
	Answer  *int         `json:"answer" doc:"the zero-based index of the chosen answer; null if unanswered"`
	Past    *RiskHistory `json:"past,omitempty" doc:"the track record of earlier changes"`
}

// RiskHistory is the track record of recent changes with the same procedure or team.
type RiskHistory struct {
	TrackRecordView
	By    string `json:"by" enum:"procedure,team"`
	Least int    `json:"least" doc:"the lowest answer that the track record allows"`
}

type conflictsInput struct {
	api.ByID
	Start time.Time `query:"start" doc:"check this start instead of the planned one"`
	End   time.Time `query:"end" doc:"check this end instead of the planned one"`
}

type riskInput struct {
	api.ByID
	Body struct {
		Answers map[string]int `json:"answers" doc:"the zero-based index of the answer, by question; merged with the existing answers"`
	}
}

// registerChanges adds the routes that return the change schedule and its conflicts, and read or answer a change's risk assessment.
func (s routes) registerChanges(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/changes/clashing", "list-clashing-changes", "List your planned changes that have schedule conflicts",
		s.listConflictingChanges,
	)
	api.Handle(router, http.MethodGet, "/changes/schedule", "change-schedule",
		"List the changes in a period by affected record, with maintenance windows and change freezes", s.getSchedule)
	api.Handle(router, http.MethodGet, "/changes/{id}/clashes", "list-clashes", "List a change's schedule conflicts", s.listConflicts)
	api.Handle(router, http.MethodGet, "/changes/{id}/risk", "get-risk", "Get a change's risk assessment", s.getRisk)
	api.Handle(router, http.MethodPost, "/changes/{id}/risk", "answer-risk", "Answer questions of a change's risk assessment", s.answerRisk)
}

// loadChange loads a record and fails with fault.NotFound unless it is a change.
func (s routes) loadChange(ctx context.Context, op, id string) (*api.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != change.Change {
		err = fault.New(fault.NotFound, op, i18n.T("change.notAChange", "This record is not a change."))
	}
	return v, state, err
}

// listConflicts returns a change's schedule conflicts at its planned times, or at those in the request, and the next free slot. A
// change in review or finished has none.
func (s routes) listConflicts(ctx context.Context, in *conflictsInput) (*api.Body[ScheduleConflicts], error) {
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
	list := ScheduleConflicts{Clashes: []ScheduleConflict{}}
	if phase := v.Desk.PhaseOf(state); phase != string(workflow.Open) && phase != string(workflow.Paused) ||
		state.Shown(trait.FieldStatus).AsText() == change.Review {
		return api.Respond(list, nil)
	}
	schedule := changeservice.ScheduleContextOf(
		v.Desk, v.Tables, changeconfig.Rules(v.Config.Published().Configuration()),
		slices.MinFunc([]time.Time{planned.Start, v.Now()}, time.Time.Compare),
	)
	for _, conflict := range schedule.Conflicts(planned) {
		list.Clashes = append(list.Clashes, conflictView(v, &conflict))
	}
	if len(list.Clashes) > 0 {
		if free, found := schedule.NextFreeSlot(planned, slices.MaxFunc([]time.Time{planned.Start, v.Now()}, time.Time.Compare)); found {
			list.Free = &free
		}
	}
	return api.Respond(list, nil)
}

// conflictView converts a schedule conflict to its view, with a translatable description and whether it blocks the change.
func conflictView(v *api.Services, c *change.Conflict) ScheduleConflict {
	view := ScheduleConflict{
		Kind: string(c.Reason), Minutes: int((c.Time + time.Minute - 1) / time.Minute), Label: c.Label, Asset: v.Ref(c.Asset),
	}
	if c.Other != (record.ID{}) {
		other := v.RecordSummary(c.Other)
		view.Other = &other
	}
	if c.OtherAsset != c.Asset {
		view.Touches = v.Ref(c.OtherAsset)
	}
	view.Blocks = c.Reason == change.InBlackout && !c.Overridable
	title := func(ref *api.Ref) i18n.Text {
		if ref == nil {
			return i18n.T("change.unknownAsset", "an unknown asset")
		}
		return i18n.Verbatim(ref.Title)
	}
	during := i18n.N("change.minutes", view.Minutes, "{{.count}} minute", "{{.count}} minutes")
	other := ""
	if view.Other != nil {
		other = cmp.Or(view.Other.Number, view.Other.Provisional)
	}
	switch c.Reason {
	case change.SameAsset:
		view.Reason = i18n.T(
			"change.conflictSameAsset", "{{.other}} affects {{.asset}} at the same time. The overlap is {{.overlap}}.", "other", other,
			"asset", title(view.Asset), "overlap", during,
		)
	case change.RelatedAsset:
		view.Reason = i18n.T(
			"change.conflictRelatedAsset",
			"{{.other}} affects {{.related}}, which is related to {{.asset}}, at the same time. The overlap is {{.overlap}}.", "other",
			other, "related", title(view.Touches), "asset", title(view.Asset), "overlap", during,
		)
	case change.SamePerson:
		view.Reason = i18n.T(
			"change.conflictSamePerson", "The same person implements {{.other}} at the same time. The overlap is {{.overlap}}.", "other",
			other, "overlap", during,
		)
	case change.OutsideWindow:
		view.Reason = i18n.T(
			"change.conflictOutsideWindow", "The change runs for {{.overlap}} outside the maintenance window “{{.window}}”.", "overlap",
			during, "window", c.Label,
		)
	case change.InBlackout:
		view.Reason = i18n.T(
			"change.conflictFreeze", "The change overlaps the change freeze “{{.freeze}}” by {{.overlap}}.", "freeze", c.Label, "overlap",
			during,
		)
	}
	return view
}

// listConflictingChanges returns the schedule conflicts of the planned changes that the user owns or implements.
func (s routes) listConflictingChanges(ctx context.Context, _ *struct{}) (*api.Body[ConflictingChanges], error) {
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
			entry.Clashes = append(entry.Clashes, conflictView(v, &conflict))
		}
		all.Changes = append(all.Changes, entry)
	}
	return api.Respond(all, nil)
}

// getRisk returns a change's risk assessment: its questions and answers, its score and its risk level.
func (s routes) getRisk(ctx context.Context, in *api.ByID) (*api.Body[RiskView], error) {
	v, state, err := s.loadChange(ctx, "api.risk", in.ID)
	if err != nil {
		return nil, err
	}
	return api.Respond(assessRisk(v, state), nil)
}

// assessRisk returns a change's risk questions with their answers, its score and its stored risk level. The question about past changes
// also gets the success rate of recent changes with the same procedure or team.
func assessRisk(v *api.Services, state *record.State) RiskView {
	model := &changeconfig.Rules(v.Config.Published().Configuration()).RiskModel
	answers := change.ParseAnswers(state.Shown(change.FieldRiskAnswers))
	values := v.Desk.DerivationInputOf(state)
	facts := model.FactsOf(values.Value, values.Elements, values.Lookup, values.Created)
	found := model.Assess(answers, facts)
	view := RiskView{
		Questions: []RiskQuestion{}, Risk: state.Shown(change.FieldRisk).AsText(), Sum: found.Sum, MaxSum: found.MaxSum,
		Condition: i18n.Term(found.Condition),
	}
	if found.Score >= 0 {
		view.Score = &found.Score
	}
	for _, question := range model.Questions {
		entry := RiskQuestion{
			Key: question.Key, Label: i18n.Term(question.Label), Weight: question.Weight, Answers: i18n.Each(i18n.Term, question.Answers),
		}
		if answerIndex, given := answers[question.Key]; given {
			entry.Answer = &answerIndex
		}
		if question.Key == change.QuestionHistory {
			past, by := worstTrackRecord(v, state)
			if least, known := past.SuggestedAnswer(); known {
				entry.Past = &RiskHistory{TrackRecordView(past), by, least}
			}
		}
		view.Questions = append(view.Questions, entry)
	}
	return view
}

// answerRisk merges answers into a change's risk assessment, saves it, and returns the new assessment. The answer about past changes is
// raised to at least the risk that the success rate of recent changes with the same procedure or team suggests.
func (s routes) answerRisk(ctx context.Context, in *riskInput) (*api.Body[RiskView], error) {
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
	past, _ := worstTrackRecord(v, state)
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
	return api.Respond(assessRisk(v, state), nil)
}
