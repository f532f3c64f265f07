package httpapi

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/itsm/continuity/continuityconfig"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/integration/channel"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/ticket"
)

// OpenMajor is a major incident with its next deadlines.
type OpenMajor struct {
	Major     api.RecordSummary `json:"major"`
	UpdateDue time.Time         `json:"updateDue,omitzero"`
	NoUpdates bool              `json:"noUpdates,omitempty" doc:"no status update has been posted yet; the first is due on acceptance"`
	ReviewDue time.Time         `json:"reviewDue,omitzero"`
	Yours     bool              `json:"yours" doc:"you lead it, or are responsible for communication while it is active"`
}

// MajorView is a major incident with its tickets and updates.
type MajorView struct {
	OpenMajor
	Incident       api.RecordSummary   `json:"incident"`
	Reports        []api.RecordSummary `json:"reports" doc:"the incident and its child tickets"`
	Others         []api.RecordSummary `json:"others" doc:"proposals for the same incident that were made on offline devices"`
	Public         bool                `json:"public" doc:"the status page shows an ongoing outage for it"`
	Updates        []MajorUpdate       `json:"updates" doc:"oldest first, including those of the other proposals"`
	Channels       []string            `json:"channels,omitempty" doc:"the names of the notification channels that receive every new update"`
	DefaultHeading string              `json:"defaultHeading,omitempty" doc:"the name of the incident's service; without it, the first public update needs a heading"`
}

// MajorUpdate is a status update that was sent for a major incident.
type MajorUpdate struct {
	At       time.Time     `json:"at"`
	By       *api.Ref      `json:"by,omitempty"`
	Text     string        `json:"text"`
	Tickets  int           `json:"tickets" doc:"the number of tickets that received it as a reply"`
	Public   bool          `json:"public"`
	Others   string        `json:"others"`
	Channels []string      `json:"channels,omitempty" doc:"the names of the notification channels through which it was sent"`
	Unsent   *UnsentUpdate `json:"unsent,omitempty" doc:"present while it has yet to leave for any recipient"`
}

// UnsentUpdate names the recipients for whom a status update has yet to leave.
type UnsentUpdate struct {
	Requesters bool      `json:"requesters"`
	StatusPage bool      `json:"statusPage"`
	Channels   []api.Ref `json:"channels" doc:"notification channels"`
}

// MajorUpdateRequest is a status update to send for a major incident.
type MajorUpdateRequest struct {
	Text    string `json:"text"`
	Callers bool   `json:"callers,omitempty" doc:"send it as a reply on the ticket and all its open child tickets"`
	Public  bool   `json:"public,omitempty" doc:"publish it on the status page"`
	Heading string `json:"heading,omitempty" doc:"the title of the outage that the first public update creates; defaults to the service's name"`
	Others  string `json:"others,omitempty" doc:"the people whom you informed directly, and how"`
}

type majorUpdateInput struct {
	api.ByID
	Body MajorUpdateRequest
}

// registerMajors adds the routes that list and check candidates for major incidents, propose one, return one, and post a status update.
func (s routes) registerMajors(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/majors/candidates", "major-candidates", "List the incidents that the rules propose as major incidents",
		api.WithReadContext(s.Server, listMajorCandidates),
	)
	api.Handle(
		router, http.MethodGet, "/tickets/{id}/major", "ticket-major", "Get whether an incident is a major incident or a candidate",
		api.WithReadContext(s.Server, getMajorCandidate),
	)
	api.Handle(
		router, http.MethodPost, "/tickets/{id}/major", "propose-major", "Propose an incident as a major incident",
		api.WithReadContext(s.Server, proposeMajor),
	)
	api.Handle(
		router, http.MethodGet, "/majors/{id}", "get-major", "Get a major incident's timers and updates",
		api.WithReadContext(s.Server, getMajor),
	)
	api.Handle(
		router, http.MethodPost, "/majors/{id}/updates", "tell", "Send a status update on a major incident",
		api.WithReadContext(s.Server, postMajorUpdate),
	)
}

