package directorysync

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
)

// grantsPerEdit bounds an edit of roles and teams. Edits are large because each outcome repeats all members of the teams that it touches.
const grantsPerEdit = 500

// planGroups returns the roles and teams that people gain and lose through the directory's group mappings, and adds their summary to run.
// Roles and teams that no longer exist are not given.
func (j *job) planGroups(
	listing people.Listing, limits directoryLimits, existing []*record.State, updates []people.Update, run *people.DirectoryRun,
) ([]people.GrantChange, error) {
	records := limits.records
	mappings := people.DecodeGroupMappings(j.Connection.Shown(directory.FieldGroupMappings))
	teams := records.Find(identity.Team, nil)
	for group, grants := range mappings {
		mappings[group] = slices.DeleteFunc(grants, func(grant identity.Grant) bool {
			team := records.Get(grant.Team())
			if team != nil && !slices.Contains(teams, team) {
				teams = append(teams, team) // an archived team keeps its restricted records, so its members still follow the group
			}
			return !j.Desk.Rulebook().Policy.Has(grant.Role()) && (team == nil || team.Kind != identity.Team)
		})
	}
	plan := people.GroupPlan{
		Directory: j.Connection.ID, Mappings: mappings, Members: listing.Members, Existing: existing, Updates: updates, Teams: teams,
		Find: records.Get,
		Holds: func(name string, person *record.State, change people.GrantChange) bool {
			isHeld := limits.holdsGrant(person, change)
			if isHeld && change.Grant.Role() == "" {
				run.AddHeld(name, identity.FieldTeam)
			} else if isHeld {
				run.AddHeld(name, identity.FieldRoles)
			}
			return isHeld
		},
	}
	summary, changes := plan.Changes()
	if summary.Missing = listing.MissingGroups; len(mappings) > 0 || len(changes) > 0 {
		run.Groups = &summary
	}
	return changes, records.Err()
}

// applyGroups commits the changes, and returns what kept it from applying all of them, if anything did. With tooManyLose it takes nothing
// away. Administrators lose their roles last and one at a time, so that a successor counts and the last one keeps the role.
func (j *job) applyGroups(ctx context.Context, changes []people.GrantChange, tooManyLose bool) (trouble i18n.Text, err error) {
	var ordinary, demotions []people.GrantChange
	for _, change := range changes {
		switch {
		case !change.Gives && tooManyLose:
			trouble = connection.TooManyLosingAccess
		case !change.Gives && j.Desk.Rulebook().Policy.May([]string{change.Grant.Role()}, policy.RoleGrant).Allowed:
			demotions = append(demotions, change)
		default:
			ordinary = append(ordinary, change)
		}
	}
	batches := slices.AppendSeq(slices.Collect(slices.Chunk(ordinary, grantsPerEdit)), slices.Chunk(demotions, 1))
	for _, batch := range batches {
		if err := j.commitGrants(ctx, batch); fault.Is(err, desk.LastAdministrator) {
			trouble = connection.LastAdministratorUnmapped
		} else if fault.Is(err, fault.Forbidden) { // this run has deactivated or demoted the responsible person
			trouble = connection.ChangesHeld
		} else if err != nil {
			return trouble, err
		}
	}
	return trouble, nil
}

// commitGrants commits changes of roles and teams as one system edit for each space. It fails with desk.LastAdministrator instead of
// removing the last administrator.
func (j *job) commitGrants(ctx context.Context, changes []people.GrantChange) error {
	records, bySpace := j.Desk.CommittedRecords(), map[record.Space][]record.Mutation{}
	for _, change := range changes {
		if person := records.Get(change.Person); person != nil {
			if space, mutations := change.Mutations(person, records.Get(change.Grant.Team())); len(mutations) > 0 {
				bySpace[space] = append(bySpace[space], mutations...)
			}
		}
	}
	if records.Err() != nil {
		return records.Err()
	}
	for space, mutations := range bySpace {
		draft := desk.SystemDraft(space, desk.ActionDirectory, mutations)
		draft.OnBehalfOf = j.responsible
		if err := j.Desk.CheckLocally("connector.commitGrants", draft); err != nil {
			return err
		}
		if err := j.Commit(ctx, draft); err != nil {
			return err
		}
	}
	return nil
}
