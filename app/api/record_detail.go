package api

import (
	"context"
	"slices"

	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// RecordDetail is a record with its available transitions, rendered texts and conversation.
type RecordDetail struct {
	site.RecordView
	Next         []site.Transition        `json:"next" doc:"the available transitions; empty for a kind without a workflow"`
	HTML         map[string]string        `json:"html" doc:"by field: texts in Markdown, rendered and sanitised"`
	Conversation []site.ConversationEntry `json:"conversation" doc:"replies and notes, oldest first"`
	Priority     *site.PriorityView       `json:"priority,omitempty" doc:"absent for a kind without priorities"`
	Parked       []conflict.ParkedEdit    `json:"parked" doc:"edits to the record that could not be applied"`
	Approval     *site.ApprovalView       `json:"approval,omitempty" doc:"the approvers and their votes"`
	Unasked      bool                     `json:"approvalUnasked,omitempty" doc:"it awaits approval, but no approvers are configured, so nobody was notified"`
	SinceDecided []site.DifferenceView    `json:"sinceDecided,omitempty" doc:"what changed after the last decision on it"`
}

// getRecord returns a record and its details: rendered texts, conversation, available transitions, approval, priority and parked
// edits. A record of an unknown kind gets only its summary and conversation.
func getRecord(ctx context.Context, r *site.ReadContext, state *record.State) (_ RecordDetail, err error) {
	detail := RecordDetail{
		RecordView: r.RecordView(state), Next: []site.Transition{}, HTML: map[string]string{}, Conversation: r.Conversation(state),
	}
	detail.Conversation = append(detail.Conversation, r.MergedConversation(r.Cache.Duplicates(state))...)
	slices.SortStableFunc(detail.Conversation, site.CompareEntryTimes)
	kind, known := r.Kinds.Kind(state.Kind)
	if !known {
		return detail, nil
	}
	for _, definition := range kind.Fields {
		if text := state.Shown(definition.Name).AsText(); definition.Type == record.TypeMarkdown && text != "" {
			detail.HTML[definition.Name] = markdown.WithAnchors(r.RenderMarkdown(text))
		}
	}
	if field := site.StateField(kind); field != "" {
		steps, err := approvals.OfferedTransitionsAt(r.Desk, state, field, r.Actor.Person, r.Now())
		if err != nil {
			return RecordDetail{}, err
		}
		detail.Next = r.TransitionViews(state.Kind, steps)
	}
	if kind.Has(trait.HasApprovals) {
		detail.Approval, detail.Unasked = r.ApprovalView(state), r.Desk.IsUnasked(state)
		if detail.SinceDecided, err = r.EditsSinceDecision(ctx, state.ID, state.Kind, nil); err != nil {
			return RecordDetail{}, err
		}
	}
	if kind.Has(trait.Prioritised) {
		priority := r.PriorityView(state)
		detail.Priority = &priority
	}
	detail.Parked, err = conflict.ParkedEdits(ctx, conflict.For(r.Services), state.ID)
	return detail, err
}
