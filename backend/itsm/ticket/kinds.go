// Package ticket defines incidents and requests: their fields, and the rules that need nothing but the record (merging, SLA breaches,
// survey ratings).
//
// It is the root of the ticket area. Sub-package visit models field service visits, handover models shift handover notes, and
// tickettest generates tickets for benchmarks. Operations are in service, routes in httpapi, and module registers the area.
package ticket

import (
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// Record kinds.
const (
	Incident = "incident"
	Request  = "request"
	// Category is a site's own ticket category, in addition to the configured ones. Imports create them.
	Category = "category"
)

// Field names, in addition to those of the traits.
const (
	FieldCategory    = "category"
	FieldSubcategory = "subcategory"
	FieldChannel     = "channel"
	FieldLocation    = "location"
	FieldMajor       = "major"        // marks a major incident, which has its own coordination and review
	FieldPaperNumber = "paper_number" // the number of an incident that was first logged on paper
	FieldVisitStart  = "visit_start"  // when the assignee's next field visit is planned to begin
	FieldVisitEnd    = "visit_end"
)

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	return []record.Kind{
		withTicketFields(record.Kind{
			Name: Incident, Label: "Incident", Prefix: "INC", Fields: []record.Definition{majorField(), paperNumberField()},
		}),
		trait.WithApprovedFields(
			trait.Extend(withTicketFields(record.Kind{Name: Request, Label: "Request", Prefix: "REQ"}), trait.HasApprovals),
			trait.FieldTitle, trait.FieldDescription, trait.FieldService, trait.FieldCaller, attachment.Field,
		),
		{Name: Category, Label: "Category", Title: trait.FieldTitle, Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: "parent", Label: "Part of", Rule: record.RuleRegister, Type: record.TypeRef, Target: Category},
		}},
	}
}

// IsTicket reports whether a kind is an incident or a request.
func IsTicket(kind string) bool { return kind == Incident || kind == Request }

// SlotFields returns the fields in which a kind of job stores the start and end of its planned visit.
func SlotFields(kind string) (start, end string) {
	if IsTicket(kind) {
		return FieldVisitStart, FieldVisitEnd
	}
	return trait.FieldStart, trait.FieldEnd
}

// FieldNative marks a ticket that a full export restored or a move brought, and that was created in Holdfast, not in another tool.
const FieldNative = "native"

// IsNative reports whether a ticket was created in Holdfast, so that its responses are known. An imported ticket has an earlier creation
// time, or else a source.
func IsNative(state *record.State) bool {
	return state.Created.On == 0 && len(state.Shown(trait.FieldSource)) == 0 || state.Shown(FieldNative).AsFlag()
}

// majorField returns the definition of the flag that marks a major incident.
func majorField() record.Definition {
	return record.Definition{Name: FieldMajor, Label: "Major incident", Rule: record.RuleRegister, Type: record.TypeFlag}
}

// paperNumberField returns the definition of the unique field that holds the form number of an incident first logged on paper.
func paperNumberField() record.Definition {
	return record.Definition{
		Name: FieldPaperNumber, Label: "Paper form number", Rule: record.RuleUnique, Type: record.TypeText, Searchable: true,
	}
}

// withTicketFields adds the fields and traits that incidents and requests share to a kind.
func withTicketFields(kind record.Kind) record.Kind {
	kind.Title = trait.FieldTitle
	kind.Fields = slices.Concat([]record.Definition{
		{Name: FieldCategory, Label: "Category", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Open: true},
		{Name: FieldSubcategory, Label: "Subcategory", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldChannel, Label: "Channel", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: trait.FieldCaller, Label: "Requester", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Filter: true},
		{
			Name: trait.FieldCallerName, Label: "Requester name (as entered)", Rule: record.RuleRegister, Type: record.TypeText,
			Searchable: true,
		},
		{Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: "service", Facet: true},
		{Name: FieldLocation, Label: "Location", Rule: record.RuleRegister, Type: record.TypeText, Target: "location", Searchable: true},
		{Name: trait.FieldResolutionCode, Label: "Resolution code", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: trait.FieldResolutionText, Label: "Resolution", Rule: record.RuleRegister, Type: record.TypeMarkdown, Searchable: true},
		{Name: trait.FieldRejectReason, Label: "Rejection reason", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldDueOverride, Label: "Due date override", Rule: record.RuleRegister, Type: record.TypeInstant},
		{Name: FieldDueReason, Label: "Due date override reason", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldAgreedLevel, Label: "SLA policy override", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: trait.FieldBreaches, Label: "SLA breaches", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: trait.FieldReminders, Label: "SLA escalations", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: FieldRatings, Label: "Satisfaction ratings", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: trait.FieldTerms, Label: "Previous SLA terms", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: trait.FieldAlertLog, Label: "Alert log", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: trait.FieldAssignmentLog, Label: "Assignment reason", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: FieldMergedInto, Label: "Merged into", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
		{Name: FieldVisitStart, Label: "Visit start", Rule: record.RuleRegister, Type: record.TypeInstant},
		{
			Name: FieldVisitEnd, Label: "Visit end", Rule: record.RuleRegister, Type: record.TypeInstant, Start: FieldVisitStart,
			IsPlanned: true,
		},
		{Name: FieldNative, Label: "Created in Holdfast", Rule: record.RuleRegister, Type: record.TypeFlag, Hidden: true},
		trait.IntendedWork(),
		{Name: trait.FieldSplitFrom, Label: "Split from a message", Rule: record.RuleRegister, Type: record.TypeRef, Hidden: true},
	}, sitemove.Fields(), conversion.Fields(), kind.Fields)
	kind.RestrictedWith = []string{FieldMergedInto}
	return trait.Compose(
		kind,
		trait.Numbered,
		trait.Titled,
		trait.HasWorkflow,
		trait.Prioritised,
		trait.Assignable,
		trait.Tagged,
		trait.HasComments,
		trait.Imported,
		trait.Linked,
		trait.HasSLA,
		trait.Movable,
	)
}
