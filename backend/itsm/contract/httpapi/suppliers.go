package httpapi

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/itsm/ticket"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
)

// SupplierScorecard is a supplier's performance in the last 365 days.
type SupplierScorecard struct {
	Contacts    []ticketapi.Contact   `json:"contacts"`
	Targets     []api.AgreementTarget `json:"targets" doc:"the targets agreed with the team that represents the supplier"`
	Tickets     int                   `json:"tickets" doc:"the number of tickets assigned to that team"`
	OpenTickets int                   `json:"openTickets"`
	Met         int                   `json:"kept" doc:"how often the target was met"`
	Breached    int                   `json:"broken"`
	Minutes     *int                  `json:"minutes" doc:"the median resolution time in business minutes; null without data"`
	Deliveries  int                   `json:"deliveries" doc:"the number of ordered assets that arrived"`
	OnTime      int                   `json:"onTime" doc:"deliveries that arrived by the expected date"`
	Late        int                   `json:"late" doc:"deliveries that arrived late or are overdue"`
	Days        *int                  `json:"days" doc:"the median number of days from order to arrival"`
	Awaited     int                   `json:"awaited" doc:"assets on order"`
	Assets      int                   `json:"assets" doc:"assets from this supplier that are not retired"`
	Contracts   []api.RecordSummary   `json:"contracts" doc:"current and future contracts first"`
	Yearly      int64                 `json:"yearly" doc:"the annual cost of the active contracts, at today's exchange rates"`
	Unconverted int                   `json:"unconverted,omitempty" doc:"the number of costs that are left out because their exchange rate is missing"`
	Currency    string                `json:"currency"`
}

// ScoredDays is the period that a scorecard covers, and maxScored is how many of the newest tickets or deliveries it reads.
const (
	ScoredDays = 365
	maxScored  = 1000
)

// registerSuppliers adds the route to return a supplier's scorecard.
func (s routes) registerSuppliers(router *api.Router) {
	api.Handle(
		router,
		http.MethodGet,
		"/suppliers/{id}/score",
		"get-score",
		"Get a supplier's agreed targets and performance, based on its tickets and deliveries",
		s.getScorecard,
	)
}

// getScorecard returns a supplier's contacts and contracts, and its ticket and delivery performance in the last ScoredDays.
func (s routes) getScorecard(ctx context.Context, in *termsInput) (*api.Body[SupplierScorecard], error) {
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
	view := SupplierScorecard{
		Contacts: []ticketapi.Contact{}, Targets: []api.AgreementTarget{}, Contracts: []api.RecordSummary{}, Currency: books.Currency,
	}
	for _, element := range state.Fields[supplier.FieldContacts].Elements {
		person, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return nil, err
		}
		if person != nil {
			view.Contacts = append(view.Contacts, ticketapi.Contact{
				Person: person.ID.String(), Name: person.Shown(identity.FieldTitle).AsText(),
				Phone: person.Shown(identity.FieldPhone).AsText(),
				Email: person.Shown(identity.FieldEmail).AsText(),
			})
		}
	}
	since := today.Add(-ScoredDays).Midnight(zone)
	if team := state.Shown(supplier.FieldTeam).AsRef(); team != (record.ID{}) {
		if err := ScoreTickets(v, &view, team, since); err != nil {
			return nil, err
		}
	}
	if err := ScoreDeliveries(ctx, v, &view, state.Shown(trait.FieldTitle).AsText(), since, today, zone); err != nil {
		return nil, err
	}
	rates, err := newConverter(v, books.Currency, today, zone)
	if err == nil {
		err = scoreContracts(v, &view, state.ID, rates)
	}
	return api.Respond(view, err)
}

// ScoreTickets fills view with the targets agreed with a supplier's team, and with the counts, met and breached targets and median time
// of its tickets created since a time. It reads the newest maxScored tickets.
func ScoreTickets(v *api.Services, view *SupplierScorecard, team record.ID, since time.Time) error {
	name := v.Ref(team).Title
	teamRecord := v.Desk.Records().Get(team)
	if agreed := v.Config.Published().Agreements(func(file, party string) bool {
		return v.Desk.Refers(teamRecord, file, party)
	}); agreed != nil {
		view.Targets = agreed
	}
	table := v.Tables.For(ticket.Incident)
	var minutes []int
	for offset := 0; offset < maxScored; offset += scorePageSize {
		page, err := table.List(query.Request{
			Filters: map[string][]string{trait.FieldTeam: {team.String()}},
			Ranges:  map[string][]query.Range{query.OrderCreated: {{From: clock.At(since)}}}, Order: query.OrderCreated, Descending: true,
			Offset: offset, Limit: scorePageSize,
		})
		if err != nil {
			return err
		}
		view.Tickets = page.Total
		for i := range page.Rows {
			state, err := v.Store.View(page.Rows[i].ID)
			if err != nil {
				return err
			}
			if state == nil {
				continue
			}
			if v.InPhase(state, workflow.Open) || v.InPhase(state, workflow.Paused) {
				view.OpenTickets++
			}
			for _, c := range ticketservice.Clocks(v.Desk, state, v.Now()) {
				if c.Metric != sla.Agreement || c.PartyName != name {
					continue
				}
				switch {
				case len(c.Breaches) > 0:
					view.Breached++
				case c.Status == sla.Met:
					view.Met++
				}
				if c.Status == sla.Met {
					minutes = append(minutes, int(c.Elapsed.Minutes()))
				}
			}
		}
		if offset+scorePageSize >= page.Total {
			break
		}
	}
	view.Minutes = median(minutes)
	return nil
}

