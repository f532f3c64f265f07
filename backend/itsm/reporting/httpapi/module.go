// Package httpapi serves reports, dashboards, targets and proposed improvements.
package httpapi

import (
	"holdfast/app/api"
	"holdfast/backend/itsm/reporting"
)

// Module returns what the reporting area adds to the API.
func Module() api.Module {
	return api.Module{
		Routes:  register,
		Classes: routeClasses,
		Kinds: map[string]api.Presenter{
			reporting.KindTarget:      {Validate: ValidateMetricQuery},
			reporting.KindMeasurement: {HiddenFromActivity: true},
			reporting.KindComment: {
				CreatedByArea:  true,
				ComputedFields: []string{reporting.FieldFrom, reporting.FieldTo, reporting.FieldCommentScope},
				Validate:       api.RequireUpgradedNodes,
			},
		},
	}
}

// routes carries the handlers of this package.
type routes struct{ *api.Server }

// register adds all of the area's routes.
func register(router *api.Router, server *api.Server) {
	s := routes{server}
	s.registerDashboards(router)
	s.registerProposals(router)
	s.registerReportComments(router)
	s.registerReportFiles(router)
	s.registerReports(router)
	s.registerSavedReports(router)
	s.registerTargets(router)
}

// routeClasses says who may call each of these routes.
var routeClasses = api.RouteClasses{
	api.ForBrowser: {
		"delete-dashboard", "gauge", "list-dashboards", "list-targets", "measure", "propose-improvements", "report-comment",
		"report-delivery", "report-file", "save-dashboard", "save-report-comment",
	},
	api.ForUnscopedToken: {"list-figures", "report", "report-fields", "report-progress"},
}
