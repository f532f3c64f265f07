package httpapi

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/continuityconfig"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/integration/channel"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// MajorView is a major incident with its tickets and updates.
type MajorView struct {
	continuityservice.OpenMajor
	Incident       site.RecordSummary   `json:"incident"`
	Reports        []site.RecordSummary `json:"reports" doc:"the incident and its child tickets"`
	Others         []site.RecordSummary `json:"others" doc:"the other major incidents for the same outage"`
	Public         bool                 `json:"public" doc:"the status page shows an ongoing outage for it"`
	Updates        []MajorUpdate        `json:"updates" doc:"oldest first, including those of the other proposals"`
	Channels       []string             `json:"channels,omitempty" doc:"the names of the notification channels that receive every new update"`
	DefaultHeading string               `json:"defaultHeading,omitempty" doc:"the name of the incident's service; without it, the first public update needs a heading"`
}

// MajorUpdate is a status update that was sent for a major incident.
type MajorUpdate struct {
	At       time.Time     `json:"at"`
	By       *site.Ref     `json:"by,omitempty"`
	Text     string        `json:"text"`
	Tickets  int           `json:"tickets" doc:"the number of tickets that received it as a reply"`
	Public   bool          `json:"public"`
	Others   string        `json:"others"`
	Channels []string      `json:"channels,omitempty" doc:"the names of the notification channels through which it was sent"`
	Unsent   *UnsentUpdate `json:"unsent,omitempty" doc:"present while it has yet to leave for any recipient"`
}

// UnsentUpdate names the recipients for whom a status update has yet to leave.
type UnsentUpdate struct {
	Requesters bool       `json:"requesters"`
	StatusPage bool       `json:"statusPage"`
	Channels   []site.Ref `json:"channels" doc:"notification channels"`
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
	web.ByID
	Body MajorUpdateRequest
}

// registerMajors adds the routes that list and check candidates for major incidents, propose one, return one, and post a status update.
func (s routes) registerMajors(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/majors/candidates", "major-candidates", "List the incidents that the rules propose as major incidents",
		web.WithoutInput(s.Server, continuityservice.ListMajorCandidates),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/major", "ticket-major", "Get whether an incident is a major incident or a candidate",
		web.WithID(s.Server, continuityservice.GetMajorCandidate),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/major", "propose-major", "Propose an incident as a major incident",
		web.WithID(s.Server, proposeMajor),
	)
	web.Handle(
		router, http.MethodGet, "/majors/{id}", "get-major", "Get a major incident's timers and updates",
		web.WithID(s.Server, getMajor),
	)
	web.Handle(
		router, http.MethodPost, "/majors/{id}/updates", "tell", "Send a status update on a major incident",
		web.WithReadContext(s.Server, postMajorUpdate),
	)
}

// getMajor returns a major incident with its tickets, the other declarations of its outage, and the status updates of all of them.
func getMajor(ctx context.Context, r *site.ReadContext, idText string) (MajorView, error) {
	state, err := r.Find(ctx, major.Kind, idText)
	if err != nil {
		return MajorView{}, err
	}
	incident := state.Shown(major.FieldIncident).AsRef()
	others := slices.DeleteFunc(continuityservice.Declarations(r.Cache, state), func(s *record.State) bool { return s.ID == state.ID })
	view := MajorView{
		OpenMajor: continuityservice.OpenMajorView(r, state), Incident: r.RecordSummary(incident), Others: r.RecordSummaries(others),
		Updates: []MajorUpdate{},
	}
	view.Public = slices.ContainsFunc(continuityservice.MajorOutages(r.Cache, state), func(linked *record.State) bool {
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
func proposeMajor(ctx context.Context, r *site.ReadContext, id string) (site.RecordView, error) {
	incident, err := r.Find(ctx, ticket.Incident, id)
	if err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(continuityservice.ProposeMajor(ctx, r.Desk, r.Actor, incident))
}

// postMajorUpdate records a status update on a major incident. On request, it also sends the update to the requesters and publishes it
// on the status page.
func postMajorUpdate(ctx context.Context, r *site.ReadContext, in *majorUpdateInput) (site.RecordView, error) {
	state, err := r.Find(ctx, major.Kind, in.ID)
	if err != nil {
		return site.RecordView{}, err
	}
	update := continuityservice.MajorUpdate{
		Update:       major.Update{Text: in.Body.Text, Public: in.Body.Public, Others: in.Body.Others},
		ToRequesters: in.Body.Callers, Heading: in.Body.Heading,
		Next: r.AsOf.Add(continuityconfig.MajorIncidentRules(r.Config.Published().Configuration()).Interval(state)),
	}
	if err := continuityservice.PostMajorUpdate(ctx, r.Desk, r.Actor, state, update); err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(state.ID))
}
