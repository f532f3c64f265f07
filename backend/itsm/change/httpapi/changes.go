package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	changeservice "holdfast/backend/itsm/change/service"
)

// ClashView is something that a change gets in the way of.
type ClashView struct {
	Kind    string          `json:"kind" enum:"asset,related,person,window,blackout" doc:"person: whoever does it does both; window: it is outside of the time for maintenance"`
	Other   *api.LinkedView `json:"other" doc:"the other change; null for a time in which the change is, or is not"`
	Minutes int             `json:"minutes" doc:"for how long, rounded up"`
	Reason  string          `json:"reason" doc:"the same in one sentence"`
	Asset   *api.Ref        `json:"asset" doc:"of this change"`
	Touches *api.Ref        `json:"touches" doc:"what the other change touches, where it is another asset"`
	Label   string          `json:"label,omitempty" doc:"of the time for maintenance or the blackout"`
	Blocks  bool            `json:"blocks" doc:"the change cannot be planned there: only an emergency could, for a reason"`
}

// ClashList is all that a change gets in the way of.
type ClashList struct {
	Clashes []ClashView `json:"clashes" doc:"the longest first"`
	Free    *time.Time  `json:"free" doc:"the next time without a clash; null: now, never within 60 days, or it has no dates"`
}

// ClashingChange is a change with how many others, and times, it gets in the way of.
type ClashingChange struct {
	Change  api.LinkedView `json:"change"`
	Clashes []ClashView    `json:"clashes"`
}

// ClashingChanges are those that somebody answers for.
type ClashingChanges struct {
	Changes []ClashingChange `json:"changes"`
}

// RiskView says how risky a change is, and why.
type RiskView struct {
	Questions []RiskQuestion `json:"questions"`
	Risk      string         `json:"risk" doc:"low, moderate, high or very_high; empty while nobody knows"`
	Score     *int           `json:"score" doc:"0 to 100; null while a question is open"`
	Sum       int            `json:"sum" doc:"what the answers come to"`
	Most      int            `json:"most" doc:"what they could come to"`
	Condition string         `json:"condition" doc:"what raises the risk above that; empty: nothing does"`
}

// RiskQuestion is a question about a change, with the answer to it.
type RiskQuestion struct {
	Key     string    `json:"key"`
	Label   string    `json:"label"`
	Weight  int       `json:"weight"`
	Answers []string  `json:"answers" doc:"from the most harmless to the gravest"`
	Answer  *int      `json:"answer" doc:"the place of the one that was chosen, from 0; null: none yet"`
	Past    *RiskPast `json:"past,omitempty" doc:"what earlier changes say to it"`
}

// RiskPast is how the last changes of the same procedure or team went.
type RiskPast struct {
	TrackRecordView
	By    string `json:"by" enum:"procedure,team"`
	Least int    `json:"least" doc:"the most harmless answer that this allows"`
}

type clashesInput struct {
	api.ByID
	Start time.Time `query:"start" doc:"as if it began then"`
	End   time.Time `query:"end" doc:"as if it ended then"`
}

type riskInput struct {
	api.ByID
	Body struct {
		Answers map[string]int `json:"answers" doc:"by question: the place of the answer, from 0. They are added to those that are there"`
	}
}

func (s routes) registerChanges(router huma.API) {
	api.Handle(router, http.MethodGet, "/changes/clashing", "list-clashing-changes", "Your planned changes that get in the way of something", s.clashingChanges)
	api.Handle(router, http.MethodGet, "/changes/schedule", "change-schedule",
		"Changes of a span of time, by what they are about, with the times for maintenance and the blackouts", s.schedule)
	api.Handle(router, http.MethodGet, "/changes/{id}/clashes", "list-clashes", "What a change gets in the way of", s.clashes)
	api.Handle(router, http.MethodGet, "/changes/{id}/risk", "get-risk", "How risky a change is, and why", s.risk)
	api.Handle(router, http.MethodPost, "/changes/{id}/risk", "answer-risk", "Answer questions about the risk of a change", s.answerRisk)
}

func (s routes) change(ctx context.Context, op, id string) (*api.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != change.Change {
		err = fault.New(fault.NotFound, op, "This is no change.")
	}
	return v, state, err
}

func (s routes) clashes(ctx context.Context, in *clashesInput) (*api.Body[ClashList], error) {
	v, state, err := s.change(ctx, "api.clashes", in.ID)
	if err != nil {
		return nil, err
	}
	planned := change.PlannedAs(state, state.Shown)
	if !in.Start.IsZero() {
		planned.Start = in.Start
	}
	if !in.End.IsZero() {
		planned.End = in.End
	}
	list := ClashList{Clashes: []ClashView{}}
	if phase := v.Desk.PhaseOf(state); phase != string(workflow.Open) && phase != string(workflow.Paused) || state.Shown(trait.FieldStatus).AsText() == change.Review {
		return api.Respond(list, nil)
	}
	around := changeservice.SurroundingsOf(v.Desk, v.Tables, changeconfig.Rules(v.Config.Words().Configuration()), slices.MinFunc([]time.Time{planned.Start, v.Now()}, time.Time.Compare))
	for _, clash := range around.Clashes(planned) {
		list.Clashes = append(list.Clashes, clashView(v, &clash))
	}
	if len(list.Clashes) > 0 {
		if free, found := around.NextFree(planned, slices.MaxFunc([]time.Time{planned.Start, v.Now()}, time.Time.Compare)); found {
			list.Free = &free
		}
	}
	return api.Respond(list, nil)
}

