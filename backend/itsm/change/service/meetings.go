package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/link"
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

// agendaLines returns the changes on a CAB meeting's agenda with their sections: those that meeting.AgendaSection selects among the
// linked ones and those awaiting approval, scheduled or in review.
func agendaLines(r *site.ReadContext, cab *record.State) (lines []finishing.Line) {
	linked := map[record.ID]bool{}
	for _, id := range r.Tables.For(change.Change).Matching(map[string][]string{
		trait.FieldStatus: {change.Authorize, change.Scheduled, change.Review},
	}) {
		linked[id] = false
	}
	for _, id := range r.Cache.LinkedAs("", cab.ID) {
		linked[id] = true
	}
	for id, pinned := range linked {
		if state := r.Cache.Get(id); state != nil && state.Kind == change.Change {
			if part := meeting.AgendaSection(cab, meeting.TopicOf(state), pinned); part != "" {
				lines = append(lines, finishing.Line{Record: id, Group: part})
			}
		}
	}
	return lines
}

// discussedChanges is the result of a meeting: the changes that were added to it or have minutes.
func discussedChanges(_ context.Context, r *site.ReadContext, cab *record.State) (lines []finishing.Line, _ error) {
	for _, state := range r.Cache.Linked(change.Change, cab) {
		lines = append(lines, finishing.Line{Record: state.ID, Group: meeting.Discussed})
	}
	return lines, nil
}

// agendaItems returns the changes on a CAB meeting's agenda, earliest start first. A meeting that is over shows them as they were then.
func agendaItems(ctx context.Context, r *site.ReadContext, cab *record.State) []AgendaItem {
	lines, isFinal := r.FinalResult(ctx, cab)
	if !isFinal {
		lines = agendaLines(r, cab)
	}
	items := []AgendaItem{}
	for _, line := range lines {
		state, summary := r.Cache.Get(line.Record), r.RecordSummary(line.Record)
		if isFinal {
			state = r.AsItStood(line)
			summary = r.PastSummary(state)
		}
		item := AgendaItem{
			Part: line.Group, Change: summary, ChangeSummary: *changeSummary(r, state), ReviewBy: reviewDeadline(r.Services, state),
			Approval: r.ApprovalView(state), SpeakFor: []site.Ref{}, Minutes: meeting.Minutes(cab, state.ID),
		}
		if isFinal {
			item.Clashes = 0
		} else if line.Group == meeting.ToDecide {
			item.SpeakFor = r.Refs(approvals.RepresentedApprovers(r.Desk, state, cab.ID, r.Actor.Person))
		}
		items = append(items, item)
	}
	slices.SortFunc(items, func(a, b AgendaItem) int {
		return cmp.Or(site.CompareDeadlines(a.Start, b.Start), cmp.Compare(a.Change.ID, b.Change.ID))
	})
	return items
}

// Agenda is the agenda of a meeting of the change advisory board (CAB).
type Agenda struct {
	Items     []AgendaItem `json:"items" doc:"earliest start first"`
	Present   []site.Ref   `json:"present" doc:"the attendees, whose votes the chair may record"`
	InSession bool         `json:"inSession"`
	Chairing  bool         `json:"chairing" doc:"you are its chair"`
	Attending bool         `json:"attending" doc:"you are an attendee"`
}

// GetAgenda returns a CAB meeting's agenda and attendees, and the user's role in it.
func GetAgenda(ctx context.Context, r *site.ReadContext, cab *record.State) (Agenda, error) {
	chair := cab.Shown(meeting.FieldChair).AsRef()
	present := meeting.Attendees(cab, chair)
	agenda := Agenda{
		Present: r.Refs(present), InSession: cab.Shown(trait.FieldStatus).AsText() == meeting.InSession,
		Chairing: chair == r.Actor.Person, Attending: slices.Contains(present, r.Actor.Person),
	}
	agenda.Items = agendaItems(ctx, r, cab)
	return agenda, r.Cache.Err()
}

// AddMinute links a change to a CAB meeting and appends a minute about it to the meeting's notes.
func AddMinute(ctx context.Context, r *site.ReadContext, cab *record.State, changeID, text string) (none site.RecordView, err error) {
	about, err := r.Find(ctx, change.Change, changeID)
	if err != nil {
		return none, err
	}
	if !desk.KeepsRestriction(about, cab) {
		return none, fault.New(fault.Invalid, "api.addMinute", i18n.T(
			"change.minuteRestricted",
			"This change is restricted, but the minutes are not. Write a note on the change, or restrict the meeting to the same team.",
		))
	}
	if _, err := r.Desk.Link(ctx, r.Actor, cab.ID, link.RelatesTo, about.ID); err != nil {
		return none, err
	}
	minute := meeting.Minute(about.ID, r.NumberOf(about), text)
	return r.Edit(ctx, cab.ID, "note", record.Mutation{Op: record.OpAppend, Field: trait.FieldNotes, Value: minute})
}

// Attend records that the user joins a CAB meeting, which lets its current chair record their votes, or leaves it.
func Attend(ctx context.Context, r *site.ReadContext, cab *record.State, present bool) (site.RecordView, error) {
	chair, action := record.ID{}, "leave_meeting"
	if present {
		chair, action = cab.Shown(meeting.FieldChair).AsRef(), "attend"
	}
	return r.Edit(ctx, cab.ID, action, record.Mutation{
		Op: record.OpAppend, Field: meeting.FieldAttendance, Value: meeting.AttendanceEntry(chair),
	})
}
