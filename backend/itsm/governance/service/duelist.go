package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// DueList lists the user's upcoming and overdue governance work.
type DueList struct {
	Due []DueRecord `json:"due" doc:"the earliest first"`
}

// DueRecord is a record that needs an action by a date.
type DueRecord struct {
	Record site.RecordSummary `json:"record"`
	What   i18n.Text          `json:"what" doc:"the required action, as text"`
	On     time.Time          `json:"on,omitzero"`
}

// daysAhead is how many days before its date a review is shown.
const daysAhead = 14

// ListDue returns the user's records whose review is overdue or due within daysAhead days, together with their other open governance work,
// such as policies to read and controls to test, earliest first.
func ListDue(_ context.Context, r *site.ReadContext) (DueList, error) {
	list, zone := DueList{Due: []DueRecord{}}, r.Zone()
	for _, kind := range r.Kinds.Having(trait.HasReviewDate) {
		for _, state := range r.Cache.Referring(kind, trait.FieldOwner, r.Actor.Person) {
			on := governance.DayOf(state, trait.FieldReviewOn, zone)
			if !on.IsZero() && on.Before(r.AsOf.AddDate(0, 0, daysAhead)) && r.Desk.PhaseOf(state) != string(workflow.Closed) {
				list.Due = append(list.Due, DueRecord{r.RecordSummary(state.ID), i18n.T("governance.reviewDue", "Review due"), on})
			}
		}
	}
	list.Due = append(list.Due, governanceDue(r)...)
	slices.SortStableFunc(list.Due, func(a, b DueRecord) int { return a.On.Compare(b.On) })
	return list, nil
}

// governanceDue returns the user's open governance work: policies to read, access reviews to answer, controls to test, findings to fix,
// data breaches to report, and privacy requests and tasks.
func governanceDue(r *site.ReadContext) (due []DueRecord) {
	me, soon, zone := r.Actor.Person, r.AsOf.AddDate(0, 0, daysAhead), r.Zone()
	add := func(condition bool, state *record.State, what i18n.Text, on time.Time) {
		if condition && r.Desk.PhaseOf(state) != string(workflow.Closed) {
			due = append(due, DueRecord{r.RecordSummary(state.ID), what, on})
		}
	}
	for _, state := range r.Cache.Find(governance.KindPolicy, nil) {
		add(
			governance.CurrentPolicyVersion(state).ID != (record.ID{}) &&
				slices.Contains(PendingReaders(r.Cache, state), me),
			state, i18n.T("governance.readingDue", "To be read"), time.Time{},
		)
	}
	for _, state := range r.Cache.Find(governance.KindCampaign, map[string][]string{trait.FieldStatus: {governance.UnderWay}}) {
		add(
			awaitsMyAnswer(r, state), state, i18n.T("governance.responseDue", "Response required"),
			governance.DayOf(state, trait.FieldDueOn, zone),
		)
	}
	for _, state := range r.Cache.Referring(governance.KindControl, trait.FieldOwner, me) {
		test := lastTest(r, state, site.Localizer{Location: zone})
		add(test.Light == governance.Amber || test.Light == governance.Red, state, i18n.T("governance.testDue", "Test due"), test.Until)
	}
	for _, state := range r.Cache.Referring(governance.KindFinding, trait.FieldOwner, me) {
		add(
			state.Time(trait.FieldDueOn).Before(soon), state, i18n.T("governance.remediationDue", "Remediation due"),
			governance.DayOf(state, trait.FieldDueOn, zone),
		)
	}
	for _, state := range r.Cache.Referring(governance.KindBreach, trait.FieldOwner, me) {
		add(true, state, i18n.T("governance.notificationDue", "Notification due"), state.Time(governance.FieldReportBy))
	}
	// Only the members of its team can read a privacy task.
	for _, state := range append(r.Cache.Find(governance.KindPrivacyTask, nil),
		r.Cache.Referring(governance.KindPrivacyRequest, trait.FieldOwner, me)...) {
		add(true, state, i18n.T("governance.responseDue", "Response required"), time.Time{})
	}
	return due
}
