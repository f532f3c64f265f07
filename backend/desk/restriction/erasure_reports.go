package restriction

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// recoveryErasureReason stands in the history if the reason that a person gave is not known.
const recoveryErasureReason = "Erased before the cluster was recovered."

// ReportWithdrawn tells the leader, in an envelope, of an erasure or a restriction that a recovery has abandoned. It reports once while the
// cluster lacks the content, which a device that is behind may yet bring, and once when it has it. It returns true if this device has no
// more use for w.
func ReportWithdrawn(ctx context.Context, d *desk.Desk, actor desk.Actor, w *record.WithdrawnErasure) (isDone bool, err error) {
	state, history, err := copyWithHistory(d, w)
	if err != nil || w.IsRedone(state, history) {
		return err == nil, err
	}
	if w.IsRestriction() && hasTentativeTransfer(d, w.Record) {
		return false, nil
	}
	report, isExposed := *w, w.IsExposedBy(state)
	report.Spared, report.Blobs = nil, nil
	content, err := record.Encode(report)
	if err != nil {
		return false, err
	}
	if len(w.Proof) == 0 && !w.IsRestriction() { // it then counts only by its author's permissions
		content = append(content, actor.Person[:]...)
	}
	// Devices that know the same share one envelope.
	id := uuid.NewSHA1(w.Record, fmt.Append(content, generation(d), isExposed))
	if reported, err := d.Store().Committed(id); err != nil || reported != nil || len(d.TentativeEdits(id)) > 0 {
		isOutOfReach := !w.IsRestriction() && state != nil && state.IsPlaceholder() && !(w.Space.IsRestricted() && d.MayHold(w.Space))
		return reported != nil && isOutOfReach, err
	}
	plain, err := record.Encode(sealedDraft{Envelope: id, Withdrawn: &report})
	if err != nil {
		return false, err
	}
	ciphertext, err := d.Envelopes().SealEnvelope(plain)
	if err != nil {
		return false, err
	}
	var drafts []record.Draft
	if isExposed && len(w.Spared) > 0 && len(survivingValues(state, w)) == 0 {
		spared := []record.Mutation{state.SetMutation(w.Field, w.Spared)}
		drafts = append(drafts, record.Draft{Space: state.Space, Author: actor.Person, Action: membership.ActionRecover, Mutations: spared})
	}
	drafts = append(drafts, record.EnvelopeDraft(w.Space, actor.Person, id, ciphertext))
	for i := range drafts { // an earlier edit may wait for ever for a record that was lost
		drafts[i].StartsIncarnation = true
	}
	_, err = d.Store().Append(ctx, drafts...)
	return false, err
}

// copyWithHistory returns the current committed copy of w's record, or nil, and its history if w needs that.
func copyWithHistory(d *desk.Desk, w *record.WithdrawnErasure) (*record.State, []record.Change, error) {
	state, err := d.Store().Committed(w.Record)
	if err != nil || state == nil || w.IsRestriction() {
		return state, nil, err
	}
	history, err := d.Spaces().HistoryIn(state.Space, state.ID)
	return state, history, err
}

// hasTentativeTransfer reports whether a transfer of a record is waiting, which says better than any report where the record belongs.
func hasTentativeTransfer(d *desk.Desk, id record.ID) bool {
	return slices.ContainsFunc(d.TentativeEdits(id), func(e *record.Edit) bool { return e.IsTransfer() && e.Mutations[0].Delta == 0 })
}

