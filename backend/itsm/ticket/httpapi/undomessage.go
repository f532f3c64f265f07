package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type undoMessageInput struct {
	web.ByID
	Item string `path:"item"`
}

func undoMessage(
	ctx context.Context, r *site.ReadContext, state *record.State, in *undoMessageInput,
) (integrationservice.UndoneMessage, error) {
	return integrationservice.UndoMessage(ctx, r, state, in.Item)
}
