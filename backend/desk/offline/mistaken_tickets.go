package offline

import (
	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
)

// A ticket's id follows from its email's Message-ID. If two offline desktops add different emails with one Message-ID, the second creation
// is parked, and what that desktop did to the ticket before it knew was meant for another one.

func mistakenTicketID(ticket record.ID, device record.DeviceID) record.ID {
	return uuid.NewSHA1(ticket, device[:])
}

// markMistakenTicket adds to the outcome o of such a creation a mark with the time of the refusal, and returns states.
func markMistakenTicket(
	r record.Reader, e *record.Edit, o *record.Outcome, received clock.Stamp, states map[record.ID]*record.State,
) (map[record.ID]*record.State, error) {
	if o.Result != record.Parked || e.Action != desk.ActionMailFile || o.Reason.Code != record.ReasonExists {
		return states, nil
	}
	id := mistakenTicketID(e.Mutations[0].Record, e.ID.Device)
	if existing, err := r.Committed(id); err != nil || existing != nil {
		return states, err
	}
	dated := *o
	dated.Effective = received
	states = record.AddSettlement(id, e, &dated, states)
	o.Writes = dated.Writes
	return states, nil
}

// mistakenCreationBefore returns the parked creation for whose ticket an edit was meant, or the zero id.
func mistakenCreationBefore(r record.Reader, e *record.Edit) (none record.EditID, err error) {
	if len(e.Mutations) == 0 || !desk.IsPersonsAction(e.Author, e.Action) {
		return none, nil
	}
	first := &e.Mutations[0]
	if first.Record.Version() != erasure.NameBased || first.Op == record.OpSettle || first.Op == record.OpCreate {
		return none, nil
	}
	if first.Field == record.FieldRestrictedTo { // Only the restriction takes the parked email away from other people's devices.
		return none, nil
	}
	mark, err := r.Committed(mistakenTicketID(first.Record, e.ID.Device))
	if mark == nil || e.Time > mark.Created.At {
		return none, err
	}
	return mark.Created.Edit, nil
}
