package api

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// MergedTicket is a ticket that stands in another one, with whoever waits for its outcome.
type MergedTicket struct {
	LinkedView
	Caller   string   `json:"caller,omitempty"`
	Watchers []string `json:"watchers,omitempty" doc:"by their names"`
}

// merging shows a ticket with those that are the same matter: the one that it stands in, or those that stand in it, with what was said on them.
func (v *Services) merging(state *record.State, view *TicketView) error {
	if into := v.Desk.MergedInto(state); into != (record.ID{}) {
		linked := v.LinkedView(into)
		view.MergedInto = &linked
	}
	merged, err := v.Desk.Merged(state)
	for _, other := range merged {
		view.Merged = append(view.Merged, v.mergedTicket(other))
	}
	view.Conversation = append(view.Conversation, v.MergedConversation(merged)...)
	slices.SortStableFunc(view.Conversation, CompareEntryTimes)
	return err
}

// MergedConversation gives the conversations of merged tickets, each entry with the ticket that it stands on.
func (v *Services) MergedConversation(merged []*record.State) (said []ConversationEntry) {
	for _, other := range merged {
		on := v.ref(other.ID)
		for _, entry := range v.conversation(other) {
			entry.On = on
			said = append(said, entry)
		}
	}
	return said
}

func (v *Services) mergedTicket(state *record.State) MergedTicket {
	view := MergedTicket{LinkedView: v.LinkedView(state.ID), Caller: v.callerOf(state)}
	for _, watcher := range state.Fields[trait.FieldWatchers].Elements {
		view.Watchers = append(view.Watchers, v.ref(watcher.Value.AsRef()).Title)
	}
	return view
}

// callerOf names whoever a ticket is for: a person, or a name as it was written.
func (v *Services) callerOf(state *record.State) string {
	if caller := v.ref(state.Shown(trait.FieldCaller).AsRef()); caller != nil {
		return caller.Title
	}
	return state.Shown(trait.FieldCallerName).AsText()
}
