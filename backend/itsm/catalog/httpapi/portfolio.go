package httpapi

import (
	"net/http"

	catalogservice "holdfast/backend/itsm/catalog/service"
	"holdfast/backend/web"
)

// registerPortfolio adds the route to list the services by their stage in the portfolio.
func (s routes) registerPortfolio(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/portfolio", "portfolio", "Get the service portfolio, grouped by stage",
		web.WithReadContext(s.Server, web.Localized(catalogservice.GetPortfolio)),
	)
}
