package restriction

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// refusalNotice returns the notice for a delivery. It is parked on the record holder, in the space where the author made the edit.
func refusalNotice(delivery record.Delivery, space record.Space, author, holder record.ID, name string) pendingDelivery {
	delivery.Part, delivery.Refusal = holder, record.NewReason(desk.ReasonTeamReviews, i18n.T(
		"desk.teamReviews",
		"What you entered for this restricted record was refused when it synced, and went to the record’s team for review. Only its members can see why, and what became of it.",
	), nil)
	return pendingDelivery{record.Draft{
		Space: space, Author: author, Action: "edit",
		Mutations: []record.Mutation{{Op: record.OpSet, Record: holder, Field: trait.FieldTitle, Value: record.Text(name)}},
	}, delivery}
}

// owesNotice reports whether a delivery was parked in a restricted space, and the notice with that holder has not been given.
func owesNotice(r record.Reader, delivery record.Delivery, holder record.ID) (bool, error) {
	refused, err := r.Committed(delivery.RefusalID())
	if refused == nil {
		return false, err
	}
	delivery.Part = holder
	told, err := r.Committed(delivery.ReceiptID())
	return told == nil && err == nil, err
}

// noticesOfLateEdit returns the notice that is due, if any, for a delivered part of an edit whose record was restricted before it synced.
// Its holder is no record, because clearing the record's former copy would erase the notice too.
func noticesOfLateEdit(d *desk.Desk, e *record.Edit, part pendingDelivery) ([]pendingDelivery, error) {
	holder := noticeHolder(part.delivery.Part)
	if e.Space.IsRestricted() || e.Author == (record.ID{}) || identity.IsMember(d.Store(), e.Author, part.draft.Space.Team()) {
		return nil, nil
	}
	if isOwed, err := owesNotice(d.Store(), part.delivery, holder); !isOwed {
		return nil, err
	}
	state, err := d.Store().Committed(part.draft.Mutations[0].Record)
	if state == nil {
		return nil, err
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return nil, nil
	}
	name := cmp.Or(state.Text(trait.FieldNumber), d.Locale().Term(kind.Label))
	return []pendingDelivery{refusalNotice(part.delivery, e.Space, e.Author, holder, name)}, nil
}

func noticeHolder(part record.ID) record.ID {
	return uuid.NewSHA1(part, []byte(desk.ReasonTeamReviews))
}

// IsReplacedByNotice reports whether a parked edit has been forwarded to its record's team, and its author has been told so. The edit stays
// parked until the leader clears the record's former copy.
func IsReplacedByNotice(d *desk.Desk, e *record.Edit, reason *record.Reason) bool {
	return reason != nil && reason.Code == desk.ReasonLate && slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool {
		notice := record.Delivery{Original: e.ID, Part: noticeHolder(deliveryPart(e, m.Record))}
		receipt, _ := d.Store().Committed(notice.ReceiptID()) // Without it, the edit is listed.
		return receipt != nil
	})
}

// noticeDrafts returns the notice for an envelope whose edit begins with first. Everybody can read it, so it names the record only if
// the edit was to create it, which its placeholder shows anyway.
func noticeDrafts(d *desk.Desk, c *desk.JobContext, delivery record.Delivery, first *record.Mutation) ([]record.Draft, error) {
	existing, err := c.Reader.Committed(first.Record)
	if err != nil {
		return nil, err
	}
	envelope, existing := c.State, cmp.Or(existing, &record.State{})
	kind, known := d.Kinds().Kind(cmp.Or(first.Kind, existing.Kind))
	if !known {
		return nil, nil
	}
	name := d.Locale().Term(kind.Label)
	if first.Op == record.OpCreate {
		name = cmp.Or(existing.Text(trait.FieldNumber), name)
	}
	notice := refusalNotice(delivery, envelope.Space, envelope.Created.Author, envelope.ID, name)
	return deliveryDrafts(d, c, notice.draft, notice.delivery)
}
