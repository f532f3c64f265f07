package sim

import (
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// checkAll returns every invariant violation that remains after healing. It also updates the ledger for edits that were quarantined, not
// synced or lost, and counts the outcomes in the run's tally.
func (w *world) checkAll() error {
	var all []error
	for _, d := range w.devices {
		all = append(all, w.checkDevice(d))
	}
	n := w.finalLeader()
	outcomes := map[record.EditID]*record.Outcome{}
	for _, space := range n.spaces {
		all = append(all, w.collectOutcomes(n, space, outcomes))
	}
	all = append(all, w.markQuarantinedByPeers(outcomes), w.markUnsyncedEdits(n, outcomes))
	w.dropLostEdits(outcomes)
	for _, space := range n.spaces {
		all = append(all, w.checkNumbers(n, space), w.checkUnique(n, space), w.checkModel(n, space), w.checkFormerNumbers(n, space))
	}
	revocations, err := w.revocationsByCommit()
	all = append(all, err)
	for _, entry := range w.ledger.edits {
		if !entry.ticket {
			all = append(all, w.checkSavedEdit(n, entry, outcomes, revocations))
		}
	}
	if w.moving {
		all = append(all, w.mover.check(w, n, outcomes, revocations))
	}
	all = append(all, w.checkCounters(n, outcomes), w.checkAdmissionHistory(n), w.team.leak, w.checkNotes(n))
	for _, o := range outcomes {
		w.tally[string(o.Result)]++
	}
	if len(outcomes) != len(w.ledger.edits)-len(w.revocation.unsynced) {
		all = append(all, fmt.Errorf("%d edits were saved and %d decided", len(w.ledger.edits), len(outcomes)))
	}
	return errors.Join(all...)
}

// checkDevice verifies a device's store and checks that no edit is quarantined, unless the run cloned or rolled back a device. Unless d
// is revoked, it also checks that every record, as users would see it, equals its committed state.
func (w *world) checkDevice(d *device) error {
	findings, err := d.store.Verify(w.ctx)
	if err != nil {
		return err
	}
	if d.journalDamaged { // It keeps reporting what its journal lacked when it was opened.
		findings = slices.DeleteFunc(findings, func(f store.Finding) bool {
			return slices.ContainsFunc(d.store.Health().Damage, func(damage i18n.Text) bool { return damage.String() == f.What.String() })
		})
	}
	quarantined, err := d.store.Quarantine(w.ctx)
	if err != nil {
		return err
	}
	if len(findings) > 0 || len(quarantined) > 0 && !w.cloned {
		return fmt.Errorf("%s: findings %v, set aside %d", d.name, findings, len(quarantined))
	}
	if excluded, err := w.isExcluded(d, w.finalLeader()); excluded || err != nil {
		return err
	}
	return d.store.EachView(w.ctx, func(view *record.State) error {
		committed, err := d.store.Committed(view.ID)
		if err != nil {
			return err
		}
		if committed == nil || view.Pending != 0 || !slices.Equal(record.EncodeState(view), record.EncodeState(committed)) {
			return fmt.Errorf("%s shows %s otherwise than it is committed", d.name, view.ID)
		}
		return nil
	})
}

// collectOutcomes archives a node's commits of a space and adds their outcomes to the map. It checks that commit numbers have no gaps and
// that no edit was decided twice.
func (w *world) collectOutcomes(n *device, space record.Space, outcomes map[record.EditID]*record.Outcome) error {
	if err := w.archiveCommits(n, space); err != nil {
		return err
	}
	history := w.finalHistory(space)
	for i := range history {
		if err := addOutcome(&history[i], uint64(i)+1, outcomes); err != nil {
			return fmt.Errorf("%s: %w", space, err)
		}
	}
	if last := n.store.Frontier(space).Commit; uint64(len(history)) != last {
		return fmt.Errorf("%d of %d commits of %s were seen", len(history), last, space)
	}
	return nil
}

// addOutcome decodes a commit's outcome into the map. It fails if the commit has another number or its edit is there already.
func addOutcome(commit *store.Commit, number uint64, outcomes map[record.EditID]*record.Outcome) error {
	o := &record.Outcome{}
	if err := record.Decode(commit.Outcome, o); err != nil {
		return err
	}
	if o.Commit != number {
		return fmt.Errorf("commit %d calls itself %d", number, o.Commit)
	}
	if outcomes[o.Edit] != nil {
		return fmt.Errorf("edit %s was decided twice, at %d and %d", shortID(o.Edit), outcomes[o.Edit].Commit, number)
	}
	outcomes[o.Edit] = o
	return nil
}

// checkSavedEdit checks that an acknowledged edit has the expected outcome and that everything the user typed can be found on node n. Edits
// that never reached a leader are exempt, and those affected by the revocation are left to checkRevokedEdit. revocations gives the revoked
// device's revocation reason after each commit of the organisation's space, or "" for none.
func (w *world) checkSavedEdit(n *device, e *savedEdit, outcomes map[record.EditID]*record.Outcome, revocations []string) error {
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
	s, err := n.store.Committed(e.record)
	if err != nil || s == nil {
		return fmt.Errorf("the record of edit %s is not there: %w", shortID(e.id), err)
	}
	if e.comment != (record.ID{}) && !e.refused &&
		!slices.ContainsFunc(s.Fields["notes"].Items, func(item record.Item) bool { return item.ID == e.comment }) {
		return fmt.Errorf("the comment of edit %s (%s) is not there", shortID(e.id), o.Result)
	}
	if e.refused != (o.Reason != nil && o.Reason.Code == "forbidden") {
		return fmt.Errorf("edit %s is %s for %+v, refused %v", shortID(e.id), o.Result, o.Reason, e.refused)
	}
	if len(e.value) == 0 && !e.refused {
		return nil
	}
	found, err := w.isValueFindable(n, e, o)
	if err == nil && !found {
		err = fmt.Errorf("the value %q of edit %s (%s %s, %s) cannot be found", e.value.AsText(), shortID(e.id), e.op, e.field, o.Result)
	}
	return err
}

// isValueFindable reports whether the edit's value is in the record's history, or the edit is kept as a parked one.
func (w *world) isValueFindable(n *device, e *savedEdit, o *record.Outcome) (bool, error) {
	if o.Result == record.Parked {
		stored, err := n.store.Edit(o.Edit)
		return err == nil && stored != nil && len(stored.Mutations) > 0 && o.Reason != nil, err
	}
	rows, err := n.store.History(w.ctx, e.record)
	return slices.ContainsFunc(rows, func(c record.Change) bool { return c.Edit == o.Edit && c.To.Equal(e.value) }), err
}

// checkCounters checks that each counter equals the sum of the deltas of the edits that were not parked.
func (w *world) checkCounters(n *device, outcomes map[record.EditID]*record.Outcome) error {
	sums := map[record.ID]int64{}
	for _, e := range w.ledger.edits {
		if e.op != record.OpCount && e.op != opRaise || w.revocation.unsynced[e] {
			continue
		}
		o, err := w.finalOutcome(e, outcomes)
		if err != nil {
			return err
		}
		if o != nil && o.Result != record.Parked {
			sums[e.record] += e.delta
		}
	}
	for id, sum := range sums {
		s, err := n.store.Committed(id)
		if err != nil || s == nil {
			return fmt.Errorf("record %s is not there: %w", id, err)
		}
		if got := s.Fields["stock"].Sum; got != sum {
			return fmt.Errorf("the stock of %s is %d instead of %d", id, got, sum)
		}
	}
	return nil
}

// checkNumbers checks that the numbers of a space's records are distinct and have no gaps.
func (w *world) checkNumbers(n *device, space record.Space) error {
	var numbers []string
	for _, id := range w.ledger.records[space] {
		s, err := n.store.Committed(id)
		if err != nil || s == nil {
			return fmt.Errorf("record %s is not there: %w", id, err)
		}
		numbers = append(numbers, s.Shown("number").AsText())
	}
	slices.Sort(numbers)
	for i, number := range numbers {
		prefix := "CAS-" + space.Site() + "-"
		if space == record.Organisation {
			prefix = "PRT-"
		}
		if want := fmt.Sprintf("%s%05d", prefix, i+1); number != want {
			return fmt.Errorf("of %d numbers in %s, number %d is %q", len(numbers), space, i+1, number)
		}
	}
	return nil
}

// checkUnique checks that a duplicate serial number is flagged on all of its records but one.
func (w *world) checkUnique(n *device, space record.Space) error {
	holders := map[string]int{}
	for _, id := range w.ledger.records[space] {
		s, err := n.store.Committed(id)
		if err != nil || s == nil {
			return fmt.Errorf("record %s is not there: %w", id, err)
		}
		if values := s.Fields["serial"].Values; len(values) > 0 && values[0].Duplicate == (record.ID{}) {
			holders[values[0].Value.AsText()]++
		}
	}
	for serial, count := range holders {
		if count > 1 {
			return fmt.Errorf("%d records of %s hold %q, and none is flagged", count, space, serial)
		}
	}
	return nil
}
