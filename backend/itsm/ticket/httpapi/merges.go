package httpapi

import (
	"slices"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// MergedTicket is a ticket that stands in another one, with whoever waits for its outcome.
type MergedTicket struct {
	api.LinkedView
	Caller   string   `json:"caller,omitempty"`
	Watchers []string `json:"watchers,omitempty" doc:"by their names"`
}

// merging shows a ticket with those that are the same matter: the one that it stands in, or those that stand in it, with what was said on them.
func merging(v *api.Services, state *record.State, view *TicketView) error {
	if into := v.Desk.MergedInto(state); into != (record.ID{}) {
		linked := v.LinkedView(into)
		view.MergedInto = &linked
	}
	merged, err := ticketservice.MergedFrom(v.Desk, state)
	for _, other := range merged {
		view.Merged = append(view.Merged, mergedTicket(v, other))
	}
	view.Conversation = append(view.Conversation, v.MergedConversation(merged)...)
	slices.SortStableFunc(view.Conversation, api.CompareEntryTimes)
	return err
}

func mergedTicket(v *api.Services, state *record.State) MergedTicket {
	view := MergedTicket{LinkedView: v.LinkedView(state.ID), Caller: callerOf(v, state)}
	for _, watcher := range state.Fields[trait.FieldWatchers].Elements {
		view.Watchers = append(view.Watchers, v.Ref(watcher.Value.AsRef()).Title)
	}
	return view
}

// callerOf names whoever a ticket is for: a person, or a name as it was written.
func callerOf(v *api.Services, state *record.State) string {
	if caller := v.Ref(state.Shown(trait.FieldCaller).AsRef()); caller != nil {
		return caller.Title
	}
	return state.Shown(trait.FieldCallerName).AsText()
}
