package httpapi

import (
	"context"
	"net/http"

	connectionservice "holdfast/backend/itsm/connection/service"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/dashboards", "list-dashboards", "List the dashboards. /reports computes the metrics of their tiles",
		web.WithoutInput(s.WithParts(), listDashboards),
	)
	web.Handle(
		router, http.MethodPut, "/dashboards/{key}", "save-dashboard", "Save a dashboard in the configuration",
		web.WithReadContext(s.WithParts(), saveDashboard),
	)
	web.Handle(
		router, http.MethodPost, "/dashboards/{key}/delete", "delete-dashboard", "Delete a dashboard, or reset a built-in one",
		web.WithReadContext(s.WithParts(), deleteDashboard),
	)

	web.Handle(
		router, http.MethodGet, "/improvements/proposals", "propose-improvements", "Suggest improvements based on trends",
		web.WithReadContext(s, web.Localized(reportingservice.ImprovementProposals)),
	)

	web.Handle(
		router, http.MethodGet, "/service-report/comment", "report-comment", "Get the owner's comment on a service report",
		web.WithReadContext(s, web.Localized(reportingservice.GetReportComments)),
	)
	web.Handle(
		router, http.MethodPut, "/service-report/comment", "save-report-comment", "Save the owner's comment on a service report",
		web.WithReadContext(s, web.Localized(saveReportComment)),
	)

	web.HandleDownload(
		router, "/reports/{name}/file", "report-file", "Download a metric or the service report as a file", site.MediaPDF,
		web.WithDocument(s, downloadReport),
	)

	web.Handle(
		router, http.MethodGet, "/reports", "list-figures", "List the metrics and their definitions",
		web.WithReadContext(s, web.Localized(reportingservice.ListMetrics)),
	)
	web.Handle(
		router, http.MethodGet, "/reports/{name}", "report", "Compute a metric. Days are in the site's time zone unless zone is set",
		web.WithReadContext(s, web.Localized(getReport)),
	)
	web.Handle(
		router, http.MethodGet, "/reports/{name}/fields", "report-fields", "List the fields by which a report can be grouped and filtered",
		web.WithReadContext(s, web.Localized(listFields)),
	)
	web.Handle(
		router, http.MethodGet, "/report-progress", "report-progress", "Show how far the data for reports has been prepared",
		web.WithoutInput(s, reportingservice.GetProgress),
	)

	web.Handle(
		router, http.MethodGet, "/report-delivery", "report-delivery", "Check whether scheduled reports can be emailed",
		web.WithReadContext(s, func(_ context.Context, r *site.ReadContext, _ *web.None) (ReportDelivery, error) {
			return ReportDelivery{CanSend: connectionservice.HasOutgoingMailbox(r.Cache)}, nil
		}),
	)

	web.Handle(
		router, http.MethodGet, "/targets", "list-targets", "List the agreed targets and whether they are met",
		web.WithReadContext(s, web.Localized(reportingservice.ListTargets)),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/gauge", "gauge", "Compute a record's metric and compare it with its target",
		web.WithReadContext(s, web.Localized(getGauge)),
	)
	web.Handle(
		router, http.MethodPost, "/improvements/{id}/measure", "measure", "Save the metric's current value as the baseline or the result",
		web.WithReadContext(s, web.Localized(measureImprovement)),
	)
}
