package httpapi

import (
	"context"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
)

type confirmInput struct {
	Body struct {
		Phone string `json:"phone" maxLength:"200"`
	}
}

func confirmContact(ctx context.Context, r *site.ReadContext, in *confirmInput) (site.RecordView, error) {
	return continuityservice.ConfirmContact(ctx, r, in.Body.Phone)
}
