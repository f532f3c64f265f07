package restriction

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// sealedDraft is the content of an envelope. The author is that of the envelope itself, so it cannot be forged.
type sealedDraft struct {
	Team      record.ID         `cbor:"1,keyasint"`
	Action    string            `cbor:"2,keyasint"`
	Mutations []record.Mutation `cbor:"3,keyasint"`
	Blobs     []record.Hash     `cbor:"4,keyasint,omitempty"`
	// Envelope is the id of the envelope's record, so that nobody can submit a copy of somebody else's envelope as their own.
	Envelope record.ID `cbor:"5,keyasint"`
	// Replaces is the edit that was handed over, if any. It may have reached a node by itself.
	Replaces record.EditID `cbor:"6,keyasint,omitzero"`
	// Site is set if the edit is not for the envelope's site, because its device does not sync that of the edit.
	Site string `cbor:"7,keyasint,omitempty"`
	// Withdrawn takes the place of an edit; see ReportWithdrawn. A leader of an earlier release leaves it for its successor.
	Withdrawn *record.WithdrawnErasure `cbor:"8,keyasint,omitempty"`
}

// isValid reports whether the content names a team or a site, and can be saved as an edit together with its delivery's routing note.
func (s *sealedDraft) isValid(delivery record.Delivery) bool {
	if s.Team == (record.ID{}) && s.Site == "" || len(s.Mutations) == 0 {
		return false
	}
	header := record.Header{Format: record.FormatVersion, ID: delivery.Original, Space: record.Organisation, Action: s.Action}
	_, err := record.Seal(header, record.Payload{Mutations: append(slices.Clip(s.Mutations), delivery.Note(s.Envelope)), Blobs: s.Blobs})
	return err == nil
}

// seal returns the envelope that carries a draft of a restricted space through the unrestricted one, or a draft of a site that this
// device does not sync through its home site. replaces may be zero.
func seal(d *desk.Desk, draft record.Draft, replaces record.EditID) (record.Draft, error) {
	id, err := d.NewID()
	if err != nil {
		return record.Draft{}, err
	}
	sealed := sealedDraft{
		Team: draft.Space.Team(), Action: draft.Action, Mutations: draft.Mutations, Blobs: draft.Blobs, Envelope: id, Replaces: replaces,
	}
	if !d.SyncsSite(draft.Space.Site()) {
		sealed.Site, draft.Space = draft.Space.Site(), record.SiteSpace(d.HomeSite())
	}
	plain, err := record.Encode(sealed)
	if err != nil {
		return record.Draft{}, err
	}
	ciphertext, err := d.Envelopes().SealEnvelope(plain)
	return record.EnvelopeDraft(draft.Space, draft.Author, id, ciphertext), err
}

// HandOver saves this device's tentative edits of a space that it may not hold again, encrypted to the nodes, so that it can erase the
// space. The leader decides them like any edit of somebody outside the team or site: it creates new records and keeps comments, and parks
// the rest for review. System edits are skipped.
func HandOver(ctx context.Context, d *desk.Desk, edits []*record.Edit) error {
	var envelopes []record.Draft
	for _, e := range edits {
		if len(e.Mutations) == 0 || e.Author == (record.ID{}) {
			continue
		}
		envelope, err := seal(d, record.Draft{
			Space: e.Space, Author: e.Author, Action: e.Action, Mutations: e.WithoutRoutingNotes().Mutations, Blobs: e.Blobs,
		}, e.ID)
		if err != nil {
			return err
		}
		envelopes = append(envelopes, envelope)
	}
	_, err := d.Store().Append(ctx, envelopes...)
	return err
}

