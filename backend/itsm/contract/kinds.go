// Package contract defines supplier contracts: their term, notice deadline, automatic renewal and annual cost. It does no I/O.
//
// It is the root of the contract area. Sub-package licence models software licences and their compliance, and supplier models
// suppliers. Operations are in service, routes in httpapi, and module registers the area.
package contract

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/sla"
)

// Contract is the record kind.
const Contract = "contract"

// Field names, in addition to those of the traits.
const (
	FieldSupplier       = "supplier"
	FieldReference      = "reference" // the supplier's contract number
	FieldCategory       = "category"
	FieldStart          = trait.FieldStart
	FieldEnd            = trait.FieldEnd // the last day of the term
	FieldNotice         = "notice"
	FieldNoticeUnit     = "notice_unit"
	FieldRenewal        = "renewal"
	FieldRenewalMonths  = "renewal_months"
	FieldNoticeDeadline = "notice_until" // derived from the end and the notice period
	FieldNoticeGiven    = "notice_given_on"
	FieldCurrency       = record.FieldCurrency
	FieldPrice          = "price"
	FieldPeriod         = "price_period"
	FieldAnnualCost     = "yearly_cost" // derived from the price and its period
	FieldReminded       = "reminded"    // the reminder that the owner has acknowledged; see ReminderDays
)

// States of a contract.
const (
	Draft      = "draft"
	Review     = "under_review"
	Rejected   = "rejected"
	Approved   = "approved"
	Active     = "active"
	Expired    = "expired"
	Terminated = "terminated"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Contract, Label: "Contract", Prefix: "CTR", Title: trait.FieldTitle, Like: "ticket",
		LinkedAs: map[string]string{"asset": link.Covers, "service": link.Covers, "licence": link.Covers},
		Fields: append([]record.Definition{
			{Name: FieldSupplier, Label: "Supplier", Rule: register, Type: record.TypeRef, Target: "supplier", Facet: true, Judged: true},
			{Name: FieldCategory, Label: "Category", Rule: register, Type: record.TypeText, Facet: true},
			{Name: FieldReference, Label: "Supplier reference", Rule: register, Type: record.TypeText, Searchable: true},
			{Name: FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant, Day: true, Judged: true},
			{Name: FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant, Day: true, Judged: true, Start: FieldStart},
			{Name: FieldNotice, Label: "Notice period", Rule: register, Type: record.TypeInteger, Judged: true, Max: maxPeriod},
			{
				Name: FieldNoticeUnit, Label: "Notice period unit", Rule: register, Type: record.TypeChoice, Judged: true,
				Choices: []record.Choice{
					{Key: string(Months), Label: "Months"}, {Key: string(Weeks), Label: "Weeks"}, {Key: string(Days), Label: "Days"},
				},
			},
			{
				Name: FieldRenewal, Label: "Renewal", Rule: register, Type: record.TypeChoice, Facet: true, Judged: true,
				Choices: []record.Choice{
					{Key: string(Ends), Label: "No renewal"},
					{Key: string(ByMonths), Label: "Renews automatically"},
					{Key: string(ToMonth), Label: "Rolling, to month end"},
					{Key: string(ToQuarter), Label: "Rolling, to quarter end"},
					{Key: string(ToHalfYear), Label: "Rolling, to half-year end"},
					{Key: string(ToYear), Label: "Rolling, to year end"},
				},
			},
			{
				Name: FieldRenewalMonths, Label: "Renewal term (months)", Rule: register, Type: record.TypeInteger, Judged: true,
				Min: 1, Max: maxPeriod, RequiredWhen: &record.Condition{Field: FieldRenewal, Values: []string{string(ByMonths)}},
			},
			{Name: FieldNoticeDeadline, Label: "Notice deadline", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldNoticeGiven, Label: "Notice given on", Rule: register, Type: record.TypeInstant, Day: true},
			{Name: FieldCurrency, Label: "Currency", Rule: register, Type: record.TypeText, Judged: true, Filter: true, Denominates: true},
			{Name: FieldPrice, Label: "Price", Rule: register, Type: record.TypeMoney, Judged: true},
			{Name: FieldPeriod, Label: "Billing period", Rule: register, Type: record.TypeChoice, Judged: true, Choices: []record.Choice{
				{Key: string(PerMonth), Label: "Per month"}, {Key: string(PerQuarter), Label: "Per quarter"},
				{Key: string(PerHalfYear), Label: "Per half-year"}, {Key: string(PerYear), Label: "Per year"},
				{Key: string(Once), Label: "For the whole term"},
			}},
			{Name: FieldAnnualCost, Label: "Annual cost", Rule: register, Type: record.TypeMoney},
			{Name: trait.FieldRejectReason, Label: "Rejection reason", Rule: register, Type: record.TypeText},
			{Name: FieldReminded, Label: "Reminder acknowledged", Rule: register, Type: record.TypeText},
			trait.IntendedWork(),
		}, trait.EffectiveDated(trait.FieldPriceFrom, trait.FieldServicesFrom)...),
	}, trait.Numbered, trait.Titled, trait.HasWorkflow, trait.Owned, trait.Tagged, trait.HasComments, trait.HasApprovals, trait.Imported,
		trait.Confidential, trait.Linked)}
}

