package sim

import (
	"cmp"
	"fmt"
	"slices"

	"holdfast/backend/engine/record"
)

// revocation tracks the one device that a run revokes, and the consequences.
type revocation struct {
	device *device
	wipe   bool // the device must wipe its data when it next reaches a node
	// plannedAt maps the hash of each planned outcome to the commits of the organisation's space that its leaders had reached.
	plannedAt map[record.Hash][]uint64
	// unsynced are the edits that no leader ever received. They stay on their device.
	unsynced map[*savedEdit]bool
	// uncreated are the records that never came to exist, because their creation was refused or never synced.
	uncreated map[record.ID]bool
}

// newRevocation returns the empty state that tracks the one device that a run may revoke, and the consequences for its edits.
func newRevocation() revocation {
	return revocation{plannedAt: map[record.Hash][]uint64{}, unsynced: map[*savedEdit]bool{}, uncreated: map[record.ID]bool{}}
}

// The kind and field that record a revocation, and its two reasons, which are also the codes of the parked edits.
const (
	deviceKind        = "device"
	revokedField      = "revoked"
	reasonLeft        = "left"
	reasonCompromised = "compromised"
)

// opRevocation marks a ledger entry that revokes or readmits a device.
const opRevocation record.Op = "standing"

// revocationReason returns why a device is revoked according to committed state, or "" if it is not.
func revocationReason(r record.Reader, id record.DeviceID) (string, error) {
	s, err := r.Committed(record.ID(id))
	if err != nil || s == nil {
		return "", err
	}
	return s.Shown(revokedField).AsText(), nil
}

// revokeDesktop revokes a random desktop, which may hold edits that nobody has seen. It may be readmitted later.
func (w *world) revokeDesktop() error {
	d, by := pick(w, w.desktops()), pick(w, w.devices)
	if w.revocation.device != nil || d.ID() == by.ID() || !w.mayLoseData(d) || w.involvesSpare(d) {
		return nil
	}
	if exclusive, err := w.heldOnlyBy(d); err != nil || w.wouldOrphanEdits(d, exclusive) {
		return err // Other edits would wait for those that only it holds.
	}
	done, err := w.saveRevocation(by, d, pick(w, []string{reasonLeft, reasonCompromised}))
	if err != nil || !done {
		return err
	}
	w.revocation.device = d
	if w.chance(40) {
		w.scheduleAfter(15+w.rand.IntN(60), rareEvent{"let in again", 0, func(w *world) error {
			_, err := w.saveRevocation(pick(w, w.nodes()), d, "")
			return err
		}})
	}
	return nil
}

// readmitToUnblock readmits the revoked device when healing stalls, because others may be waiting for an edit that only it holds. It first
// restarts the leader if the readmission would queue behind the waiting edits.
func (w *world) readmitToUnblock(leader *device) error {
	d := w.revocation.device
	if d == nil || d.gone {
		return nil
	}
	excluded, err := w.isExcluded(d, leader)
	if err != nil || !excluded {
		return err
	}
	w.tally["let in for what it alone had"]++
	// In the same incarnation, the readmission would queue behind edits that wait for the revoked device.
	if leader.store.PendingIn(record.Organisation) > 0 {
		if err := w.killAndReopen(leader, leader.dir); err != nil {
			return err
		}
	}
	_, err = w.saveRevocation(leader, d, "")
	return err
}

// saveRevocation saves an edit on by that revokes target, or readmits it if the reason is "". It returns false if nothing was saved.
func (w *world) saveRevocation(by, target *device, reason string) (bool, error) {
	id := record.ID(target.ID())
	view, err := by.store.View(id)
	if err != nil {
		return false, err
	}
	entry := &savedEdit{record: id, op: opRevocation, field: revokedField, value: record.Text(reason)}
	draft := record.Draft{Author: by.person, Action: "revoke"}
	m := record.Mutation{Op: record.OpSet, Record: id, Field: revokedField, Value: entry.value}
	if view == nil && reason == "" {
		return false, nil // This device does not know of the revocation.
	}
	if view == nil {
		entry.creates = true
		draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpCreate, Record: id, Kind: deviceKind})
	} else {
		m.Seen = view.SeenIn(revokedField)
	}
	draft.Mutations = append(draft.Mutations, m)
	before := len(w.ledger.edits)
	draft.Space = record.Organisation
	err = w.save(by, entry, draft)
	return len(w.ledger.edits) > before, err
}

