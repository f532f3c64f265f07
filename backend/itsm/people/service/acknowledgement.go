package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/ticket"
)

// Acknowledge stops the paging for an incident, and assigns it to the actor: at once if they may assign tickets, and otherwise through
// the leader. The actor need not be one of the people paged.
// It does nothing if no page is open, as when a colleague was faster. It fails with fault.NotFound, with fault.Invalid for a
// record that is not an incident, and with fault.Forbidden if the actor may not edit tickets.
func Acknowledge(ctx context.Context, d *desk.Desk, actor desk.Actor, incident record.ID) error {
	const op = "people.Acknowledge"
	state, err := d.Find(op, incident)
	if err != nil {
		return err
	}
	if state.Kind != ticket.Incident {
		return fault.New(fault.Invalid, op, i18n.T("people.notAnIncident", "Only incidents have pages. Choose an incident."))
	}
	records := d.Records()
	pages, _ := openPagesOf(records, state, d.Now())
	if len(pages) == 0 {
		return records.Err()
	}
	page := pages[len(pages)-1]
	if own := slices.IndexFunc(pages, func(p paging.Page) bool { return p.Person == actor.Person }); own >= 0 {
		page = pages[own]
	}
	notice := PageNotice(records, page)
	entry := paging.Entry{Event: paging.Acknowledged, Alert: notice.AlertID(), Person: actor.Person}
	logged, err := d.EditDrafts(actor, desk.Intent{
		Record: incident, Action: paging.ActionLog, Mutations: []record.Mutation{entry.Mutation(incident, record.ID{})},
	})
	if err != nil {
		return err
	}
	// The claim is an edit of its own, so that the entry is committed even if the claim is parked. It comes first, or the leader would
	// assign the incident in response to the entry.
	var claim []record.Draft
	var claimErr error
	if may, err := d.Has(actor.Person, policy.TicketAssign); err == nil && may {
		claim, claimErr = d.EditDrafts(actor, desk.Intent{
			Record: incident, Action: actionTake, StartsWork: true, Mutations: []record.Mutation{
				{Op: record.OpClaim, Field: trait.FieldAssignee, Value: record.Ref(actor.Person), Base: record.Ref(record.ID{})},
			},
		})
	}
	_, err = d.Store().Append(ctx, append(claim, logged...)...)
	return cmp.Or(err, claimErr)
}

// AcknowledgeShown is Acknowledge for a client that may have been offline since it showed the page with the id alert. It never stops a
// later escalation. If the page is no longer open, it fails with fault.Conflict, unless the actor has answered it in another way.
func AcknowledgeShown(ctx context.Context, d *desk.Desk, actor desk.Actor, incident *record.State, alert record.ID) error {
	const op = "people.AcknowledgeShown"
	records := d.Records()
	pages, _ := unansweredPagesOf(records, incident, d.Now())
	for _, page := range pages {
		if notice := PageNotice(records, page); notice.AlertID() == alert {
			return Acknowledge(ctx, d, actor, incident.ID)
		}
	}
	owner := incident.Ref(trait.FieldAssignee)
	if _, answer := escalationOrAnswer(records, incident, d.Now()); answer != nil {
		owner = answer.Person
	}
	switch {
	case owner == actor.Person || records.Err() != nil:
		return records.Err()
	case owner != record.ID{}:
		return fault.New(fault.Conflict, op, i18n.T(
			"people.pageTakenByOther",
			"{{.name}} took this incident before your acknowledgement arrived. Talk to them before you work on it.",
			"name", d.NameOf(owner),
		))
	}
	return fault.New(fault.Conflict, op, i18n.T(
		"people.pageNoLongerOpen",
		"This page was no longer open when your acknowledgement arrived, so the incident was not assigned to you.",
	))
}

// actionTake is the action of the edit that assigns an acknowledged incident. It is the one of Desk.Claim.
const actionTake = "take"

// isAssignmentObsolete reports whether an incident no longer awaits the assignee that a system edit gives it.
func isAssignmentObsolete(c *desk.ProposalContext) (bool, error) {
	return c.State == nil || !awaitsAssignee(c.Desk, c.State), nil
}

// assignmentAfterAcknowledgement returns the system edit that assigns an open, unassigned incident to the agent who acknowledged its
// page. That needs no permission to assign tickets, because paging has stopped and nobody else would take the incident.
func assignmentAfterAcknowledgement(s *desk.RecordCache, incident *record.State, now time.Time) []record.Draft {
	d, escalation := s.Desk(), escalationOf(s, incident, now)
	if escalation == nil || !awaitsAssignee(d, incident) {
		return nil
	}
	entry, acknowledged := paging.FirstAcknowledgement(incident, escalation.Start.At)
	if !acknowledged || !d.IsAgent(entry.Person) {
		return nil
	}
	assignment := incident.SetMutation(trait.FieldAssignee, record.Ref(entry.Person))
	assignment.By = entry.Person // so that they are not notified of their own action
	taking := desk.SystemDraft(incident.Space, actionTake, []record.Mutation{assignment})
	drafts, err := d.WithStartOfWork(incident, []record.Draft{taking})
	s.Fail(err)
	return drafts
}