func clashView(v *api.Services, c *change.Clash) ClashView {
	view := ClashView{Kind: string(c.Reason), Minutes: int((c.Time + time.Minute - 1) / time.Minute), Label: c.Label, Asset: v.Ref(c.Asset)}
	if c.Other != (record.ID{}) {
		other := v.LinkedView(c.Other)
		view.Other = &other
	}
	if c.Touches != c.Asset {
		view.Touches = v.Ref(c.Touches)
	}
	view.Blocks = c.Reason == change.InBlackout && !c.Overrides
	title := func(ref *api.Ref) string {
		if ref == nil {
			return "something"
		}
		return ref.Title
	}
	during := strconv.Itoa(view.Minutes) + " minutes"
	if view.Minutes == 1 {
		during = "1 minute"
	}
	other := ""
	if view.Other != nil {
		other = cmp.Or(view.Other.Number, view.Other.Provisional)
	}
	switch c.Reason {
	case change.SameAsset:
		view.Reason = other + " changes " + title(view.Asset) + " at the same time, for " + during + "."
	case change.RelatedAsset:
		view.Reason = other + " changes " + title(view.Touches) + ", which hangs together with " + title(view.Asset) + ", at the same time, for " + during + "."
	case change.SamePerson:
		view.Reason = "The same person carries out " + other + " at that time, for " + during + "."
	case change.OutsideWindow:
		view.Reason = "It is " + during + " outside of “" + c.Label + "”, the time for maintenance."
	case change.InBlackout:
		view.Reason = "Nothing is changed during “" + c.Label + "”, which it is in for " + during + "."
	}
	return view
}

// clashingChanges gives the clashes of the planned changes that whoever works here owns or carries out.
func (s routes) clashingChanges(_ context.Context, _ *struct{}) (*api.Body[ClashingChanges], error) {
	v, err := s.Services("api.clashingChanges")
	if err != nil {
		return nil, err
	}
	all := ClashingChanges{Changes: []ClashingChange{}}
	table := v.Tables.For(change.Change)
	around := changeservice.SurroundingsOf(v.Desk, v.Tables, changeconfig.Rules(v.Config.Words().Configuration()), v.Now())
	me := v.Actor.Person.String()
	mine := map[record.ID]bool{}
	for _, field := range []string{trait.FieldOwner, change.FieldImplementer} {
		for _, id := range table.Having(map[string][]string{field: {me}, query.FacetPhase: {string(workflow.Open)}}) {
			mine[id] = true
		}
	}
	for planned, clashes := range around.Clashing(func(planned *change.Planned) bool { return mine[planned.ID] }) {
		one := ClashingChange{Change: v.LinkedView(planned.ID)}
		for _, clash := range clashes {
			one.Clashes = append(one.Clashes, clashView(v, &clash))
		}
		all.Changes = append(all.Changes, one)
	}
	return api.Respond(all, nil)
}

func (s routes) risk(ctx context.Context, in *api.ByID) (*api.Body[RiskView], error) {
	v, state, err := s.change(ctx, "api.risk", in.ID)
	if err != nil {
		return nil, err
	}
	return api.Respond(riskOf(v, state), nil)
}

func riskOf(v *api.Services, state *record.State) RiskView {
	scale := &changeconfig.Rules(v.Config.Words().Configuration()).Scale
	answers := change.Answers(state.Shown(change.FieldRiskAnswers))
	said := v.Desk.SaidOn(state)
	facts := change.FactsOf(said.Value, said.Elements, said.Of, said.Written)
	found := scale.Assess(answers, facts)
	view := RiskView{Questions: []RiskQuestion{}, Risk: state.Shown(change.FieldRisk).AsText(), Sum: found.Sum, Most: found.Most, Condition: found.Condition}
	if found.Score >= 0 {
		view.Score = &found.Score
	}
	for _, question := range scale.Questions {
		one := RiskQuestion{Key: question.Key, Label: question.Label, Weight: question.Weight, Answers: question.Answers}
		if place, given := answers[question.Key]; given {
			one.Answer = &place
		}
		if question.Key == change.QuestionHistory {
			past, by := pastOf(v, state)
			if least, known := past.Answer(); known {
				one.Past = &RiskPast{TrackRecordView(past), by, least}
			}
		}
		view.Questions = append(view.Questions, one)
	}
	return view
}

func (s routes) answerRisk(ctx context.Context, in *riskInput) (*api.Body[RiskView], error) {
	const op = "api.answerRisk"
	v, state, err := s.change(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	answers := state.Shown(change.FieldRiskAnswers).AsNamed()
	all := make(map[string]record.Value, len(answers)+len(in.Body.Answers))
	for key, value := range answers {
		all[key] = value
	}
	for key, place := range in.Body.Answers {
		if place < 0 || place >= change.AnswersEach {
			return nil, fault.Newf(fault.Invalid, op, "An answer is a number from 0 to %d.", change.AnswersEach-1)
		}
		all[key] = record.Text(strconv.Itoa(place))
	}
	// The past is written down as an answer: were it looked up with each edit, another change's failure would void this one's approval.
	past, _ := pastOf(v, state)
	if least, known := past.Answer(); known {
		given := change.Answers(record.Named(all))[change.QuestionHistory]
		all[change.QuestionHistory] = record.Text(strconv.Itoa(max(given, least)))
	}
	state, err = v.Desk.Change(ctx, v.Actor, desk.Intent{
		Record: state.ID,
		Mutations: []record.Mutation{
			{Op: record.OpSet, Field: change.FieldRiskAnswers, Value: record.Named(all), Seen: state.SeenIn(change.FieldRiskAnswers)},
		},
	})
	if err != nil {
		return nil, err
	}
	return api.Respond(riskOf(v, state), nil)
}
