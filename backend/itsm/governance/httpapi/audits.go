package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// AuditView has the samples and the findings of an audit.
type AuditView struct {
	Samples  []governanceservice.AuditSample `json:"samples" doc:"empty if the audit has no seed"`
	Findings []site.RecordSummary            `json:"findings"`
}

// registerAudits adds the routes that return an audit's samples and findings, and download its audit pack.
func (s routes) registerAudits(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/audits/{id}", "get-audit", "Get the samples and findings of an audit",
		web.WithReadContext(s.Server, web.Localized(getAudit)),
	)
	web.HandleDownload(
		router, "/audits/{id}/pack", "audit-pack",
		"Download a signed HTML file with the records, the evidence and their committed history", "text/html",
		web.WithDocument(s.Server, downloadAuditPack),
	)
}

// getAudit returns an audit's record samples and its findings.
func getAudit(ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer) (AuditView, error) {
	state, err := r.Find(ctx, governance.KindAudit, in.ID)
	if err != nil {
		return AuditView{}, err
	}
	return AuditView{
		governanceservice.DrawSamples(ctx, r, state, localizer),
		r.RecordSummaries(r.Cache.Referring(governance.KindFinding, governance.FieldAudit, state.ID)),
	}, nil
}
