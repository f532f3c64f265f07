package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ReviewAnswer is a decision on one access grant. The latest answer counts.
type ReviewAnswer struct {
	Access string `json:"access"`
	Answer string `json:"answer" enum:"keep,change,take_away"`
	Note   string `json:"note,omitempty" maxLength:"1000"`
}

type reviewAnswerInput struct {
	web.ByID
	Body ReviewAnswer
}

// registerAccessReviews adds the routes that return an access review, and record a reviewer's decisions.
func (s routes) registerAccessReviews(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/access-reviews/{id}", "access-review", "List the access grants in an access review",
		web.WithID(s.Server, governanceservice.GetAccessReview),
	)
	web.Handle(
		router, http.MethodPost, "/access-reviews/{id}/answers", "answer-review", "Keep, change or revoke an access grant",
		web.WithReadContext(s.Server, answerReview),
	)
}

// answerReview appends the user's decision to an access grant. It fails with fault.Invalid if the grant is not part of the campaign.
func answerReview(ctx context.Context, r *site.ReadContext, in *reviewAnswerInput) (site.RecordView, error) {
	campaign, campaignErr := r.Find(ctx, governance.KindCampaign, in.ID)
	grant, err := r.Find(ctx, governance.KindGrant, in.Body.Access)
	if err := cmp.Or(campaignErr, err); err != nil {
		return site.RecordView{}, err
	}
	if !slices.Contains(grant.Refs(governance.FieldCampaigns), campaign.ID) {
		return site.RecordView{}, fault.New(
			fault.Invalid, "api.answerReview", i18n.T("governance.grantNotInReview", "This access grant is not part of the access review."),
		)
	}
	return r.RecordResponse(r.Desk.AppendEntry(
		ctx, r.Actor, grant, governance.FieldAnswers, governance.AnswerEntry(campaign.ID, in.Body.Answer, in.Body.Note),
	))
}
