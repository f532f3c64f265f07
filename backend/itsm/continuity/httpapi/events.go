package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/record"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type startEventInput struct {
	web.ByID
	Body struct {
		Occasion string `json:"occasion" enum:"exercise,real"`
		Major    string `json:"major,omitempty" format:"uuid" doc:"the related major incident; the event then starts when its ticket was created"`
	}
}

type stepUpdateInput struct {
	web.ByID
	Body continuityservice.StepUpdateRequest
}

func startEvent(ctx context.Context, r *site.ReadContext, recoveryPlan *record.State, in *startEventInput) (site.RecordView, error) {
	return continuityservice.ActivatePlan(ctx, r, recoveryPlan, in.Body.Occasion, in.Body.Major)
}

func updateStep(ctx context.Context, r *site.ReadContext, in *stepUpdateInput) (continuityservice.EventView, error) {
	return continuityservice.UpdateStep(ctx, r, in.ID, in.Body)
}

// eventReport responds with the report of a continuity event.
func eventReport(ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer) (*huma.StreamResponse, error) {
	name, p, err := continuityservice.EventPDF(ctx, r, in.ID, localizer)
	if err != nil {
		return nil, err
	}
	return web.DownloadPDF(name, p)
}
