package sim

import (
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/engine/record"
)

// withDataLoss runs a fault that makes a device lose data. An edit survives as long as one replica holds it, so only the edits that
// this device alone held are marked as possibly lost. Edits in the Raft log are decided, or held by the node that planned them. The
// fault is skipped if it would orphan other edits, and it is an error if nobody held an undecided edit beforehand.
func (w *world) withDataLoss(d *device, inject func() error) error {
	exclusive, err := w.heldOnlyBy(d)
	if err != nil {
		return err
	}
	if w.wouldOrphanEdits(d, exclusive) {
		w.tracef("%s keeps its disk: edits would be left of a record that only it can create", d.name)
		return nil
	}
	w.disconnect(d)
	clear(d.lastFrontiers)
	if err := errors.Join(w.markNumbersLost(d), inject()); err != nil {
		return err
	}
	for _, e := range exclusive {
		held, err := w.holdsEdit(d, e)
		if err != nil {
			return err
		}
		if !held {
			w.tracef("%s was on %s only and may be lost", shortID(e.id), d.name)
			w.tally["lost with its disk"]++
			e.possiblyLost = true
			addNumber(w.recovery.lostNumbers, e.record, e.number)
		}
	}
	return w.settleAndCheck(d)
}

// wouldOrphanEdits reports whether surviving edits would wait forever for a lost one, because they modify a record that it creates or
// follow it in an incarnation. Edits survive on other devices, and the device's own come back from its journal. What it held of other
// devices does not come back, nor does what a damaged journal lacks.
func (w *world) wouldOrphanEdits(d *device, lost []*savedEdit) bool {
	return slices.ContainsFunc(lost, func(e *savedEdit) bool {
		return slices.ContainsFunc(w.ledger.edits, func(other *savedEdit) bool {
			depends := e.creates && other.record == e.record ||
				other.space == e.space && other.id.Incarnation == e.id.Incarnation && other.id.Sequence > e.id.Sequence
			return depends && other != e && (!slices.Contains(lost, other) || other.by == d && (e.by != d || d.journalDamaged))
		})
	})
}

// heldOnlyBy returns the edits that would be lost with a device; a copy on the revoked device does not count. It fails if an edit that
// must survive is held by nobody.
func (w *world) heldOnlyBy(d *device) ([]*savedEdit, error) {
	var exclusive []*savedEdit
	for _, e := range w.ledger.edits {
		onDevice, elsewhere, onRevoked := false, false, false
		for _, other := range w.devices {
			held, err := w.holdsEdit(other, e)
			if err != nil {
				return nil, err
			}
			onDevice, elsewhere = onDevice || held && other == d, elsewhere || held && other != d && other != w.revocation.device
			onRevoked = onRevoked || held && other == w.revocation.device
		}
		switch {
		case elsewhere:
		case onDevice:
			exclusive = append(exclusive, e)
		case !e.possiblyLost && !onRevoked:
			return nil, fmt.Errorf("nobody holds edit %s any more", shortID(e.id))
		}
	}
	return exclusive, nil
}

// holdsEdit reports whether a device has an edit in any form: tentative, decided or quarantined.
func (w *world) holdsEdit(d *device, e *savedEdit) (bool, error) {
	if held, found := d.store.PendingEdit(e.id); found && held.Sealed.Hash() == e.hash {
		return true, nil
	}
	if o, found := d.store.Outcome(e.id); found && o.Hash == e.hash {
		return true, nil
	}
	if w.decided[e.hash] && d.store.CommittedSequence(e.space, e.id.Incarnation) >= e.id.Sequence {
		return true, nil // The commit was trimmed.
	}
	if !w.cloned {
		return false, nil
	}
	quarantined, err := d.store.Quarantine(w.ctx)
	for _, q := range quarantined {
		if q.Edit == e.id && q.Sealed.Hash() == e.hash {
			return true, nil
		}
	}
	return false, err
}

// mayLoseData reports whether the simulation may destroy a device's data. Clones and a device chosen for a rollback keep theirs, because
// only their quarantine tells which edit was resubmitted under which ID. So do members of a recovered Raft cluster: its log does not reach
// back to the beginning, so they would have to be replaced.
func (w *world) mayLoseData(d *device) bool {
	return d.store != nil && d.ID() != w.clonedID && !(d.memberOf != nil && d.memberOf.first > 0)
}

// dropLostEdits exempts from the final checks the edits that a simulated data loss destroyed and that have no outcome. It removes them,
// and the records that they created, from the ledger (the list of saves that must survive).
func (w *world) dropLostEdits(outcomes map[record.EditID]*record.Outcome) {
	gone := map[record.ID]bool{}
	kept := w.ledger.edits[:0]
	for _, e := range w.ledger.edits {
		if o := outcomes[e.id]; e.possiblyLost && !w.revocation.unsynced[e] && (o == nil || o.Hash != e.hash) {
			gone[e.record] = gone[e.record] || e.creates
			continue
		}
		kept = append(kept, e)
	}
	w.ledger.edits = kept
	for space, ids := range w.ledger.records {
		var left []record.ID
		for _, id := range ids {
			if !gone[id] {
				left = append(left, id)
			}
		}
		w.ledger.records[space] = left
	}
}