// isEitherRevoked reports whether one of two devices has learned that the other is revoked, in which case they do not sync.
func (w *world) isEitherRevoked(a, b *device) (bool, error) {
	if w.revocation.device == nil {
		return false, nil
	}
	for _, pair := range [][2]*device{{a, b}, {b, a}} {
		if why, err := revocationReason(pair[0].store, pair[1].ID()); err != nil || why != "" {
			return why != "", err
		}
	}
	return false, nil
}

// cutRevokedLinks cuts those links of a device on which one side has learned that the other is revoked.
func (w *world) cutRevokedLinks(d *device) error {
	if w.revocation.device == nil {
		return nil
	}
	for _, l := range slices.Clone(w.links) {
		a, b := l.ends[0].device, l.ends[1].device
		if a != d && b != d {
			continue
		}
		excluded, err := w.isEitherRevoked(a, b)
		if err != nil {
			return err
		}
		if excluded {
			w.tally["talk ended with an outcast"]++
			w.tracef("%s and %s part", a.name, b.name)
			w.cut(l)
		}
	}
	return nil
}

// isExcluded reports whether d is the revoked device and has not been readmitted, as far as the leader knows.
func (w *world) isExcluded(d, leader *device) (bool, error) {
	if w.revocation.device != d {
		return false, nil
	}
	return w.isEitherRevoked(leader, d)
}

// recordPlannedAt notes, for each outcome of an entry, the last commit of the organisation's space that the leader n had when it decided.
// The checks use it to tell whether n knew of a device's revocation. It does nothing unless the run has revoked a device.
func (w *world) recordPlannedAt(n *device, entry *record.Entry) {
	if w.revocation.device == nil {
		return
	}
	at := n.store.Frontier(record.Organisation).Commit
	for _, outcome := range entry.Outcomes {
		hash := record.ChainHash(record.Hash{}, outcome)
		w.revocation.plannedAt[hash] = append(w.revocation.plannedAt[hash], at)
	}
}

// markUnsyncedEdits runs before the other checks. It marks and tallies the edits that stay on the revoked device, and removes the records
// that therefore never came to exist from the ledger.
func (w *world) markUnsyncedEdits(n *device, outcomes map[record.EditID]*record.Outcome) error {
	d := w.revocation.device
	if d == nil {
		return nil
	}
	excluded := false
	if !d.gone {
		var err error
		if excluded, err = w.isExcluded(d, n); err != nil {
			return err
		}
	}
	for _, e := range w.ledger.edits {
		o, err := w.finalOutcome(e, outcomes)
		if excluded && (err != nil || o == nil) {
			held, err := w.holdsEdit(d, e)
			if err != nil {
				return err
			}
			if held {
				w.tally["kept by an outcast"]++
				w.revocation.unsynced[e] = true
			}
		}
		if e.creates && (w.revocation.unsynced[e] || o != nil && parkedForRevocation(o) != "") {
			w.revocation.uncreated[e.record] = true
		}
	}
	for space, ids := range w.ledger.records {
		w.ledger.records[space] = slices.DeleteFunc(ids, func(id record.ID) bool { return w.revocation.uncreated[id] })
	}
	return nil
}

// parkedForRevocation returns the revocation reason for which an edit was parked, or "".
func parkedForRevocation(o *record.Outcome) string {
	if o.Result != record.Parked || o.Reason == nil || o.Reason.Code != reasonLeft && o.Reason.Code != reasonCompromised {
		return ""
	}
	return o.Reason.Code
}

