// Package service holds the rules and operations of incidents and requests: SLA clocks, merging, fulfilment and ratings.
// It also computes the area's views and documents.
package service

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/handover"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/metrics"
)

// Module returns what the ticket area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     slices.Concat(ticket.Kinds(), visit.Kinds(), handover.Kinds()),
		Workflows: handover.Workflows(),
		Rules: map[string]desk.KindRules{
			ticket.Incident: ticketRules(),
			ticket.Request:  ticketRules(),
			ticket.Category: {ImportedWithTickets: true, Permission: func(*record.Mutation) string { return policy.TicketEdit }},
			visit.Visit:     {Derived: visit.DerivedFields, IsBookkeeping: visit.IsStockIssue},
		},
		Fields: desk.FieldRules{
			SystemOnly: []string{trait.FieldBreaches, trait.FieldReminders, trait.FieldTerms, ticket.FieldNative},
			Personal:   []string{ticket.FieldRatings},
		},
		Guards: []desk.Guard{
			{Stage: desk.BeforeSave, Check: requireMergeTarget},
			{Stage: desk.WholeEdit, Check: guardConversion},
			{Stage: desk.Ownership, Check: guardRating},
			{
				Stage: desk.WholeEdit,
				Check: func(c *desk.GuardContext) (*record.Reason, error) { return refuseMerge(c.Desk, c.Reader, c.Mutations) },
			},
			{Stage: desk.Overrides, Check: guardManualDueTime},
			{Stage: desk.Overrides, Check: guardLoggedTime},
		},
		Effects: []desk.Effect{
			{Stage: desk.AfterApproval, Derive: recordFormerTerms},
			{Stage: desk.AfterApproval, Derive: carrySLALog},
			{Stage: desk.AfterImport, Derive: recordImportedBreaches},
		},
		Jobs:        []desk.Job{fulfilmentJob(), breachJob(), {MayHaveWork: mayReturnMessages, Propose: returnMessages}},
		Actions:     systemActions(),
		Facts:       map[string]func(*desk.FactContext, *metrics.Fact) error{ticket.Incident: ticketFact, ticket.Request: ticketFact},
		IsRedundant: isRedundant,
	}
}

// isRedundant reports whether somebody else has already merged, converted or split what an edit does.
func isRedundant(_ *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	for _, check := range []func(record.Reader, *record.Edit) (bool, error){isReverseMerge, isRepeatedConversion, isRepeatedSplit} {
		if repeats, err := check(r, e); repeats || err != nil {
			return repeats, err
		}
	}
	return false, nil
}

// ticketRules returns the rules that incidents and requests share: ticket permissions, merging, SLA due times, and no automatic closing
// of major incidents.
func ticketRules() desk.KindRules {
	return desk.KindRules{
		IsTicket: true, ImportedWithTickets: true, KeepOpenField: ticket.FieldMajor, Due: NextDue, DefaultRestriction: defaultRestriction,
		MergeField: ticket.FieldMergedInto, MergeObstacle: orderObstacle,
		Together: []string{trait.FieldAssignee, ticket.FieldVisitStart, ticket.FieldVisitEnd},
	}
}

// defaultRestriction returns the name of the team to which a ticket's request form, or else its category, restricts it.
func defaultRestriction(restrictions *config.Restrictions, value desk.FieldValues) string {
	return cmp.Or(restrictions.Forms[value(trait.FieldForm).AsText()], restrictions.OfCategory(value(ticket.FieldCategory).AsText()))
}
