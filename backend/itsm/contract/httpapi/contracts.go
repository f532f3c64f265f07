package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/contract"
	contractservice "holdfast/backend/itsm/contract/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ReminderList lists the user's reminders, most urgent first.
type ReminderList struct {
	Reminders []contractservice.ReminderView `json:"reminders"`
}

type termsInput struct {
	web.ByID
	site.ZoneParam
}

// registerContracts adds the routes that list and snooze notice reminders, return a contract's terms, and renew it.
func (s routes) registerContracts(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/contracts/reminders", "list-contract-reminders", "List your contracts whose notice deadline is near",
		s.listReminders,
	)
	web.Handle(
		router,
		http.MethodGet,
		"/contracts/{id}/terms",
		"get-terms",
		"Get a contract's term, notice deadline and renewals",
		s.getTerms,
	)
	web.Handle(router, http.MethodPost, "/contracts/{id}/renew", "renew-contract",
		"Create the contract that succeeds this one, or return it if it already exists", s.renewContract)
	web.Handle(
		router, http.MethodPost, "/contracts/{id}/noted", "note-reminder", "Snooze a contract's reminder until its next stage",
		s.snoozeReminder,
	)
}

// loadContract loads a record and fails with fault.Invalid unless it is a contract.
func (s routes) loadContract(ctx context.Context, op, id string) (*site.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != contract.Contract {
		err = fault.New(fault.Invalid, op, i18n.T("contract.notAContract", "This record is not a contract."))
	}
	return v, state, err
}

// getTerms returns a contract's term, its notice dates and its chain of renewals.
func (s routes) getTerms(ctx context.Context, in *termsInput) (*web.Body[contractservice.TermsView], error) {
	v, state, err := s.loadContract(ctx, "api.terms", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	view := contractservice.BuildTermsView(v, state, today, zone)
	view.Chain, view.MayRenew, err = contractservice.RenewalChain(v, state)
	return web.Respond(view, err)
}

// renewalFields are copied to the renewal of a contract.
var renewalFields = []string{
	trait.FieldTitle, trait.FieldDescription, trait.FieldOwner, contract.FieldSupplier, contract.FieldCategory, contract.FieldNotice,
	contract.FieldNoticeUnit, contract.FieldRenewal, contract.FieldRenewalMonths, contract.FieldPrice, contract.FieldPeriod,
	contract.FieldCurrency, record.FieldRestrictedTo,
}

// renewContract creates the contract for the next term, copying renewalFields, tags and covered records, and links it as the renewal.
// If a renewal exists already, it returns that.
func (s routes) renewContract(ctx context.Context, in *termsInput) (*web.Body[site.RecordView], error) {
	v, state, err := s.loadContract(ctx, "api.renew", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	if next, err := contractservice.LinkedContract(v, state, link.RenewedBy); err != nil || next != nil {
		if err != nil {
			return nil, err
		}
		return web.Respond(v.RecordView(next), nil)
	}
	creation := desk.Creation{
		Kind: contract.Contract, Site: state.Space.Site(), Fields: map[string]record.Value{}, Elements: map[string][]record.Value{},
	}
	for _, field := range renewalFields {
		if value := state.Shown(field); len(value) > 0 {
			creation.Fields[field] = value
		}
	}
	start, end := contract.NextTerm(contract.TermsOf(state.Shown, zone), sla.FieldDate(state, contract.FieldStart, zone), today)
	creation.Fields[contract.FieldStart] = site.DateValue(start, zone)
	if !end.IsZero() {
		creation.Fields[contract.FieldEnd] = site.DateValue(end, zone)
	}
	creation.Elements[record.FieldLinks] = []record.Value{record.Link{As: link.Renews, To: state.ID}.Value()}
	links, err := v.Desk.Links(state)
	if err != nil {
		return nil, err
	}
	for _, l := range links {
		if l.As == link.Covers {
			creation.Elements[record.FieldLinks] = append(creation.Elements[record.FieldLinks], record.Link{As: l.As, To: l.To}.Value())
		}
	}
	for _, tag := range state.Fields[trait.FieldTags].Elements {
		creation.Elements[trait.FieldTags] = append(creation.Elements[trait.FieldTags], tag.Value)
	}
	records := v.Desk.Records()
	if creation.ID = contractservice.RenewalID(records, state, creation); records.Err() != nil {
		return nil, records.Err()
	}
	created, err := v.Desk.Create(ctx, v.Actor, creation)
	if err != nil {
		return nil, err
	}
	return web.Respond(v.RecordView(created), nil)
}

// listReminders returns the due notice reminders for the user's contracts, most urgent first, except those that were snoozed.
func (s routes) listReminders(ctx context.Context, in *site.ZoneParam) (*web.Body[ReminderList], error) {
	v, err := s.Services(ctx, "api.reminders")
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(*in)
	if err != nil {
		return nil, err
	}
	list := ReminderList{Reminders: []contractservice.ReminderView{}}
	mine := map[string][]string{trait.FieldOwner: {v.Actor.Person.String()}, query.FacetPhase: {string(workflow.Open)}}
	for _, id := range v.Tables.For(contract.Contract).Matching(mine) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil {
			continue
		}
		view, due, err := contractservice.DueReminder(v, state, today, zone)
		if err != nil {
			return nil, err
		}
		if due && state.Shown(contract.FieldReminded).AsText() != view.Key() {
			list.Reminders = append(list.Reminders, view)
		}
	}
	slices.SortFunc(list.Reminders, func(a, b contractservice.ReminderView) int {
		return cmp.Or(cmp.Compare(a.DaysLeft, b.DaysLeft), cmp.Compare(a.Contract.Title, b.Contract.Title))
	})
	return web.Respond(list, nil)
}

// snoozeReminder records a contract's current reminder as seen, which hides it until the next reminder step. It changes nothing if no
// reminder is due.
func (s routes) snoozeReminder(ctx context.Context, in *termsInput) (*web.Body[site.RecordView], error) {
	v, state, err := s.loadContract(ctx, "api.noted", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	view, due, err := contractservice.DueReminder(v, state, today, zone)
	if err != nil || !due {
		return web.Respond(v.RecordView(state), err)
	}
	noted := record.Mutation{Op: record.OpSet, Field: contract.FieldReminded, Value: record.Text(view.Key())}
	state, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{noted}})
	if err != nil {
		return nil, err
	}
	return web.Respond(v.RecordView(state), nil)
}
