package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type undoMessageInput struct {
	web.ByID
	Item string `path:"item"`
}

func undoMessage(
	ctx context.Context, r *site.ReadContext, state *record.State, in *undoMessageInput,
) (mailservice.UndoneMessage, error) {
	return mailservice.UndoMessage(ctx, r, state, in.Item)
}
