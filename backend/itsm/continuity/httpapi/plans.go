package httpapi

import (
	"net/http"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/web"
)

// registerPlans adds the routes that return a plan's schedule and faults, list runbooks, and create a plan from one.
func (s routes) registerPlans(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/plans/{id}/course", "plan-course", "Get a plan's steps, critical path and validation findings",
		web.WithID(s.Server, continuityservice.GetPlanSchedule),
	)
	web.Handle(
		router, http.MethodGet, "/plans/runbooks", "plan-runbooks", "List the organisation's runbooks and the built-in ones",
		web.WithoutInput(s.Server, continuityservice.ListPlanRunbooks),
	)
	web.Handle(
		router, http.MethodPost, "/plans/from-runbook", "plan-from-runbook", "Create a plan from a runbook",
		web.WithReadContext(s.Server, createPlanFromRunbook),
	)
}
