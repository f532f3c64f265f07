package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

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
	"holdfast/backend/site"
)

// TermsView holds a contract's term and notice dates, formatted as 2026-12-31.
type TermsView struct {
	End         string               `json:"end" doc:"the last day of the term; empty if it is open-ended"`
	NoticeUntil string               `json:"noticeUntil" doc:"the last day on which notice can be given"`
	SendBy      string               `json:"sendBy" doc:"the last working day before the notice deadline"`
	DaysLeft    int                  `json:"daysLeft" doc:"days until the notice deadline; negative if it has passed"`
	Decision    string               `json:"decision" enum:"open,passed,decided" doc:"decided: notice was given, or a renewal is approved"`
	RenewsUntil string               `json:"goesOnUntil,omitempty" doc:"the end of the next term if no notice is given; absent if it does not renew automatically"`
	NoticeGiven string               `json:"noticeGiven,omitempty"`
	Yearly      int64                `json:"yearly" doc:"the annual cost in minor currency units"`
	Currency    string               `json:"currency"`
	Chain       []site.RecordSummary `json:"chain" doc:"the chain of renewals, oldest first, including this contract"`
	MayRenew    bool                 `json:"mayRenew" doc:"no other contract renews it yet"`
}

// ReminderView is a contract whose notice deadline is near.
type ReminderView struct {
	Contract site.Ref `json:"contract"`
	TermsView
	Step int `json:"step" doc:"the number of days before the notice deadline: 90, 30 or 7"`
}

// buildTermsView returns a contract's term, notice dates and annual cost as of today, including automatic renewals that are not stored yet.
// It leaves the renewal chain empty.
func buildTermsView(v *site.Services, state *record.State, today sla.Date, zone *time.Location) TermsView {
	books := financeconfig.BooksOf(v.Config.Published().Configuration())
	replaced := desk.HasApprovedRenewal(v.Desk, v.Desk.Views(), state)
	terms := contract.CurrentTerms(state.Shown, zone, replaced, today)
	notice := terms.NoticeDeadline()
	view := TermsView{
		End: site.FormatDate(terms.End), NoticeUntil: site.FormatDate(notice),
		NoticeGiven: site.FormatDate(sla.FieldDate(state, contract.FieldNoticeGiven, zone)),
		Yearly:      state.Shown(contract.FieldAnnualCost).AsInteger(), Chain: []site.RecordSummary{},
		Currency: v.AmountOf(state, contract.FieldAnnualCost).Currency,
	}
	if !notice.IsZero() {
		view.SendBy, view.DaysLeft = site.FormatDate(contract.SendBy(notice, books.WorkDays)), today.DaysUntil(notice)
	}
	switch {
	case replaced || view.NoticeGiven != "":
		view.Decision = "decided"
	case view.DaysLeft < 0:
		view.Decision = "passed"
	default:
		view.Decision = "open"
	}
	if contract.Renews(state.Shown, zone, replaced) {
		view.RenewsUntil = site.FormatDate(terms.Renewed().End)
	}
	return view
}

// renewalChain returns all contracts in a chain of renewals, oldest first, and whether this one is the last.
func renewalChain(r *site.ReadContext, state *record.State) (chain []site.RecordSummary, last bool) {
	seen := map[record.ID]bool{}
	follow := func(as string) []site.RecordSummary {
		var found []site.RecordSummary
		for at := state; at != nil; {
			seen[at.ID] = true
			next := linkedContract(r.Cache, at, as)
			if next == nil || seen[next.ID] {
				break
			}
			found = append(found, r.RecordSummary(next.ID))
			at = next
		}
		return found
	}
	before, after := follow(link.Renews), follow(link.RenewedBy)
	slices.Reverse(before)
	return slices.Concat(before, []site.RecordSummary{r.RecordSummary(state.ID)}, after), len(after) == 0
}

// linkedContract returns the first contract to which state has a link of the given type, or nil. It skips archived contracts and
// terminated renewals.
func linkedContract(records *desk.RecordCache, state *record.State, linkType string) *record.State {
	for _, id := range records.LinkedAs(linkType, state.ID) {
		other := records.Get(id)
		if other != nil && other.Kind == contract.Contract && !other.Archived && (linkType != link.RenewedBy || !isWithdrawn(other)) {
			return other
		}
	}
	return nil
}

