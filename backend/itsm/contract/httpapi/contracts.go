package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/finance/financeconfig"
	"holdfast/backend/service/sla"
)

// TermsView holds a contract's term and notice dates, formatted as 2026-12-31.
type TermsView struct {
	End         string              `json:"end" doc:"the last day of the term; empty if it is open-ended"`
	NoticeUntil string              `json:"noticeUntil" doc:"the last day on which notice can be given"`
	SendBy      string              `json:"sendBy" doc:"the last working day before the notice deadline"`
	DaysLeft    int                 `json:"daysLeft" doc:"days until the notice deadline; negative if it has passed"`
	RenewsUntil string              `json:"goesOnUntil,omitempty" doc:"the end of the next term if no notice is given; absent if it does not renew automatically"`
	NoticeGiven string              `json:"noticeGiven,omitempty"`
	Yearly      int64               `json:"yearly" doc:"the annual cost in minor currency units"`
	Currency    string              `json:"currency"`
	Chain       []api.RecordSummary `json:"chain" doc:"the chain of renewals, oldest first, including this contract"`
	MayRenew    bool                `json:"mayRenew" doc:"no other contract renews it yet"`
}

// ReminderView is a contract whose notice deadline is near.
type ReminderView struct {
	Contract api.Ref `json:"contract"`
	TermsView
	Step int `json:"step" doc:"the number of days before the notice deadline: 90, 30 or 7"`
}

// ReminderList lists the user's reminders, most urgent first.
type ReminderList struct {
	Reminders []ReminderView `json:"reminders"`
}

type termsInput struct {
	api.ByID
	api.ZoneParam
}

// registerContracts adds the routes that list and snooze notice reminders, return a contract's terms, and renew it.
func (s routes) registerContracts(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/contracts/reminders", "list-contract-reminders", "List your contracts whose notice deadline is near",
		s.listReminders,
	)
	api.Handle(
		router,
		http.MethodGet,
		"/contracts/{id}/terms",
		"get-terms",
		"Get a contract's term, notice deadline and renewals",
		s.getTerms,
	)
	api.Handle(router, http.MethodPost, "/contracts/{id}/renew", "renew-contract",
		"Create the contract that succeeds this one, or return it if it already exists", s.renewContract)
	api.Handle(
		router, http.MethodPost, "/contracts/{id}/noted", "note-reminder", "Snooze a contract's reminder until its next stage",
		s.snoozeReminder,
	)
}

// loadContract loads a record and fails with fault.Invalid unless it is a contract.
func (s routes) loadContract(ctx context.Context, op, id string) (*api.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != contract.Contract {
		err = fault.New(fault.Invalid, op, i18n.T("contract.notAContract", "This record is not a contract."))
	}
	return v, state, err
}

