// Package trait holds the groups of fields that kinds of records are composed of. A rule asks whether a kind has a trait, never which kind it is, so a new kind
// has the rules of its traits from its first day.
package trait

import (
	"slices"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/automation"
)

// The traits.
const (
	Numbered    record.Trait = "numbered"    // has a number that people say
	Titled      record.Trait = "titled"      // has a title and a description
	Staged      record.Trait = "staged"      // follows a life cycle, and notes when it entered which phase
	Prioritised record.Trait = "prioritised" // has a priority that follows from impact and urgency
	Staffed     record.Trait = "staffed"     // is worked on by a person of a team, and watched by others
	Owned       record.Trait = "owned"       // has somebody who answers for it
	Discussed   record.Trait = "discussed"   // holds replies, notes, work and files, and is watched
	Dated       record.Trait = "dated"       // begins, ends, or is due
	Tagged      record.Trait = "tagged"      // has tags
	Linked      record.Trait = "linked"      // is linked with other records
	Related     record.Trait = "related"     // hangs together with others: runs on them, needs them, is connected with them
	Promised    record.Trait = "promised"    // is under service levels, whose broken promises are noted
	Movable     record.Trait = "movable"     // can go to another site
	Brought     record.Trait = "brought"     // may have come from another tool, whose number still finds it
	Operating   record.Trait = "operating"   // tells the nodes what to do or whom to believe, and so is for those who publish configuration
	Reviewed    record.Trait = "reviewed"    // has a day on which its owner is to look at it
	Clerical    record.Trait = "clerical"    // is the program's own bookkeeping: people neither make it nor search for it
	Approved    record.Trait = "approved"    // is decided on by the votes of several people, where its configuration asks for that
)

// Names of the fields that traits bring.
const (
	FieldNumber         = record.FieldNumber
	FieldTitle          = "title"
	FieldDescription    = "description"
	FieldStatus         = "status"
	FieldHoldReason     = "hold_reason"
	FieldHeldUntil      = "held_until" // when the record is taken up again by itself
	FieldCancelReason   = "cancel_reason"
	FieldPhases         = "phases" // which phase of its life cycle the record entered when, for the clocks
	FieldReopenCount    = "reopen_count"
	FieldResolvedAt     = "resolved_at"
	FieldClosedAt       = "closed_at"
	FieldImpact         = "impact"
	FieldUrgency        = "urgency"
	FieldPriority       = "priority"
	FieldPriorityReason = "priority_reason" // why the priority is another one than impact and urgency give; empty: it is theirs
	FieldAssignee       = "assignee"
	FieldTeam           = "team"
	FieldWatchers       = "watchers"
	FieldReviewOn       = "review_on"
	FieldOwner          = "owner"
	FieldReplies        = "replies"
	FieldNotes          = "notes"
	FieldMentioned      = "mentioned" // who is to look at what was said, until they have
	FieldWork           = "work"
	FieldStart          = "start"
	FieldEnd            = "end"
	FieldDueOn          = "due_on"
	FieldTags           = "tags"
	FieldSource         = "source"
	FieldSourceNumber   = "source_number" // of the record in the tool that it was imported from
	FieldForm           = "form"          // the form that was filled in, whose approvers are asked
	FieldAnswers        = "answers"       // what was filled in, by question
	FieldApprovals      = "approvals"     // the rounds in which people were asked; the leader's alone
	FieldVotes          = "votes"
	FieldDeciders       = "deciders" // whose vote is still waited for, and who may give it for them
)

// Names in the map of an entry.
const (
	ItemText    = "text"
	ItemQuoted  = "quoted"  // how many bytes at the end of the text are the signature and history of a mail
	ItemOutside = "outside" // a flag: whoever said it does not work on tickets, so it answers nobody
	ItemMailed  = "mailed"  // a flag: it came by mail, to all outside whom its author meant
	ItemCalled  = "called"  // the person on call whom it wakes
	ItemMinutes = "minutes"
)