// revocationsByCommit returns the revoked device's revocation reason after each commit of the organisation's space, indexed by commit
// number. It is "" while the device belongs to the cluster, as at index 0.
func (w *world) revocationsByCommit() ([]string, error) {
	all := []string{""}
	if w.revocation.device == nil {
		return all, nil
	}
	history := w.finalHistory(record.Organisation)
	for i := range history {
		c := &history[i]
		e, err := record.Open(c.Sealed)
		if err != nil {
			return nil, err
		}
		now := all[i]
		for k := range e.Mutations {
			m := &e.Mutations[k]
			if m.Record == record.ID(w.revocation.device.ID()) && m.Op == record.OpSet && m.Field == revokedField {
				now = m.Value.AsText()
			}
		}
		if e.Action == actionAdmit {
			refusal, err := refusalIn(c)
			if err != nil {
				return nil, err
			}
			now = cmp.Or(refusal, now)
		}
		all = append(all, now)
	}
	return all, nil
}

// checkParkedIfRevoked checks that an edit is parked for revocation exactly if it was decided while its device was revoked, and counts such
// edits in the tally. revocations gives the kind of revocation in force at each commit of the organisation's space, or "" for none.
func (w *world) checkParkedIfRevoked(e *savedEdit, o *record.Outcome, revocations []string) error {
	why := parkedForRevocation(o)
	if o.Edit.Device != w.revocation.device.ID() {
		if why != "" {
			return fmt.Errorf("edit %s of %s is parked as %s, which is not revoked", shortID(e.id), e.by.name, why)
		}
		return nil
	}
	var known []uint64
	if e.space == record.Organisation {
		known = []uint64{o.Commit - 1}
		// Commit numbers from another branch would be meaningless.
	} else if raw, err := record.Encode(o); err == nil && !w.recovery.hasHappened() {
		known = w.revocation.plannedAt[record.ChainHash(record.Hash{}, raw)]
	}
	if len(known) > 0 && !slices.ContainsFunc(known, func(at uint64) bool { return revocations[at] == why }) {
		return fmt.Errorf(
			"edit %s of %s is parked as %q at %d, where the device was revoked as %q (%v)",
			shortID(e.id),
			e.by.name,
			why,
			o.Commit,
			revocations[known[0]],
			known,
		)
	}
	if why != "" {
		w.tally["set aside, "+why]++
	}
	return nil
}

// checkRevokedEdit checks that an edit is parked exactly as the revocation demands, and that such an edit is listed for review and left
// no comment. An edit of a record that was never created must be parked too, and is counted in the tally. done is true if no other check
// applies to the edit.
func (w *world) checkRevokedEdit(n *device, e *savedEdit, o *record.Outcome, revocations []string) (done bool, err error) {
	if w.revocation.device == nil || o == nil {
		return false, nil
	}
	if err := w.checkParkedIfRevoked(e, o, revocations); err != nil {
		return true, err
	}
	lost := w.revocation.uncreated[e.record]
	if parkedForRevocation(o) == "" && !lost {
		return false, nil
	}
	if o.Result != record.Parked {
		return true, fmt.Errorf("edit %s is %s, and its record was never made", shortID(e.id), o.Result)
	}
	w.tally["parked with its record"] += btoi(lost && parkedForRevocation(o) == "")
	if found, err := w.isListedForReview(n, o); err != nil || !found {
		return true, fmt.Errorf("edit %s is set aside and not to be found: %w", shortID(e.id), err)
	}
	s, err := n.store.Committed(e.record)
	if err == nil && s != nil && e.comment != (record.ID{}) &&
		slices.ContainsFunc(s.Fields["notes"].Items, func(i record.Item) bool { return i.ID == e.comment }) {
		err = fmt.Errorf("the comment of edit %s is there, and its device was revoked", shortID(e.id))
	}
	return true, err
}

// isListedForReview reports whether a parked edit is listed for review with its mutations and reason.
func (w *world) isListedForReview(n *device, o *record.Outcome) (bool, error) {
	for cursor, first := "", true; first || cursor != ""; first = false {
		edits, next, err := n.store.Parked(w.ctx, cursor)
		if err != nil {
			return false, err
		}
		for _, p := range edits {
			if p.Edit.ID == o.Edit {
				return len(p.Edit.Mutations) > 0 && p.Outcome.Reason != nil, nil
			}
		}
		cursor = next
	}
	return false, nil
}
