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

// check is mover's: each ticket is at one site in the end and found from every other one where it was, and what anybody said of it is there.
func (t *tickets) check(w *world, n *device, outcomes map[record.EditID]*record.Outcome, told []string) error {
	var all []error
	reached := map[record.ID]bool{}
	for _, e := range w.ledger.order {
		if e.ticket && e.creates && e.op == opTicket && !w.outcast.barren[e.record] && !w.outcast.kept[e] {
			all = append(all, t.checkWay(w, n, e.record, reached))
		}
	}
	for _, id := range t.orphans(w, n) {
		all = append(all, t.checkWay(w, n, id, reached))
	}
	counts := map[record.Space]int{}
	var numbers []string
	err := n.store.EachView(w.ctx, func(s *record.State) error {
		if !ticket.Is(s.Kind) {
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
	for _, e := range w.ledger.order {
		if e.ticket {
			all = append(all, t.checkEdit(w, n, e, outcomes, told))
		}
	}
	return errors.Join(all...)
}

// orphans gives the tickets that came from a site where they were lost with all who held them.
func (*tickets) orphans(w *world, n *device) (ids []record.ID) {
	_ = n.store.EachView(w.ctx, func(s *record.State) error { // who goes through them all next tells what goes wrong
		if from, _ := sitemove.MovedFrom(s); w.recovery.begun() && from != (record.ID{}) {
			if old, err := n.store.Committed(from); err == nil && old == nil {
				ids = append(ids, s.ID)
			}
		}
		return nil
	})
	return ids
}

// checkWay follows a ticket from where it was made to where it is.
func (t *tickets) checkWay(w *world, n *device, id record.ID, reached map[record.ID]bool) error {
	s, err := n.store.Committed(id)
	if err != nil || s == nil {
		return fmt.Errorf("ticket %s is not there: %w", id, err)
	}
	reached[s.ID] = true
	for sitemove.MovedTo(s) != "" {
		_, here, err := sitemove.Landing(n.store, s)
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

// bears reports whether a ticket is found by a number.
func bears(s *record.State, number string) bool {
	is := func(e record.Element) bool { return e.Value.AsText() == number }
	return s.Shown(trait.FieldNumber).AsText() == number || slices.ContainsFunc(s.Fields[record.FieldFormerNumbers].Elements, is)
}

// checkMoved holds a ticket at its new site against what stays behind.
func (t *tickets) checkMoved(w *world, old, here *record.State) error {
	from, site := sitemove.MovedFrom(here)
	if from != old.ID || site != old.Space.Site() || here.Space != record.SiteSpace(sitemove.MovedTo(old)) || here.Kind != old.Kind {
		return fmt.Errorf("ticket %s of %s says that it came from %s of %q", here.ID, here.Space, from, site)
	}
	if as := old.Shown(sitemove.FieldMovedAs).AsText(); as == "" || !bears(here, as) {
		return fmt.Errorf("ticket %s points to %q, where it is %s", old.ID, as, here.Shown(trait.FieldNumber).AsText())
	}
	for _, number := range []string{old.Shown(trait.FieldNumber).AsText(), desk.Provisional(ticket.Kinds(), old)} {
		if !bears(here, number) && !w.recovery.begun() { // its number may be another one since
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
				got.When() != item.When() && !w.recovery.begun() { // which decides on what was said anew, by its own clock
				return fmt.Errorf("the entry %s of %s is %+v at %s and was %+v", item.ID, old.ID, got, here.ID, item)
			}
		}
	}
	return nil
}

// notSent is why a ticket does not arrive whose move was not agreed in the end.
const notSent = "not_sent"

// mayPark are the reasons for which a change of a ticket may wait for its author.
var mayPark = []string{string(desk.ReasonMoved), "transition_refused", "field_missing", "not_your_site", record.ReasonClaimed}

// checkEdit looks for everything that somebody typed in one edit of a ticket.
func (t *tickets) checkEdit(w *world, n *device, e *written, outcomes map[record.EditID]*record.Outcome, told []string) error {
	if w.outcast.kept[e] {
		return nil
	}
	o, err := w.checker().fate(e, outcomes)
	if err != nil {
		return err
	}
	if done, err := w.checker().checkOutcast(n, e, o, told); done || err != nil {
		return err
	}
	if o == nil {
		return fmt.Errorf("edit %s has no outcome", short(e.id))
	}
	system := e.op != opTicket && e.number == ""
	if o.Result == record.Parked {
		w.tally["moves: parked as "+o.Reason.Code]++
		found, err := w.checker().reviewable(n, o)
		undone := w.recovery.begun() && (o.Reason.Code == notSent && e.op == desk.ActionArrive || o.Reason.Code == record.ReasonUnknown && !system)
		if !undone && (system || !slices.Contains(mayPark, o.Reason.Code)) || !found || err != nil {
			return fmt.Errorf("edit %s (%s %s) is parked for %+v, to be found %v: %w", short(e.id), e.op, e.field, o.Reason, found, err)
		}
		if undone {
			return nil // a recovery took the move back, and with it the ticket that it made
		}
	}
	if system || o.Result == record.Poison {
		return nil
	}
	s, err := n.store.Committed(e.record)
	if err != nil || s == nil {
		return fmt.Errorf("the ticket of edit %s is not there: %w", short(e.id), err)
	}
	said := slices.Concat(s.Fields[trait.FieldReplies].Items, s.Fields[trait.FieldNotes].Items)
	if e.comment != (record.ID{}) && !slices.ContainsFunc(said, func(i record.Item) bool { return i.ID == e.comment }) {
		return fmt.Errorf("what was said in edit %s (%s) is not there", short(e.id), o.Result)
	}
	if len(e.value) == 0 {
		return nil
	}
	found, err := w.checker().findable(n, e, o)
	if err == nil && !found {
		err = fmt.Errorf("the value %q of edit %s (%s) cannot be found", e.value.AsText(), short(e.id), o.Result)
	}
	return err
}
