package service

import (
	"context"

	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// UndoneMessage is the result of undoing a reply or note.
type UndoneMessage struct {
	Ticket    ticketservice.TicketView `json:"ticket"`
	Email     string                   `json:"email" enum:"stopped,unsynced,uncertain,sent" doc:"what has become of its email; if sent, nothing was undone"`
	KeptEdits bool                     `json:"keptEdits,omitempty" doc:"a field that was saved with the message has been edited since, and stays as it is"`
}

// UndoMessage retracts a message and reverts what was saved with it. A message that has been emailed stays, because its recipients have it.
func UndoMessage(ctx context.Context, r *site.ReadContext, state *record.State, item string) (UndoneMessage, error) {
	entry, err := ticketservice.OwnEntry(state, item, r.Actor.Person)
	if err != nil {
		return UndoneMessage{}, err
	}
	records, result := r.Desk.Records(), UndoneMessage{Email: ticketservice.EmailSent}
	mail := MailOfEntry(records, state, entry)
	if err := records.Err(); err != nil {
		return UndoneMessage{}, err
	}
	if !mail.IsSent {
		if state, result.KeptEdits, err = ticketservice.RetractEntry(ctx, r.Services, state, entry); err != nil {
			return UndoneMessage{}, err
		}
		result.Email = ticketservice.EmailAfterRetraction(ctx, r.Services, state, entry, mail.DueAt)
	}
	result.Ticket, err = BuildTicketView(ctx, r.Services, state)
	return result, err
}
