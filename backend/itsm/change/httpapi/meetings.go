package httpapi

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change/meeting"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Agenda is the agenda of a meeting of the change advisory board (CAB).
type Agenda struct {
	Items     []changeservice.AgendaItem `json:"items" doc:"earliest start first"`
	Present   []site.Ref                 `json:"present" doc:"the attendees, whose votes the chair may record"`
	InSession bool                       `json:"inSession"`
	Chairing  bool                       `json:"chairing" doc:"you are its chair"`
	Attending bool                       `json:"attending" doc:"you are an attendee"`
}

type minuteInput struct {
	web.ByID
	Body struct {
		Change string `json:"change" format:"uuid"`
		Text   string `json:"text" minLength:"1"`
	}
}

type attendInput struct {
	web.ByID
	Body struct {
		Present bool `json:"present"`
	}
}

// registerMeetings adds the routes that return a CAB meeting's agenda, and record its minutes and attendance.
func (s routes) registerMeetings(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/meetings/{id}/agenda", "get-agenda", "Get the agenda of a CAB meeting", s.getAgenda,
	)
	web.Handle(
		router, http.MethodPost, "/meetings/{id}/minutes", "add-minute", "Add to the minutes on a change in a CAB meeting", s.addMinute,
	)
	web.Handle(
		router, http.MethodPost, "/meetings/{id}/attendance", "attend",
		"Join a CAB meeting, so that the chair can record your votes, or leave it",
		s.attend,
	)
}

// loadMeeting loads a record and fails with fault.NotFound unless it is a CAB meeting.
func (s routes) loadMeeting(ctx context.Context, op, id string) (*site.Services, *record.State, error) {
	v, state, err := s.LoadRecord(ctx, op, id)
	if err == nil && state.Kind != meeting.Meeting {
		err = fault.New(fault.NotFound, op, i18n.T("change.notAMeeting", "This record is not a CAB meeting."))
	}
	return v, state, err
}

// getAgenda returns a CAB meeting's agenda and attendees, and the user's role in it.
func (s routes) getAgenda(ctx context.Context, in *web.ByID) (*web.Body[Agenda], error) {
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
	agenda.Items, err = changeservice.AgendaItems(v, cab)
	return web.Respond(agenda, err)
}

// addMinute links a change to a CAB meeting and appends a minute about it to the meeting's notes.
func (s routes) addMinute(ctx context.Context, in *minuteInput) (*web.Body[site.RecordView], error) {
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
	return web.Respond(v.Edit(ctx, cab.ID, "note", record.Mutation{Op: record.OpAppend, Field: trait.FieldNotes, Value: minute}))
}

// attend records that the user joins a CAB meeting, which lets its current chair record their votes, or leaves it.
func (s routes) attend(ctx context.Context, in *attendInput) (*web.Body[site.RecordView], error) {
	v, cab, err := s.loadMeeting(ctx, "api.attend", in.ID)
	if err != nil {
		return nil, err
	}
	chair, action := record.ID{}, "leave_meeting"
	if in.Body.Present {
		chair, action = cab.Shown(meeting.FieldChair).AsRef(), "attend"
	}
	return web.Respond(v.Edit(ctx, cab.ID, action, record.Mutation{
		Op: record.OpAppend, Field: meeting.FieldAttendance, Value: meeting.AttendanceEntry(chair),
	}))
}
