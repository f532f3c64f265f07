package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// UndoneMessage is the result of undoing a reply or note.
type UndoneMessage struct {
	Ticket    ticketservice.TicketView `json:"ticket"`
	Email     string                   `json:"email" enum:"stopped,unsynced,uncertain,sent" doc:"what has become of its email; if sent, nothing was undone"`
	KeptEdits bool                     `json:"keptEdits,omitempty" doc:"a field that was saved with the message has been edited since, and stays as it is"`
}

type undoMessageInput struct {
	web.ByID
	Item string `path:"item"`
}

func (s routes) registerUndoMessage(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/messages/{item}/undo", "undo-ticket-message",
		"Retract one's own reply or note, unless it has been emailed", web.WithRecord(s.Server, site.AnyKind, undoMessage),
	)
}

func undoMessage(ctx context.Context, r *site.ReadContext, state *record.State, in *undoMessageInput) (UndoneMessage, error) {
	return UndoMessage(ctx, r, state, in.Item)
}

// UndoMessage retracts a message and reverts what was saved with it. A message that has been emailed stays, because its recipients have it.
func UndoMessage(ctx context.Context, r *site.ReadContext, state *record.State, item string) (UndoneMessage, error) {
	entry, err := ticketservice.OwnEntry(state, item, r.Actor.Person)
	if err != nil {
		return UndoneMessage{}, err
	}
	records, result := r.Desk.Records(), UndoneMessage{Email: ticketservice.EmailSent}
	mail := integrationservice.MailOfEntry(records, state, entry)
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