func brings(trait record.Trait) []record.Definition {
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
	case Staged:
		return []record.Definition{
			{Name: FieldStatus, Label: "Status", Rule: record.RuleState, Type: record.TypeChoice, Facet: true},
			{Name: FieldHoldReason, Label: "Reason for the hold", Rule: register, Type: record.TypeText},
			{Name: FieldHeldUntil, Label: "Held until", Rule: register, Type: record.TypeInstant},
			{Name: FieldCancelReason, Label: "Reason for cancelling", Rule: register, Type: record.TypeText},
			{Name: FieldPhases, Label: "Phases", Rule: list, Type: record.TypeEntry},
			{Name: FieldReopenCount, Label: "Times reopened", Rule: record.RuleCounter, Type: record.TypeInteger},
			{Name: automation.Field, Label: "Done by rules", Rule: list, Type: record.TypeEntry},
			{Name: FieldResolvedAt, Label: "Resolved at", Rule: register, Type: record.TypeInstant},
			{Name: FieldClosedAt, Label: "Closed at", Rule: register, Type: record.TypeInstant},
		}
	case Prioritised:
		return []record.Definition{
			{Name: FieldImpact, Label: "Impact", Rule: register, Type: record.TypeChoice},
			{Name: FieldUrgency, Label: "Urgency", Rule: register, Type: record.TypeChoice},
			{Name: FieldPriority, Label: "Priority", Rule: register, Type: record.TypeChoice, Facet: true},
			{Name: FieldPriorityReason, Label: "Reason for the priority", Rule: register, Type: record.TypeText},
		}
	case Staffed:
		return []record.Definition{
			{Name: FieldAssignee, Label: "Assignee", Rule: register, Type: record.TypeRef, Target: "person", Claimable: true, Facet: true},
			{Name: FieldTeam, Label: "Team", Rule: register, Type: record.TypeRef, Target: "team", Facet: true},
			watchers(),
		}
	case Owned:
		return []record.Definition{{Name: FieldOwner, Label: "Owner", Rule: register, Type: record.TypeRef, Target: "person", Facet: true}}
	case Reviewed:
		return []record.Definition{
			{Name: FieldReviewOn, Label: "Review on", Rule: record.RuleRegister, Type: record.TypeInstant, Day: true},
		}
	case Discussed:
		return []record.Definition{
			{Name: FieldReplies, Label: "Replies", Rule: list, Type: record.TypeEntry, Searchable: true},
			{Name: FieldNotes, Label: "Notes", Rule: list, Type: record.TypeEntry, Searchable: true},
			{Name: FieldWork, Label: "Work log", Rule: list, Type: record.TypeEntry},
			attachment.Definition(),
			watchers(),
			{Name: FieldMentioned, Label: "Mentioned", Rule: record.RuleSet, Type: record.TypeRef, Target: "person", Filter: true},
		}
	case Dated:
		return []record.Definition{
			{Name: FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
			{Name: FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant},
			{Name: FieldDueOn, Label: "Due on", Rule: register, Type: record.TypeInstant},
		}
	case Tagged:
		return []record.Definition{{Name: FieldTags, Label: "Tags", Rule: set, Type: record.TypeText, Facet: true, Searchable: true}}
	case Linked:
		return []record.Definition{Links()}
	case Brought:
		return []record.Definition{
			{Name: FieldSource, Label: "Source's own facts", Rule: register, Type: record.TypeEntry},
			{Name: FieldSourceNumber, Label: "Number in the former tool", Rule: register, Type: record.TypeText, Searchable: true},
		}
	case Approved:
		return []record.Definition{
			{Name: FieldForm, Label: "Form", Rule: register, Type: record.TypeText, Judged: true},
			{Name: FieldAnswers, Label: "Answers", Rule: register, Type: record.TypeEntry, Judged: true},
			{Name: FieldApprovals, Label: "Approval rounds", Rule: list, Type: record.TypeEntry},
			{Name: FieldVotes, Label: "Votes", Rule: list, Type: record.TypeEntry},
			{Name: FieldDeciders, Label: "To be approved by", Rule: set, Type: record.TypeRef, Target: "person", Filter: true},
		}
	default:
		return nil // the area that the trait comes from says what it brings
	}
}

// watchers are those who follow the work on a record, or what is said of it.
func watchers() record.Definition {
	return record.Definition{Name: FieldWatchers, Label: "Watchers", Rule: record.RuleSet, Type: record.TypeRef, Target: "person", Filter: true}
}

// Links gives the field of the trait Linked.
func Links() record.Definition {
	return record.Definition{Name: record.FieldLinks, Label: "Links", Rule: record.RuleSet, Type: record.TypeLink, Filter: true}
}

// Compose gives a kind with the fields of its traits, in their order, followed by its own. One of its own takes the place of a trait's field of that name.
func Compose(kind record.Kind, traits ...record.Trait) record.Kind {
	own := kind.Fields
	kind.Traits = append(slices.Clip(kind.Traits), traits...)
	kind.Fields = nil
	placed := map[string]bool{}
	for _, trait := range traits {
		for _, field := range brings(trait) {
			if placed[field.Name] {
				continue // another trait has brought it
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

// Extend gives a kind with further traits, whose fields stand behind those that it has: where people know its records by fields of its own.
func Extend(kind record.Kind, traits ...record.Trait) record.Kind {
	extended := Compose(record.Kind{}, traits...)
	kind.Traits = append(slices.Clip(kind.Traits), traits...)
	kind.Fields = append(slices.Clip(kind.Fields), extended.Fields...)
	return kind
}

// Judging gives a kind with further fields marked as what people approve or refuse with a record of it.
func Judging(kind record.Kind, names ...string) record.Kind {
	kind.Fields = slices.Clone(kind.Fields)
	for i := range kind.Fields {
		kind.Fields[i].Judged = kind.Fields[i].Judged || slices.Contains(names, kind.Fields[i].Name)
	}
	return kind
}