// dueReminder returns the reminder for a contract and whether it is due. Only active or approved contracts without notice or renewal
// get one.
func dueReminder(r *site.ReadContext, state *record.State, today sla.Date, zone *time.Location) (ReminderView, bool) {
	status := state.Shown(trait.FieldStatus).AsText()
	if state.Archived || status != contract.Active && status != contract.Approved || len(state.Shown(contract.FieldNoticeGiven)) > 0 {
		return ReminderView{}, false
	}
	view := ReminderView{Contract: *r.Ref(state.ID), TermsView: buildTermsView(r.Services, state, today, zone)}
	notice, err := sla.ParseDate(view.NoticeUntil)
	if err != nil {
		return view, false // the contract is open-ended
	}
	step, due := contract.DueReminder(notice, today)
	if !due {
		return view, false
	}
	view.Step = step
	return view, linkedContract(r.Cache, state, link.RenewedBy) == nil
}

// Key joins a reminder's notice deadline and the number of days ahead of it at which the reminder is due. A contract stores this key to
// mark that reminder as snoozed.
func (r *ReminderView) Key() string { return fmt.Sprintf("%s %d", r.NoticeUntil, r.Step) }

// findOfKind fails with fault.Invalid and the message wrongKind unless the record is of the kind.
func findOfKind(ctx context.Context, r *site.ReadContext, kind, id string, wrongKind i18n.Text) (*record.State, error) {
	state, err := r.FindAny(ctx, id)
	if err == nil && state.Kind != kind {
		err = fault.New(fault.Invalid, "api.find", wrongKind)
	}
	return state, err
}

func findContract(ctx context.Context, r *site.ReadContext, id string) (*record.State, error) {
	return findOfKind(ctx, r, contract.Contract, id, i18n.T("contract.notAContract", "This record is not a contract."))
}

// GetTerms returns a contract's term, its notice dates and its chain of renewals.
func GetTerms(ctx context.Context, r *site.ReadContext, id string, in site.ZoneParam) (none TermsView, err error) {
	state, err := findContract(ctx, r, id)
	if err != nil {
		return none, err
	}
	today, zone, err := r.Today(in)
	if err != nil {
		return none, err
	}
	view := buildTermsView(r.Services, state, today, zone)
	view.Chain, view.MayRenew = renewalChain(r, state)
	return view, nil
}

// SnoozeReminder records a contract's current reminder as seen, which hides it until the next reminder step. It changes nothing if no
// reminder is due.
func SnoozeReminder(ctx context.Context, r *site.ReadContext, id string, in site.ZoneParam) (none site.RecordView, err error) {
	state, err := findContract(ctx, r, id)
	if err != nil {
		return none, err
	}
	today, zone, err := r.Today(in)
	if err != nil {
		return none, err
	}
	view, due := dueReminder(r, state, today, zone)
	if err := r.Cache.Err(); err != nil || !due {
		return r.RecordView(state), err
	}
	noted := record.Mutation{Op: record.OpSet, Field: contract.FieldReminded, Value: record.Text(view.Key())}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{noted}}))
}

// ReminderList lists the user's reminders, most urgent first.
type ReminderList struct {
	Reminders []ReminderView `json:"reminders"`
}

// ListReminders returns the due notice reminders for the user's contracts, most urgent first, except those that were snoozed. Those of
// a closed site that reach no owner go to everybody who has them.
func ListReminders(_ context.Context, r *site.ReadContext, in *site.ZoneParam) (none ReminderList, err error) {
	today, zone, err := r.Today(*in)
	if err != nil {
		return none, err
	}
	list := ReminderList{Reminders: []ReminderView{}}
	mine := map[string][]string{trait.FieldOwner: {r.Actor.Person.String()}, query.FacetPhase: {string(workflow.Open)}}
	ids := r.Tables.For(contract.Contract).Matching(mine)
	for _, code := range r.Cache.ClosedSiteCodes() {
		left := map[string][]string{query.FacetSite: {code}, query.FacetPhase: {string(workflow.Open)}}
		for _, state := range r.Cache.Find(contract.Contract, left) {
			if r.Cache.IsStranded(state) && !slices.Contains(ids, state.ID) {
				ids = append(ids, state.ID)
			}
		}
	}
	for _, id := range ids {
		state := r.Cache.Get(id)
		if state == nil {
			continue
		}
		view, due := dueReminder(r, state, today, zone)
		if due && state.Shown(contract.FieldReminded).AsText() != view.Key() {
			list.Reminders = append(list.Reminders, view)
		}
	}
	slices.SortFunc(list.Reminders, func(a, b ReminderView) int {
		return cmp.Or(cmp.Compare(a.DaysLeft, b.DaysLeft), r.CompareNames(a.Contract.Title, b.Contract.Title))
	})
	return list, nil
}