// repeatWithdrawn returns the system edits that repeat the erasure or the restriction in a report, whose envelope is c.State. It keeps the
// report queued until that is done or, if there is nothing to do yet, for as long as devices may bring back lost edits.
func repeatWithdrawn(d *desk.Desk, c *desk.JobContext, w *record.WithdrawnErasure) (drafts []record.Draft, err error) {
	state, history, err := copyWithHistory(d, w)
	if err != nil || generation(d) <= 1 || w.Space.Site() != c.State.Space.Site() || state != nil && state.Space.Site() != w.Space.Site() {
		return nil, err
	}
	isHeld := w.IsRestriction() && state != nil && state.RestrictedTo() == desk.HoldingTeam
	switch {
	case !isHeld && w.IsRedone(state, history):
		return nil, nil
	case state == nil || state.IsPlaceholder() || state.IsInTransit():
	case !w.IsRestriction():
		drafts, err = eraseAgain(d, c, w, state, history)
	case isHeld || w.IsExposedBy(state):
		drafts, err = restrictAgain(d, c, w, state)
	}
	if len(drafts) > 0 || !c.RecoverySettled {
		c.Round.Postpone(c.State.ID)
	}
	return drafts, err
}

// restrictAgain returns the edits that restrict a record to the team that its placeholder named, or else to the HoldingTeam. A report is
// not proven, so it never lifts a restriction, and only a member's moves one.
func restrictAgain(d *desk.Desk, c *desk.JobContext, w *record.WithdrawnErasure, state *record.State) ([]record.Draft, error) {
	reporter := c.State.Created
	if !d.IsRestrictable(state.Kind) || !identity.MayReadRestrictedTo(c.Reader, reporter.Author, w.Space.Team()) &&
		!desk.IsNode(c.Reader, reporter.Edit.Device) {
		return nil, nil
	}
	if state.RestrictedTo() == desk.HoldingTeam && !wasDecidedBefore(d, reporter.Edit, state.Origin(record.FieldRestrictedTo).Edit) {
		return nil, nil // anybody could otherwise name their own team
	}
	team, err := openDestination(d, w)
	switch {
	case err != nil:
		return nil, err
	case team != (record.ID{}) && team != state.RestrictedTo():
		return []record.Draft{desk.InheritanceDraft(state, team)}, nil
	case state.RestrictedTo() == desk.HoldingTeam:
		return nil, nil
	}
	var drafts []record.Draft
	if existing, err := d.Store().View(desk.HoldingTeam); err != nil {
		return nil, err
	} else if existing == nil {
		title := d.Locale().Text(i18n.T("desk.holdingTeam", "Restricted before the recovery"))
		drafts, err = c.Desk.UpsertDrafts(desk.Creation{
			ID: desk.HoldingTeam, Kind: identity.Team, Fields: map[string]record.Value{identity.FieldTitle: record.Text(title)},
		})
		if err != nil {
			return nil, err
		}
	}
	return append(drafts, desk.InheritanceDraft(state, desk.HoldingTeam)), nil
}

// wasDecidedBefore reports whether the log shows that the leader decided the edit first no later than second.
func wasDecidedBefore(d *desk.Desk, first, second record.EditID) bool {
	earlier, err := d.Spaces().DecidedAt(first)
	later, laterErr := d.Spaces().DecidedAt(second)
	return err == nil && laterErr == nil && earlier != 0 && earlier <= later
}

// sealDestination returns, encrypted to the nodes, the team to which a record has gone. It returns nil if the record is not restricted.
func sealDestination(d *desk.Desk, current *record.State) ([]byte, error) {
	team := current.Space.Team()
	if team == (record.ID{}) || d.Envelopes() == nil {
		return nil, nil
	}
	return d.Envelopes().SealEnvelope(slices.Concat(current.ID[:], team[:]))
}

// openDestination returns the team that sealDestination named for w's record, or zero if there is none or the cluster lacks that team.
func openDestination(d *desk.Desk, w *record.WithdrawnErasure) (record.ID, error) {
	if len(w.SealedDestination) == 0 {
		return record.ID{}, nil
	}
	plain, err := d.Envelopes().OpenEnvelope(w.SealedDestination)
	if err != nil && !fault.Is(err, fault.Corrupt) {
		return record.ID{}, err
	}
	if len(plain) != 2*len(w.Record) || record.ID(plain) != w.Record {
		return record.ID{}, nil
	}
	team, err := d.Store().View(record.ID(plain[len(w.Record):]))
	if err != nil || team == nil || team.Kind != identity.Team {
		return record.ID{}, err
	}
	return team.ID, nil
}

