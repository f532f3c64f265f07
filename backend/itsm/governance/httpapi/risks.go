package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerRisks adds the routes that return the risk heat map, proposed risks, and one risk with its treatment options.
func (s routes) registerRisks(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/risks", "heat-map", "Get the heat map of open risks, by inherent and residual risk",
		web.WithReadContext(s.Server, web.Localized(governanceservice.GetHeatMap)),
	)
	web.Handle(
		router, http.MethodGet, "/risks/proposals", "propose-risks", "Suggest risks based on past data",
		web.WithReadContext(s.Server, web.Localized(governanceservice.RiskProposals)),
	)
	web.Handle(
		router, http.MethodGet, "/risks/{id}", "rated-risk", "Get a risk with a comparison of its treatment options",
		web.WithReadContext(s.Server, web.Localized(getRisk)),
	)
}

// getRisk rates a risk and compares the cost and residual exposure of its treatment options, starting with doing nothing.
func getRisk(
	ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer,
) (governanceservice.RatedRisk, error) {
	state, err := r.Find(ctx, governance.KindRisk, in.ID)
	if err != nil {
		return governanceservice.RatedRisk{}, err
	}
	view := governanceservice.RateRisk(ctx, r, state, localizer)
	books := financeconfig.BooksOf(r.Config.Published().Configuration())
	view.Currency = books.Currency
	for _, option := range append(
		[]*record.State{state}, r.Cache.Referring(governance.KindAlternative, governance.FieldRisk, state.ID)...,
	) {
		residual := view.Residual // doing nothing keeps the effective controls
		if option != state {
			residual = residual.AfterTreatment(option)
		}
		view.Alternatives = append(view.Alternatives, governanceservice.TreatmentOption{
			Record: r.RecordSummary(option.ID), Cost: option.Integer(governance.FieldCost), Yearly: governance.AnnualCost(state, option),
			Residual: residual,
			Chosen:   option.ID == state.Ref(governance.FieldChosen),
		})
	}
	return view, nil
}
