// Package httpapi serves risks, controls, policies, audits, access reviews and data protection.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
)

// Module returns what the governance area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Exports: map[string]string{
			"audit-pack": policy.AuditExport, "personal-data": policy.PrivacySearch, "personal-data-file": policy.PrivacySearch,
			"soa-file": policy.ListExport, "coverage-file": policy.ListExport, "risk-register-file": policy.ListExport,
		},
		Kinds: map[string]api.Presenter{
			governance.KindBreach:   {ComputedFields: []string{governance.FieldReportBy}},
			governance.KindControl:  {ComputedFields: []string{governance.FieldRecordedResult}, Validate: validateControl},
			governance.KindSoA:      {ComputedFields: []string{trait.FieldTitle}, CreatedByArea: true, Validate: api.RequireUpgradedNodes},
			governance.KindSoAEntry: {ComputedFields: []string{trait.FieldTitle}, CreatedByArea: true, Validate: api.RequireUpgradedNodes},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerAccessReviews(router)
	s.registerAudits(router)
	s.registerControls(router)
	s.registerCoverage(router)
	s.registerDue(router)
	s.registerPolicies(router)
	s.registerPrivacy(router)
	s.registerRetention(router)
	s.registerRisks(router)
	s.registerRiskRegister(router)
	s.registerSoA(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"access-review", "answer-review", "audit-pack", "coverage", "get-audit", "get-control", "get-policy", "heat-map",
		"list-controls", "list-due", "personal-data", "personal-data-file", "propose-risks", "publish-policy", "rated-risk",
		"read-policy", "remove-places", "retention-dry-run", "retention-run",
		"change-soa", "coverage-file", "get-soa", "risk-register", "risk-register-file", "soa-file",
	},
}