// openEnvelope returns the delivery of the edit in a committed envelope, unless it was delivered already. It postpones an edit whose record
// does not exist yet, and ignores an envelope that is not genuine. After a parked delivery it returns the notice for the author.
func openEnvelope(d *desk.Desk, c *desk.JobContext) ([]record.Draft, error) {
	envelope := c.State
	delivery := record.Delivery{Original: envelope.Created.Edit, Time: envelope.Created.At}
	isRefused, err := owesNotice(c.Reader, delivery, envelope.ID)
	if err != nil {
		return nil, err
	}
	if receipt, err := c.Reader.Committed(delivery.ReceiptID()); err != nil || receipt != nil && !isRefused {
		return nil, err
	}
	plain, err := d.Envelopes().OpenEnvelope(envelope.Envelope())
	if err != nil && !fault.Is(err, fault.Corrupt) {
		return nil, err
	}
	var sealed sealedDraft
	isGenuine := err == nil && record.Decode(plain, &sealed) == nil && sealed.Envelope == envelope.ID
	if isGenuine && sealed.Withdrawn != nil {
		return repeatWithdrawn(d, c, sealed.Withdrawn)
	}
	if !isGenuine || !sealed.isValid(delivery) {
		d.Log().Warn("an encrypted edit for a restricted record is not valid and is ignored", "edit", delivery.Original.String())
		return nil, nil
	}
	if isRefused {
		return noticeDrafts(d, c, delivery, &sealed.Mutations[0])
	}
	if !sealed.Replaces.IsZero() && d.Spaces().IsDecided(sealed.Replaces) {
		return nil, nil
	}
	sender := envelope.Created.Edit.Device
	if sealed.Site != "" && sealed.Replaces.Device == sender { // the author's later edits name this id as seen
		delivery.Original = sealed.Replaces
		if receipt, err := c.Reader.Committed(delivery.ReceiptID()); err != nil || receipt != nil {
			return nil, err
		}
	}
	draft := record.Draft{Author: envelope.Created.Author, Action: sealed.Action, Mutations: sealed.Mutations, Blobs: sealed.Blobs}
	if draft.Space, err = sealed.destination(c.Reader, envelope.Space.Site()); err != nil || draft.Space == "" {
		c.Round.Postpone(envelope.ID)
		return nil, err
	}
	if sealed.Site != "" || !draft.Space.IsRestricted() { // otherwise it came through the site, and membership decides
		if delivery.Refusal, err = refuseEditFromOtherSite(c.Reader, sender, &draft); err != nil {
			return nil, err
		}
	}
	c.Round.Postpone(envelope.ID) // If the edit is parked, its author must be told.
	return deliveryDrafts(d, c, draft, delivery)
}

// destination returns the space for the edit in an envelope of a site, or "" if its record does not exist yet. A new record for a site
// that the organisation does not have stays at the envelope's.
func (s *sealedDraft) destination(r record.Reader, site string) (record.Space, error) {
	if first := &s.Mutations[0]; first.Op != record.OpCreate && first.Op != record.OpSeal {
		state, err := r.Committed(first.Record)
		if err != nil || state == nil || state.IsPlaceholder() {
			return "", err
		}
		if at := state.Space.Site(); at == site || at == cmp.Or(s.Site, site) { // otherwise the leader refuses the edit
			return state.Space, nil
		}
	} else if s.Site != "" {
		known, err := record.HolderOf(r, record.Organisation, identity.Site, identity.FieldCode, record.Text(s.Site))
		if err != nil || known != (record.ID{}) {
			return record.RestrictedSpace(s.Site, s.Team), err
		}
	}
	return record.RestrictedSpace(site, s.Team), nil
}

// deliveryDrafts returns the draft with the delivery's routing note, or nothing if that delivery is saved already. If the draft creates
// restricted records that have no numbers yet, it returns their reservations instead, and postpones the job.
func deliveryDrafts(d *desk.Desk, c *desk.JobContext, draft record.Draft, delivery record.Delivery) ([]record.Draft, error) {
	id := draft.Mutations[0].Record
	for _, e := range d.TentativeEdits(id) {
		if saved, delivered := record.DeliveryIn(e.Mutations); delivered && saved.ReceiptID() == delivery.ReceiptID() {
			return nil, nil
		}
	}
	if receipt, err := d.Store().Committed(delivery.ReceiptID()); err != nil || receipt != nil { // It was tentative a moment ago.
		return nil, err
	}
	var reservations []record.Draft
	for i := range draft.Mutations {
		m := &draft.Mutations[i]
		if m.Op != record.OpCreate || !draft.Space.IsRestricted() || delivery.Refusal != nil || !needsReservation(d, m.Kind) {
			continue
		}
		existing, err := c.Reader.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		if existing == nil {
			reservations = append(reservations, record.ReservationDraft(draft.Space, record.ID{}, m.Record, m.Kind))
		}
	}
	if len(reservations) > 0 {
		c.Round.Postpone(c.State.ID)
		return reservations, nil
	}
	draft.Mutations = append(slices.Clip(draft.Mutations), delivery.Note(id))
	return []record.Draft{draft}, nil
}

// refuseEditFromOtherSite returns the reason to park an edit that a device has sent to a site that it is not assigned to, or nil.
// Such a device may add comments, and create and edit records of its own.
func refuseEditFromOtherSite(r record.Reader, sender record.DeviceID, draft *record.Draft) (*record.Reason, error) {
	device, err := r.Committed(identity.DeviceRecord(sender))
	if err != nil || identity.SyncsSite(device, draft.Space.Site()) {
		return nil, err
	}
	for i := range draft.Mutations {
		m := &draft.Mutations[i]
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		addsComment := m.Op == record.OpAppend && slices.Contains(desk.CommentLists, m.Field)
		if state != nil && state.Created.Edit.Device != sender && !addsComment {
			return record.NewReason("not_your_site", i18n.T(
				"desk.editFromOtherSite", "This edit comes from a device that no longer syncs the site. Review it before you apply it.",
			), nil), nil
		}
	}
	return nil, nil
}
