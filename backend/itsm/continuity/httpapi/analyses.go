package httpapi

import (
	"net/http"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/web"
)

// registerAnalyses adds the route to return a business impact analysis with its dependencies and contradictions.
func (s routes) registerAnalyses(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/continuity/analyses/{id}", "get-analysis",
		"Get the dependencies and inconsistencies of a business impact analysis",
		web.WithID(s.Server, continuityservice.GetImpactAnalysis),
	)
}
