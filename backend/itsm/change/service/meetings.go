package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
	"holdfast/backend/site"
)

// AgendaItem is a change on an agenda.
type AgendaItem struct {
	Part   string             `json:"part" enum:"decide,review,preapproved,discussed"`
	Change site.RecordSummary `json:"change"`
	site.ChangeSummary
	ReviewBy *time.Time         `json:"reviewBy,omitempty" doc:"the review deadline of an emergency change"`
	Approval *site.ApprovalView `json:"approval,omitempty"`
	SpeakFor []site.Ref         `json:"speakFor" doc:"the approvers for whom your vote also counts"`
	Minutes  []string           `json:"minutes" doc:"the minutes on this change in this meeting"`
}

// AgendaItems returns the changes on a CAB meeting's agenda, earliest start first: those that meeting.AgendaSection selects among the
// linked ones and those awaiting approval, scheduled or in review.
func AgendaItems(v *site.Services, cab *record.State) ([]AgendaItem, error) {
	links, err := v.Desk.Links(cab)
	if err != nil {
		return nil, err
	}
	linked := map[record.ID]bool{}
	for _, id := range v.Tables.For(change.Change).Matching(map[string][]string{
		trait.FieldStatus: {change.Authorize, change.Scheduled, change.Review},
	}) {
		linked[id] = false
	}
	for _, edge := range links {
		linked[edge.To] = true
	}
	r := v.NewReadContext()
	items := []AgendaItem{}
	for id, pinned := range linked {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Kind != change.Change {
			continue
		}
		part := meeting.AgendaSection(cab, meeting.TopicOf(state), pinned)
		if part == "" {
			continue
		}
		item := AgendaItem{
			Part: part, Change: v.RecordSummary(id), ChangeSummary: *changeSummary(r, state),
			ReviewBy: ReviewDeadline(v, state), Approval: v.ApprovalView(state), SpeakFor: []site.Ref{}, Minutes: meeting.Minutes(cab, id),
		}
		if part == meeting.ToDecide {
			item.SpeakFor = v.Refs(v.Desk.Approvals().RepresentedApprovers(state, cab.ID, v.Actor.Person))
		}
		items = append(items, item)
	}
	slices.SortFunc(items, func(a, b AgendaItem) int {
		return cmp.Or(site.CompareDeadlines(a.Start, b.Start), cmp.Compare(a.Change.ID, b.Change.ID))
	})
	return items, nil
}
