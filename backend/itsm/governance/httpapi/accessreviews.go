package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// AccessReview lists the access grants in a review, starting with those that the user must review.
type AccessReview struct {
	Lines []ReviewLine `json:"lines"`
}

// ReviewLine is one access grant in a review.
type ReviewLine struct {
	Record   api.RecordSummary `json:"record"`
	Reviewer string            `json:"reviewer" doc:"who answered or is asked to; empty if nobody is eligible"`
	May      bool              `json:"may" doc:"you may answer"`
	Answer   string            `json:"answer,omitempty" enum:"keep,change,take_away"`
	Note     string            `json:"note"`
}

// ReviewAnswer is a decision on one access grant. The latest answer counts.
type ReviewAnswer struct {
	Access string `json:"access"`
	Answer string `json:"answer" enum:"keep,change,take_away"`
	Note   string `json:"note,omitempty" maxLength:"1000"`
}

type reviewAnswerInput struct {
	api.ByID
	Body ReviewAnswer
}

// registerAccessReviews adds the routes that return an access review, and record a reviewer's decisions.
func (s routes) registerAccessReviews(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/access-reviews/{id}", "access-review", "List the access grants in an access review",
		api.WithReadContext(s.Server, getAccessReview),
	)
	api.Handle(
		router, http.MethodPost, "/access-reviews/{id}/answers", "answer-review", "Keep, change or revoke an access grant",
		api.WithReadContext(s.Server, answerReview),
	)
}

// getAccessReview returns the grants of a review campaign with their reviewers and latest answers. Those assigned to the user come
// first.
func getAccessReview(ctx context.Context, r *api.ReadContext, in *api.ByID) (AccessReview, error) {
	campaign, err := r.Find(ctx, governance.KindCampaign, in.ID)
	if err != nil {
		return AccessReview{}, err
	}
	mine, others := []ReviewLine{}, []ReviewLine{}
	for _, state := range r.Cache.Referring(governance.KindGrant, governance.FieldCampaigns, campaign.ID) {
		grant := governanceservice.GrantOf(r.Cache, state)
		answer, reviewers := grant.LatestAnswer(campaign.ID), grant.Reviewers(campaign.ID)
		asked := cmp.Or(reviewers...)
		line := ReviewLine{
			Record: r.RecordSummary(state.ID), Reviewer: r.Ref(cmp.Or(answer.Author, asked)).TitleOrEmpty(), Answer: answer.Decision,
			Note: answer.Note,
			May:  slices.Contains(reviewers, r.Actor.Person) && state.Text(trait.FieldStatus) != governance.Revoked,
		}
		if asked == r.Actor.Person {
			mine = append(mine, line)
		} else {
			others = append(others, line)
		}
	}
	return AccessReview{append(mine, others...)}, nil
}

// answerReview appends the user's decision to an access grant. It fails with fault.Invalid if the grant is not part of the campaign.
func answerReview(ctx context.Context, r *api.ReadContext, in *reviewAnswerInput) (api.RecordView, error) {
	campaign, campaignErr := r.Find(ctx, governance.KindCampaign, in.ID)
	grant, err := r.Find(ctx, governance.KindGrant, in.Body.Access)
	if err := cmp.Or(campaignErr, err); err != nil {
		return api.RecordView{}, err
	}
	if !slices.Contains(grant.Refs(governance.FieldCampaigns), campaign.ID) {
		return api.RecordView{}, fault.New(
			fault.Invalid, "api.answerReview", i18n.T("governance.grantNotInReview", "This access grant is not part of the access review."),
		)
	}
	return r.RecordResponse(r.Desk.AppendEntry(
		ctx, r.Actor, grant, governance.FieldAnswers, governance.AnswerEntry(campaign.ID, in.Body.Answer, in.Body.Note),
	))
}

// awaitsMyAnswer reports whether a campaign has an active, unanswered grant whose first reviewer is the user.
func awaitsMyAnswer(r *api.ReadContext, campaign *record.State) bool {
	granted := map[string][]string{governance.FieldCampaigns: {campaign.ID.String()}, trait.FieldStatus: {governance.Granted}}
	return slices.ContainsFunc(r.Cache.Find(governance.KindGrant, granted), func(state *record.State) bool {
		grant := governanceservice.GrantOf(r.Cache, state)
		return grant.LatestAnswer(campaign.ID).Decision == "" && cmp.Or(grant.Reviewers(campaign.ID)...) == r.Actor.Person
	})
}
