package people

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// GroupMappings holds the roles and teams that the members of directory groups get, by the group's name or DN.
type GroupMappings map[string][]identity.Grant

// Encode returns the stored form of the mappings, which is empty if there are none.
func (m GroupMappings) Encode() record.Value {
	if len(m) == 0 {
		return nil
	}
	groups := map[string]record.Value{}
	for group, grants := range m {
		lines := make([]string, len(grants))
		for i, grant := range grants {
			lines[i] = string(grant)
		}
		groups[group] = record.Text(strings.Join(lines, "\n"))
	}
	return record.Named(groups)
}

// DecodeGroupMappings is the inverse of GroupMappings.Encode.
func DecodeGroupMappings(stored record.Value) GroupMappings {
	mappings := GroupMappings{}
	for group, lines := range stored.AsNamed() {
		for line := range strings.SplitSeq(lines.AsText(), "\n") {
			mappings[group] = append(mappings[group], identity.Grant(line))
		}
	}
	return mappings
}

// Groups returns the names of the mapped groups, sorted.
func (m GroupMappings) Groups() []string { return slices.Sorted(maps.Keys(m)) }

// GrantsByEntry returns what the mappings give to each account, by entry id. members holds the entry ids in each group.
func (m GroupMappings) GrantsByEntry(members map[string][]string) map[string][]identity.Grant {
	grants := map[string][]identity.Grant{}
	for group, given := range m {
		for _, entry := range members[group] {
			grants[entry] = append(grants[entry], given...)
		}
	}
	return grants
}

// GroupRun summarises what the group mappings change in a directory sync, or would change in a dry run.
type GroupRun struct {
	Gaining NameSample `json:"gaining" doc:"people who get a role or join a team"`
	Losing  NameSample `json:"losing" doc:"active people who lose a role or leave a team"`
	Missing []string   `json:"missing,omitempty" doc:"mapped groups that the directory does not have, or has several of"`
}

// GrantChange is one role or team that the directory sync gives to a person or takes back.
type GrantChange struct {
	Person record.ID
	Grant  identity.Grant
	Gives  bool
}

// GroupPlan is the input from which the group mappings of one directory are planned.
type GroupPlan struct {
	Directory record.ID
	Mappings  GroupMappings
	// Members holds the entry ids of each mapped group's members, including those of nested groups.
	Members map[string][]string
	// Existing and Updates are the input and the result of PlanSync.
	Existing []*record.State
	Updates  []Update
	// Teams are the teams that the directory may have given members to.
	Teams []*record.State
	// Find returns a record, or nil.
	Find func(record.ID) *record.State
	// Holds, if not nil, reports whether a change of the person with a name must be left out.
	Holds func(name string, person *record.State, change GrantChange) bool
}

// Changes returns what the directory's people gain and lose, with a summary. Inactive people lose everything that groups have given them.
// A grant is recorded even if the person has it by hand, so that it outlasts either origin, but the summary counts only real changes.
func (p *GroupPlan) Changes() (run GroupRun, changes []GrantChange) {
	wanted := map[string][]identity.Grant{}
	for _, group := range p.Mappings.Groups() {
		for _, entry := range p.Members[group] {
			link := DirectoryID(p.Directory, entry)
			wanted[link] = append(wanted[link], p.Mappings[group]...)
		}
	}
	given := map[string][]identity.Grant{} // by the person's id
	for _, team := range p.Teams {
		for _, member := range team.Texts(identity.FieldDirectoryGrants) {
			given[member] = append(given[member], identity.TeamGrant(team.ID))
		}
	}
	for _, account := range p.accounts() {
		held := given[account.person.ID.String()]
		for _, role := range account.person.Texts(identity.FieldDirectoryGrants) {
			held = append(held, identity.RoleGrant(role))
		}
		var grants []identity.Grant
		if account.active {
			grants = slices.Compact(slices.Sorted(slices.Values(wanted[account.link])))
		}
		own, gains, loses := p.changesOf(account, held, grants)
		if changes = append(changes, own...); gains {
			run.Gaining.Add(account.name)
		}
		if loses && account.active {
			run.Losing.Add(account.name)
		}
	}
	return run, changes
}

// changesOf returns the changes from the grants that the directory has given a person to the wanted ones, and whether the person's
// access grows or shrinks by that.
func (p *GroupPlan) changesOf(account linkedPerson, held, wanted []identity.Grant) (changes []GrantChange, gains, loses bool) {
	person := account.person
	isAllowed := func(grant identity.Grant, gives bool) bool {
		return p.Holds == nil || !p.Holds(account.name, person, GrantChange{person.ID, grant, gives})
	}
	origins := func(grant identity.Grant) (synced, manual bool) {
		byDirectory, byHand := grant.Origins(person, p.Find(grant.Team()))
		return len(byDirectory) > 0, len(byHand) > 0 || grant.Role() == "" && person.Ref(identity.FieldTeam) == grant.Team()
	}
	for _, grant := range wanted {
		if synced, manual := origins(grant); !synced && isAllowed(grant, true) {
			changes, gains = append(changes, GrantChange{person.ID, grant, true}), gains || !manual
		}
	}
	for _, grant := range held {
		if !slices.Contains(wanted, grant) && isAllowed(grant, false) {
			synced, manual := origins(grant)
			changes, loses = append(changes, GrantChange{person.ID, grant, false}), loses || synced && !manual
		}
	}
	return changes, gains, loses
}

// linkedPerson is a person who is linked to the directory once the updates are applied.
type linkedPerson struct {
	person     *record.State // before the updates; it has only an id if the person is new
	name, link string
	active     bool
}

// accounts returns the directory's people as they are after the updates.
func (p *GroupPlan) accounts() (accounts []linkedPerson) {
	persons, updated := slices.Clone(p.Existing), map[record.ID]map[string]record.Value{}
	for _, update := range p.Updates {
		if updated[update.ID] = update.Fields; p.Find(update.ID) == nil {
			persons = append(persons, &record.State{ID: update.ID})
		}
	}
	for _, person := range persons {
		fields := updated[person.ID]
		text := func(field string) string { return cmp.Or(fields[field].AsText(), person.Text(field)) }
		linked := linkedPerson{person, text(identity.FieldTitle), text(identity.FieldDirectoryID), identity.IsActive(person)}
		if active := fields[identity.FieldActive]; len(active) > 0 {
			linked.active = active.AsFlag()
		}
		if strings.HasPrefix(linked.link, DirectoryID(p.Directory, "")) {
			accounts = append(accounts, linked)
		}
	}
	return accounts
}

// Mutations returns the mutations that carry out a change, and their space. They belong into one edit; see identity.Grant.Origins. team
// is the granted team's record, or nil. Taking a grant back undoes only the directory's own additions, so that one made by hand stays.
func (c GrantChange) Mutations(person, team *record.State) (space record.Space, mutations []record.Mutation) {
	holder, field, element, marker := c.Grant.Storage(person, team)
	if holder == nil {
		return "", nil
	}
	mutations = []record.Mutation{
		{Op: record.OpAdd, Record: holder.ID, Field: identity.FieldDirectoryGrants, Value: marker},
		{Op: record.OpAdd, Record: holder.ID, Field: field, Value: element},
	}
	if !c.Gives {
		mutations[0].Op, mutations[1].Op = record.OpRemove, record.OpRemove
		if mutations[1].Seen, _ = c.Grant.Origins(person, team); len(mutations[1].Seen) == 0 {
			mutations = mutations[:1]
		}
	}
	for i := range mutations {
		holder.FillSeen(&mutations[i])
	}
	return holder.Space, mutations
}
