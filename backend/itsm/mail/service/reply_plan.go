package service

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/ticket/correspondence"
)

// ReplyPlan is what follows from the recipients that an agent has chosen for a reply.
type ReplyPlan struct {
	correspondence.Header
	Audience []record.ID               // on a merge target, the tickets whose people may read it; empty means all
	Unwatch  map[record.ID][]record.ID // by ticket, the watchers whom the agent took off the recipients
	// IsDefault says that it is for all requesters and watchers and for nobody else, like a reply without recipients of its own.
	IsDefault bool
}

// PlanReply compares the To, Cc and Bcc of a reply with a reply to all. On a merge target, a party whose requester is left out can neither
// read the reply in the portal nor loses any of its people.
func PlanReply(records *desk.RecordCache, state *record.State, chosen correspondence.Header) (*ReplyPlan, error) {
	plan, parties := &ReplyPlan{Header: chosen, Unwatch: map[record.ID][]record.ID{}}, partiesOf(records, state)
	recipients, readers := chosen.Recipients(), parties
	lacksRequester := func(p party) bool { return !correspondence.Overlap(AddressesOf(p.requester), recipients) }
	leavesOut := func(p party) bool {
		return lacksRequester(p) && correspondence.Overlap(AddressesOf(p.requester), p.proposed.To)
	}
	if len(parties) > 1 && slices.ContainsFunc(parties, leavesOut) {
		if readers = slices.DeleteFunc(slices.Clone(parties), lacksRequester); len(readers) == 0 {
			return nil, fault.New(fault.Invalid, "integration.PlanReply", i18n.T(
				"correspondence.noRequester",
				"A reply on merged tickets must go to at least one of their requesters. To write only to others, use a side conversation.",
			))
		}
		for i := range readers {
			plan.Audience = append(plan.Audience, readers[i].ticket.ID)
		}
	}
	for _, one := range recipients {
		p := partyFor(records, slices.Concat(readers, parties), one.Email)
		if p.ticket.ID != state.ID {
			plan.SetParty(one.Email, p.ticket.ID)
		}
		if address := (mail.Address{Email: one.Email}); p.isRequester(one.Email) {
			plan.Requesters = append(plan.Requesters, address)
		} else if p.isWatcher(one.Email) && !correspondence.Includes(chosen.Bcc, one.Email) {
			plan.Watchers = append(plan.Watchers, address)
		}
	}
	plan.addRemovals(parties, readers)
	all := replyToAll(parties)
	plan.IsDefault = len(plan.Removed) == 0 && len(plan.Participants()) == len(recipients) && len(recipients) == len(all.Recipients()) &&
		len(correspondence.Without(all.Recipients(), recipients)) == 0
	return plan, nil
}

// partyFor returns the first party whose requester has an address, or else the first one that it belongs to, or else the first one.
func partyFor(records *desk.RecordCache, parties []party, email string) *party {
	hasIt := func(id record.ID) bool { return correspondence.Includes(AddressesOf(records.Get(id)), email) }
	at := slices.IndexFunc(parties, func(p party) bool { return hasIt(p.ticket.Ref(trait.FieldCaller)) })
	if at < 0 {
		at = slices.IndexFunc(parties, func(p party) bool {
			return correspondence.Includes(p.proposed.Recipients(), email) || slices.ContainsFunc(p.ticket.Refs(trait.FieldWatchers), hasIt)
		})
	}
	return &parties[max(at, 0)]
}

// addRemovals fills in Removed and Unwatch for readers, the parties that the reply is for. A requester is never removed.
func (plan *ReplyPlan) addRemovals(parties, readers []party) {
	staying := slices.Concat(plan.To, plan.Cc)
	for i := range parties {
		staying = append(staying, AddressesOf(parties[i].requester)...)
	}
	all := replyToAll(readers)
	plan.Removed = correspondence.Without(all.Recipients(), staying)
	for i := range readers {
		for _, watcher := range readers[i].watchers {
			if id := readers[i].ticket.ID; correspondence.Includes(plan.Removed, identity.Address(watcher)) {
				plan.Unwatch[id] = append(plan.Unwatch[id], watcher.ID)
			}
		}
	}
}
