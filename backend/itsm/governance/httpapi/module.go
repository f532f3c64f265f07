// Package httpapi serves risks, controls, policies, audits, access reviews and data protection.
package httpapi

import (
	"holdfast/backend/engine/policy"
	"holdfast/backend/web"
)

// Module returns what the governance area adds to the API.
func Module() web.Module {
	return web.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{
			"audit-pack": policy.AuditExport, "personal-data": policy.PrivacySearch, "personal-data-file": policy.PrivacySearch,
			"soa-file": policy.ListExport, "coverage-file": policy.ListExport, "risk-register-file": policy.ListExport,
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
	s := routes{server}
	s.registerAccessReviews(router)
	s.registerAudits(router)
	s.registerControls(router)
	s.registerCoverage(router)
	s.registerDue(router)
	s.registerPolicies(router)
	s.registerPrivacy(router)
	s.registerPrivacyRequests(router)
	s.registerRetention(router)
	s.registerRisks(router)
	s.registerRiskRegister(router)
	s.registerSoA(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"access-review", "answer-review", "audit-pack", "coverage", "get-audit", "get-control", "get-policy", "heat-map",
		"list-controls", "list-due", "personal-data", "personal-data-file", "propose-risks", "publish-policy", "rated-risk",
		"read-policy", "remove-places", "retention-dry-run", "retention-run",
		"change-soa", "coverage-file", "get-soa", "risk-register", "risk-register-file", "soa-file",
		"open-privacy-request", "privacy-status", "privacy-task-matches", "privacy-task-file", "privacy-task-removals",
		"retention-unattended",
	},
}
