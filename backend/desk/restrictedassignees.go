package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// actionUnassignOutsider is the action of the system edit that removes an assignee who may not read their record.
const actionUnassignOutsider = "unassign_outsider"

// checkAssigneeIsMember refuses to assign a restricted record to somebody outside its team. state may be a new record that has only an id.
func (d *Desk) checkAssigneeIsMember(state *record.State, mutations []record.Mutation) error {
	edited := ValuesSetBy(mutations)[state.ID]
	assignee, team := edited[trait.FieldAssignee].AsRef(), state.RestrictedTo()
	if assignee == (record.ID{}) || assignee == state.Ref(trait.FieldAssignee) {
		return nil
	}
	if value, isSet := edited[record.FieldRestrictedTo]; isSet {
		team = value.AsRef()
	} else if team == (record.ID{}) && len(mutations) > 0 && mutations[0].Op == record.OpCreate {
		// guardDefaultRestrictions reports an unknown team.
		team, _ = d.Restrictions().DefaultRestriction(d.Views(), mutations[0].Kind, edited)
	}
	if team == (record.ID{}) || identity.IsMember(d.Views(), assignee, team) {
		return nil
	}
	return fault.New(fault.Invalid, "desk.Change", i18n.T(
		"desk.assigneeNotMember", "{{.name}} cannot read this record, because it is restricted to {{.team}}. Assign it to a member of that team.",
		"name", d.NameOf(assignee), "team", d.NameOf(team),
	))
}

// hasOutsideAssignee reports whether an unfinished record is assigned to an active person who may not read it. The assignments of
// inactive people are left to Reassignment.
func (d Restrictions) hasOutsideAssignee(r record.Reader, state *record.State) bool {
	assignee := state.Ref(trait.FieldAssignee)
	return assignee != record.ID{} && !state.Archived && d.rules.IsActive(state) && !identity.MayRead(r, assignee, state) &&
		!isInactive(r, assignee)
}

// locksOutAssignee reports whether drafts restrict an unfinished record to a team that its assignee is not in, so that the leader will
// unassign it.
func (d Restrictions) locksOutAssignee(state *record.State, drafts []record.Draft) bool {
	assignee := state.Ref(trait.FieldAssignee)
	if assignee == (record.ID{}) || state.Archived || !d.rules.IsActive(state) {
		return false
	}
	return slices.ContainsFunc(drafts, func(draft record.Draft) bool {
		edited := ValuesSetBy(draft.Mutations)[state.ID]
		_, reassigns := edited[trait.FieldAssignee]
		team := edited[record.FieldRestrictedTo].AsRef()
		people := d.records.Views()
		return team != record.ID{} && !reassigns && !identity.IsMember(people, assignee, team) && !isInactive(people, assignee)
	})
}

// outsideAssigneeJob returns the job that unassigns a record from somebody who may not read it, for example after it was restricted. It
// then shows among the team's unassigned records.
func outsideAssigneeJob() Job {
	return Job{
		MayHaveWork: func(_ *Desk, state *record.State) bool {
			return state.RestrictedTo() != record.ID{} && state.Ref(trait.FieldAssignee) != record.ID{}
		},
		Propose: func(c *JobContext) ([]record.Draft, error) {
			return c.Desk.Restrictions().unassignOutsider(c.Reader, c.State), nil
		},
	}
}

// unassignOutsider returns the system edit that removes an assignee who may not read their record, or none. It waits until the record has
// arrived in its restricted space, which that of the holdingTeam is not.
func (d Restrictions) unassignOutsider(r record.Reader, state *record.State) []record.Draft {
	if state.IsInTransit() || state.RestrictedTo() == holdingTeam || !d.hasOutsideAssignee(r, state) {
		return nil
	}
	removal := state.SetMutation(trait.FieldAssignee, nil)
	return []record.Draft{SystemDraft(state.Space, actionUnassignOutsider, []record.Mutation{removal})}
}

// OutsiderEdits returns the system edits that unassign restricted records from people who have left the team.
func (d Restrictions) OutsiderEdits() (drafts []record.Draft, err error) {
	records := d.records.RecordsFrom(d.store)
	var teams []string
	for _, id := range d.records.Having(identity.Team, nil) {
		teams = append(teams, id.String())
	}
	if len(teams) == 0 {
		return nil, nil
	}
	wanted := map[string][]string{record.FieldRestrictedTo: teams, query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}
	for _, kind := range d.rules.Kinds().Having(trait.Assignable) {
		if !d.isRestrictable(kind) || !d.rules.Kinds().Has(kind, trait.HasWorkflow) {
			continue // its list lacks the filters
		}
		for _, state := range records.Find(kind, wanted) {
			drafts = append(drafts, d.unassignOutsider(d.store, state)...)
		}
	}
	return drafts, records.Err()
}
