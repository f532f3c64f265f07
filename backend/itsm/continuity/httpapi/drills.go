package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type startDrillInput struct {
	web.ByID
	Body struct {
		Minutes int `json:"minutes" minimum:"1" maximum:"480" doc:"how long the responders' laptops ignore the sync nodes"`
	}
}

func registerDrills(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/plans/{id}/drill", "propose-drill", "Get who would take part in a drill, and whether it can start",
		web.OfRecord(s, plan.KindPlan, continuityservice.ProposeDrill),
	)
	web.Handle(
		router, http.MethodPost, "/plans/{id}/drill", "start-drill", "Start an exercise in which the responders' laptops ignore the nodes",
		web.WithRecord(s, plan.KindPlan, startDrill),
	)
	web.Handle(
		router, http.MethodPost, "/continuity/events/{id}/drill/end", "end-drill", "End a drill early for everybody",
		web.OfRecord(s, plan.KindEvent, continuityservice.EndDrill),
	)
	web.Handle(
		router, http.MethodPost, "/continuity/events/{id}/drill/leave", "leave-drill", "Make this laptop leave a drill",
		web.OfRecord(s, plan.KindEvent, continuityservice.LeaveDrill),
	)
}

func startDrill(ctx context.Context, r *site.ReadContext, recoveryPlan *record.State, in *startDrillInput) (site.RecordView, error) {
	return continuityservice.StartDrill(ctx, r, recoveryPlan, in.Body.Minutes)
}
