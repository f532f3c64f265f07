// Package trait defines the groups of fields that record kinds are composed of. A rule asks whether a kind has a trait, never which
// kind it is, so a new kind gets the rules of its traits automatically.
package trait

import (
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
)

// The traits. Their values are stored and must not change.
const (
	Numbered        record.Trait = "numbered"    // has a human-readable number
	Titled          record.Trait = "titled"      // has a title and a description
	HasWorkflow     record.Trait = "staged"      // follows a workflow and logs when it entered each phase
	Prioritised     record.Trait = "prioritised" // has a priority derived from impact and urgency
	Assignable      record.Trait = "staffed"     // has an assignee, a team and watchers
	Owned           record.Trait = "owned"       // has an accountable owner
	HasComments     record.Trait = "discussed"   // has replies, notes, a work log, attachments and watchers
	Dated           record.Trait = "dated"       // has a start, an end and a due date
	Tagged          record.Trait = "tagged"      // has tags
	Linked          record.Trait = "linked"      // can be linked to other records
	HasDependencies record.Trait = "related"     // takes part in dependencies: runs on, depends on or is connected to others
	HasSLA          record.Trait = "promised"    // has SLA targets, whose breaches are logged
	Movable         record.Trait = "movable"     // can be moved to another site
	Imported        record.Trait = "brought"     // may have been imported from another tool, and is still found by its number there
	// controls what sync nodes do or whom they trust, so editing it needs the permission to publish configuration
	Privileged    record.Trait = "operating"
	HasReviewDate record.Trait = "reviewed" // has a date on which its owner must review it
	Internal      record.Trait = "clerical" // is the program's own bookkeeping, which people neither create nor search for
	// may be restricted to a team as a whole, because nothing that outsiders do depends on its records
	Confidential record.Trait = "confidential"
	HasApprovals record.Trait = "approved" // is approved by the votes of several people, if its configuration asks for that
	// is evidence once it is closed: it stays as it is until somebody reopens it, with a permission and a reason
	Finishable record.Trait = "finishable"
)

// Names of the fields that traits add.
const (
	FieldNumber         = record.FieldNumber
	FieldTitle          = "title"
	FieldDescription    = "description"
	FieldStatus         = "status"
	FieldHoldReason     = "hold_reason"
	FieldHeldUntil      = "held_until" // when the hold ends automatically
	FieldCancelReason   = "cancel_reason"
	FieldPhases         = "phases" // when the record entered each workflow phase, for the SLA clocks
	FieldReopenCount    = "reopen_count"
	FieldResolvedAt     = "resolved_at"
	FieldClosedAt       = "closed_at"
	FieldImpact         = "impact"
	FieldUrgency        = "urgency"
	FieldPriority       = "priority"
	FieldPriorityReason = "priority_reason" // why the derived priority was overridden; empty if it was not
	FieldAssignee       = "assignee"
	FieldTeam           = "team"
	FieldWatchers       = "watchers"
	FieldReviewOn       = "review_on"
	FieldOwner          = "owner"
	FieldReplies        = "replies"
	FieldNotes          = "notes"
	FieldMentioned      = "mentioned" // people who were mentioned in a comment and have not looked at it yet
	FieldWork           = "work"
	FieldStart          = "start"
	FieldEnd            = "end"
	FieldDueOn          = "due_on"
	FieldTags           = "tags"
	FieldSource         = "source"
	FieldSourceNumber   = "source_number" // the record's number in the tool that it was imported from
	FieldForm           = "form"          // the form that was filled in, which determines the approvers
	FieldAnswers        = "answers"       // the form's answers, by question
	FieldApprovals      = "approvals"     // the approval rounds; only the leader writes them
	FieldVotes          = "votes"
	FieldDeciders       = "deciders" // the approvers who have not voted yet, and their deputies
	FieldReopenReason   = "reopen_reason"
	FieldFinalResults   = "final_results" // see package finishing
)

