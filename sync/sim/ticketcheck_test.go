package sim

import (
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// check implements ticketMover. Each ticket must end up at one site, be reachable from every site that it left, and keep all its
// comments.
func (t *ticketDesk) check(w *world, n *device, outcomes map[record.EditID]*record.Outcome, revocations []string) error {
	var all []error
	reached := map[record.ID]bool{}
	for _, e := range w.ledger.edits {
		if e.ticket && e.creates && e.op == opTicket && !w.revocation.uncreated[e.record] && !w.revocation.unsynced[e] {
			all = append(all, t.checkMoveChain(w, n, e.record, reached))
		}
	}
	for _, id := range t.orphanedTickets(w, n) {
		all = append(all, t.checkMoveChain(w, n, id, reached))
	}
	counts := map[record.Space]int{}
	var numbers []string
	err := n.store.EachView(w.ctx, func(s *record.State) error {
		if !ticket.IsTicket(s.Kind) {
			return nil
		}
		counts[s.Space]++
		numbers = append(numbers, s.Shown(trait.FieldNumber).AsText())
		if !reached[s.ID] {
			return fmt.Errorf("ticket %s is at %s, and no ticket was moved there to become it", s.ID, s.Space)
		}
		return nil
	})
	all = append(all, err)
	slices.Sort(numbers)
	for space, count := range counts {
		for i := range count {
			if want := fmt.Sprintf("INC-%s-%05d", space.Site(), i+1); !slices.Contains(numbers, want) {
				all = append(all, fmt.Errorf("of %d tickets of %s none is %s", count, space, want))
			}
		}
	}
	for _, e := range w.ledger.edits {
		if e.ticket {
			all = append(all, t.checkEdit(w, n, e, outcomes, revocations))
		}
	}
	return errors.Join(all...)
}

// orphanedTickets returns the tickets whose original at the previous site was lost with every device that held it.
func (*ticketDesk) orphanedTickets(w *world, n *device) (ids []record.ID) {
	_ = n.store.EachView(w.ctx, func(s *record.State) error { // The caller's next pass over the views reports any error.
		if from, _ := sitemove.MovedFrom(s); w.recovery.hasHappened() && from != (record.ID{}) {
			if old, err := n.store.Committed(from); err == nil && old == nil {
				ids = append(ids, s.ID)
			}
		}
		return nil
	})
	return ids
}

// checkMoveChain follows a ticket from the site that created it to its current site.
func (t *ticketDesk) checkMoveChain(w *world, n *device, id record.ID, reached map[record.ID]bool) error {
	s, err := n.store.Committed(id)
	if err != nil || s == nil {
		return fmt.Errorf("ticket %s is not there: %w", id, err)
	}
	reached[s.ID] = true
	for sitemove.MovedTo(s) != "" {
		_, here, err := sitemove.Destination(n.store, s)
		if err != nil || here == nil {
			return fmt.Errorf("ticket %s was moved to %s and is not there: %w", s.ID, sitemove.MovedTo(s), err)
		}
		if reached[here.ID] {
			return fmt.Errorf("two tickets became %s", here.ID)
		}
		reached[here.ID] = true
		w.tally["moves: done"]++
		if err := t.checkMoved(w, s, here); err != nil {
			return err
		}
		s = here
	}
	return nil
}

// hasNumber reports whether a ticket can be found by a number.
func hasNumber(s *record.State, number string) bool {
	is := func(e record.Element) bool { return e.Value.AsText() == number }
	return s.Shown(trait.FieldNumber).AsText() == number || slices.ContainsFunc(s.Fields[record.FieldFormerNumbers].Elements, is)
}

// checkMoved compares a ticket at its new site with the record left at the old one.
func (t *ticketDesk) checkMoved(w *world, old, here *record.State) error {
	from, site := sitemove.MovedFrom(here)
	if from != old.ID || site != old.Space.Site() || here.Space != record.SiteSpace(sitemove.MovedTo(old)) || here.Kind != old.Kind {
		return fmt.Errorf("ticket %s of %s says that it came from %s of %q", here.ID, here.Space, from, site)
	}
	if as := old.Shown(sitemove.FieldMovedAs).AsText(); as == "" || !hasNumber(here, as) {
		return fmt.Errorf("ticket %s points to %q, where it is %s", old.ID, as, here.Shown(trait.FieldNumber).AsText())
	}
	for _, number := range []string{old.Shown(trait.FieldNumber).AsText(), desk.ProvisionalNumber(ticket.Kinds(), old)} {
		if !hasNumber(here, number) && !w.recovery.hasHappened() { // A recovery may have renumbered it.
			return fmt.Errorf("ticket %s is not found by %s, which it was before", here.ID, number)
		}
	}
	for name, field := range old.Fields {
		for _, item := range field.Items {
			at := slices.IndexFunc(here.Fields[name].Items, func(i record.Item) bool { return i.ID == item.ID })
			if at < 0 {
				return fmt.Errorf("the entry %s of the %s of %s has not followed it to %s", item.ID, name, old.ID, here.ID)
			}
			if got := here.Fields[name].Items[at]; !got.Value.Equal(item.Value) || got.Author != item.Author ||
				got.When() != item.When() && !w.recovery.hasHappened() { // A recovery decides comments again, by its own clock.
				return fmt.Errorf("the entry %s of %s is %+v at %s and was %+v", item.ID, old.ID, got, here.ID, item)
			}
		}
	}
	return nil
}

// reasonNotSent is why a ticket's arrival is refused when its move was not committed in the end.
const reasonNotSent = "not_sent"

// allowedParkReasons are the reasons for which an edit of a ticket may be parked.
var allowedParkReasons = []string{string(desk.ReasonMoved), "transition_refused", "field_missing", "not_your_site", record.ReasonClaimed}

// checkEdit checks that everything a user typed in one edit of a ticket can still be found.
func (t *ticketDesk) checkEdit(w *world, n *device, e *savedEdit, outcomes map[record.EditID]*record.Outcome, revocations []string) error {
	if w.revocation.unsynced[e] {
		return nil
	}
	o, err := w.finalOutcome(e, outcomes)
	if err != nil {
		return err
	}
	if done, err := w.checkRevokedEdit(n, e, o, revocations); done || err != nil {
		return err
	}
	if o == nil {
		return fmt.Errorf("edit %s has no outcome", shortID(e.id))
	}
	system := e.op != opTicket && e.number == ""
	if o.Result == record.Parked {
		w.tally["moves: parked as "+o.Reason.Code]++
		found, err := w.isListedForReview(n, o)
		undone := w.recovery.hasHappened() &&
			(o.Reason.Code == reasonNotSent && e.op == desk.ActionArrive || o.Reason.Code == record.ReasonUnknown && !system)
		if !undone && (system || !slices.Contains(allowedParkReasons, o.Reason.Code)) || !found || err != nil {
			return fmt.Errorf("edit %s (%s %s) is parked for %+v, to be found %v: %w", shortID(e.id), e.op, e.field, o.Reason, found, err)
		}
		if undone {
			return nil // A recovery undid the move, and with it the ticket that the move created.
		}
	}
	if system || o.Result == record.Poison {
		return nil
	}
	s, err := n.store.Committed(e.record)
	if err != nil || s == nil {
		return fmt.Errorf("the ticket of edit %s is not there: %w", shortID(e.id), err)
	}
	said := slices.Concat(s.Fields[trait.FieldReplies].Items, s.Fields[trait.FieldNotes].Items)
	if e.comment != (record.ID{}) && !slices.ContainsFunc(said, func(i record.Item) bool { return i.ID == e.comment }) {
		return fmt.Errorf("what was said in edit %s (%s) is not there", shortID(e.id), o.Result)
	}
	if len(e.value) == 0 {
		return nil
	}
	found, err := w.isValueFindable(n, e, o)
	if err == nil && !found {
		err = fmt.Errorf("the value %q of edit %s (%s) cannot be found", e.value.AsText(), shortID(e.id), o.Result)
	}
	return err
}
