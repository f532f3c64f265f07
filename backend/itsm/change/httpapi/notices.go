package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type sendNoticeInput struct {
	web.ByID
	Body struct {
		Text string `json:"text" minLength:"1"`
	}
}

func draftNotice(_ context.Context, r *site.ReadContext, state *record.State, in *web.LocalizedByID) (changeservice.ChangeNotice, error) {
	return changeservice.DraftNotice(r, state, in.LocaleParams)
}

func sendNotice(ctx context.Context, r *site.ReadContext, state *record.State, in *sendNoticeInput) (site.RecordView, error) {
	return changeservice.SendNotice(ctx, r, state, in.Body.Text)
}
