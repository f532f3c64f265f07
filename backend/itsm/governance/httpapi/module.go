// Package httpapi serves risks, controls, policies, audits, access reviews and data protection.
package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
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

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/access-reviews/{id}", "access-review", "List the access grants in an access review",
		web.OfRecord(s, governance.KindCampaign, governanceservice.GetAccessReview),
	)
	web.Handle(
		router, http.MethodPost, "/access-reviews/{id}/answers", "answer-review", "Keep, change or revoke an access grant",
		web.WithRecord(s, governance.KindCampaign, answerReview),
	)

	web.Handle(
		router, http.MethodGet, "/audits/{id}", "get-audit", "Get the samples and findings of an audit",
		ofLocalizedRecord(s, governance.KindAudit, governanceservice.GetAudit),
	)
	web.HandleDownload(
		router, "/audits/{id}/pack", "audit-pack",
		"Download a signed HTML file with the records, the evidence and their committed history", "text/html",
		web.WithDocument(s.WithParts(), downloadAuditPack),
	)

	web.Handle(
		router, http.MethodGet, "/controls", "list-controls", "List the controls and their effectiveness",
		web.WithReadContext(s, web.Localized(governanceservice.ListControls)),
	)
	web.Handle(
		router, http.MethodGet, "/controls/{id}", "get-control", "Get a control with its evidence",
		ofLocalizedRecord(s, governance.KindControl, governanceservice.GetControl),
	)

	web.Handle(
		router, http.MethodGet, "/coverage/{name}", "coverage", "Get the coverage of each requirement of a framework",
		web.WithReadContext(s, web.Localized(governanceservice.GetCoverage)),
	)
	web.HandleDownload(
		router, "/coverage/{name}/file", "coverage-file", "Export the coverage of a framework as PDF, XLSX or CSV", "application/pdf",
		exportHandler(s, governanceservice.CoverageDocument),
	)

	web.Handle(
		router, http.MethodGet, "/due", "list-due", "List your governance tasks that are overdue or due within two weeks",
		web.WithoutInput(s, governanceservice.ListDue),
	)

	web.Handle(
		router, http.MethodGet, "/policies/{id}", "get-policy", "Get the versions and readers of a policy",
		web.OfRecord(s, governance.KindPolicy, governanceservice.GetPolicy),
	)
	web.Handle(
		router, http.MethodPost, "/policies/{id}/versions", "publish-policy", "Publish the draft of a policy",
		web.WithID(s, governanceservice.PublishPolicy),
	)
	web.Handle(
		router, http.MethodPost, "/policies/{id}/readings", "read-policy", "Confirm that you have read a version",
		web.WithRecord(s, governance.KindPolicy, acknowledgePolicy),
	)

	web.Handle(
		router, http.MethodGet, "/personal-data", "personal-data", "Find a person in all records and files",
		web.WithReadContext(s, web.Localized(governanceservice.GetPersonalData)),
	)
	web.HandleDownload(
		router, "/personal-data/file", "personal-data-file",
		"Download the subject access export, a single HTML file that includes the attachments", "text/html",
		web.WithDocument(s, exportSubjectAccess),
	)
	web.Handle(
		router, http.MethodPost, "/removals", "remove-places", "Erase texts and files permanently, and list those that are left",
		web.WithReadContext(s, erasePersonalData),
	)

	web.Handle(
		router, http.MethodPost, "/privacy-requests", "open-privacy-request", "Have other teams' restricted records searched",
		web.WithReadContext(s, web.Localized(governanceservice.OpenPrivacyRequest)),
	)
	web.Handle(
		router, http.MethodGet, "/privacy-status/{id}", "privacy-status", "Get the progress of a privacy request, task or retention rule",
		web.WithID(s, governanceservice.GetPrivacyStatus),
	)
	web.Handle(
		router, http.MethodGet, "/privacy-tasks/{id}/matches", "privacy-task-matches", "List the matches of your team's privacy task",
		web.WithReadContext(s, web.Localized(getTaskMatches)),
	)
	web.HandleDownload(
		router, "/privacy-tasks/{id}/file", "privacy-task-file", "Download the matches of your team's privacy task", "text/html",
		web.WithDocument(s, exportTaskMatches),
	)
	web.Handle(
		router, http.MethodPost, "/privacy-tasks/{id}/removals", "privacy-task-removals", "Have matches of a privacy task erased",
		web.WithRecord(s, governance.KindPrivacyTask, selectForErasure),
	)

	web.Handle(
		router, http.MethodGet, "/retention-rules/{id}/run", "retention-dry-run", "Preview what a retention rule would erase",
		ofLocalizedRecord(s, governance.KindRetention, governanceservice.DryRunRetention),
	)
	web.Handle(
		router, http.MethodPost, "/retention-rules/{id}/run", "retention-run", "Apply a retention rule and erase the data permanently",
		web.WithReadContext(s, web.Localized(runRetention)),
	)
	web.Handle(
		router, http.MethodPost, "/retention-rules/{id}/unattended", "retention-unattended", "Turn a rule's unattended runs on or off",
		web.WithReadContext(s, web.Localized(setUnattended)),
	)

	web.Handle(
		router, http.MethodGet, "/risks", "heat-map", "Get the heat map of open risks, by inherent and residual risk",
		web.WithReadContext(s, web.Localized(governanceservice.GetHeatMap)),
	)
	web.Handle(
		router, http.MethodGet, "/risks/proposals", "propose-risks", "Suggest risks based on past data",
		web.WithReadContext(s, web.Localized(governanceservice.RiskProposals)),
	)
	web.Handle(
		router, http.MethodGet, "/risks/{id}", "rated-risk", "Get a risk with a comparison of its treatment options",
		ofLocalizedRecord(s, governance.KindRisk, governanceservice.GetRisk),
	)

	web.Handle(
		router, http.MethodGet, "/risk-register", "risk-register", "List all risks with their inherent and residual rating",
		web.WithReadContext(s, web.Localized(governanceservice.GetRiskRegister)),
	)
	web.HandleDownload(
		router, "/risk-register/file", "risk-register-file", "Export the risk register as PDF, XLSX or CSV", "application/pdf",
		exportHandler(s, governanceservice.RiskRegisterDocument),
	)

	web.Handle(
		router, http.MethodGet, "/soa", "get-soa", "Get the Statement of Applicability of ISO/IEC 27001",
		web.WithReadContext(s, web.Localized(governanceservice.GetSoA)),
	)
	web.Handle(
		router, http.MethodPost, "/soa/changes", "change-soa", "Edit the Statement of Applicability or one of its entries",
		web.WithReadContext(s, editSoA),
	)
	web.HandleDownload(
		router, "/soa/file", "soa-file", "Export the Statement of Applicability as PDF, XLSX or CSV", "application/pdf",
		exportHandler(s, governanceservice.SoaDocument),
	)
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

// ofLocalizedRecord is like [web.OfRecord] for an operation that also needs a Localizer.
func ofLocalizedRecord[O any](
	s *web.Server, kind string, run func(context.Context, *site.ReadContext, *record.State, site.Localizer) (O, error),
) func(context.Context, *web.LocalizedByID) (*web.Body[O], error) {
	return web.WithReadContext(s, web.Localized(func(
		ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
	) (out O, err error) {
		state, err := r.Find(ctx, kind, in.ID)
		if err != nil {
			return out, err
		}
		return run(ctx, r, state, localizer)
	}))
}
