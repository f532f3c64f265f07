package api

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/ticket"
)

// OpenMajor is a major incident with what is due next.
type OpenMajor struct {
	Major     LinkedView `json:"major"`
	UpdateDue time.Time  `json:"updateDue,omitzero"`
	ReviewDue time.Time  `json:"reviewDue,omitzero"`
	Yours     bool       `json:"yours" doc:"you lead it, or tell people of it while it is active"`
}

// MajorView is a major incident with all that hangs on it.
type MajorView struct {
	OpenMajor
	Incident LinkedView    `json:"incident"`
	Reports  []LinkedView  `json:"reports" doc:"the incident and its parts"`
	Others   []LinkedView  `json:"others" doc:"proposals for the same incident that were made on devices which were cut off"`
	Public   bool          `json:"public" doc:"the status page shows an outage for it that is not over"`
	Updates  []MajorUpdate `json:"updates" doc:"oldest first, with those of the others"`
}

// MajorUpdate is who was told what, and when.
type MajorUpdate struct {
	At      time.Time `json:"at"`
	By      *Ref      `json:"by,omitempty"`
	Text    string    `json:"text"`
	Tickets int       `json:"tickets" doc:"how many got it as a reply"`
	Public  bool      `json:"public"`
	Others  string    `json:"others"`
}

// NewUpdate is what people are to be told of a major incident.
type NewUpdate struct {
	Text    string `json:"text"`
	Callers bool   `json:"callers,omitempty" doc:"as a reply on its ticket and on all open parts of that"`
	Public  bool   `json:"public,omitempty" doc:"on the status page"`
	Heading string `json:"heading,omitempty" doc:"of the outage that the first public update makes; its service when left out"`
	Others  string `json:"others,omitempty" doc:"whom you have told yourself, and how"`
}

type tellInput struct {
	ByID
	Body NewUpdate
}

func (s *Server) registerMajors(router huma.API) {
	Handle(router, http.MethodGet, "/majors/candidates", "major-candidates", "Incidents that the rules propose as major", WithReading(s, (*Reading).majorCandidates))
	Handle(router, http.MethodGet, "/tickets/{id}/major", "ticket-major", "Whether an incident is a major one, or may be", WithReading(s, (*Reading).ticketMajor))
	Handle(router, http.MethodPost, "/tickets/{id}/major", "propose-major", "Propose an incident as a major one", WithReading(s, (*Reading).proposeMajor))
	Handle(router, http.MethodGet, "/majors/{id}", "get-major", "A major incident's clocks and updates", WithReading(s, (*Reading).getMajor))
	Handle(router, http.MethodPost, "/majors/{id}/updates", "tell", "Tell people how a major incident stands", WithReading(s, (*Reading).tell))
}

func (r *Reading) openMajor(state *record.State) OpenMajor {
	words := r.Config.Words()
	view := OpenMajor{Major: r.LinkedView(state.ID), UpdateDue: words.Majors().UpdateDue(state)}
	if resolved := major.Since(state, major.Resolved); !resolved.IsZero() {
		view.ReviewDue = words.Changes().ReviewDue(resolved)
	}
	holds := func(role string) bool { return state.Shown(role).AsRef() == r.Actor.Person }
	view.Yours = holds(major.FieldLead) || holds(major.FieldCommunication) && !view.UpdateDue.IsZero()
	return view
}

func (r *Reading) getMajor(ctx context.Context, in *ByID) (MajorView, error) {
	state, err := r.Find(ctx, major.Kind, in.ID)
	if err != nil {
		return MajorView{}, err
	}
	incident := state.Shown(major.FieldIncident).AsRef()
	others := slices.DeleteFunc(r.Shelf.Naming(major.Kind, major.FieldIncident, incident), func(one *record.State) bool { return one.ID == state.ID })
	view := MajorView{OpenMajor: r.openMajor(state), Incident: r.LinkedView(incident), Others: r.LinkedViews(others), Updates: []MajorUpdate{}}
	view.Public = slices.ContainsFunc(r.Shelf.Linked(outage.Kind, state), func(one *record.State) bool { return !outage.Of(one).Over(r.AsOf) })
	for _, one := range append(others, state) {
		for _, u := range major.Updates(one) {
			view.Updates = append(view.Updates, MajorUpdate{At: u.At, By: r.ref(u.By), Text: u.Text, Tickets: u.Tickets, Public: u.Public, Others: u.Others})
		}
	}
	slices.SortStableFunc(view.Updates, func(a, b MajorUpdate) int { return a.At.Compare(b.At) })
	reports, err := r.Desk.Reports(state)
	view.Reports = r.LinkedViews(reports)
	return view, err
}

func (r *Reading) proposeMajor(ctx context.Context, in *ByID) (RecordView, error) {
	incident, err := r.Find(ctx, ticket.Incident, in.ID)
	if err != nil {
		return RecordView{}, err
	}
	return r.RecordResponse(r.Desk.ProposeMajor(ctx, r.Actor, incident))
}

func (r *Reading) tell(ctx context.Context, in *tellInput) (RecordView, error) {
	state, err := r.Find(ctx, major.Kind, in.ID)
	if err != nil {
		return RecordView{}, err
	}
	telling := desk.Telling{
		Update:  major.Update{Text: in.Body.Text, Public: in.Body.Public, Others: in.Body.Others},
		Callers: in.Body.Callers, Heading: in.Body.Heading, Next: r.AsOf.Add(r.Config.Words().Majors().Interval(state)),
	}
	if err := r.Desk.Tell(ctx, r.Actor, state, telling); err != nil {
		return RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(state.ID))
}