// Workflows returns the workflow of a contract. It becomes active and expires automatically on its dates.
func Workflows() []workflow.Definition {
	approvers := []string{"service-manager", "administrator"}
	return []workflow.Definition{{
		Kind: Contract,
		States: []workflow.State{
			{Key: Draft, Label: "Draft", Phase: workflow.Open, Initial: true, Required: []string{trait.FieldTitle}},
			{Key: Review, Label: "Under review", Phase: workflow.Open, Required: []string{FieldSupplier, trait.FieldOwner}},
			{Key: Rejected, Label: "Rejected", Phase: workflow.Paused, Required: []string{trait.FieldRejectReason}},
			{Key: Approved, Label: "Approved", Phase: workflow.Open},
			{Key: Active, Label: "Active", Phase: workflow.Open, Required: []string{FieldStart}},
			{Key: Expired, Label: "Expired", Phase: workflow.Closed},
			{Key: Terminated, Label: "Terminated", Phase: workflow.Closed, Required: []string{trait.FieldCancelReason}},
		},
		Transitions: []workflow.Transition{
			{From: Draft, To: Review, Label: "Submit for review"},
			{From: Draft, To: Terminated, Label: "Cancel contract"},
			{From: Review, To: Approved, Label: "Approve", Roles: approvers},
			{From: Review, To: Rejected, Label: "Reject", Roles: approvers},
			{From: Review, To: Draft, Label: "Return to draft"},
			{From: Rejected, To: Draft, Label: "Reopen"},
			{From: Rejected, To: Terminated, Label: "Cancel contract"},
			{From: Approved, To: Active, Label: "Activate", TakenOn: FieldStart},
			{From: Approved, To: Terminated, Label: "Cancel contract"},
			{From: Active, To: Expired, Label: "Mark as expired", TakenAfter: FieldEnd},
			{From: Active, To: Terminated, Label: "Terminate"},
			{From: Expired, To: Active, Label: "Reactivate"},
		},
	}}
}

// maxPeriod limits an entered period, in any unit. No contract runs longer, and the limit keeps date computations finite.
const maxPeriod = 1200

// TermsOf reads the terms of a contract, interpreting its dates in zone.
func TermsOf(value func(field string) record.Value, zone *time.Location) Terms {
	period := func(field string) int { return int(min(max(value(field).AsInteger(), 0), maxPeriod)) }
	return Terms{
		End: dateFromValue(value(FieldEnd), zone), Notice: period(FieldNotice), Unit: Unit(value(FieldNoticeUnit).AsText()),
		Renewal: Renewal(value(FieldRenewal).AsText()), Months: period(FieldRenewalMonths),
	}
}

// dateFromValue decodes a stored date in zone. An empty value yields the zero date.
func dateFromValue(value record.Value, zone *time.Location) sla.Date {
	if len(value) == 0 {
		return sla.Date{}
	}
	return sla.DateFromStored(value.AsInstant().Time(), zone)
}

// dateValue encodes a date in zone for storage. The zero date yields an empty value.
func dateValue(day sla.Date, zone *time.Location) record.Value {
	if day.IsZero() {
		return nil
	}
	return record.Instant(clock.At(day.Stored(zone)))
}

// DerivedFields computes the notice deadline, the annual cost and, for a contract without an end that renews by calendar period, the
// end of its first term.
func DerivedFields(value func(field string) record.Value, zone *time.Location) map[string]record.Value {
	terms := TermsOf(value, zone)
	start := dateFromValue(value(FieldStart), zone)
	derived := map[string]record.Value{}
	if terms.End.IsZero() {
		if terms.End = FirstTermEnd(start, terms.Renewal); !terms.End.IsZero() {
			derived[FieldEnd] = dateValue(terms.End, zone)
		}
	}
	derived[FieldNoticeDeadline] = dateValue(terms.NoticeDeadline(), zone)
	derived[FieldAnnualCost] = nil
	if price := value(FieldPrice); len(price) > 0 {
		if yearly := AnnualCost(price.AsInteger(), Period(value(FieldPeriod).AsText()), start, terms.End); yearly != 0 {
			derived[FieldAnnualCost] = record.Integer(money.Round(yearly, money.Unit(value(FieldCurrency).AsText())))
		}
	}
	return derived
}

// Renews reports whether a contract continues after its term, provided that it is active by then: it has a renewal term and no notice,
// and it is not replaced by an approved successor.
func Renews(value func(field string) record.Value, zone *time.Location, replaced bool) bool {
	return !replaced && len(value(FieldNoticeGiven)) == 0 && TermsOf(value, zone).RenewsAutomatically()
}

func isRenewing(value func(field string) record.Value, zone *time.Location, replaced bool) bool {
	return value(trait.FieldStatus).AsText() == Active && Renews(value, zone, replaced)
}

// CurrentTerms returns a contract's terms after the automatic renewals that are due by today, whether or not they are stored yet.
func CurrentTerms(value func(field string) record.Value, zone *time.Location, replaced bool, today sla.Date) Terms {
	if isRenewing(value, zone, replaced) {
		return TermsOf(value, zone).AsOf(today)
	}
	return TermsOf(value, zone)
}

// AutoRenewal returns when an active contract renews automatically, which is the midnight after its notice deadline, and the end date that
// results from all renewals due by now, keyed by its field. The time is zero if the contract is not active, has notice or no renewal term,
// or if replaced is true, which means that a successor exists.
func AutoRenewal(
	value func(field string) record.Value, zone *time.Location, replaced bool, now time.Time,
) (at time.Time, updates map[string]record.Value) {
	terms := TermsOf(value, zone)
	if !isRenewing(value, zone, replaced) {
		return time.Time{}, nil
	}
	next := terms.AsOf(sla.DateOf(now.In(zone)))
	return terms.NoticeDeadline().Add(1).Midnight(zone), map[string]record.Value{FieldEnd: dateValue(next.End, zone)}
}
