package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"holdfast/backend/itsm/finance"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// BillingHistory lists the effective-dated prices and shares of a record.
type BillingHistory struct {
	Inputs []BillingInput `json:"inputs"`
}

// BillingInput is one group of values over time.
type BillingInput struct {
	Field    string           `json:"field" doc:"the field that holds the effective date of the newest values"`
	Versions []BillingVersion `json:"versions" doc:"the oldest first"`
}

// BillingVersion is the values that apply from a day on.
type BillingVersion struct {
	From string `json:"from" doc:"such as 2026-07-01; empty: from the beginning"`
	// Value is what the date field is set to in order to replace this version.
	Value time.Time `json:"value,omitzero" doc:"the same day as a value for the date field"`
	Text  string    `json:"text"`
}

// registerBillingHistory adds the route to return a record's prices, rates and cost shares over time.
func (s routes) registerBillingHistory(router *web.Router) {
	web.Handle(router, http.MethodGet, "/records/{id}/billing-history", "get-billing-history",
		"Get the history of prices, rates and shares of a contract, licence, consumable, budget or customer",
		web.WithReadContext(s.Server, web.Localized(billingHistory)))
}

// billingHistory returns the effective-dated versions of each of a record's billing inputs, such as its price or shares.
func billingHistory(ctx context.Context, r *site.ReadContext, in *web.LocalizedByID, localizer site.Localizer) (BillingHistory, error) {
	history := BillingHistory{Inputs: []BillingInput{}}
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return history, err
	}
	for _, input := range finance.InputsOf(state.Kind) {
		entry := BillingInput{Field: input.Date, Versions: []BillingVersion{}}
		for _, v := range financeservice.Timeline(r.Cache, state, input, r.AsOf) {
			version := BillingVersion{
				From: site.FormatDate(v.From), Text: cmp.Or(financeservice.VersionText(r, state.Kind, input, v, localizer), "–"),
			}
			if !v.From.IsZero() {
				version.Value = v.From.Stored(r.Desk.ZoneOf(state.Space))
			}
			entry.Versions = append(entry.Versions, version)
		}
		history.Inputs = append(history.Inputs, entry)
	}
	return history, nil
}
