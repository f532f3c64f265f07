package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type minuteInput struct {
	web.ByID
	Body struct {
		Change string `json:"change" format:"uuid"`
		Text   string `json:"text" minLength:"1"`
	}
}

type attendInput struct {
	web.ByID
	Body struct {
		Present bool `json:"present"`
	}
}

func addMinute(ctx context.Context, r *site.ReadContext, cab *record.State, in *minuteInput) (site.RecordView, error) {
	return changeservice.AddMinute(ctx, r, cab, in.Body.Change, in.Body.Text)
}

func attend(ctx context.Context, r *site.ReadContext, cab *record.State, in *attendInput) (site.RecordView, error) {
	return changeservice.Attend(ctx, r, cab, in.Body.Present)
}
