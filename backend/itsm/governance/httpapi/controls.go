package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/governance/governanceconfig"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerControls adds the routes that list the controls with their effectiveness, and return one with its evidence.
func (s routes) registerControls(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/controls", "list-controls", "List the controls and their effectiveness",
		web.WithReadContext(s.Server, web.Localized(governanceservice.ListControls)),
	)
	web.Handle(
		router, http.MethodGet, "/controls/{id}", "get-control", "Get a control with its evidence",
		web.WithReadContext(s.Server, web.Localized(getControl)),
	)
}

// getControl evaluates a control and adds its evidence and the framework requirements that it covers.
func getControl(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (governanceservice.ControlView, error) {
	state, err := r.Find(ctx, governance.KindControl, in.ID)
	if err != nil {
		return governanceservice.ControlView{}, err
	}
	view := governanceservice.EvaluateControl(ctx, r, state, localizer)
	view.Evidence = r.RecordSummaries(r.Cache.Referring(governance.KindEvidence, governance.FieldControl, state.ID))
	frameworks, err := governanceconfig.Frameworks(r.Config.Published().Configuration())
	for _, written := range governance.References(state) {
		view.Serves = append(view.Serves, governanceservice.DescribeRequirement(frameworks, written, localizer))
	}
	return view, err
}