// eraseAgain returns the edits that repeat an erasure and keep what was written after it. That takes the signed edit of somebody who may
// erase, or else a reporter who may.
func eraseAgain(
	d *desk.Desk, c *desk.JobContext, w *record.WithdrawnErasure, state *record.State, history []record.Change,
) ([]record.Draft, error) {
	erasing := w.ProvenEdit(func(device record.DeviceID) ed25519.PublicKey { return keyOf(c.Reader, device) })
	if erasing == nil {
		erasing = &record.Edit{
			Header:  record.Header{ID: c.State.Created.Edit, Author: c.State.Created.Author, Time: w.At, Action: record.ActionRedact},
			Payload: record.Payload{Mutations: []record.Mutation{recoveryErasure(record.OpRedact, state.ID, w.Field, w.Item)}},
		}
	}
	erasing.Space = state.Space
	isUnderWay := slices.ContainsFunc(d.TentativeEdits(state.ID), func(e *record.Edit) bool {
		isSame := func(m record.Mutation) bool { return m.Op.Redacts() && m.Field == w.Field && m.Item == w.Item }
		// The original may wait for ever, behind an edit that was lost.
		return slices.ContainsFunc(e.Mutations, isSame) && e.ID != erasing.ID
	})
	if isUnderWay || hasFailedErasure(history, c.State.Created.At) || d.Permit(c.Reader, erasing) != nil {
		return nil, nil
	}
	w.Edits = slices.DeleteFunc(w.Edits, func(edit record.EditID) bool {
		return slices.ContainsFunc(history, func(row record.Change) bool { return row.Edit == edit && row.At > erasing.Time })
	})
	m, field := erasing.Mutations[0], state.Fields[w.Field]
	var repairs []record.Mutation
	if w.Item == (record.ID{}) {
		m.Op = record.OpRedactSparing
		for _, member := range field.Elements {
			if w.Erases(member) {
				repairs = append(repairs, record.Mutation{
					Op: record.OpRemove, Record: state.ID, Field: w.Field, Value: member.Value, Seen: member.Adds,
				})
			}
		}
		if surviving := survivingValues(state, w); len(surviving) == 0 && len(field.Values) > 0 {
			m.Op = record.OpRedact
		} else if len(surviving) < len(field.Values) {
			repairs = append(repairs, state.SetMutation(w.Field, surviving[0].Value))
		}
	}
	if !field.Redactable(&m) {
		return nil, nil
	}
	drafts := []record.Draft{desk.SystemDraft(state.Space, record.ActionRedact, []record.Mutation{m})}
	if len(repairs) > 0 {
		drafts = slices.Insert(drafts, 0, desk.SystemDraft(state.Space, membership.ActionRecover, repairs))
	}
	return drafts, nil
}

// recoveryErasure returns the mutation that erases a field or, unless item is zero, one of its entries again.
func recoveryErasure(op record.Op, id record.ID, field string, item record.ID) record.Mutation {
	why := record.Text(recoveryErasureReason)
	if item != (record.ID{}) { // the history shows the reason in place of the entry
		why = record.Named(map[string]record.Value{record.EntryText: why})
	}
	return record.Mutation{Op: op, Record: id, Field: field, Item: item, Value: why}
}

// survivingValues returns the values of w's field that w does not erase.
func survivingValues(state *record.State, w *record.WithdrawnErasure) []record.Held {
	isErased := func(h record.Held) bool { return slices.Contains(w.Edits, h.Edit) }
	return slices.DeleteFunc(slices.Clone(state.Fields[w.Field].Values), isErased)
}

// keyOf returns the public key in a device's record, or nil.
func keyOf(r record.Reader, id record.DeviceID) ed25519.PublicKey {
	device, err := r.Committed(identity.DeviceRecord(id))
	if err != nil || device == nil {
		return nil
	}
	key, _ := hex.DecodeString(device.Text(identity.FieldKey)) // no signature matches a damaged key
	return key
}
