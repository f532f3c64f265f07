package service

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	relocation "holdfast/backend/itsm/relocation/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// SLAClock is one SLA clock with an explanation of its due time.
type SLAClock struct {
	Name    string          `json:"name"`
	Label   i18n.Text       `json:"label"`
	Due     *time.Time      `json:"due"`
	State   string          `json:"state" enum:"running,paused,met,breached,cancelled"`
	Explain i18n.Text       `json:"explain"`
	Counted []site.TimeSpan `json:"counted,omitempty" doc:"the periods in which a running clock uses up its target"`
}

// TicketView is a ticket with everything its page shows.
type TicketView struct {
	site.RecordView
	Status         site.StatusView          `json:"status"`
	Next           []site.Transition        `json:"next"`
	Priority       site.PriorityView        `json:"priority"`
	Conversation   []site.ConversationEntry `json:"conversation"`
	Description    string                   `json:"descriptionHtml,omitempty" doc:"the description, rendered from its Markdown"`
	Files          []site.EntryFile         `json:"descriptionFiles,omitempty" doc:"the files that arrived with the description"`
	Parked         []conflict.ParkedEdit    `json:"parked"`
	Clocks         []SLAClock               `json:"clocks"`
	MovedTo        *relocation.TicketMove   `json:"movedTo,omitempty" doc:"the site to which the ticket was moved; this record is the stub left behind"`
	MovedFrom      *relocation.TicketMove   `json:"movedFrom,omitempty" doc:"the site that the ticket came from"`
	MergedInto     *site.RecordSummary      `json:"mergedInto,omitempty" doc:"the ticket into which this one was merged"`
	Merged         []MergedTicket           `json:"merged,omitempty" doc:"the tickets merged into this one"`
	Converted      bool                     `json:"converted,omitempty" doc:"the ticket changed its kind, and continues as mergedInto"`
	ConvertedFrom  []site.RecordSummary     `json:"convertedFrom,omitempty" doc:"the ticket's records before it changed its kind, oldest first"`
	OriginalFiles  []site.EntryFile         `json:"originalFiles,omitempty" doc:"the files of the description that are attached to the first of convertedFrom"`
	Cost           *FormCost                `json:"cost,omitempty" doc:"the total price of a request, while its description still matches its form"`
	AnswerPrices   []AnswerPrice            `json:"answerPrices,omitempty" doc:"the prices that make up the cost"`
	Correspondence *Correspondence          `json:"correspondence,omitempty"`
	CanAccept      bool                     `json:"canAccept,omitempty" doc:"it is assigned to you but still new, and you can start work on it"`
	// Approval is the current round. SinceDecided lists what changed after the last decision.
	Approval       *site.ApprovalView    `json:"approval,omitempty" doc:"the approvers and their votes"`
	Unasked        bool                  `json:"approvalUnasked,omitempty" doc:"it awaits approval, but no approvers are configured, so nobody was notified"`
	DirectDecision bool                  `json:"directDecisionProvisional,omitempty" doc:"it has no configured approvers, and its approval or rejection is not committed yet"`
	DirectApproval *DirectApproval       `json:"directApproval,omitempty" doc:"how to get its approval, if it has no configured approvers"`
	SinceDecided   []site.DifferenceView `json:"sinceDecided,omitempty" doc:"what was changed since somebody approved or rejected it"`
}

// SlaClocks returns the SLA clocks of a ticket. A clock with a breach has the state "breached", even if it has stopped, unless it is
// paused.
func SlaClocks(v *site.Services, state *record.State) []SLAClock {
	clocks := []SLAClock{}
	for _, clock := range Clocks(v.Desk, state, v.Now()) {
		view := SLAClock{
			Name: string(clock.Metric), Label: ClockLabels[string(clock.Metric)], State: string(clock.Status),
			Explain: clock.Deadline.Explanation.Text(),
		}
		if due := clock.Deadline.Due; !due.IsZero() {
			view.Due = &due
		}
		if clock.Party != "" { // an agreement is labelled with its team or supplier
			view.Name, view.Label = view.Name+" "+clock.Party, i18n.Verbatim(clock.PartyName)
		}
		if len(clock.Breaches) > 0 && clock.Status != sla.Paused {
			view.State = "breached"
		}
		if view.State == string(sla.Running) {
			for _, span := range clock.Deadline.Counted() {
				view.Counted = append(view.Counted, site.TimeSpan(span))
			}
		}
		clocks = append(clocks, view)
	}
	return clocks
}

// ViewWithoutMail returns what a ticket's page shows apart from email details, including SLA clocks, conversation, approval and parked
// edits. The fields of a moved or merged ticket are read-only. A reader outside a restricted ticket's team gets only its placeholder.
func ViewWithoutMail(ctx context.Context, v *site.Services, state *record.State) (TicketView, error) {
	shown := v.RecordView(state)
	if shown.Placeholder {
		return TicketView{
			RecordView: shown, Next: []site.Transition{}, Conversation: []site.ConversationEntry{}, Parked: []conflict.ParkedEdit{},
			Clocks: []SLAClock{},
		}, nil
	}
	status := state.Shown(trait.FieldStatus).AsText()
	view := TicketView{
		RecordView: shown,
		Status:     site.StatusView{Key: status, Label: v.Label(state.Kind, trait.FieldStatus, status), Phase: v.Desk.PhaseOf(state)},
		Priority:   v.PriorityView(state),
		Clocks:     SlaClocks(v, state),
	}
	view.Cost, view.AnswerPrices = RequestCost(v, state)
	steps, err := approvals.OfferedTransitionsAt(v.Desk, state, trait.FieldStatus, v.Actor.Person, v.Now())
	if err != nil {
		return view, err
	}
	view.Next = v.TransitionViews(state.Kind, steps)
	if view.CanAccept, err = v.Desk.CanAccept(state, v.Actor.Person); err != nil {
		return view, err
	}
	view.Approval, view.Unasked = v.ApprovalView(state), v.Desk.IsUnasked(state)
	view.DirectApproval = BuildDirectApproval(v, state)
	view.DirectDecision = approvals.HasProvisionalDirectDecision(v.Desk, state)
	view.Description = v.RenderMarkdown(state.Text("description"))
	view.Conversation, view.Files = v.Conversation(state), site.DescriptionFiles(state)
	if err := AddMergeInfo(v, state, &view); err != nil {
		return view, err
	}
	if view.MovedTo, err = relocation.MovedTo(v, state); err != nil {
		return view, err
	}
	for i := range view.Fields {
		view.Fields[i].ReadOnly = view.Fields[i].ReadOnly || view.MovedTo != nil || view.MergedInto != nil
	}
	if view.MovedFrom, err = relocation.MovedFrom(v, state); err != nil {
		return view, err
	}
	if view.SinceDecided, err = v.EditsSinceDecision(ctx, state.ID, state.Kind, nil); err != nil {
		return view, err
	}
	view.Parked, err = conflict.ParkedEdits(ctx, conflict.For(v), state.ID)
	return view, err
}
