package httpapi

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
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

type majorUpdateInput struct {
	web.ByID
	Body continuityservice.MajorUpdateRequest
}

// getMajor returns a major incident with its tickets, the other declarations of its outage, and the status updates of all of them.
func getMajor(_ context.Context, r *site.ReadContext, state *record.State) (MajorView, error) {
	incident := state.Shown(major.FieldIncident).AsRef()
	others := slices.DeleteFunc(continuityservice.Declarations(r.Cache, state), func(s *record.State) bool { return s.ID == state.ID })
	view := MajorView{
		OpenMajor: continuityservice.OpenMajorView(r, state), Incident: r.RecordSummary(incident), Others: r.RecordSummaries(others),
		Updates: []MajorUpdate{},
	}
	view.Public = slices.ContainsFunc(continuityservice.MajorOutages(r.Cache, state), func(linked *record.State) bool {
		return !outage.FromRecord(linked).HasEnded(r.AsOf)
	})
	for _, config := range pagingservice.UpdateChannels(channel.Active(r.Cache.Find(channel.Kind, nil))) {
		view.Channels = append(view.Channels, config.Name)
	}
	if ticketState := r.Cache.Get(incident); ticketState != nil {
		view.DefaultHeading = r.Desk.NameOf(ticketState.Ref(trait.FieldService))
	}
	for _, proposal := range append(others, state) {
		sent := pagingservice.ChannelsSentThrough(r.Cache, proposal)
		unsent := pagingservice.UnsentUpdates(r.Cache, proposal, r.AsOf)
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
	if past := r.WhenFinished(state); r.Desk.IsFinal(state) {
		view.Reports, view.DefaultHeading = []site.RecordSummary{}, ""
		for _, report := range reports {
			if then := past.Cache.Get(report.ID); then != nil {
				view.Reports = append(view.Reports, r.PastSummary(then))
			}
		}
		view.Incident = r.PastSummary(cmp.Or(past.Cache.Get(incident), &record.State{ID: incident}))
	}
	return view, err
}

// proposeMajor proposes an incident as a major incident and returns the major incident's record.
func proposeMajor(ctx context.Context, r *site.ReadContext, incident *record.State) (site.RecordView, error) {
	return r.RecordResponse(continuityservice.ProposeMajor(ctx, r.Desk, r.Actor, incident))
}

func postMajorUpdate(ctx context.Context, r *site.ReadContext, state *record.State, in *majorUpdateInput) (site.RecordView, error) {
	return continuityservice.SendMajorUpdate(ctx, r, state, in.Body)
}
