// Package notification says whom a record has something to tell, and how they want to hear it. Mail and window go by the same notices.
package notification

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/itsm/ticket"
)

// Occasions of those who work on a record.
const (
	Assigned = "assigned"
	Reply    = "reply"
	Mention  = "mention"
	Approval = "approval"
	Clock    = "clock"
	Shifts   = "shifts"   // of a rota have changed
	CallOut  = "call_out" // nobody can switch it off, and it knows no quiet hours
)

// Occasions of a ticket's caller.
const (
	Receipt  = "receipt"
	Answer   = "answer"
	Resolved = "resolved"
	Survey   = "survey"
	Rejected = "rejected"
)

// Notice is one thing that one person is to hear of.
type Notice struct {
	record.Origin
	Person   record.ID
	Occasion string
	Text     string      // Markdown
	Mailed   bool        // it came by mail, so those outside have it
	Outside  bool        // its author is not an agent
	Audience []record.ID // of a reply on a merge target: the tickets whose people may read it; none: all
	// Source is the record on which it happened, and Item the reply, note or reminder there.
	Source, Item record.ID
}

// Key tells a notice from the others of its record and person.
func (n *Notice) Key() string { return n.Occasion + " " + n.Edit.String() + " " + n.Item.String() }

// answersInNote reports whether somebody who is not an agent answered in an internal thread. The occasion is a mention, so that an
// answer to the notification stays internal too.
func (n *Notice) answersInNote() bool { return n.Occasion == Mention && n.Outside }

// Category returns the occasion under which a person sees the notice and can switch it off.
func (n *Notice) Category() string {
	if n.answersInNote() {
		return Reply
	}
	return n.Occasion
}

// Template returns the name of the text for the notice's mail.
func (n *Notice) Template() string {
	if n.answersInNote() {
		return answerInNote
	}
	return n.Occasion
}

// OccasionIn gives the occasion of a key.
func OccasionIn(key string) string {
	occasion, _, _ := strings.Cut(key, " ")
	return occasion
}

// ForCaller reports whether an occasion is part of the conversation with a caller, which is never held back or summed up.
func ForCaller(occasion string) bool {
	return slices.Contains([]string{Receipt, Answer, Resolved, Rejected, Survey}, occasion)
}

type notices []Notice

// tell leaves out whoever did it, and names nobody twice.
func (all *notices) tell(n Notice, people ...record.ID) {
	for i, person := range people {
		if n.Person = person; person != (record.ID{}) && (person != n.Author || n.Occasion == Receipt) && !slices.Contains(people[:i], person) {
			*all = append(*all, n)
		}
	}
}

// On gives the notices that hold for a record as it is, oldest first. What was taken back, removed, answered or handed on has none any more.
func On(state *record.State, phase string) []Notice {
	if state == nil || state.Archived {
		return nil
	}
	var all notices
	if ticket.Is(state.Kind) {
		all.ofCaller(state, phase)
	}
	all.ofConversation(state)
	all.ofSchedule(state)
	assignee := state.Ref(trait.FieldAssignee)
	if phase == string(workflow.Open) {
		all.tell(Notice{Origin: state.Origin(trait.FieldAssignee), Occasion: Assigned}, assignee)
		warned := map[string]bool{}
		for _, step := range state.Fields[ticket.FieldReminders].Items {
			if reminder, _ := ticket.ReminderIn(step.Value); !warned[reminder.Metric] { // once for each clock
				warned[reminder.Metric] = true
				all.tell(Notice{Origin: step.Origin, Occasion: Clock, Item: step.ID}, assignee)
			}
		}
	}
	if rounds := state.Fields[trait.FieldApprovals].Items; len(rounds) > 0 {
		all.tell(Notice{Origin: rounds[len(rounds)-1].Origin, Occasion: Approval, Text: state.Text(trait.FieldDescription)}, state.Refs(trait.FieldDeciders)...)
	}
	slices.SortStableFunc(all, func(a, b Notice) int { return cmp.Compare(a.At, b.At) })
	return all.from(state)
}

