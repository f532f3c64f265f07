// Package httpapi serves reports, dashboards, targets and proposed improvements.
package httpapi

import "holdfast/backend/web"

// Module returns what the reporting area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: routeClasses}
}

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"delete-dashboard", "gauge", "list-dashboards", "list-targets", "measure", "propose-improvements", "report-comment",
		"report-delivery", "report-file", "save-dashboard", "save-report-comment",
	},
	web.ForUnscopedToken: {"list-figures", "report", "report-fields", "report-progress"},
}
