package httpapi

import (
	"net/http"

	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/web"
)

// registerBudgets adds the route to list budgets with their actual and forecast spending.
func (s routes) registerBudgets(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/budgets", "list-budgets", "List budgets with actual and forecast amounts, in cents",
		web.WithReadContext(s.Server, web.Localized(financeservice.ListBudgets)),
	)
}
