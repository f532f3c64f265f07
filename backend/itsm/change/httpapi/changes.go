package httpapi

import (
	"context"
	"time"

	"holdfast/backend/engine/record"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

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

func listConflicts(
	_ context.Context, r *site.ReadContext, state *record.State, in *conflictsInput,
) (changeservice.ScheduleConflicts, error) {
	return changeservice.ListConflicts(r, state, in.Start, in.End)
}

// getRisk returns a change's risk assessment: its questions and answers, its score and its risk level.
func getRisk(_ context.Context, r *site.ReadContext, state *record.State) (changeservice.RiskView, error) {
	return changeservice.AssessRisk(r.Services, state), nil
}

func answerRisk(ctx context.Context, r *site.ReadContext, state *record.State, in *riskInput) (changeservice.RiskView, error) {
	return changeservice.AnswerRisk(ctx, r, state, in.Body.Answers)
}
