package service

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// Declarations returns the major incidents that concern the same outage as state, including state. The first is the primary one, whose
// status counts. Nothing is stored about this, so undoing a merge or a link separates them again.
func Declarations(records *desk.RecordCache, state *record.State) (states []*record.State) {
	for _, member := range declarationOf(records, state).group() {
		states = append(states, member.State)
	}
	return states
}

// declaration is a major incident with the facts by which its duplicates are recognised.
type declaration struct {
	*record.State
	records *desk.RecordCache
	ticket  *record.State // the major incident itself if this device lacks the ticket
	// isWithdrawn is true if it was rejected, or its ticket was cancelled or resolved as a duplicate.
	isWithdrawn bool
}

// duplicateCode is the starter configuration's resolution code for a duplicate.
const duplicateCode = "duplicate"

func declarationOf(records *desk.RecordCache, state *record.State) declaration {
	ticket := cmp.Or(records.Get(state.Ref(major.FieldIncident)), state)
	isDropped := ticket.Text(trait.FieldCancelReason) != "" || ticket.Text(trait.FieldResolutionCode) == duplicateCode
	return declaration{state, records, ticket, isRejected(state) || isDropped && !records.Desk().IsActive(ticket)}
}

// group returns the declarations of one outage, the primary one first.
func (d declaration) group() []declaration {
	group := []declaration{d}
	for i := 0; i < len(group); i++ {
		for _, other := range group[i].contemporaries() {
			if !slices.ContainsFunc(group, func(known declaration) bool { return known.ID == other.ID }) &&
				(group[i].isLinkedWith(other) || group[i].successor() == other.ID || other.successor() == group[i].ID) {
				group = append(group, other)
			}
		}
	}
	return slices.SortedFunc(slices.Values(group), func(a, b declaration) int {
		return cmp.Or(
			cmp.Compare(a.rank(group), b.rank(group)), cmp.Compare(b.times().decided, a.times().decided),
			cmp.Compare(a.Created.When(), b.Created.When()), bytes.Compare(a.ID[:], b.ID[:]),
		)
	})
}

// The ranks of a declaration in its group. The primary one has the lowest.
const (
	rankIndependent = iota
	rankSubordinate // merged into another one, or its child or duplicate
	rankProposed
	rankWithdrawn
	rankRejected
)

func (d declaration) rank(group []declaration) int {
	switch {
	case isRejected(d.State):
		return rankRejected
	case d.isWithdrawn:
		return rankWithdrawn
	case d.Text(trait.FieldStatus) == major.Candidate:
		return rankProposed
	case slices.ContainsFunc(group, d.isBelow):
		return rankSubordinate
	}
	return rankIndependent
}

func (d declaration) isBelow(other declaration) bool {
	return other.ticket.ID != d.ticket.ID && slices.Contains(d.ancestors(), other.ticket.ID)
}

// contemporaries returns the other major incidents with the same restriction whose time overlaps, oldest first. A later outage is another
// one, however its ticket is linked.
func (d declaration) contemporaries() (found []declaration) {
	type key struct{}
	start := d.ticket.Created.When()
	for _, state := range desk.Memoise(d.records, key{}, func() []*record.State { return d.records.Find(major.Kind, nil) }) {
		if state.ID == d.ID || state.RestrictedTo() != d.RestrictedTo() || !mayHaveLasted(state, start) {
			continue
		}
		other := declarationOf(d.records, state)
		if begun := other.ticket.Created.When(); mayHaveLasted(d.State, begun) && max(start, begun) <= min(d.end(), other.end()) {
			found = append(found, other)
		}
	}
	return found
}

// mayHaveLasted reports whether a major incident can have lasted until a time. It saves reading the history of most.
func mayHaveLasted(state *record.State, at clock.Stamp) bool {
	return major.InactiveSince(state).IsZero() || state.Origin(trait.FieldStatus).When() >= at
}

// end returns when the major incident was restored or withdrawn, or the latest possible time.
func (d declaration) end() clock.Stamp {
	switch {
	case !major.InactiveSince(d.State).IsZero():
		return cmp.Or(d.times().ended, d.Origin(trait.FieldStatus).When())
	case d.isWithdrawn:
		return d.ticket.Origin(trait.FieldStatus).When()
	}
	return math.MaxInt64
}

// statusTimes says when a major incident last ended, and when a person last made a decision about it other than accepting it.
type statusTimes struct{ ended, decided clock.Stamp }

func (d declaration) times() statusTimes {
	type key record.ID
	return desk.Memoise(d.records, key(d.ID), func() (times statusTimes) {
		rows, _ := d.records.Desk().History(d.ID) // without it, the oldest declaration is the primary one
		for _, row := range rows {
			from, to := row.From.AsText(), row.To.AsText()
			if row.Field != trait.FieldStatus || from == "" || row.Result == record.Parked || row.Result == record.Poison {
				continue
			}
			if to != major.Active && (from == major.Active || from == major.Candidate) {
				times.ended = row.At
			}
			if row.Author != (record.ID{}) && from != major.Candidate {
				times.decided = row.At
			}
		}
		return times
	})
}

// ancestors returns the major incident, its ticket, and every record that those were merged into or are a child or duplicate of.
func (d declaration) ancestors() []record.ID {
	type key record.ID
	return desk.Memoise(d.records, key(d.ID), func() []record.ID {
		ids := []record.ID{d.ID}
		for i := 0; i < len(ids); i++ {
			state := d.records.Get(ids[i])
			if state == nil {
				continue
			}
			next := slices.Concat(d.records.LinkedAs(link.PartOf, state.ID), d.records.LinkedAs(link.DuplicateOf, state.ID))
			for _, id := range append(next, state.Ref(major.FieldIncident), ticketservice.CurrentTicket(d.records, state).ID) {
				if other := d.records.Get(id); other != nil && (other.Kind == major.Kind || other.Kind == d.ticket.Kind) &&
					!slices.Contains(ids, id) {
					ids = append(ids, id)
				}
			}
		}
		return ids
	})
}

func (d declaration) isLinkedWith(other declaration) bool {
	return slices.ContainsFunc(d.ancestors(), func(id record.ID) bool { return slices.Contains(other.ancestors(), id) })
}

// successor returns the major incident that continues one which was accepted and then withdrawn without a link: the oldest at that time
// for the same service. It returns the zero id if there is none.
func (d declaration) successor() (id record.ID) {
	service := d.ticket.Ref(trait.FieldService)
	if !d.isWithdrawn || service == (record.ID{}) || d.Ref(major.FieldLead) == (record.ID{}) {
		return id
	}
	for _, other := range d.contemporaries() {
		switch {
		case other.isWithdrawn:
		case d.isLinkedWith(other):
			return record.ID{}
		case other.ticket.Ref(trait.FieldService) == service:
			id = cmp.Or(id, other.ID)
		}
	}
	return id
}
