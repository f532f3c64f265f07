package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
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

func (s *Server) registerBillingHistory(router huma.API) {
	Handle(router, http.MethodGet, "/records/{id}/billing-history", "get-billing-history",
		"Prices, rates and shares of a contract, licence, supply, budget or customer over time", WithReading(s, Localized((*Reading).billingHistory)))
}

func (r *Reading) billingHistory(ctx context.Context, in *LocalizedByID, reader Localizer) (BillingHistory, error) {
	history := BillingHistory{Inputs: []BillingInput{}}
	state, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return history, err
	}
	for _, input := range finance.InputsOf(state.Kind) {
		one := BillingInput{Field: input.Date, Versions: []BillingVersion{}}
		for _, v := range r.Shelf.Timeline(state, input, r.AsOf) {
			version := BillingVersion{From: FormatDate(v.From), Text: cmp.Or(r.versionText(state.Kind, input, v, reader), "–")}
			if !v.From.IsZero() {
				version.Value = v.From.Stored(r.Desk.ZoneOf(state.Space))
			}
			one.Versions = append(one.Versions, version)
		}
		history.Inputs = append(history.Inputs, one)
	}
	return history, nil
}

func (r *Reading) versionText(kind string, input finance.Input, v finance.Version, reader Localizer) string {
	if v.Archived() {
		return reader.Translate("Archived")
	}
	books, _ := r.Config.Words().Books()
	var parts []string
	for _, field := range input.Fields {
		if len(v.Values[field]) == 0 {
			continue
		}
		switch field {
		case contract.FieldPrice, finance.FieldHourly:
			amount := reader.number(float64(v.Integer(field))/moneyScale, 2)
			parts = append(parts, JoinNonEmpty(" ", amount, cmp.Or(v.Text(finance.FieldCurrency), books.Currency)))
		case contract.FieldPeriod, finance.FieldSplit:
			parts = append(parts, reader.Translate(r.label(kind, field, v.Text(field))))
		case finance.FieldLinkedServices, customer.FieldServices:
			var names []string
			for _, id := range v.Refs(field) {
				names = append(names, r.ref(id).TitleOrEmpty())
			}
			parts = append(parts, JoinNonEmpty(", ", names...))
		case identity.FieldMembers:
			parts = append(parts, reader.Labelled("Members", strconv.Itoa(len(v.Texts(field)))))
		case customer.FieldContacts:
			parts = append(parts, reader.Labelled("Contacts", strconv.Itoa(len(v.Texts(field)))))
		case customer.FieldGroups:
			parts = append(parts, JoinNonEmpty(", ", v.Texts(field)...))
		}
	}
	if end := v.Day(input.End); v.OneOff() && !end.IsZero() {
		parts = append(parts, reader.Translate("until")+" "+reader.Date(end.Midnight(reader.Location)))
	}
	return JoinNonEmpty(" · ", parts...)
}

// ArchivedAmong returns the archived records that the facts mark with a happening. No list holds them, but past months depend on them.
func (r *Reading) ArchivedAmong(kept *metrics.Facts, marked metrics.Happening) (states []*record.State) {
	for i := range kept.Packed {
		if f := &kept.Packed[i]; f.Tells&(1<<marked) != 0 && r.Shelf.One(f.ID) != nil {
			states = append(states, r.Shelf.One(f.ID))
		}
	}
	return states
}

// AllWithArchived is Shelf.All followed by the archived records of the kind, whose timelines end when they were archived.
func (r *Reading) AllWithArchived(kind string) []*record.State {
	states := r.Shelf.All(kind, nil)
	for _, state := range r.Archived {
		if state.Kind == kind && !slices.Contains(states, state) {
			states = append(states, state)
		}
	}
	return states
}
