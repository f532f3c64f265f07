package httpapi

import (
	"context"
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ReportDelivery says whether scheduled reports can reach their recipients.
type ReportDelivery struct {
	CanSend bool `json:"canSend" doc:"a mailbox can send email"`
}

// registerSavedReports adds the route that says whether scheduled reports can be emailed.
func (s routes) registerSavedReports(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/report-delivery", "report-delivery", "Check whether scheduled reports can be emailed",
		web.WithReadContext(s.Server, func(_ context.Context, r *site.ReadContext, _ *web.None) (ReportDelivery, error) {
			return ReportDelivery{CanSend: len(integrationservice.OutgoingMailboxes(r.Cache)) > 0}, nil
		}),
	)
}