// openMajorView returns a major incident's summary, the deadlines of its next update and its review, and whether it is the user's
// responsibility.
func openMajorView(r *api.ReadContext, state *record.State) OpenMajor {
	published := r.Config.Published()
	view := OpenMajor{
		Major: r.RecordSummary(state.ID), UpdateDue: continuityconfig.MajorIncidentRules(published.Configuration()).UpdateDue(state),
		NoUpdates: len(state.Fields[major.FieldUpdates].Items) == 0,
	}
	if resolved := major.InStateSince(state, major.Resolved); !resolved.IsZero() {
		view.ReviewDue = changeconfig.Rules(published.Configuration()).ReviewDue(resolved)
	}
	hasRole := func(role string) bool { return state.Shown(role).AsRef() == r.Actor.Person }
	view.Yours = hasRole(major.FieldLead) || hasRole(major.FieldCommunication) && !view.UpdateDue.IsZero()
	return view
}

// getMajor returns a major incident with its tickets, other proposals for the same incident, and the status updates of all of them.
func getMajor(ctx context.Context, r *api.ReadContext, in *api.ByID) (MajorView, error) {
	state, err := r.Find(ctx, major.Kind, in.ID)
	if err != nil {
		return MajorView{}, err
	}
	incident := state.Shown(major.FieldIncident).AsRef()
	others := slices.DeleteFunc(r.Cache.Referring(major.Kind, major.FieldIncident, incident), func(other *record.State) bool {
		return other.ID == state.ID
	})
	view := MajorView{
		OpenMajor: openMajorView(r, state), Incident: r.RecordSummary(incident), Others: r.RecordSummaries(others),
		Updates: []MajorUpdate{},
	}
	view.Public = slices.ContainsFunc(r.Cache.Linked(outage.Kind, state), func(linked *record.State) bool {
		return !outage.FromRecord(linked).HasEnded(r.AsOf)
	})
	for _, config := range integrationservice.UpdateChannels(channel.Active(r.Cache.Find(channel.Kind, nil))) {
		view.Channels = append(view.Channels, config.Name)
	}
	if ticketState := r.Cache.Get(incident); ticketState != nil {
		view.DefaultHeading = r.Desk.NameOf(ticketState.Ref(trait.FieldService))
	}
	for _, proposal := range append(others, state) {
		sent := integrationservice.ChannelsSentThrough(r.Cache, proposal)
		unsent := integrationservice.UnsentUpdates(r.Cache, proposal, r.AsOf)
		for _, u := range major.Updates(proposal) {
			update := MajorUpdate{At: u.At, By: r.Ref(u.By), Text: u.Text, Tickets: u.Tickets, Public: u.Public, Others: u.Others}
			for _, id := range sent[u.Edit] {
				update.Channels = append(update.Channels, r.Desk.NameOf(id))
			}
			if recipients, isUnsent := unsent[u.Edit]; isUnsent {
				update.Unsent = unsentRecipients(r, recipients)
			}
			view.Updates = append(view.Updates, update)
		}
	}
	slices.SortStableFunc(view.Updates, func(a, b MajorUpdate) int { return a.At.Compare(b.At) })
	reports, err := continuityservice.MajorTickets(r.Desk, state)
	view.Reports = r.RecordSummaries(reports)
	return view, err
}

// proposeMajor proposes an incident as a major incident and returns the major incident's record.
func proposeMajor(ctx context.Context, r *api.ReadContext, in *api.ByID) (api.RecordView, error) {
	incident, err := r.Find(ctx, ticket.Incident, in.ID)
	if err != nil {
		return api.RecordView{}, err
	}
	return r.RecordResponse(continuityservice.ProposeMajor(ctx, r.Desk, r.Actor, incident))
}

// postMajorUpdate records a status update on a major incident. On request, it also sends the update to the requesters and publishes it
// on the status page.
func postMajorUpdate(ctx context.Context, r *api.ReadContext, in *majorUpdateInput) (api.RecordView, error) {
	state, err := r.Find(ctx, major.Kind, in.ID)
	if err != nil {
		return api.RecordView{}, err
	}
	update := continuityservice.MajorUpdate{
		Update:       major.Update{Text: in.Body.Text, Public: in.Body.Public, Others: in.Body.Others},
		ToRequesters: in.Body.Callers, Heading: in.Body.Heading,
		Next: r.AsOf.Add(continuityconfig.MajorIncidentRules(r.Config.Published().Configuration()).Interval(state)),
	}
	if err := continuityservice.PostMajorUpdate(ctx, r.Desk, r.Actor, state, update); err != nil {
		return api.RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(state.ID))
}
