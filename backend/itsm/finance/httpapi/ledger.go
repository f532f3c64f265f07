package httpapi

import (
	"cmp"
	"math/big"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/finance/financeconfig"
	financeservice "holdfast/backend/itsm/finance/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// loadBudgets returns the budgets that are not archived, without the history of their cost models.
func loadBudgets(r *api.ReadContext, zone *time.Location) (all []finance.Budget) {
	for _, state := range r.Cache.Find(finance.KindBudget, nil) {
		all = append(all, finance.BudgetOf(state, zone))
	}
	return all
}

// CostModels returns all budgets, including archived ones, each with the history of its hourly rate and cost allocation method.
func CostModels(r *api.ReadContext, zone *time.Location) (all []finance.Budget) {
	for _, state := range r.AllWithArchived(finance.KindBudget) {
		budget := finance.BudgetOf(state, zone)
		budget.Models = financeservice.Timeline(r.Cache, state, finance.CostModel, r.AsOf)
		all = append(all, budget)
	}
	return all
}

// Ledger returns the costs of visits, signed contracts, licences and expenses at the selected sites for the days in [from, to), in the
// accounting currency. Archived contracts and licences are included. Payments without an exchange rate and work without an hourly rate are
// left out and described in notes.
func Ledger(r *api.ReadContext, from, to sla.Date, localizer api.Localizer) (entries []finance.Entry, notes []string) {
	zone := localizer.Location
	payments, unpriced := visitPayments(r, metrics.Period{From: from.Midnight(zone), To: to.Midnight(zone)})
	for _, state := range r.AllWithArchived(contract.Contract) {
		if slices.Contains(finance.SignedStates(), state.Text(trait.FieldStatus)) {
			payments = append(payments, priceHistory(r, state, finance.Contracts, finance.ContractPrice).Payments(to, zone)...)
		}
	}
	for _, state := range r.AllWithArchived(licence.Licence) {
		payments = append(payments, priceHistory(r, state, finance.Licences, finance.LicencePrice).Payments(to, zone)...)
	}
	for _, state := range r.Cache.Find(finance.KindExpense, nil) {
		payments = append(payments, finance.Payment{
			Record: state, Source: finance.Expenses, Services: []record.ID{state.Ref(trait.FieldService)},
			Cents:    state.Integer(finance.FieldAmount),
			Currency: state.Text(finance.FieldCurrency), On: sla.FieldDate(state, finance.FieldPaidOn, zone),
			Months: int(min(state.Integer(finance.FieldMonths), finance.MaxMonths)),
		})
	}
	rates := finance.RatesOf(r.Cache.Find(finance.KindRate, nil), zone)
	books := financeconfig.BooksOf(r.Config.Published().Configuration())
	entries, unrated := finance.Ledger(
		slices.DeleteFunc(payments, func(p finance.Payment) bool { return !r.InSites(p.Record) }), books.Currency, rates, from, to,
	)
	for _, p := range slices.CompactFunc(unrated, func(a, b *finance.Payment) bool { return a.Record == b.Record }) {
		notes = append(
			notes,
			localizer.Text(
				i18n.T(
					"finance.missingExchangeRate",
					"Not included: a payment in {{.currency}} on {{.date}}, because there is no exchange rate.", "currency", p.Currency,
					"date", localizer.Date(p.On.Midnight(zone)),
				),
			),
		)
	}
	if unpriced > 0 {
		notes = append(
			notes,
			localizer.Text(i18n.T(
				"finance.missingHourlyRate", "Not included: {{.duration}} of work for which no budget sets an hourly rate.", "duration",
				localizer.Duration(unpriced),
			)),
		)
	}
	return entries, notes
}

// priceHistory returns a record's prices and linked services over time, from which its payments are computed. price says which fields
// hold the price, and source labels the type of cost in the ledger.
func priceHistory(r *api.ReadContext, state *record.State, source string, price finance.Input) finance.Priced {
	return finance.Priced{
		Record: state, Source: source, Price: price,
		Prices:   financeservice.Timeline(r.Cache, state, price, r.AsOf),
		Services: financeservice.Timeline(r.Cache, state, finance.LinkedServices, r.AsOf),
	}
}

// partPrice returns what the supply with a name cost on a day, in the currency's smallest unit, or 0. Archived supplies count too.
func partPrice(r *api.ReadContext, name string, day sla.Date) int64 {
	stocked := []*record.State{r.Cache.Get(cmp.Or(r.Tables.For(supply.Supply).FindByTitle(name)...))}
	for _, state := range r.Archived {
		if state.Kind == supply.Supply && strings.EqualFold(state.Text(trait.FieldTitle), name) {
			stocked = append(stocked, state)
		}
	}
	for _, state := range slices.Backward(stocked) {
		if state == nil {
			continue
		}
		if v, applies := financeservice.Timeline(r.Cache, state, finance.SupplyPrice, r.AsOf).On(day); applies {
			return v.Integer(contract.FieldPrice)
		}
	}
	return 0
}

// visitPayments returns the cost of work, travel and stock parts for the visits and time entries that ended in a period, and the minutes
// without an hourly rate.
func visitPayments(r *api.ReadContext, p metrics.Period) (payments []finance.Payment, unpriced int64) {
	budgets := CostModels(r, p.To.Location())
	for _, state := range r.DatedWithin(visit.Visit, visit.FieldLeft, p) {
		job := cmp.Or(r.Cache.Get(state.Ref(visit.FieldFor)), state)
		service := cmp.Or(r.Cache.Get(job.Ref(task.FieldFor)), job).Ref(trait.FieldService)
		work := finance.Payment{
			Record: job, Source: finance.Work, Services: []record.ID{service},
			On: sla.DateOf(state.Time(visit.FieldLeft).In(p.To.Location())),
		}
		// A leader of an earlier release derives no work time from a time entry.
		parts, minutes := work, cmp.Or(state.Integer(visit.FieldWork)+state.Integer(visit.FieldTravel), state.Integer(visit.FieldLogged))
		if work.Cents = finance.MultiplyCents(
			finance.CostModelOn(budgets, service, work.On).HourlyRate, big.NewRat(minutes, 60),
		); work.Cents == 0 {
			unpriced += minutes
		}
		parts.Source = finance.Parts
		for _, written := range state.Texts(visit.FieldParts) {
			part := visit.ParsePart(written)
			parts.Cents += finance.MultiplyCents(partPrice(r, part.Name, work.On), part.Amount)
		}
		payments = append(payments, work, parts)
	}
	return payments, unpriced
}
