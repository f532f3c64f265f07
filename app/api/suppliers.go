package api

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/sla"
)

// AgreedTarget is within which time a supplier or a team has agreed to be done with a ticket.
type AgreedTarget struct {
	Level      string   `json:"level" doc:"the service level that it is part of"`
	Within     string   `json:"within" doc:"such as 4 hours"`
	Calendar   string   `json:"calendar" doc:"in whose open time"`
	Priorities []string `json:"priorities"`
}

// ScoreView is how a supplier has done in the last 365 days.
type ScoreView struct {
	Contacts    []Contact      `json:"contacts"`
	Targets     []AgreedTarget `json:"targets" doc:"what was agreed with the team that stands for it"`
	Tickets     int            `json:"tickets" doc:"that the team had"`
	OpenTickets int            `json:"openTickets"`
	Kept        int            `json:"kept" doc:"how often it was done within the agreed time"`
	Broken      int            `json:"broken"`
	Minutes     *int           `json:"minutes" doc:"open time until it was done with a ticket, in half of the cases at most; null: it never was"`
	Deliveries  int            `json:"deliveries" doc:"assets of it that were ordered and came"`
	OnTime      int            `json:"onTime" doc:"those that came by the day on which they were expected"`
	Late        int            `json:"late" doc:"those that came after it, and those that should be here"`
	Days        *int           `json:"days" doc:"from order to arrival, in half of the cases at most"`
	Awaited     int            `json:"awaited" doc:"assets that are ordered"`
	Assets      int            `json:"assets" doc:"that came from it and are still here"`
	Contracts   []LinkedView   `json:"contracts" doc:"those that run or will, then the others"`
	Yearly      int64          `json:"yearly" doc:"what the running contracts cost in a year"`
	Currency    string         `json:"currency"`
}

// scoredDays is how far back a scorecard looks, scoredMax how many tickets or deliveries it reads, the newest first.
const (
	scoredDays = 365
	scoredMax  = 1000
)

func (s *Server) registerSuppliers(router huma.API) {
	Handle(
		router,
		http.MethodGet,
		"/suppliers/{id}/score",
		"get-score",
		"What was agreed with a supplier, and how it did: from its tickets and deliveries",
		s.score,
	)
}

func (s *Server) score(ctx context.Context, in *termsInput) (*Body[ScoreView], error) {
	const op = "api.score"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err == nil && state.Kind != supplier.Supplier {
		err = fault.New(fault.Invalid, op, "This is no supplier.")
	}
	if err != nil {
		return nil, err
	}
	today, zone, err := v.today(in.Zoned)
	if err != nil {
		return nil, err
	}
	books, _ := v.Config.Words().Books()
	view := ScoreView{Contacts: []Contact{}, Targets: []AgreedTarget{}, Contracts: []LinkedView{}, Currency: books.Currency}
	for _, element := range state.Fields[supplier.FieldContacts].Elements {
		person, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return nil, err
		}
		if person != nil {
			view.Contacts = append(view.Contacts, Contact{
				Person: person.ID.String(), Name: person.Shown(identity.FieldTitle).AsText(), Phone: person.Shown(identity.FieldPhone).AsText(),
				Email: person.Shown(identity.FieldEmail).AsText(),
			})
		}
	}
	since := today.Add(-scoredDays).Midnight(zone)
	if team := state.Shown(supplier.FieldTeam).AsRef(); team != (record.ID{}) {
		if err := v.scoreTickets(&view, team, since); err != nil {
			return nil, err
		}
	}
	if err := v.scoreDeliveries(ctx, &view, state.Shown(trait.FieldTitle).AsText(), since, today, zone); err != nil {
		return nil, err
	}
	return Respond(view, v.scoreContracts(&view, state.ID))
}

