package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type reviewAnswerInput struct {
	web.ByID
	Body governanceservice.ReviewAnswer
}

func answerReview(ctx context.Context, r *site.ReadContext, campaign *record.State, in *reviewAnswerInput) (site.RecordView, error) {
	return governanceservice.AnswerReview(ctx, r, campaign, in.Body)
}
