// Package ticket defines incidents and requests: their fields, and the rules that need nothing but the record.
package ticket

import (
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// The names of the kinds.
const (
	Incident = "incident"
	Request  = "request"
	// Category is a category that a site uses beside those of the configuration, as an import brings them along.
	Category = "category"
)

// Names of the fields that rules, lists and imports refer to, beside those of its traits.
const (
	FieldCategory    = "category"
	FieldSubcategory = "subcategory"
	FieldChannel     = "channel"
	FieldLocation    = "location"
	FieldMajor       = "major"        // of an incident: it hits so many that it is led and reviewed apart
	FieldPaperNumber = "paper_number" // of an incident that was first written on paper
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	return []record.Kind{
		composed(record.Kind{Name: Incident, Label: "Incident", Prefix: "INC", Fields: []record.Definition{major(), paperNumber()}}),
		trait.Judging(
			trait.Extend(composed(record.Kind{Name: Request, Label: "Request", Prefix: "REQ"}), trait.Approved),
			trait.FieldTitle, trait.FieldDescription, trait.FieldService, trait.FieldCaller, attachment.Field,
		),
		{Name: Category, Label: "Category", Title: trait.FieldTitle, Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Name", Rule: record.RuleRegister, Type: record.TypeText, Required: true, Searchable: true},
			{Name: "parent", Label: "Part of", Rule: record.RuleRegister, Type: record.TypeRef, Target: Category},
		}},
	}
}

// Is reports whether records of the kind are tickets.
func Is(kind string) bool { return kind == Incident || kind == Request }

func major() record.Definition {
	return record.Definition{Name: FieldMajor, Label: "Major incident", Rule: record.RuleRegister, Type: record.TypeFlag}
}

func paperNumber() record.Definition {
	return record.Definition{Name: FieldPaperNumber, Label: "Number on paper", Rule: record.RuleUnique, Type: record.TypeText, Searchable: true}
}

// composed gives a kind of ticket: what tickets have by their traits, and what they have of their own.
func composed(kind record.Kind) record.Kind {
	kind.Title = trait.FieldTitle
	kind.Fields = slices.Concat([]record.Definition{
		{Name: FieldCategory, Label: "Category", Rule: record.RuleRegister, Type: record.TypeChoice, Facet: true, Open: true},
		{Name: FieldSubcategory, Label: "Subcategory", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldChannel, Label: "Channel", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: trait.FieldCaller, Label: "Caller", Rule: record.RuleRegister, Type: record.TypeRef, Target: "person", Filter: true},
		{Name: trait.FieldCallerName, Label: "Caller's name as written", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{Name: trait.FieldService, Label: "Service", Rule: record.RuleRegister, Type: record.TypeRef, Target: "service", Facet: true},
		{Name: FieldLocation, Label: "Location", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{Name: trait.FieldResolutionCode, Label: "Resolution code", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: trait.FieldResolutionText, Label: "Resolution", Rule: record.RuleRegister, Type: record.TypeMarkdown, Searchable: true},
		{Name: trait.FieldRejectReason, Label: "Reason for rejecting", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldDueSet, Label: "Due time set by hand", Rule: record.RuleRegister, Type: record.TypeInstant},
		{Name: FieldDueReason, Label: "Reason for the due time", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldAgreedLevel, Label: "Agreed service level", Rule: record.RuleRegister, Type: record.TypeChoice},
		{Name: FieldBreaches, Label: "Broken promises", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: FieldReminders, Label: "Steps of the clocks", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: FieldRatings, Label: "Answers to the survey", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: FieldTerms, Label: "Former terms", Rule: record.RuleList, Type: record.TypeEntry},
		{Name: FieldMergedInto, Label: "Merged into", Rule: record.RuleRegister, Type: record.TypeRef, Filter: true},
	}, sitemove.MovingFields(), kind.Fields)
	return trait.Compose(
		kind,
		trait.Numbered,
		trait.Titled,
		trait.Staged,
		trait.Prioritised,
		trait.Staffed,
		trait.Tagged,
		trait.Discussed,
		trait.Brought,
		trait.Linked,
		trait.Promised,
		trait.Movable,
	)
}
