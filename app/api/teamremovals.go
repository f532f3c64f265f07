package api

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// TeamRemoval is the notice that a team's restricted records were erased from this computer.
type TeamRemoval struct {
	Team       site.Ref `json:"team"`
	Reason     string   `json:"reason" enum:"left,outsider,shared" doc:"you left the team; or, on a shared computer, you or others are not in it"`
	HandedOver bool     `json:"handedOver" doc:"you had unsynced edits, which were handed over to the team"`
}

// TeamRemovals lists the notices that the user has not dismissed.
type TeamRemovals struct {
	Removals []TeamRemoval `json:"removals"`
}

type DismissTeamRemovalInputBody struct {
	Team string `json:"team" doc:"the team's id"`
}

// registerTeamRemovals adds the routes that list and dismiss the notices of erased restricted records.
func (s *routes) registerTeamRemovals(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/team-removals", "team-removals", "List the teams whose restricted records were erased from this device",
		web.WithoutInput(s.Server, s.listTeamRemovals),
	)
	web.Handle(
		router, http.MethodPost, "/team-removals/dismiss", "dismiss-team-removal", "Dismiss the notice about a team's erased records",
		web.WithBody(s.Server, s.dismissTeamRemoval),
	)
}

// listTeamRemovals responds with the user's notices. It leaves out the teams whose records the device holds, as it does until the erasure
// is complete, and again after rejoining.
func (s *routes) listTeamRemovals(ctx context.Context, r *site.ReadContext) (TeamRemovals, error) {
	personal, _ := s.personalStore(ctx)
	stored, err := personal.TeamRemovals()
	all := TeamRemovals{Removals: []TeamRemoval{}}
	for _, removal := range stored {
		isHeld := slices.ContainsFunc(r.Store.Frontiers(), func(f record.Frontier) bool { return f.Space.Team() == removal.Team })
		if team := r.Ref(removal.Team); team != nil && !isHeld {
			all.Removals = append(all.Removals, TeamRemoval{Team: *team, Reason: removal.Reason, HandedOver: removal.HandedOver})
		}
	}
	return all, err
}

// dismissTeamRemoval deletes the user's notice about a team.
func (s *routes) dismissTeamRemoval(ctx context.Context, r *site.ReadContext, in *DismissTeamRemovalInputBody) (emptyResponse, error) {
	team, err := site.ParseID(in.Team)
	if err != nil {
		return emptyResponse{}, err
	}
	personal, _ := s.personalStore(ctx)
	return emptyResponse{}, personal.DismissTeamRemoval(team, r.Now())
}
