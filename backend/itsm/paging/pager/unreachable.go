package pager

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
)

// recordUnreachable logs one failure without a channel for each page that has no route. Only the leader does, because an emergency sender
// may write only about its own channels. The page is still sent if its person gets an address while it is open.
func (p *Pager) recordUnreachable(ctx context.Context, r *round, pages []outbound.Candidate) {
	if !r.contact.IsLeader || !p.IsNode {
		return
	}
	for i := range pages {
		c := &pages[i]
		if c.IsTentative || r.now.Sub(c.Due) > outbound.AgeMax || !pagingservice.IsUnreachable(r.records, c, r.active) {
			continue
		}
		if len(p.logByAlert(r.records, r.records.Get(c.Ticket))[c.Alert]) == 0 {
			attempt := outbound.Attempt{Key: outbound.Key{Alert: c.Alert, Person: c.Person}, Candidate: c}
			p.recordResult(ctx, &attempt, "", fault.New(fault.Invalid, "pager.recordUnreachable", i18n.T(
				"channel.unreachable", "No channel has a usable phone number or address for this person. Add one.",
			)))
		}
	}
}
