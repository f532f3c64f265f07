package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
)

// siteMoveJob completes the move of a ticket to another site, together with its tasks and visits.
func siteMoveJob() desk.Job {
	concerned := func(_ *desk.Desk, state *record.State) bool {
		return isPartOfMove(state) || parentOf(state) != (record.ID{})
	}
	return desk.Job{
		MayHaveWork:  concerned,
		IsPersistent: isPartOfMove,
		Propose: func(c *desk.JobContext) ([]record.Draft, error) {
			if !concerned(c.Desk, c.State) {
				return nil, nil
			}
			return MoveEdits(c.Desk, c.Reader, c.State.ID, c.RecoverySettled)
		},
	}
}

// fulfilmentJob creates and advances the tasks of an approved request.
func fulfilmentJob() desk.Job {
	return desk.Job{
		MayHaveWork: mayNeedFulfilment,
		Propose: func(c *desk.JobContext) ([]record.Draft, error) {
			draft, err := Fulfil(c.Desk, c.Reader, c.State)
			if draft == nil {
				return nil, err
			}
			return []record.Draft{*draft}, err
		},
	}
}

// breachJob returns the job that records and retracts the SLA breaches of a ticket that has just changed.
func breachJob() desk.Job {
	return desk.Job{
		MayHaveWork:     MayNeedBreachEntries,
		AfterAutomation: true,
		Propose: func(c *desk.JobContext) ([]record.Draft, error) {
			drafts, _ := BreachEdits(c.Desk, c.Reader, c.State, c.Now)
			return drafts, nil
		},
	}
}

// systemActions says when each of the area's system edits has become obsolete.
func systemActions() map[string]desk.SystemAction {
	breach := desk.SystemAction{IsObsolete: func(c *desk.ProposalContext) (bool, error) {
		return c.State != nil && isBreachEditObsolete(c.Desk, c.Reader, c.State, c.Edit, c.Received), nil
	}}
	return map[string]desk.SystemAction{
		ActionBreach:  breach,
		ActionRetract: breach,
		actionRemind: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
			return c.State == nil || isReminderObsolete(c.Desk, c.Reader, c.State, c.Edit, c.Received), nil
		}},
		desk.ActionFulfil: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
			return isFulfilmentObsolete(c.Desk, c.Reader, c.State, c.Edit)
		}},
		desk.ActionArrive: {IsObsolete: func(c *desk.ProposalContext) (bool, error) { return isArrivalObsolete(c.Reader, c.Edit) }},
		desk.ActionMoveTasks: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
			return c.State == nil || sitemove.MovedTo(c.State) != "", nil
		}},
		desk.ActionCopyEntries: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
			return c.State == nil || desk.HasAllEntries(c.State, c.Edit.Mutations), nil // no record: its arrival was refused
		}},
		desk.ActionForward: {IsObsolete: func(c *desk.ProposalContext) (bool, error) { return isForwardingObsolete(c.Reader, c.State) }},
	}
}
