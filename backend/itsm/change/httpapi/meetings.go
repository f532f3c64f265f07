package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
)

// Agenda is the agenda of a meeting of the change advisory board (CAB).
type Agenda struct {
	Items     []AgendaItem `json:"items" doc:"earliest start first"`
	Present   []api.Ref    `json:"present" doc:"the attendees, whose votes the chair may record"`
	InSession bool         `json:"inSession"`
	Chairing  bool         `json:"chairing" doc:"you are its chair"`
	Attending bool         `json:"attending" doc:"you are an attendee"`
}

// AgendaItem is a change on an agenda.
type AgendaItem struct {
	Part   string            `json:"part" enum:"decide,review,preapproved,discussed"`
	Change api.RecordSummary `json:"change"`
	api.ChangeSummary
	ReviewBy *time.Time        `json:"reviewBy,omitempty" doc:"the review deadline of an emergency change"`
	Approval *api.ApprovalView `json:"approval,omitempty"`
	SpeakFor []api.Ref         `json:"speakFor" doc:"the approvers for whom your vote also counts"`
	Minutes  []string          `json:"minutes" doc:"the minutes on this change in this meeting"`
}

type minuteInput struct {
	api.ByID
	Body struct {
		Change string `json:"change" format:"uuid"`
		Text   string `json:"text" minLength:"1"`
	}
}

type attendInput struct {
	api.ByID
	Body struct {
		Present bool `json:"present"`
	}
}

// registerMeetings adds the routes that return a CAB meeting's agenda, and record its minutes and attendance.
func (s routes) registerMeetings(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/meetings/{id}/agenda", "get-agenda", "Get the agenda of a CAB meeting", s.getAgenda,
	)
	api.Handle(
		router, http.MethodPost, "/meetings/{id}/minutes", "add-minute", "Add to the minutes on a change in a CAB meeting", s.addMinute,
	)
	api.Handle(
		router, http.MethodPost, "/meetings/{id}/attendance", "attend",
		"Join a CAB meeting, so that the chair can record your votes, or leave it",
		s.attend,
	)
}

// loadMeeting loads a record and fails with fault.NotFound unless it is a CAB meeting.
func (s routes) loadMeeting(ctx context.Context, op, id string) (*api.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != meeting.Meeting {
		err = fault.New(fault.NotFound, op, i18n.T("change.notAMeeting", "This record is not a CAB meeting."))
	}
	return v, state, err
}

// getAgenda returns a CAB meeting's agenda and attendees, and the user's role in it.
func (s routes) getAgenda(ctx context.Context, in *api.ByID) (*api.Body[Agenda], error) {
	v, cab, err := s.loadMeeting(ctx, "api.agenda", in.ID)
	if err != nil {
		return nil, err
	}
	chair := cab.Shown(meeting.FieldChair).AsRef()
	present := meeting.Attendees(cab, chair)
	agenda := Agenda{
		Present: v.Refs(present), InSession: cab.Shown(trait.FieldStatus).AsText() == meeting.InSession,
		Chairing: chair == v.Actor.Person, Attending: slices.Contains(present, v.Actor.Person),
	}
	agenda.Items, err = agendaItems(v, cab)
	return api.Respond(agenda, err)
}

// agendaItems returns the changes on a CAB meeting's agenda, earliest start first: those that meeting.AgendaSection selects among the
// linked ones and those awaiting approval, scheduled or in review.
func agendaItems(v *api.Services, cab *record.State) ([]AgendaItem, error) {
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
			ReviewBy: reviewDeadline(v, state), Approval: v.ApprovalView(state), SpeakFor: []api.Ref{}, Minutes: meeting.Minutes(cab, id),
		}
		if part == meeting.ToDecide {
			item.SpeakFor = v.Refs(v.Desk.Approvals().RepresentedApprovers(state, cab.ID, v.Actor.Person))
		}
		items = append(items, item)
	}
	slices.SortFunc(items, func(a, b AgendaItem) int {
		return cmp.Or(api.CompareDeadlines(a.Start, b.Start), cmp.Compare(a.Change.ID, b.Change.ID))
	})
	return items, nil
}

// addMinute links a change to a CAB meeting and appends a minute about it to the meeting's notes.
func (s routes) addMinute(ctx context.Context, in *minuteInput) (*api.Body[api.RecordView], error) {
	const op = "api.addMinute"
	v, cab, err := s.loadMeeting(ctx, op, in.ID)
	if err != nil {
		return nil, err
	}
	_, about, err := s.loadChange(ctx, op, in.Body.Change)
	if err != nil {
		return nil, err
	}
	if !desk.KeepsRestriction(about, cab) {
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"change.minuteRestricted",
			"This change is restricted, but the minutes are not. Write a note on the change, or restrict the meeting to the same team.",
		))
	}
	if _, err := v.Desk.Link(ctx, v.Actor, cab.ID, link.RelatesTo, about.ID); err != nil {
		return nil, err
	}
	minute := meeting.Minute(about.ID, v.NumberOf(about), in.Body.Text)
	return v.Edit(ctx, cab.ID, "note", record.Mutation{Op: record.OpAppend, Field: trait.FieldNotes, Value: minute})
}

// attend records that the user joins a CAB meeting, which lets its current chair record their votes, or leaves it.
func (s routes) attend(ctx context.Context, in *attendInput) (*api.Body[api.RecordView], error) {
	v, cab, err := s.loadMeeting(ctx, "api.attend", in.ID)
	if err != nil {
		return nil, err
	}
	chair, action := record.ID{}, "leave_meeting"
	if in.Body.Present {
		chair, action = cab.Shown(meeting.FieldChair).AsRef(), "attend"
	}
	return v.Edit(ctx, cab.ID, action, record.Mutation{
		Op: record.OpAppend, Field: meeting.FieldAttendance, Value: meeting.AttendanceEntry(chair),
	})
}