// getTerms returns a contract's term, its notice dates and its chain of renewals.
func (s routes) getTerms(ctx context.Context, in *termsInput) (*api.Body[TermsView], error) {
	v, state, err := s.loadContract(ctx, "api.terms", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	view := termsView(v, state, today, zone)
	view.Chain, view.MayRenew, err = renewalChain(v, state)
	return api.Respond(view, err)
}

// termsView returns a contract's term, notice dates and annual cost as of today, including automatic renewals that are not stored yet.
// It leaves the renewal chain empty.
func termsView(v *api.Services, state *record.State, today sla.Date, zone *time.Location) TermsView {
	books := financeconfig.BooksOf(v.Config.Published().Configuration())
	terms := contract.TermsOf(state.Shown, zone)
	if v.InPhase(state, workflow.Open) && len(state.Shown(contract.FieldNoticeGiven)) == 0 {
		terms = terms.AsOf(today) // the leader stores the renewed term within a minute
	}
	notice := terms.NoticeDeadline()
	view := TermsView{
		End: api.FormatDate(terms.End), NoticeUntil: api.FormatDate(notice),
		NoticeGiven: api.FormatDate(sla.FieldDate(state, contract.FieldNoticeGiven, zone)),
		Yearly:      state.Shown(contract.FieldAnnualCost).AsInteger(), Chain: []api.RecordSummary{},
		Currency: cmp.Or(state.Text(contract.FieldCurrency), books.Currency),
	}
	if !notice.IsZero() {
		view.SendBy, view.DaysLeft = api.FormatDate(contract.SendBy(notice, books.WorkDays)), today.DaysUntil(notice)
	}
	if terms.RenewsAutomatically() && view.NoticeGiven == "" {
		view.RenewsUntil = api.FormatDate(terms.Renewed().End)
	}
	return view
}

// renewalChain returns all contracts in a chain of renewals, oldest first, and whether this one is the last.
func renewalChain(v *api.Services, state *record.State) (chain []api.RecordSummary, last bool, err error) {
	seen := map[record.ID]bool{}
	follow := func(as string) ([]api.RecordSummary, error) {
		var found []api.RecordSummary
		for at := state; at != nil; {
			seen[at.ID] = true
			next, err := linkedContract(v, at, as)
			if err != nil {
				return nil, err
			}
			if next == nil || seen[next.ID] {
				break
			}
			found = append(found, v.RecordSummary(next.ID))
			at = next
		}
		return found, nil
	}
	before, err := follow(link.Renews)
	if err != nil {
		return nil, false, err
	}
	after, err := follow(link.RenewedBy)
	slices.Reverse(before)
	return slices.Concat(before, []api.RecordSummary{v.RecordSummary(state.ID)}, after), len(after) == 0, err
}

// linkedContract returns the first contract to which state has a link of the given type, or nil. It skips archived contracts and
// terminated renewals.
func linkedContract(v *api.Services, state *record.State, linkType string) (*record.State, error) {
	links, err := v.Desk.Links(state)
	if err != nil {
		return nil, err
	}
	for _, l := range links {
		if l.As != linkType {
			continue
		}
		other, err := v.Store.View(l.To)
		if err != nil {
			return nil, err
		}
		terminated := other != nil && linkType == link.RenewedBy && other.Shown(trait.FieldStatus).AsText() == contract.Terminated
		if other != nil && other.Kind == contract.Contract && !other.Archived && !terminated {
			return other, nil
		}
	}
	return nil, nil
}

// renewalFields are copied to the renewal of a contract.
var renewalFields = []string{
	trait.FieldTitle, trait.FieldDescription, trait.FieldOwner, contract.FieldSupplier, contract.FieldCategory, contract.FieldNotice,
	contract.FieldNoticeUnit, contract.FieldRenewal, contract.FieldRenewalMonths, contract.FieldPrice, contract.FieldPeriod,
	contract.FieldCurrency, record.FieldRestrictedTo,
}

// renewContract creates the contract for the next term, copying renewalFields, tags and covered records, and links it as the renewal.
// If a renewal exists already, it returns that.
func (s routes) renewContract(ctx context.Context, in *termsInput) (*api.Body[api.RecordView], error) {
	v, state, err := s.loadContract(ctx, "api.renew", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	if next, err := linkedContract(v, state, link.RenewedBy); err != nil || next != nil {
		if err != nil {
			return nil, err
		}
		return api.Respond(v.RecordView(next), nil)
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
	creation.Fields[contract.FieldStart] = api.DateValue(start, zone)
	if !end.IsZero() {
		creation.Fields[contract.FieldEnd] = api.DateValue(end, zone)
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
	created, err := v.Desk.Create(ctx, v.Actor, creation)
	if err != nil {
		return nil, err
	}
	return api.Respond(v.RecordView(created), nil)
}

// listReminders returns the due notice reminders for the user's contracts, most urgent first, except those that were snoozed.
func (s routes) listReminders(ctx context.Context, in *api.ZoneParam) (*api.Body[ReminderList], error) {
	v, err := s.Services(ctx, "api.reminders")
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(*in)
	if err != nil {
		return nil, err
	}
	list := ReminderList{Reminders: []ReminderView{}}
	mine := map[string][]string{trait.FieldOwner: {v.Actor.Person.String()}, query.FacetPhase: {string(workflow.Open)}}
	for _, id := range v.Tables.For(contract.Contract).Matching(mine) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil {
			continue
		}
		view, due, err := dueReminder(v, state, today, zone)
		if err != nil {
			return nil, err
		}
		if due && state.Shown(contract.FieldReminded).AsText() != view.key() {
			list.Reminders = append(list.Reminders, view)
		}
	}
	slices.SortFunc(list.Reminders, func(a, b ReminderView) int {
		return cmp.Or(cmp.Compare(a.DaysLeft, b.DaysLeft), cmp.Compare(a.Contract.Title, b.Contract.Title))
	})
	return api.Respond(list, nil)
}

// dueReminder returns the reminder for a contract and whether it is due. Only active or approved contracts without notice or renewal
// get one.
func dueReminder(v *api.Services, state *record.State, today sla.Date, zone *time.Location) (ReminderView, bool, error) {
	status := state.Shown(trait.FieldStatus).AsText()
	if state.Archived || status != contract.Active && status != contract.Approved || len(state.Shown(contract.FieldNoticeGiven)) > 0 {
		return ReminderView{}, false, nil
	}
	view := ReminderView{Contract: *v.Ref(state.ID), TermsView: termsView(v, state, today, zone)}
	notice, err := sla.ParseDate(view.NoticeUntil)
	if err != nil {
		return view, false, nil // the contract is open-ended
	}
	step, due := contract.DueReminder(notice, today)
	if !due {
		return view, false, nil
	}
	view.Step = step
	next, err := linkedContract(v, state, link.RenewedBy)
	return view, next == nil, err
}

// key joins a reminder's notice deadline and the number of days ahead of it at which the reminder is due. A contract stores this key to
// mark that reminder as snoozed.
func (r *ReminderView) key() string { return fmt.Sprintf("%s %d", r.NoticeUntil, r.Step) }

// snoozeReminder records a contract's current reminder as seen, which hides it until the next reminder step. It changes nothing if no
// reminder is due.
func (s routes) snoozeReminder(ctx context.Context, in *termsInput) (*api.Body[api.RecordView], error) {
	v, state, err := s.loadContract(ctx, "api.noted", in.ID)
	if err != nil {
		return nil, err
	}
	today, zone, err := v.Today(in.ZoneParam)
	if err != nil {
		return nil, err
	}
	view, due, err := dueReminder(v, state, today, zone)
	if err != nil || !due {
		return api.Respond(v.RecordView(state), err)
	}
	noted := record.Mutation{Op: record.OpSet, Field: contract.FieldReminded, Value: record.Text(view.key())}
	state, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{noted}})
	if err != nil {
		return nil, err
	}
	return api.Respond(v.RecordView(state), nil)
}
