package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	contractservice "holdfast/backend/itsm/contract/service"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/finance/financeconfig"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerSuppliers adds the route to return a supplier's scorecard.
func (s routes) registerSuppliers(router *web.Router) {
	web.Handle(
		router,
		http.MethodGet,
		"/suppliers/{id}/score",
		"get-score",
		"Get a supplier's agreed targets and performance, based on its tickets and deliveries",
		s.getScorecard,
	)
}

// getScorecard returns a supplier's contacts and contracts, and its ticket and delivery performance in the last ScoredDays.
func (s routes) getScorecard(ctx context.Context, in *termsInput) (*web.Body[contractservice.SupplierScorecard], error) {
	const op = "api.score"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err == nil && state.Kind != supplier.Supplier {
		err = fault.New(fault.Invalid, op, i18n.T("contract.notASupplier", "This record is not a supplier."))
	}
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	books := financeconfig.BooksOf(v.Config.Published().Configuration())
	view := contractservice.SupplierScorecard{
		Contacts: []ticketservice.Contact{}, Targets: []site.AgreementTarget{}, Contracts: []site.RecordSummary{}, Currency: books.Currency,
	}
	for _, element := range state.Fields[supplier.FieldContacts].Elements {
		person, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return nil, err
		}
		if person != nil {
			view.Contacts = append(view.Contacts, ticketservice.Contact{
				Person: person.ID.String(), Name: person.Shown(identity.FieldTitle).AsText(),
				Phone: person.Shown(identity.FieldPhone).AsText(),
				Email: person.Shown(identity.FieldEmail).AsText(),
			})
		}
	}
	since := today.Add(-contractservice.ScoredDays).Midnight(zone)
	if team := state.Shown(supplier.FieldTeam).AsRef(); team != (record.ID{}) {
		if err := contractservice.ScoreTickets(ctx, v, &view, team, since); err != nil {
			return nil, err
		}
	}
	if err := contractservice.ScoreDeliveries(ctx, v, &view, state.Shown(trait.FieldTitle).AsText(), since, today, zone); err != nil {
		return nil, err
	}
	rates, err := contractservice.NewConverter(v, books.Currency, today, zone)
	if err == nil {
		err = contractservice.ScoreContracts(v, &view, state.ID, rates)
	}
	return web.Respond(view, err)
}