// scoreTickets looks at the tickets that the team of a supplier had.
func (v *Services) scoreTickets(view *ScoreView, team record.ID, since time.Time) error {
	name := v.ref(team).Title
	itself := v.Desk.Shelf().One(team)
	if agreed := v.Config.Words().Agreements(func(file, party string) bool { return v.Desk.Refers(itself, file, party) }); agreed != nil {
		view.Targets = agreed
	}
	table := v.Tables.For(ticket.Incident)
	var minutes []int
	for offset := 0; offset < scoredMax; offset += pageOfScore {
		page, err := table.List(query.Request{
			Filters: map[string][]string{trait.FieldTeam: {team.String()}}, Ranges: map[string][]query.Range{query.OrderCreated: {{From: clock.At(since)}}},
			Order: query.OrderCreated, Descending: true, Offset: offset, Limit: pageOfScore,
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
			for _, c := range v.Desk.Clocks(state, v.Now()) {
				if c.Metric != sla.Agreement || c.PartyName != name {
					continue
				}
				switch {
				case len(c.Breaches) > 0:
					view.Broken++
				case c.Condition == sla.Met:
					view.Kept++
				}
				if c.Condition == sla.Met {
					minutes = append(minutes, int(c.Elapsed.Minutes()))
				}
			}
		}
		if offset+pageOfScore >= page.Total {
			break
		}
	}
	view.Minutes = median(minutes)
	return nil
}

const pageOfScore = 200

// median gives the value that half of all do not exceed; nil: there are none.
func median(values []int) *int {
	if len(values) == 0 {
		return nil
	}
	slices.Sort(values)
	return &values[(len(values)-1)/2]
}

// scoreDeliveries looks at the assets that name a supplier: what was ordered, and when it came.
func (v *Services) scoreDeliveries(ctx context.Context, view *ScoreView, name string, since time.Time, today sla.Date, zone *time.Location) error {
	table := v.Tables.For(asset.Asset)
	called := slices.DeleteFunc(
		table.Keys(asset.FieldSupplier),
		func(key string) bool { return !strings.EqualFold(strings.TrimSpace(key), strings.TrimSpace(name)) },
	)
	if len(called) == 0 || name == "" {
		return nil
	}
	ids, err := AllIDs(table, query.Request{Filters: map[string][]string{asset.FieldSupplier: called}, Order: query.OrderCreated, Descending: true})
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
		expected := DateOf(state, asset.FieldExpectedOn, zone)
		if state.Shown(asset.FieldStatus).AsText() == asset.Ordered {
			view.Assets--
			view.Awaited++
			if !expected.IsZero() && expected.Before(today) {
				view.Late++
			}
			continue
		}
		if n >= scoredMax {
			continue
		}
		ordered, arrived, err := v.delivery(ctx, id)
		if err != nil {
			return err
		}
		if arrived.IsZero() || arrived.Before(since) {
			continue
		}
		view.Deliveries++
		came := sla.DateOf(arrived.In(zone))
		days = append(days, sla.DateOf(ordered.In(zone)).DaysUntil(came))
		switch {
		case expected.IsZero():
		case expected.Before(came):
			view.Late++
		default:
			view.OnTime++
		}
	}
	view.Days = median(days)
	return nil
}

// delivery gives when an asset was ordered and when it came, by its history; zero: it was never ordered here.
func (v *Services) delivery(ctx context.Context, id record.ID) (ordered, arrived time.Time, err error) {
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

// scoreContracts lists the contracts with a supplier.
func (v *Services) scoreContracts(view *ScoreView, id record.ID) error {
	var over []LinkedView
	for _, one := range v.Tables.For(contract.Contract).Having(map[string][]string{contract.FieldSupplier: {id.String()}}) {
		state, err := v.Store.View(one)
		if err != nil {
			return err
		}
		if state == nil || state.Archived {
			continue
		}
		if v.InPhase(state, workflow.Closed) {
			over = append(over, v.LinkedView(one))
			continue
		}
		view.Contracts = append(view.Contracts, v.LinkedView(one))
		if state.Shown(trait.FieldStatus).AsText() == contract.Active {
			view.Yearly += state.Shown(contract.FieldYearly).AsInteger()
		}
	}
	byNumber := func(a, b LinkedView) int { return strings.Compare(a.Number+a.ID, b.Number+b.ID) }
	slices.SortFunc(view.Contracts, byNumber)
	slices.SortFunc(over, byNumber)
	view.Contracts = append(view.Contracts, over...)
	return nil
}
