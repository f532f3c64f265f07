package restriction

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// actionUnassignOutsider is the action of the system edit that removes an assignee who may not read their record.
const actionUnassignOutsider = "unassign_outsider"

// hasOutsideAssignee reports whether an unfinished record is assigned to an active person who may not read it. The assignments of
// inactive people are left to Reassignment.
func hasOutsideAssignee(d *desk.Desk, r record.Reader, state *record.State) bool {
	assignee := state.Ref(trait.FieldAssignee)
	return assignee != record.ID{} && !state.Archived && d.IsActive(state) && !identity.MayRead(r, assignee, state) &&
		!desk.IsInactive(r, assignee)
}

// outsideAssigneeJob returns the job that unassigns a record from somebody who may not read it, for example after it was restricted. It
// then shows among the team's unassigned records.
func outsideAssigneeJob() desk.Job {
	return desk.Job{
		MayHaveWork: func(_ *desk.Desk, state *record.State) bool {
			return state.RestrictedTo() != record.ID{} && state.Ref(trait.FieldAssignee) != record.ID{}
		},
		Propose: func(c *desk.JobContext) ([]record.Draft, error) {
			return unassignOutsider(c.Desk, c.Reader, c.State), nil
		},
	}
}

// unassignOutsider returns the system edit that removes an assignee who may not read their record, or none. It waits until the record has
// arrived in its restricted space, which that of the HoldingTeam is not.
func unassignOutsider(d *desk.Desk, r record.Reader, state *record.State) []record.Draft {
	if state.IsInTransit() || state.RestrictedTo() == desk.HoldingTeam || !hasOutsideAssignee(d, r, state) {
		return nil
	}
	removal := state.SetMutation(trait.FieldAssignee, nil)
	return []record.Draft{desk.SystemDraft(state.Space, actionUnassignOutsider, []record.Mutation{removal})}
}

// OutsiderEdits returns the system edits that unassign restricted records from people who have left the team.
func OutsiderEdits(d *desk.Desk) (drafts []record.Draft, err error) {
	records := d.RecordsFrom(d.Store())
	var teams []string
	for _, id := range d.Having(identity.Team, nil) {
		teams = append(teams, id.String())
	}
	if len(teams) == 0 {
		return nil, nil
	}
	wanted := map[string][]string{record.FieldRestrictedTo: teams, query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}
	for _, kind := range d.Kinds().Having(trait.Assignable) {
		if !d.IsRestrictable(kind) || !d.Kinds().Has(kind, trait.HasWorkflow) {
			continue // its list lacks the filters
		}
		for _, state := range records.Find(kind, wanted) {
			drafts = append(drafts, unassignOutsider(d, d.Store(), state)...)
		}
	}
	return drafts, records.Err()
}
