package httpapi

import (
	"context"
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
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
		"Retract one's own reply or note, unless it has been emailed", s.undoMessage,
	)
}

// undoMessage retracts a message and reverts what was saved with it. A message that has been emailed stays, because its recipients have it.
func (s routes) undoMessage(ctx context.Context, in *undoMessageInput) (*web.Body[UndoneMessage], error) {
	v, state, err := s.LoadRecord(ctx, ticketservice.OpUndoMessage, in.ID)
	if err != nil {
		return nil, err
	}
	entry, err := ticketservice.OwnEntry(state, in.Item, v.Actor.Person)
	if err != nil {
		return nil, err
	}
	records, result := v.Desk.Records(), UndoneMessage{Email: ticketservice.EmailSent}
	mail := integrationservice.MailOfEntry(records, state, entry)
	if err := records.Err(); err != nil {
		return nil, err
	}
	if !mail.IsSent {
		if state, result.KeptEdits, err = ticketservice.RetractEntry(ctx, v, state, entry); err != nil {
			return nil, err
		}
		result.Email = ticketservice.EmailAfterRetraction(ctx, v, state, entry, mail.DueAt)
	}
	result.Ticket, err = BuildTicketView(ctx, v, state)
	return web.Respond(result, err)
}
