package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// BudgetList compares budgets with actual spending.
type BudgetList struct {
	Currency string       `json:"currency"`
	Budgets  []BudgetLine `json:"budgets" doc:"the newest months first"`
	Notes    []string     `json:"notes,omitempty" doc:"costs that are not included, and why"`
}

// BudgetLine is one budget with its spending and forecast.
type BudgetLine struct {
	Budget  site.Ref  `json:"budget"`
	Service *site.Ref `json:"service,omitempty"`
	From    string    `json:"from"`
	To      string    `json:"to" doc:"the end of the period, exclusive"`
	Period  string    `json:"period" doc:"as display text"`
	finance.Spending
	Currency string `json:"currency,omitempty" doc:"of the amounts, if the budget has another one than the list"`
}

type BudgetsInput struct {
	site.LocaleParams
	On string `query:"on" default:"today" doc:"report the state at the end of this day"`
}

// ListBudgets returns each budget with its spending and forecast as of the day in.On. It sets r.Archived, so that the costs of archived
// records count too.
func ListBudgets(ctx context.Context, r *site.ReadContext, in *BudgetsInput, localizer site.Localizer) (BudgetList, error) {
	books := financeconfig.BooksOf(r.Config.Published().Configuration())
	list, budgets := BudgetList{Currency: books.Currency, Budgets: []BudgetLine{}}, loadBudgets(r, localizer.Location)
	on, err := site.ParsePeriodBound(in.On, r.AsOf, localizer.Location)
	if err != nil || len(budgets) == 0 {
		return list, err
	}
	slices.SortStableFunc(budgets, func(a, b finance.Budget) int { return a.From.DaysUntil(b.From) })
	last := slices.MinFunc(budgets, func(a, b finance.Budget) int { return a.End().DaysUntil(b.End()) })
	var ledger *Books
	if err := withBooks(ctx, r, localizer.Location, func(b *Books, _ *metrics.Facts) { ledger = b }); err != nil {
		return list, err
	}
	list.Notes = ledger.Notes(finance.Period{From: budgets[len(budgets)-1].From, To: last.End()}, localizer)
	list.Notes = r.MissingSites().Notes(localizer.Locale, list.Notes)
	for _, b := range budgets {
		period := localizer.Period(metrics.Period{From: b.From.Midnight(localizer.Location), To: b.End().Midnight(localizer.Location)})
		own, months := ledger.in(r.Currencies().Resolve(b.Currency)), finance.Period{From: b.From, To: b.End()}
		entries, gaps := own.EntriesAsPaid(months)
		line := BudgetLine{
			Budget: *r.Ref(b.ID), Service: r.Ref(b.Service), From: b.From.String(), To: b.End().String(), Period: period,
			Spending: b.SpendingOn(sla.DateOf(on), own.Currency, entries),
		}
		if own.Currency != list.Currency {
			line.Currency = own.Currency
			if len(gaps) > 0 {
				list.Notes = append(list.Notes, localizer.Text(i18n.T(
					"finance.missingBudgetRate",
					"Not included in the budget “{{.budget}}”: costs that cannot be converted to {{.currency}}. Add an exchange rate that is valid from {{.date}}.",
					"budget", line.Budget.Title, "currency", own.Currency, "date", localizer.Date(gaps[0].Day.Midnight(localizer.Location)),
				)))
			}
		}
		list.Budgets = append(list.Budgets, line)
	}
	return list, nil
}

// loadBudgets returns the budgets that are not archived, without the history of their cost models.
func loadBudgets(r *site.ReadContext, zone *time.Location) (all []finance.Budget) {
	for _, state := range r.Cache.Find(finance.KindBudget, nil) {
		all = append(all, finance.BudgetOf(state, zone))
	}
	return all
}

// costModels returns all budgets, including archived ones, each with the history of its hourly rate and cost allocation method.
func (b *Books) costModels() (all []finance.Budget) {
	for _, state := range b.r.AllWithArchived(finance.KindBudget) {
		budget := finance.BudgetOf(state, b.zone)
		budget.Models = Timeline(b.r.Cache, state, finance.CostModel, b.r.AsOf)
		all = append(all, budget)
	}
	return all
}
