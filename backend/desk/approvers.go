package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
)

// approvers gives who decides on what a record asks for with its form, or on any record of its kind; nil: whoever may take the step.
func (d Approvals) approvers(state *record.State) *approval.Policy {
	if filled := d.FormOf(state); filled != nil {
		policy := filled.Approvers(state.Shown(trait.FieldDescription).AsText())
		if policy == nil && !neededApproval(state) {
			return &approval.Policy{} // a form without an approval block asks nobody
		}
		return policy
	}
	policy := d.Rulebook().Approvals[state.Kind]
	if policy == nil {
		return nil
	}
	cost := state.Shown(d.RulesOf(state.Kind).Approval.CostField).AsInteger()
	asked := *policy
	asked.Groups = slices.DeleteFunc(slices.Clone(policy.Groups), func(group approval.Asked) bool {
		return group.Over > 0 && cost <= group.Over || !group.Fits(func(field string) string { return state.Shown(field).AsText() })
	})
	return &asked
}

// neededApproval reports whether approvers were ever asked about a record. Switching it to a form without approval does not bypass them.
func neededApproval(state *record.State) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldApprovals].Items, func(item record.Item) bool {
		return len(approval.RoundIn(item.ID, item.Value).Groups) > 0
	})
}

// needsNoApproval reports whether nobody is asked about a record as it stands.
func (d Approvals) needsNoApproval(state *record.State) bool {
	policy := d.approvers(state)
	return policy != nil && len(policy.Groups) == 0
}

// called gives the people whom a form means, as they are known now.
func (d *Decider) called(r record.Reader, state *record.State, asked *approval.Asked) []record.ID {
	var found []record.ID
	if asked.Owner {
		for _, service := range namedOn(r, state, trait.FieldService, trait.FieldServices, d.desk.RulesOf(state.Kind).Approval.SubjectField) {
			found = append(found, service.Shown(trait.FieldOwner).AsRef())
		}
	}
	if asked.AssetOwner {
		for _, owned := range namedOn(r, state, trait.FieldAssets) {
			found = append(found, owned.Shown(trait.FieldOwner).AsRef())
		}
	}
	if asked.Colleagues {
		found = append(found, d.team(r, state.Shown(trait.FieldTeam).AsRef())...)
	}
	if asked.Role != "" {
		found = append(found, d.holders(r, asked.Role)...)
	}
	if asked.Team != "" {
		found = append(found, d.members(r, asked.File, asked.Team)...)
	}
	if len(asked.People) > 0 {
		found = append(found, d.persons(r, nil, func(person *record.State) bool {
			return d.desk.Refers(person, asked.File, asked.People...)
		})...)
	}
	return found
}

// namedOn gives the records that one names in some of its fields.
func namedOn(r record.Reader, state *record.State, fields ...string) []*record.State {
	var named []*record.State
	for _, field := range fields {
		ids := []record.ID{state.Shown(field).AsRef()}
		for _, element := range state.Fields[field].Elements {
			ids = append(ids, element.Value.AsRef())
		}
		for _, id := range ids {
			if other, err := r.Committed(id); err == nil && other != nil {
				named = append(named, other)
			}
		}
	}
	return named
}

func (d *Decider) holders(r record.Reader, role string) []record.ID {
	return d.persons(r, map[string][]string{identity.FieldRoles: {role}}, func(person *record.State) bool {
		held, err := RolesOf(r, person.ID)
		return err == nil && slices.Contains(held, role)
	})
}

func (d *Decider) members(r record.Reader, file, name string) []record.ID {
	var found []record.ID
	for _, id := range d.desk.Having(identity.Team, nil) {
		team, err := r.Committed(id)
		if err != nil || team == nil || team.Archived || !d.desk.Refers(team, file, name) {
			continue
		}
		found = append(found, d.team(r, id)...)
	}
	return found
}

// team gives the active people in a team, by its own list or by what is said of them.
func (d *Decider) team(r record.Reader, id record.ID) []record.ID {
	team, err := r.Committed(id)
	if err != nil || team == nil {
		return nil
	}
	var found []record.ID
	for _, member := range team.Fields[identity.FieldMembers].Elements {
		found = append(found, member.Value.AsRef())
	}
	found = WithoutInactive(r, found)
	return append(found, d.persons(r, map[string][]string{identity.FieldTeam: {id.String()}}, func(person *record.State) bool {
		return person.Shown(identity.FieldTeam).AsRef() == id
	})...)
}

// persons gives those who are here and of whom something holds, in the order of their ids. wanted narrows the search.
func (d *Decider) persons(r record.Reader, wanted map[string][]string, holds func(*record.State) bool) []record.ID {
	var found []record.ID
	for _, id := range d.desk.Having(identity.Person, wanted) {
		person, err := r.Committed(id)
		active := err == nil && person != nil && identity.Works(person)
		if active && holds(person) {
			found = append(found, id)
		}
	}
	slices.SortFunc(found, func(a, b record.ID) int { return cmp.Compare(a.String(), b.String()) })
	return found
}

// FormOf gives the form that a record was asked for with, filled in as it was; nil: none, or one that is gone.
func (d Approvals) FormOf(state *record.State) *form.Filled {
	key := state.Shown(trait.FieldForm).AsText()
	rules := d.Rulebook()
	if key == "" || rules.Form == nil {
		return nil
	}
	asked := rules.Form(key)
	if asked == nil {
		return nil
	}
	answers := map[string]string{}
	for question, answer := range state.Shown(trait.FieldAnswers).AsNamed() {
		answers[question] = answer.AsText()
	}
	filled := asked.Fill(answers)
	return &filled
}
