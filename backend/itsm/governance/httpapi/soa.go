package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type soaEditInput struct {
	Body struct {
		Requirement string                 `json:"requirement,omitempty" doc:"such as A.5.1; omit it to edit the scope, version or approval"`
		Changes     []site.MutationRequest `json:"changes" doc:"as for any record; without any, the record is only created"`
	}
}

// registerSoA adds the routes that return, edit and export the Statement of Applicability.
func (s routes) registerSoA(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/soa", "get-soa", "Get the Statement of Applicability of ISO/IEC 27001",
		web.WithReadContext(s.Server, web.Localized(governanceservice.GetSoA)),
	)
	web.Handle(
		router, http.MethodPost, "/soa/changes", "change-soa", "Edit the Statement of Applicability or one of its entries",
		web.WithReadContext(s.Server, editSoA),
	)
	web.HandleDownload(
		router, "/soa/file", "soa-file", "Export the Statement of Applicability as PDF, XLSX or CSV", "application/pdf",
		exportHandler(s.Server, governanceservice.SoaDocument),
	)
}

// editSoA saves an edit of the statement or of one entry, and responds with that record.
func editSoA(ctx context.Context, r *site.ReadContext, in *soaEditInput) (site.RecordView, error) {
	kind, title := governance.KindSoA, governance.SoATitle
	if reference := in.Body.Requirement; reference != "" {
		framework, _, err := governanceservice.FindFramework(r, governance.SoAFramework)
		if err != nil {
			return site.RecordView{}, err
		}
		requirement := framework.Index().Find(reference)
		if requirement == nil {
			return site.RecordView{}, fault.New(fault.Invalid, "api.changeSoA", i18n.T(
				"soa.unknownControl", "Annex A has no control “{{.reference}}”. Enter one of {{.valid}}.", "reference", reference,
				"valid", framework.NumberRanges(),
			))
		}
		kind, title = governance.KindSoAEntry, requirement.Number
	}
	state, err := governanceservice.EnsureSoARecord(ctx, r.Desk, r.Actor, kind, title)
	if err != nil || len(in.Body.Changes) == 0 {
		return r.RecordResponse(state, err)
	}
	return r.RecordResponse(site.EditWith(ctx, r.Services, state, desk.Intent{Record: state.ID}, in.Body.Changes))
}