// Keys in the value of a list entry.
const (
	ItemText     = "text"
	ItemQuoted   = "quoted"   // how many bytes at the end of the text are an e-mail's signature and quoted history
	ItemExternal = "outside"  // flag: the author is not an agent, so the comment does not count as a response
	ItemMailed   = "mailed"   // flag: it came by e-mail, so it has already reached its external recipients
	ItemPaged    = "called"   // the on-call person whom it pages
	ItemHeader   = "header"   // how many bytes at the end of the quoted part list its recipients and subject instead
	ItemOutgoing = "outgoing" // flag: it is mailed to the recipients in its header
	ItemSide     = "side"     // on a note, the side conversation that it belongs to
	ItemMinutes  = "minutes"

	ItemUnverified = "unverified" // flag: it came by an e-mail that anybody could have sent, so it adds no recipients
)

// fieldsOf returns the definitions of the fields that a trait adds to a kind, or nil if this package defines none for it.
func fieldsOf(trait record.Trait) []record.Definition {
	register, set, list := record.RuleRegister, record.RuleSet, record.RuleList
	switch trait {
	case Numbered:
		return []record.Definition{
			{Name: FieldNumber, Label: "Number", Rule: record.RuleNumber, Type: record.TypeText, Searchable: true},
			{Name: record.FieldFormerNumbers, Label: "Former numbers", Rule: set, Type: record.TypeText, Searchable: true},
		}
	case Titled:
		return []record.Definition{
			{Name: FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldDescription, Label: "Description", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
		}
	case HasWorkflow:
		return []record.Definition{
			{Name: FieldStatus, Label: "Status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
			{Name: FieldHoldReason, Label: "Hold reason", Rule: register, Type: record.TypeText},
			{Name: FieldHeldUntil, Label: "On hold until", Rule: register, Type: record.TypeInstant},
			{Name: FieldCancelReason, Label: "Cancellation reason", Rule: register, Type: record.TypeText},
			{Name: FieldPhases, Label: "Phases", Rule: list, Type: record.TypeEntry},
			{Name: FieldReopenCount, Label: "Reopen count", Rule: record.RuleCounter, Type: record.TypeInteger},
			{Name: automation.Field, Label: "Automation log", Rule: list, Type: record.TypeEntry},
			{Name: FieldResolvedAt, Label: "Resolved at", Rule: register, Type: record.TypeInstant},
			{Name: FieldClosedAt, Label: "Closed at", Rule: register, Type: record.TypeInstant},
		}
	case Prioritised:
		return []record.Definition{
			{Name: FieldImpact, Label: "Impact", Rule: register, Type: record.TypeChoice},
			{Name: FieldUrgency, Label: "Urgency", Rule: register, Type: record.TypeChoice},
			{Name: FieldPriority, Label: "Priority", Rule: register, Type: record.TypeChoice, Facet: true},
			{Name: FieldPriorityReason, Label: "Priority override reason", Rule: register, Type: record.TypeText},
		}
	case Assignable:
		return []record.Definition{
			{Name: FieldAssignee, Label: "Assignee", Rule: register, Type: record.TypeRef, Target: "person", Claimable: true, Facet: true},
			{Name: FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			watchersField(),
		}
	case Owned:
		return []record.Definition{{Name: FieldOwner, Label: "Owner", Rule: register, Type: record.TypeRef, Target: "person", Facet: true}}
	case HasReviewDate:
		return []record.Definition{
			{Name: FieldReviewOn, Label: "Review date", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true},
		}
	case HasComments:
		return []record.Definition{
			{Name: FieldReplies, Label: "Replies", Rule: list, Type: record.TypeEntry, Searchable: true},
			{Name: FieldNotes, Label: "Notes", Rule: list, Type: record.TypeEntry, Searchable: true},
			{Name: FieldWork, Label: "Work log", Rule: list, Type: record.TypeEntry},
			attachment.Definition(),
			watchersField(),
			{Name: FieldMentioned, Label: "Mentioned", Rule: record.RuleSet, Type: record.TypeRef, Target: "person", Filter: true},
		}
	case Dated:
		return []record.Definition{
			{Name: FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
			{Name: FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant, Start: FieldStart, IsPlanned: true},
			{Name: FieldDueOn, Label: "Due date", Rule: register, Type: record.TypeInstant},
		}
	case Tagged:
		return []record.Definition{{Name: FieldTags, Label: "Tags", Rule: set, Type: record.TypeText, Facet: true, Searchable: true}}
	case Linked:
		return []record.Definition{Links()}
	case Imported:
		return []record.Definition{
			{Name: FieldSource, Label: "Imported data", Rule: register, Type: record.TypeEntry},
			{Name: FieldSourceNumber, Label: "Legacy number", Rule: register, Type: record.TypeText, Searchable: true},
		}
	case HasApprovals:
		return []record.Definition{
			{Name: FieldForm, Label: "Form", Rule: register, Type: record.TypeText, Judged: true},
			{Name: FieldAnswers, Label: "Form answers", Rule: register, Type: record.TypeEntry, Judged: true},
			{Name: FieldApprovals, Label: "Approval rounds", Rule: list, Type: record.TypeEntry},
			{Name: FieldVotes, Label: "Votes", Rule: list, Type: record.TypeEntry},
			{Name: FieldDeciders, Label: "Pending approvers", Rule: set, Type: record.TypeRef, Target: "person", Filter: true},
		}
	case Finishable:
		return []record.Definition{
			{Name: FieldReopenReason, Label: "Reason for reopening", Rule: register, Type: record.TypeText, Appended: true},
			{Name: FieldFinalResults, Label: "Final results", Rule: list, Type: record.TypeEntry, Hidden: true},
		}
	default:
		return nil // the area that defines the trait adds its fields
	}
}

// watchersField defines the people who follow a record's progress and comments.
func watchersField() record.Definition {
	return record.Definition{
		Name: FieldWatchers, Label: "Watchers", Rule: record.RuleSet, Type: record.TypeRef, Target: "person", Filter: true,
	}
}

// Links returns the definition of the set field that holds a record's links to other records.
func Links() record.Definition {
	return record.Definition{Name: record.FieldLinks, Label: "Links", Rule: record.RuleSet, Type: record.TypeLink, Filter: true}
}

// Compose returns the kind with the fields of the traits, in their order, followed by its own. One of its own fields replaces a trait's
// field of the same name.
func Compose(kind record.Kind, traits ...record.Trait) record.Kind {
	own := kind.Fields
	kind.Traits = append(slices.Clip(kind.Traits), traits...)
	kind.Fields = nil
	placed := map[string]bool{}
	for _, trait := range traits {
		for _, field := range fieldsOf(trait) {
			if placed[field.Name] {
				continue // another trait has added it
			}
			if at := slices.IndexFunc(own, func(o record.Definition) bool { return o.Name == field.Name }); at >= 0 {
				field = own[at]
			}
			placed[field.Name] = true
			kind.Fields = append(kind.Fields, field)
		}
	}
	for _, field := range own {
		if !placed[field.Name] {
			kind.Fields = append(kind.Fields, field)
		}
	}
	return kind
}

// Extend is like Compose, but puts the traits' fields after the kind's own, for kinds whose own fields matter most to people. Unlike in
// Compose, an own field does not replace a trait's field of the same name.
func Extend(kind record.Kind, traits ...record.Trait) record.Kind {
	extended := Compose(record.Kind{}, traits...)
	kind.Traits = append(slices.Clip(kind.Traits), traits...)
	kind.Fields = append(slices.Clip(kind.Fields), extended.Fields...)
	return kind
}

// WithApprovedFields returns the kind with the named fields marked as part of what approvers approve or reject.
func WithApprovedFields(kind record.Kind, names ...string) record.Kind {
	kind.Fields = slices.Clone(kind.Fields)
	for i := range kind.Fields {
		kind.Fields[i].Judged = kind.Fields[i].Judged || slices.Contains(names, kind.Fields[i].Name)
	}
	return kind
}
