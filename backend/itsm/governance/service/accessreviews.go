package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// AccessReview lists the access grants in a review, starting with those that the user must review.
type AccessReview struct {
	Lines []ReviewLine `json:"lines"`
}

// ReviewLine is one access grant in a review.
type ReviewLine struct {
	Record   site.RecordSummary `json:"record"`
	Reviewer string             `json:"reviewer" doc:"who answered or is asked to; empty if nobody is eligible"`
	May      bool               `json:"may" doc:"you may answer"`
	Answer   string             `json:"answer,omitempty" enum:"keep,change,take_away"`
	Note     string             `json:"note"`
}

// reviewLines returns the grants of a review campaign, each with the reviewer who is asked.
func reviewLines(_ context.Context, r *site.ReadContext, campaign *record.State) (lines []finishing.Line, _ error) {
	for _, state := range r.Cache.Referring(governance.KindGrant, governance.FieldCampaigns, campaign.ID) {
		lines = append(lines, finishing.Line{Record: state.ID, By: []record.ID{cmp.Or(GrantOf(r.Cache, state).Reviewers(campaign.ID)...)}})
	}
	return lines, nil
}

// GetAccessReview returns the grants of a review campaign with their reviewers and latest answers. Those assigned to the user come
// first. A closed review leaves out the grants' statuses, which keep changing.
func GetAccessReview(ctx context.Context, r *site.ReadContext, campaign *record.State) (AccessReview, error) {
	lines, isStored := r.FinalResult(ctx, campaign)
	if !isStored {
		lines, _ = reviewLines(ctx, r, campaign)
	}
	mine, others := []ReviewLine{}, []ReviewLine{}
	for _, listed := range lines {
		grant, asked := GrantOf(r.Cache, cmp.Or(r.Cache.Get(listed.Record), &record.State{})), cmp.Or(listed.By...)
		answer := grant.LatestAnswer(campaign.ID)
		line := ReviewLine{
			Record: r.RecordSummary(listed.Record), Reviewer: r.Ref(cmp.Or(answer.Author, asked)).TitleOrEmpty(), Answer: answer.Decision,
			Note: answer.Note,
			May: !r.Desk.IsFinal(campaign) && slices.Contains(grant.Reviewers(campaign.ID), r.Actor.Person) &&
				grant.Text(trait.FieldStatus) != governance.Revoked,
		}
		if isStored {
			line.Record = r.PastSummary(r.AsItStood(listed))
			line.Record.Status, line.Record.StatusLabel, line.Record.StatusPhase = "", "", ""
		}
		if asked == r.Actor.Person {
			mine = append(mine, line)
		} else {
			others = append(others, line)
		}
	}
	return AccessReview{append(mine, others...)}, nil
}

// awaitsMyAnswer reports whether a campaign has an active, unanswered grant whose first reviewer is the user.
func awaitsMyAnswer(r *site.ReadContext, campaign *record.State) bool {
	granted := map[string][]string{governance.FieldCampaigns: {campaign.ID.String()}, trait.FieldStatus: {governance.Granted}}
	return slices.ContainsFunc(r.Cache.Find(governance.KindGrant, granted), func(state *record.State) bool {
		grant := GrantOf(r.Cache, state)
		return grant.LatestAnswer(campaign.ID).Decision == "" && cmp.Or(grant.Reviewers(campaign.ID)...) == r.Actor.Person
	})
}

// ReviewAnswer is a decision on one access grant. The latest answer counts.
type ReviewAnswer struct {
	Access string `json:"access"`
	Answer string `json:"answer" enum:"keep,change,take_away"`
	Note   string `json:"note,omitempty" maxLength:"1000"`
}

// AnswerReview appends the user's decision to an access grant. It fails with fault.Invalid if the grant is not part of the campaign.
func AnswerReview(ctx context.Context, r *site.ReadContext, campaign *record.State, in ReviewAnswer) (site.RecordView, error) {
	grant, err := r.Find(ctx, governance.KindGrant, in.Access)
	if err != nil {
		return site.RecordView{}, err
	}
	if !slices.Contains(grant.Refs(governance.FieldCampaigns), campaign.ID) {
		return site.RecordView{}, fault.New(
			fault.Invalid, "api.answerReview", i18n.T("governance.grantNotInReview", "This access grant is not part of the access review."),
		)
	}
	return r.RecordResponse(r.Desk.AppendEntry(
		ctx, r.Actor, grant, governance.FieldAnswers, governance.AnswerEntry(campaign.ID, in.Answer, in.Note),
	))
}
