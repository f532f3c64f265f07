package httpapi

import (
	"net/http"

	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/web"
)

// registerRiskRegister adds the routes that return and export the risk register.
func (s routes) registerRiskRegister(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/risk-register", "risk-register", "List all risks with their inherent and residual rating",
		web.WithReadContext(s.Server, web.Localized(governanceservice.GetRiskRegister)),
	)
	web.HandleDownload(
		router, "/risk-register/file", "risk-register-file", "Export the risk register as PDF, XLSX or CSV", "application/pdf",
		exportHandler(s.Server, governanceservice.RiskRegisterDocument),
	)
}
