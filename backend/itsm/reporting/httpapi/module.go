// Package httpapi serves reports, dashboards, targets and proposed improvements.
package httpapi

import "holdfast/backend/web"

// Module returns what the reporting area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routes carries the handlers of this package.
type routes struct{ *web.Server }

// register adds all of the area's routes.
func register(router *web.Router, server *web.Server) {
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
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"delete-dashboard", "gauge", "list-dashboards", "list-targets", "measure", "propose-improvements", "report-comment",
		"report-delivery", "report-file", "save-dashboard", "save-report-comment",
	},
	web.ForUnscopedToken: {"list-figures", "report", "report-fields", "report-progress"},
}