const scorePageSize = 200

// median returns the lower median, or nil for no values. It sorts values in place.
func median(values []int) *int {
	if len(values) == 0 {
		return nil
	}
	slices.Sort(values)
	return &values[(len(values)-1)/2]
}

// ScoreDeliveries fills view with the numbers of current and ordered assets whose supplier field is name, ignoring case, and with the
// punctuality and median days of the deliveries since a time, among the newest maxScored assets. An order that is overdue today counts as
// late, and a delivery without an expected date is neither late nor on time.
func ScoreDeliveries(
	ctx context.Context, v *api.Services, view *SupplierScorecard, name string, since time.Time, today sla.Date, zone *time.Location,
) error {
	table := v.Tables.For(asset.Asset)
	spellings := slices.DeleteFunc(
		table.Keys(asset.FieldSupplier),
		func(key string) bool { return !strings.EqualFold(strings.TrimSpace(key), strings.TrimSpace(name)) },
	)
	if len(spellings) == 0 || name == "" {
		return nil
	}
	ids, err := api.AllIDs(table, query.Request{
		Filters: map[string][]string{asset.FieldSupplier: spellings}, Order: query.OrderCreated, Descending: true,
	})
	if err != nil {
		return err
	}
	var days []int
	for n, id := range ids {
		state, err := v.Store.View(id)
		if err != nil {
			return err
		}
		if state == nil || state.Archived {
			continue
		}
		if !v.InPhase(state, workflow.Closed) {
			view.Assets++
		}
		expected := sla.FieldDate(state, asset.FieldExpectedOn, zone)
		if state.Shown(asset.FieldStatus).AsText() == asset.Ordered {
			view.Assets--
			view.Awaited++
			if !expected.IsZero() && expected.Before(today) {
				view.Late++
			}
			continue
		}
		if n >= maxScored {
			continue
		}
		ordered, arrived, err := deliveryTimes(ctx, v, id)
		if err != nil {
			return err
		}
		if arrived.IsZero() || arrived.Before(since) {
			continue
		}
		view.Deliveries++
		arrivedOn := sla.DateOf(arrived.In(zone))
		days = append(days, sla.DateOf(ordered.In(zone)).DaysUntil(arrivedOn))
		switch {
		case expected.IsZero():
		case expected.Before(arrivedOn):
			view.Late++
		default:
			view.OnTime++
		}
	}
	view.Days = median(days)
	return nil
}

// deliveryTimes returns when an asset was ordered and when it arrived, according to its history. Both are zero if it was never on
// order.
func deliveryTimes(ctx context.Context, v *api.Services, id record.ID) (ordered, arrived time.Time, err error) {
	changes, err := v.Store.History(ctx, id)
	if err != nil {
		return ordered, arrived, err
	}
	for i := range changes {
		c := &changes[i]
		if c.Field != asset.FieldStatus || c.Result == record.Parked || c.Result == record.Poison {
			continue
		}
		switch to := c.To.AsText(); {
		case to == asset.Ordered:
			ordered, arrived = c.At.Time(), time.Time{}
		case !ordered.IsZero() && arrived.IsZero():
			arrived = c.At.Time()
		}
	}
	return ordered, arrived, nil
}

// scoreContracts adds a supplier's unarchived contracts to view, ended ones last, and sums the annual cost of the active ones. A cost
// without an exchange rate is left out of the sum and counted in view.Unconverted.
func scoreContracts(v *api.Services, view *SupplierScorecard, id record.ID, rates converter) error {
	var ended []api.RecordSummary
	for _, contractID := range v.Tables.For(contract.Contract).Matching(map[string][]string{contract.FieldSupplier: {id.String()}}) {
		state, err := v.Store.View(contractID)
		if err != nil {
			return err
		}
		if state == nil || state.Archived {
			continue
		}
		if v.InPhase(state, workflow.Closed) {
			ended = append(ended, v.RecordSummary(contractID))
			continue
		}
		view.Contracts = append(view.Contracts, v.RecordSummary(contractID))
		if state.Shown(trait.FieldStatus).AsText() == contract.Active {
			cost, converted := rates.convert(state.Integer(contract.FieldAnnualCost), state.Text(contract.FieldCurrency))
			if view.Yearly += cost; !converted {
				view.Unconverted++
			}
		}
	}
	byNumber := func(a, b api.RecordSummary) int { return strings.Compare(a.Number+a.ID, b.Number+b.ID) }
	slices.SortFunc(view.Contracts, byNumber)
	slices.SortFunc(ended, byNumber)
	view.Contracts = append(view.Contracts, ended...)
	return nil
}
