package service

import (
	"cmp"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// MergedTicket is a ticket that was merged into another, with its requester and watchers.
type MergedTicket struct {
	site.RecordSummary
	Caller   string   `json:"caller,omitempty"`
	Watchers []string `json:"watchers,omitempty" doc:"the watchers' names"`
}

// AddMergeInfo adds to view the ticket into which this one was merged, or the tickets merged into it and their conversations.
func AddMergeInfo(v *site.Services, state *record.State, view *TicketView) error {
	if into := v.Desk.MergedInto(state); into != (record.ID{}) {
		linked := v.RecordSummary(into)
		if view.Converted = conversion.IsFormer(state); view.Converted {
			current := lineage.Current(v.Desk.Views(), v.Desk.Records().Get(into), lineage.Conversion)
			linked = v.RecordSummary(cmp.Or(current, &record.State{ID: into}).ID)
		}
		view.MergedInto = &linked
	}
	merged, err := v.Desk.MergedFrom(state)
	for _, other := range merged {
		if !conversion.IsFormer(other) {
			view.Merged = append(view.Merged, mergedTicket(v, other))
		}
	}
	for i, former := range lineage.Former(v.Desk.Views(), state) {
		if i == 0 {
			view.OriginalFiles = site.DescriptionFiles(former)
		}
		view.ConvertedFrom = append(view.ConvertedFrom, v.RecordSummary(former.ID))
	}
	view.Conversation = append(view.Conversation, v.MergedConversation(merged)...)
	slices.SortStableFunc(view.Conversation, site.CompareEntryTimes)
	return err
}

// mergedTicket returns the summary of a merged ticket with the names of its requester and watchers.
func mergedTicket(v *site.Services, state *record.State) MergedTicket {
	view := MergedTicket{RecordSummary: v.RecordSummary(state.ID), Caller: site.RequesterName(v, state)}
	for _, watcher := range state.Fields[trait.FieldWatchers].Elements {
		view.Watchers = append(view.Watchers, v.Ref(watcher.Value.AsRef()).Title)
	}
	return view
}
