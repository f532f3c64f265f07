package service

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/routing"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// MemberAvailability says whether automatic assignment gives tickets to a member of a team.
type MemberAvailability struct {
	Person       site.RecordSummary `json:"person"`
	OpenTickets  int                `json:"openTickets" doc:"in all teams, without those on hold and those that the user cannot read"`
	Availability string             `json:"availability" enum:"available,inactive,no_agent_role,site_not_synced,absent"`
	AbsentUntil  string             `json:"absentUntil,omitempty" example:"2027-07-16" doc:"the last day of an absent member's absence"`
}

// TeamAvailability lists the members of a team with their availability.
type TeamAvailability struct {
	Site    string               `json:"site" doc:"the site to whose tickets this applies: the team's, or else this device's"`
	Members []MemberAvailability `json:"members"`
}

// TicketAvailability says whether automatic assignment has somebody for a ticket.
type TicketAvailability struct {
	NobodyAvailable bool `json:"nobodyAvailable" doc:"the ticket's team assigns automatically, and none of its members can get the ticket"`
}

func BuildTeamAvailability(_ context.Context, r *site.ReadContext, team *record.State) (TeamAvailability, error) {
	view := TeamAvailability{Site: r.Cache.SiteOf(team, r.Actor.Site), Members: []MemberAvailability{}}
	tickets := r.Tables.For(ticket.Incident)
	for _, id := range r.Cache.MembersOf(team.ID) {
		person := r.Cache.Get(id)
		if person == nil {
			continue
		}
		availability, lastDay := AvailabilityOf(r.Cache, person, view.Site, r.AsOf)
		view.Members = append(view.Members, MemberAvailability{
			Person: r.RecordSummary(id), OpenTickets: OpenTickets(tickets, id), Availability: string(availability),
			AbsentUntil: lastDay,
		})
	}
	return view, nil
}

func BuildTicketAvailability(ctx context.Context, r *site.ReadContext, id string) (TicketAvailability, error) {
	state, err := r.FindAny(ctx, id)
	if err != nil {
		return TicketAvailability{}, err
	}
	team := r.Cache.Get(state.Ref(trait.FieldTeam))
	if team == nil || !routing.IsAutomatic(team) {
		return TicketAvailability{}, nil
	}
	isAvailable := func(member record.ID) bool { return IsAvailableFor(r.Cache, member, state, r.AsOf) }
	return TicketAvailability{NobodyAvailable: !slices.ContainsFunc(r.Cache.MembersOf(team.ID), isAvailable)}, nil
}
