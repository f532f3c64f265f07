package desk

import (
	"context"
	"math"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// ActionStartWork names the edit that moves a ticket out of its initial status because an agent has assigned or answered it. It is separate
// from the assignment or reply, so that it cannot cause them to be parked. It also names the claim that follows a start of work.
const ActionStartWork = "start_work"

// StartOptions says how a ticket leaves its initial status.
type StartOptions struct {
	// OnlyAssigned means that the ticket was given to a colleague. Nobody has started, so only a status such as Assigned may follow.
	OnlyAssigned bool
	// Claims also assigns an unassigned ticket to the actor if work starts on it.
	Claims bool
}

// StartWork moves a ticket out of its initial status and returns it. It changes nothing if startDraft finds no way to do so.
func (d *Desk) StartWork(ctx context.Context, actor Actor, id record.ID, options StartOptions) (*record.State, error) {
	state, err := d.Find("desk.StartWork", id)
	if err != nil {
		return nil, err
	}
	start, err := d.startDraft(state, state, actor.Person, options.OnlyAssigned)
	if start == nil {
		return state, err
	}
	drafts := []record.Draft{*start}
	if options.Claims {
		drafts = d.WithClaimOnStart(state, drafts, actor.Person)
	}
	if _, err := d.store.Append(ctx, drafts...); err != nil {
		return nil, err
	}
	return d.store.View(id)
}

// CanAccept reports whether a ticket is assigned to a person but still new, as after an automatic assignment, and StartWork would move it.
func (d *Desk) CanAccept(state *record.State, person record.ID) (bool, error) {
	if state.Shown(trait.FieldAssignee).AsRef() != person {
		return false, nil
	}
	start, err := d.startDraft(state, state, person, false)
	return start != nil, err
}

// WithStartOfWork returns the drafts, followed by the edit that moves the ticket out of its initial status if the first of them assigns or
// answers it. That edit has the same author, so a system edit that is made in a person's name is followed by another one.
func (d *Desk) WithStartOfWork(state *record.State, drafts []record.Draft) ([]record.Draft, error) {
	cause := &drafts[0]
	at := slices.IndexFunc(cause.Mutations, func(m record.Mutation) bool { return m.Record == state.ID && AssignsOrAnswers(&m) })
	if at < 0 || cause.Action == ActionUndo {
		return drafts, nil
	}
	edit := &record.Edit{
		Header:  record.Header{Space: cause.Space, Author: cause.Author, Time: math.MaxInt64}, // later than every value that it meets
		Payload: record.Payload{Mutations: cause.Mutations},
	}
	person := edit.By(&cause.Mutations[at])
	after := record.Fold(state.ID, state, []*record.Edit{edit})
	takesOrAnswers := slices.ContainsFunc(cause.Mutations, func(m record.Mutation) bool {
		return m.Record == state.ID && AssignsOrAnswers(&m) && (m.Field != trait.FieldAssignee || m.Value.AsRef() == person)
	})
	start, err := d.startDraft(state, after, person, !takesOrAnswers)
	if start == nil {
		return drafts, err
	}
	if cause.Author != person {
		start.Author, start.Mutations[0].By = cause.Author, person
	}
	return append(drafts, *start), nil
}

// AssignsOrAnswers reports whether a mutation gives a record an assignee, or adds a reply that counts as a response.
func AssignsOrAnswers(m *record.Mutation) bool {
	if m.Op == record.OpAppend && m.Field == trait.FieldReplies {
		entry := m.Value.AsNamed()
		return len(entry[trait.ItemText]) > 0 && !entry[trait.ItemExternal].AsFlag()
	}
	return m.Field == trait.FieldAssignee && len(m.Value) > 0
}

// startDraft returns a person's edit that moves a ticket out of its initial status. state is the ticket as it is stored, and after as it
// will be by then. It returns nil for any other record or status, if the person may not edit the ticket, or if no status can follow.
func (d *Desk) startDraft(state, after *record.State, person record.ID, onlyAssigned bool) (*record.Draft, error) {
	machine, hasWorkflow := d.WorkflowOf(after)
	if !hasWorkflow || !d.RulesOf(after.Kind).IsTicket || after.Text(trait.FieldStatus) != machine.Initial() {
		return nil, nil
	}
	offered, err := d.OfferedTransitions(after, trait.FieldStatus, person)
	status := startStatus(machine, offered, onlyAssigned)
	if status == "" && !onlyAssigned {
		status = approvalRequestStatus(d.DirectApprovalOf(after), offered)
	}
	if err != nil || status == "" {
		return nil, err
	}
	start := &record.Draft{
		Space: state.Space, Author: person, Action: ActionStartWork, Mutations: []record.Mutation{TransitionTo(state, status)},
	}
	if err := d.bindToSubjectVersion(state, &start.Mutations[0]); err != nil {
		return nil, err
	}
	if refusal := d.CheckLocally("desk.StartWork", *start); refusal != nil {
		start = nil // the assignment or reply is saved all the same
	}
	return start, nil
}

// startStatus returns the first open status that an allowed, direct transition reaches without further input, and that either requires an
// assignee or, unless onlyAssigned is set, can be resolved next. It returns "" if there is none, as for a request that must be approved
// first.
func startStatus(machine *workflow.Machine, offered []OfferedTransition, onlyAssigned bool) string {
	for _, step := range offered {
		if !isImmediate(step) || machine.Phase(step.To) != workflow.Open {
			continue
		}
		if slices.Contains(machine.Required("", step.To), trait.FieldAssignee) || !onlyAssigned && IsWorkingStatus(machine, step.To) {
			return step.To
		}
	}
	return ""
}

// approvalRequestStatus returns the status in which a new ticket would await its direct approval, if it gets there without further input,
// or else "". A request with a form has no direct approval, because the leader moves it on.
func approvalRequestStatus(direct *DirectApproval, offered []OfferedTransition) string {
	for _, step := range offered {
		if direct != nil && step.To == direct.Request.To && isImmediate(step) {
			return step.To
		}
	}
	return ""
}

// isImmediate reports whether a transition is allowed, direct and needs no further input.
func isImmediate(step OfferedTransition) bool {
	return step.Allowed && len(step.Required) == 0 && len(step.Through) == 0
}

// startOfWorkAfter returns the edit in a record's history that started work because of another one, or else that other edit. The two are
// saved together, so their numbers are consecutive.
func startOfWorkAfter(cause record.EditID, rows []record.Change) record.EditID {
	next := record.EditID{Incarnation: cause.Incarnation, Sequence: cause.Sequence + 1}
	if slices.ContainsFunc(rows, func(row record.Change) bool { return row.Edit == next && row.Action == ActionStartWork }) {
		return next
	}
	return cause
}
