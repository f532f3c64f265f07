package httpapi

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	integrationservice "holdfast/backend/itsm/integration/service"
)

const opUndoMessage = "api.undoMessage"

// What has become of the email of a message that was to be undone.
const (
	emailStopped   = "stopped"
	emailUnsynced  = "unsynced"  // the message was still tentative, so its retraction syncs with it
	emailUncertain = "uncertain" // the leader may have sent it before it learns of the retraction
	emailSent      = "sent"
)

// UndoneMessage is the result of undoing a reply or note.
type UndoneMessage struct {
	Ticket    TicketView `json:"ticket"`
	Email     string     `json:"email" enum:"stopped,unsynced,uncertain,sent" doc:"what has become of its email; if sent, nothing was undone"`
	KeptEdits bool       `json:"keptEdits,omitempty" doc:"a field that was saved with the message has been edited since, and stays as it is"`
}

type undoMessageInput struct {
	api.ByID
	Item string `path:"item"`
}

func (s routes) registerUndoMessage(router *api.Router) {
	api.Handle(
		router, http.MethodPost, "/tickets/{id}/messages/{item}/undo", "undo-ticket-message",
		"Retract one's own reply or note, unless it has been emailed", s.undoMessage,
	)
}

// undoMessage retracts a message and reverts what was saved with it. A message that has been emailed stays, because its recipients have it.
func (s routes) undoMessage(ctx context.Context, in *undoMessageInput) (*api.Body[UndoneMessage], error) {
	v, state, err := s.LoadRecord(ctx, opUndoMessage, in.ID)
	if err != nil {
		return nil, err
	}
	entry, err := ownEntry(state, in.Item, v.Actor.Person)
	if err != nil {
		return nil, err
	}
	records, result := v.Desk.Records(), UndoneMessage{Email: emailSent}
	mail := integrationservice.MailOfEntry(records, state, entry)
	if err := records.Err(); err != nil {
		return nil, err
	}
	if !mail.IsSent {
		if state, result.KeptEdits, err = retractEntry(ctx, v, state, entry); err != nil {
			return nil, err
		}
		result.Email = emailAfterRetraction(ctx, v, state, entry, mail.DueAt)
	}
	result.Ticket, err = BuildTicketView(ctx, v, state)
	return api.Respond(result, err)
}

// ownEntry returns the reply or note with an id. It fails unless the person wrote it and has not retracted it.
func ownEntry(state *record.State, item string, person record.ID) (*record.Item, error) {
	id, err := api.ParseID(item)
	if err != nil {
		return nil, err
	}
	entries := slices.Concat(state.Fields[trait.FieldReplies].Items, state.Fields[trait.FieldNotes].Items)
	at := slices.IndexFunc(entries, func(entry record.Item) bool { return entry.ID == id && entry.Author == person })
	if _, isRetracted := trait.Retracted(entries)[id]; at < 0 || isRetracted || entries[at].Edit == state.Created.Edit {
		return nil, fault.New(fault.NotFound, opUndoMessage, i18n.T(
			"undoMessage.notFound", "This message cannot be undone. It is not yours, is no longer on the ticket, or was undone already.",
		))
	}
	return &entries[at], nil
}

// retractEntry undoes the edit that added an entry. A field that has been edited since must not prevent that, so it is kept and reported.
// The start of work and a new restriction stay too: the first is an edit of its own, and lifting the second could expose the ticket.
func retractEntry(ctx context.Context, v *api.Services, state *record.State, entry *record.Item) (*record.State, bool, error) {
	rows, err := v.Store.History(ctx, state.ID)
	if err != nil {
		return nil, false, err
	}
	rows = slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool {
		return row.Action == desk.ActionStartWork || row.Field == record.FieldRestrictedTo
	})
	for keptEdits := false; ; keptEdits = true {
		intent, changed, err := v.Desk.UndoIntent(state.ID, entry.Edit, rows, v.IsReadOnly)
		if err != nil {
			return nil, false, err
		}
		if changed == "" {
			state, err = v.Desk.Edit(ctx, v.Actor, intent)
			return state, keptEdits, err
		}
		rows = slices.DeleteFunc(rows, func(row record.Change) bool { return row.Field == changed })
	}
}

// emailAfterRetraction says whether an entry's email is stopped. That is certain once its retraction is committed before the email is due,
// so it waits briefly for the leader.
func emailAfterRetraction(ctx context.Context, v *api.Services, state *record.State, entry *record.Item, dueAt time.Time) string {
	const waitMax, pollInterval = 3 * time.Second, 20 * time.Millisecond
	if dueAt.IsZero() {
		return emailStopped
	}
	if v.Desk.IsTentative(state.ID, entry.Edit) {
		return emailUnsynced
	}
	entries := slices.Concat(state.Fields[trait.FieldReplies].Items, state.Fields[trait.FieldNotes].Items)
	at := slices.IndexFunc(entries, func(one record.Item) bool { return one.Value.AsNamed()[trait.ItemRetracts].AsRef() == entry.ID })
	ctx, cancel := context.WithTimeout(ctx, waitMax)
	defer cancel()
	for at >= 0 && ctx.Err() == nil && v.Now().Before(dueAt) {
		if !v.Desk.IsTentative(state.ID, entries[at].Edit) {
			return emailStopped
		}
		time.Sleep(pollInterval)
	}
	return emailUncertain
}
