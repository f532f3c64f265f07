package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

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

func undoMessage(
	ctx context.Context, r *site.ReadContext, state *record.State, in *undoMessageInput,
) (integrationservice.UndoneMessage, error) {
	return integrationservice.UndoMessage(ctx, r, state, in.Item)
}
