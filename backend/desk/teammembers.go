package desk

import (
	"math"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// withDirectoryOrigin extends the mutations that replace a team's member, so that a membership which only a directory gave remains the
// directory's. It returns none if the new member has no directory account, because no sync could withdraw it then.
func withDirectoryOrigin(team, from, to *record.State, mutations []record.Mutation) []record.Mutation {
	if synced, manual := identity.TeamGrant(team.ID).Origins(from, team); len(synced) == 0 || len(manual) > 0 {
		return mutations
	}
	if to.Text(identity.FieldDirectoryID) == "" {
		return nil
	}
	return WithGrantMarkers(team, mutations)
}

// WithGrantMarkers repeats additions and removals of a team's members in its directory grants.
func WithGrantMarkers(team *record.State, mutations []record.Mutation) []record.Mutation {
	for _, m := range mutations {
		_, _, _, marker := identity.TeamGrant(team.ID).Storage(&record.State{ID: m.Value.AsRef()}, team)
		if m.Op == record.OpAdd {
			mutations = append(mutations, Addition(team, identity.FieldDirectoryGrants, marker))
		} else if HasElement(team, identity.FieldDirectoryGrants, marker) {
			mutations = append(mutations, Removal(team, identity.FieldDirectoryGrants, marker))
		}
	}
	return mutations
}

// MembersOf returns everybody who belongs to a team, including inactive people: those whom it lists, followed by the others whose primary
// team it is.
func (c *RecordCache) MembersOf(id record.ID) []record.ID {
	team := c.Get(id)
	if team == nil {
		return nil
	}
	members, listed := team.Refs(identity.FieldMembers), map[record.ID]bool{}
	for _, member := range members {
		listed[member] = true
	}
	for _, person := range c.Referring(identity.Person, identity.FieldTeam, id) {
		if person.Ref(identity.FieldTeam) == id && !listed[person.ID] {
			members = append(members, person.ID)
		}
	}
	return members
}

// TeamsOf returns the teams that a person belongs to, the primary team first. Only that one may be archived.
func (c *RecordCache) TeamsOf(id record.ID) (teams []*record.State) {
	person := c.Get(id)
	if person == nil {
		return nil
	}
	primary := c.Get(person.Ref(identity.FieldTeam))
	if primary != nil && primary.Kind == identity.Team {
		teams = append(teams, primary)
	}
	for _, team := range c.Find(identity.Team, nil) {
		if team != primary && identity.BelongsTo(person, team) {
			teams = append(teams, team)
		}
	}
	return teams
}

// CurrentTeamsOf returns the teams whose work a person shares in lists, reports and the portal: TeamsOf without an archived one.
func (c *RecordCache) CurrentTeamsOf(id record.ID) []*record.State {
	return slices.DeleteFunc(c.TeamsOf(id), func(team *record.State) bool { return team.Archived })
}

// teamMirror derives the mutations that keep people's primary teams and teams' members consistent after an edit.
type teamMirror struct {
	edit   *record.Edit
	before *RecordCache
	after  map[record.ID]*record.State // the records that the edit touches
}

// mirrorTeams is the leader's effect that keeps a person's primary team and a team's members consistent within the edit's space.
func mirrorTeams(c *EffectContext) []record.Mutation {
	isMergeMark := func(m record.Mutation) bool { return m.Field == succession.FieldDuplicates }
	if KeepsMeaning(c.Edit.Author, c.Edit.Action) || slices.ContainsFunc(c.Edit.Mutations, isMergeMark) {
		return nil // both fields follow a merge by themselves, and an undo must find them as they were
	}
	mirror := teamMirror{c.Edit, c.Desk.RecordsFrom(c.Reader), c.Touched}
	return slices.DeleteFunc(mirror.mutations(), func(m record.Mutation) bool { return mirror.spaceOf(m.Record) != c.Edit.Space })
}

// withTeamMirror returns the draft of an edit of a person or team, extended by the mutations that the leader would derive. Without them, a
// person who was moved or removed would stay a member through the other field while the device is offline. If the author may not edit the
// other record, they are left to the leader. Imported people and teams are stored in a site's space, so ending a membership may also take
// a second draft, which the author must be permitted.
func withTeamMirror(d *Desk, state *record.State, draft record.Draft) ([]record.Draft, error) {
	const op = "desk.Change"
	drafts := []record.Draft{draft}
	if state.Kind != identity.Person && state.Kind != identity.Team {
		return drafts, nil
	}
	edit := &record.Edit{
		Header:  record.Header{Space: draft.Space, Action: draft.Action, Time: math.MaxInt64}, // later than every value that it meets
		Payload: record.Payload{Mutations: draft.Mutations},
	}
	mirror := teamMirror{edit, d.Records(), map[record.ID]*record.State{state.ID: record.Fold(state.ID, state, []*record.Edit{edit})}}
	for _, m := range mirror.mutations() {
		if space := mirror.spaceOf(m.Record); space == draft.Space {
			draft.Mutations = append(slices.Clip(draft.Mutations), m)
		} else if m.Op != record.OpAdd {
			ending := record.Draft{Space: space, Author: draft.Author, Action: draft.Action, Mutations: []record.Mutation{m}}
			if err := d.CheckLocally(op, ending); err != nil {
				return nil, err
			}
			drafts = append(drafts, ending)
		}
	}
	if len(draft.Mutations) > len(edit.Mutations) && d.CheckLocally(op, draft) == nil {
		drafts[0] = draft
	}
	return drafts, mirror.before.Err()
}

// WithoutTeamMirror returns a copy of an edit without the mutations that withTeamMirror has added, so that a retry derives them again.
func WithoutTeamMirror(e *record.Edit) *record.Edit {
	plain := *e
	plain.Mutations = slices.DeleteFunc(slices.Clone(e.Mutations), func(m record.Mutation) bool {
		return m.Record != e.Mutations[0].Record && !e.Creates(m.Record) &&
			(m.Field == identity.FieldMembers || m.Field == identity.FieldTeam)
	})
	return &plain
}

// mutations returns all mutations that follow from the edit. The directory sync never clears a primary team, which is set by hand.
func (t teamMirror) mutations() (derived []record.Mutation) {
	moved := map[record.ID]bool{}
	for i := range t.edit.Mutations {
		switch m := &t.edit.Mutations[i]; {
		case m.Writes(identity.FieldTeam) && !moved[m.Record]:
			moved[m.Record] = true
			derived = append(derived, t.followPrimaryTeam(m.Record)...)
		case m.Op == record.OpRemove && m.Field == identity.FieldMembers && t.edit.Action != ActionDirectory:
			derived = append(derived, t.clearPrimaryTeam(m.Value.AsRef(), m.Record)...)
		}
	}
	return derived
}

// spaceOf returns the space of a record that one of the mirror's mutations changes.
func (t teamMirror) spaceOf(id record.ID) record.Space {
	if state := t.after[id]; state != nil {
		return state.Space
	}
	return t.before.Get(id).Space
}

// current returns a record of a kind as it is after the edit, or nil.
func (t teamMirror) current(kind string, id record.ID) *record.State {
	state := t.after[id]
	if state == nil {
		state = t.before.Get(id)
	}
	if state == nil || state.Kind != kind {
		return nil
	}
	return state
}

// followPrimaryTeam returns the mutations that remove a person from their former primary team and list them in the new one. A membership
// that a directory group gives stays. An import lists nobody, because each outcome would repeat the whole team; the primary team alone
// makes them a member.
func (t teamMirror) followPrimaryTeam(id record.ID) (derived []record.Mutation) {
	person := t.current(identity.Person, id)
	if person == nil {
		return nil
	}
	now := person.Ref(identity.FieldTeam)
	for _, former := range primaryTeams(t.before.Get(id)) {
		team := t.current(identity.Team, former)
		if _, manual := identity.TeamGrant(former).Origins(person, team); len(manual) > 0 && former != now {
			removal := record.Mutation{Op: record.OpRemove, Record: former, Field: identity.FieldMembers, Value: record.Ref(id)}
			removal.Seen = manual
			team.FillSeen(&removal)
			derived = append(derived, removal)
		}
	}
	team := t.current(identity.Team, now)
	if team != nil && t.edit.Action != ActionImport && person.Origin(identity.FieldTeam).Edit == t.edit.ID &&
		!slices.Contains(team.Refs(identity.FieldMembers), id) {
		addition := record.Mutation{Op: record.OpAdd, Record: team.ID, Field: identity.FieldMembers, Value: record.Ref(id)}
		team.FillSeen(&addition)
		derived = append(derived, addition)
	}
	return derived
}

// clearPrimaryTeam returns the mutation that clears a person's primary team if it is teamID and that team no longer lists them. If the team
// is only the losing value of a conflict, the shown value is confirmed, so that resolving the conflict cannot restore the membership.
func (t teamMirror) clearPrimaryTeam(id, teamID record.ID) []record.Mutation {
	person, team := t.current(identity.Person, id), t.current(identity.Team, teamID)
	if person == nil || team == nil || slices.Contains(team.Refs(identity.FieldMembers), id) ||
		!slices.Contains(primaryTeams(person), teamID) {
		return nil
	}
	if person.Ref(identity.FieldTeam) == teamID {
		return []record.Mutation{person.SetMutation(identity.FieldTeam, nil)}
	}
	if t.after[id] != nil {
		return nil // the removal follows from the edit's own move, whose conflict is for people to resolve
	}
	return []record.Mutation{person.SetMutation(identity.FieldTeam, person.Shown(identity.FieldTeam))}
}

// primaryTeams returns the primary team of a person, who may be nil, together with the other values of an unresolved conflict.
func primaryTeams(person *record.State) (teams []record.ID) {
	if person == nil {
		return nil
	}
	for _, held := range person.Fields[identity.FieldTeam].Values {
		if team := held.Value.AsRef(); team != (record.ID{}) && !slices.Contains(teams, team) {
			teams = append(teams, team)
		}
	}
	return teams
}