func (all notices) from(source *record.State) []Notice {
	for i := range all {
		all[i].Source = source.ID
	}
	return all
}

func (all *notices) ofCaller(state *record.State, phase string) {
	caller := state.Ref(trait.FieldCaller)
	if state.Created.Author != (record.ID{}) {
		all.tell(Notice{Origin: state.Created, Occasion: Receipt}, caller)
	}
	all.ofOutcome(state, phase, caller)
	if phase == string(workflow.Closed) && state.Text(trait.FieldResolutionText) != "" && len(state.Fields[ticket.FieldRatings].Items) == 0 {
		all.tell(Notice{Origin: state.Origin(trait.FieldStatus), Occasion: Survey}, caller)
	}
}

func (all *notices) ofOutcome(state *record.State, phase string, caller record.ID) {
	if text := state.Text(trait.FieldResolutionText); text != "" && (phase == string(workflow.Resolved) || phase == string(workflow.Closed)) {
		all.tell(Notice{Origin: state.Origin(trait.FieldResolvedAt), Occasion: Resolved, Text: text}, caller)
	}
	if why := state.Text(trait.FieldRejectReason); why != "" {
		all.tell(Notice{Origin: state.Origin(trait.FieldStatus), Occasion: Rejected, Text: markdown.Escape(why)}, caller)
	}
}

func ofEntry(state *record.State, item record.Item, occasion string) Notice {
	text, _ := trait.Said(item.Value)
	named := item.Value.AsNamed()
	return Notice{
		Origin: item.Origin, Occasion: occasion, Text: text, Item: item.ID, Audience: ticket.AudienceOf(state.ID, item),
		Mailed: named[trait.ItemMailed].AsFlag(), Outside: named[trait.ItemOutside].AsFlag(),
	}
}

// ofSchedule tells those whose on-call shifts an edit has changed, as of the instant at which it was recorded.
func (all *notices) ofSchedule(state *record.State) {
	for _, version := range rota.Versions(state) {
		zone := version.First.Location()
		n := Notice{Origin: version.Item.Origin, Occasion: Shifts, Item: version.Item.ID}
		n.At, n.Text = clock.At(version.Made), version.From.In(zone).Format("2006-01-02 15:04")+" ("+zone.String()+")"
		all.tell(n, version.Affected...)
	}
}

func (all *notices) ofConversation(state *record.State) {
	caller := state.Ref(trait.FieldCaller)
	for _, field := range []string{trait.FieldReplies, trait.FieldNotes} {
		items := state.Fields[field].Items
		unsaid := trait.TakenBack(items)
		for _, item := range items {
			if _, doesNotCount := unsaid[item.ID]; doesNotCount {
				continue
			}
			switch called := item.Value.AsNamed()[trait.ItemCalled].AsRef(); {
			case called != (record.ID{}):
				if state.Ref(trait.FieldAssignee) == (record.ID{}) {
					call := ofEntry(state, item, CallOut)
					call.Text = "P" + state.Text(trait.FieldPriority) + " · " + cmp.Or(state.Text(trait.FieldDescription), state.Text(trait.FieldTitle))
					all.tell(call, called)
				}
			case field == trait.FieldNotes:
				all.tell(ofEntry(state, item, Mention), mentionedBy(state, item.Edit)...)
			default:
				others := slices.Concat(state.Refs(trait.FieldWatchers), mentionedBy(state, item.Edit), []record.ID{state.Ref(trait.FieldAssignee)})
				all.tell(ofEntry(state, item, Answer), caller)
				all.tell(ofEntry(state, item, Reply), slices.DeleteFunc(others, func(id record.ID) bool { return id == caller })...)
			}
		}
	}
}

func mentionedBy(state *record.State, edit record.EditID) (people []record.ID) {
	for _, one := range state.Fields[trait.FieldMentioned].Elements {
		if slices.Contains(one.Adds, edit) {
			people = append(people, one.Value.AsRef())
		}
	}
	return people
}
