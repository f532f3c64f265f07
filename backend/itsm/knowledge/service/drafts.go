package service

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/site"
)

// The actions of the edits that settle a draft.
const (
	actionPublish = "publish_draft"
	actionSubmit  = "submit_draft"
	actionDiscard = "discard_draft"
)

var (
	errDraftChanged = fault.New(desk.SubjectChanged, "knowledge.draft", i18n.T(
		"knowledge.draftChanged", "The article was edited in the meantime. Read it again, and then repeat the action.",
	))
	errDraftConflict = fault.New(fault.Conflict, "knowledge.draft", i18n.T(
		"knowledge.draftConflict", "The draft has a sync conflict. Resolve it before you submit or publish the draft.",
	))
	errNotOffered = fault.New(fault.Forbidden, "knowledge.draft", i18n.T(
		"knowledge.draftActionRefused",
		"The article has no draft, or its workflow or your roles do not allow this action. Open the article to see what you can do.",
	))
)

// ArticleDraft says what a person can do with an article's draft. Its texts are the fields draft_title and draft_body.
type ArticleDraft struct {
	Exists     bool `json:"exists" doc:"there are unpublished edits"`
	MaySubmit  bool `json:"maySubmit"`
	MayPublish bool `json:"mayPublish" doc:"without a change of status; in other statuses, the transition to published publishes the draft"`
	MayDiscard bool `json:"mayDiscard"`
}

// DraftRequest settles an article's draft.
type DraftRequest struct {
	Action string `json:"action" enum:"submit,publish,discard"`
	Sight  string `json:"sight,omitempty" doc:"the article's sight; the request is refused if it was edited since"`
}

// draftView returns nil for an article that is edited directly, because it has no readers yet.
func draftView(r *site.ReadContext, article *record.State) (*ArticleDraft, error) {
	exists := knowledge.HasDraft(article)
	if !exists && !knowledge.IsPublished(article) {
		return nil, nil
	}
	may, err := r.Desk.May(r.Actor.Person, []string{policy.ArticleEdit, policy.ArticlePublish})
	path := reviewPathOf(r.Desk, article)
	isUnsubmitted := exists && may[policy.ArticleEdit] && article.Text(knowledge.FieldStatus) == knowledge.Published
	return &ArticleDraft{
		Exists: exists, MayDiscard: exists && may[policy.ArticleEdit], MaySubmit: isUnsubmitted && (path.hasTransition || path.isApproval),
		MayPublish: isUnsubmitted && may[policy.ArticlePublish] && !path.isApproval,
	}, err
}

// SettleDraft submits, publishes or discards an article's draft in one edit. It fails with desk.SubjectChanged if the person has not seen
// the current draft, with fault.Conflict if that has a sync conflict, and with fault.Forbidden if ArticleDraft does not offer the action.
func SettleDraft(ctx context.Context, r *site.ReadContext, article *record.State, in *DraftRequest) (none site.RecordView, err error) {
	draft, err := draftView(r, article)
	intent := desk.Intent{Record: article.ID}
	switch {
	case err != nil:
	case in.Sight != "" && in.Sight != r.RecordView(article).Sight:
		err = errDraftChanged
	case draft == nil:
		err = errNotOffered
	case in.Action == "discard" && draft.MayDiscard:
		intent.Action = actionDiscard
		intent.Mutations, err = discarding(r, article)
	case knowledge.HasDraftConflict(article):
		err = errDraftConflict
	case in.Action == "publish" && draft.MayPublish:
		intent.Action, intent.Mutations = actionPublish, publishing(article)
	case in.Action == "submit" && draft.MaySubmit:
		intent.Action, intent.Mutations = actionSubmit, []record.Mutation{submitting(r.Desk, article)}
	default:
		err = errNotOffered
	}
	if err != nil {
		return none, err
	}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, intent))
}

// submitting returns the mutation that asks for a review. If the workflow has no transition for that, reopenApproval takes its place.
func submitting(d *desk.Desk, article *record.State) record.Mutation {
	if path := reviewPathOf(d, article); path.hasTransition {
		return transition(article, path.status)
	}
	return article.SetMutation(knowledge.FieldStaysPublished, record.Flag(true))
}

// discarding returns the mutations that reset the draft. They also end a second review, if the person can do that without approvers.
func discarding(r *site.ReadContext, article *record.State) (mutations []record.Mutation, err error) {
	for _, field := range knowledge.DraftedFields {
		if draft := knowledge.DraftOf[field]; len(article.Fields[draft].Values) > 0 {
			mutations = append(mutations, knowledge.Write(article, draft, article.Shown(field)))
		}
	}
	if !knowledge.IsPublished(article) || reviewPathOf(r.Desk, article).isApproval {
		return mutations, nil
	}
	steps, err := approvals.OfferedTransitionsAt(r.Desk, article, knowledge.FieldStatus, r.Actor.Person, r.Now())
	if slices.ContainsFunc(steps, func(step desk.OfferedTransition) bool { return step.To == knowledge.Published && step.Allowed }) {
		mutations = append(mutations, transition(article, knowledge.Published))
	}
	return mutations, err
}

// publishing returns the mutations that make the draft the published version.
func publishing(article *record.State) (mutations []record.Mutation) {
	for _, field := range knowledge.DraftedFields {
		if draft := knowledge.Drafted(article, field); draft != nil {
			mutations = append(mutations, knowledge.Write(article, field, draft))
		}
	}
	return mutations
}

// transition returns the mutation that changes an article's status.
func transition(article *record.State, to string) record.Mutation {
	m := article.SetMutation(knowledge.FieldStatus, record.Text(to))
	m.Op, m.From = record.OpTransition, article.Text(knowledge.FieldStatus)
	return m
}
