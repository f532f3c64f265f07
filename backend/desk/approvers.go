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

// ApprovalPolicy returns who approves a record: those whom its values select, and those of its earlier rounds who stay. It returns nil if
// there is no policy; whoever may take the transition then decides.
func (d *Desk) ApprovalPolicy(state *record.State) *approval.Policy {
	return d.withEarlierApprovers(state, d.SelectedApprovalPolicy(state))
}

// SelectedApprovalPolicy returns a record's configured policy and, for a request, the groups that its service or an agent has added, or
// nil.
func (d *Desk) SelectedApprovalPolicy(state *record.State) *approval.Policy {
	if !d.IsRequest(state) {
		return d.configuredPolicy(state)
	}
	return d.configuredPolicy(state).With(append(d.ApproversOfService(state), approval.AddedEarlier(state)...)...)
}

// RequesterOf returns the person for whom a record is to be approved, or zero if it names nobody.
func (d *Desk) RequesterOf(state *record.State) record.ID {
	rules := &d.RulesOf(state.Kind).Approval
	if rules.OwnerRequests {
		return state.Ref(trait.FieldOwner)
	}
	return state.Ref(cmp.Or(rules.RequesterField, trait.FieldCaller))
}

// configuredPolicy returns the policy of a record's request form, or else that of its kind, without the groups that do not apply, or nil.
func (d *Desk) configuredPolicy(state *record.State) *approval.Policy {
	if submission := d.FormOf(state); submission != nil {
		policy := submission.Approvers(state.Shown(trait.FieldDescription).AsText())
		if policy == nil && !EverHadApprovers(state) {
			return &approval.Policy{} // a form without an approval block asks nobody
		}
		return policy
	}
	policy := d.Rulebook().Approvals[state.Kind]
	if policy == nil {
		return nil
	}
	cost, isKnown := int64(0), true
	if costOf := d.RulesOf(state.Kind).Approval.Cost; costOf != nil {
		cost, isKnown = costOf(d, state)
	}
	applicable := *policy
	applicable.Groups = slices.DeleteFunc(slices.Clone(policy.Groups), func(group approval.GroupRule) bool {
		return group.CostAbove > 0 && isKnown && cost <= group.CostAbove ||
			!group.AppliesTo(func(field string) string { return state.Shown(field).AsText() })
	})
	return &applicable
}

// EverHadApprovers reports whether approvers were ever asked about a record. Switching it to a form without approval does not bypass
// them.
func EverHadApprovers(state *record.State) bool {
	return slices.ContainsFunc(state.Fields[trait.FieldApprovals].Items, func(item record.Item) bool {
		return len(approval.DecodeRound(item.ID, item.Value).Groups) > 0
	})
}

// ResolveApprovers returns the people whom an approver group of the configuration currently stands for: the owners of the record's services
// or assets, the members of its team or of a named team, the holders of a role, the requester's manager, and named people. The result
// may contain duplicates, and zero ids for missing owners and managers.
func (d *Desk) ResolveApprovers(r record.Reader, state *record.State, rule *approval.GroupRule) []record.ID {
	found := slices.Clone(rule.Seats)
	if rule.Owner {
		for _, service := range ReferencedRecords(
			r, state, trait.FieldService, trait.FieldServices, d.RulesOf(state.Kind).Approval.SubjectField,
		) {
			found = append(found, service.Shown(trait.FieldOwner).AsRef())
		}
	}
	if rule.AssetOwner {
		for _, owned := range ReferencedRecords(r, state, trait.FieldAssets) {
			found = append(found, owned.Shown(trait.FieldOwner).AsRef())
		}
	}
	if rule.Manager {
		found = append(found, fieldLookup(r)(d.RequesterOf(state), identity.FieldSuperior).AsRef())
	}
	if rule.Colleagues {
		found = append(found, d.ActiveMembers(r, state.Shown(trait.FieldTeam).AsRef())...)
	}
	if rule.Role != "" {
		found = append(found, d.PeopleWithRole(r, rule.Role)...)
	}
	for _, role := range rule.PeerRoles {
		found = append(found, d.PeopleWithRole(r, role)...)
	}
	if rule.Team != "" {
		found = append(found, d.membersOfNamedTeam(r, rule.File, rule.Team)...)
	}
	if len(rule.People) > 0 {
		found = append(found, d.activePeople(r, nil, func(person *record.State) bool {
			return d.Refers(person, rule.File, rule.People...)
		})...)
	}
	return found
}

// ReferencedRecords returns the records that the given fields of a record refer to.
func ReferencedRecords(r record.Reader, state *record.State, fields ...string) []*record.State {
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

// PeopleWithRole returns the active people who have a role.
func (d *Desk) PeopleWithRole(r record.Reader, role string) []record.ID {
	return d.activePeople(r, map[string][]string{identity.FieldRoles: {role}}, func(person *record.State) bool {
		roles, err := RolesOf(r, person.ID)
		return err == nil && slices.Contains(roles, role)
	})
}

// membersOfNamedTeam returns the active members of the teams that a name in the configuration file named file refers to. The file decides
// which team is meant if the name has passed from one team to another.
func (d *Desk) membersOfNamedTeam(r record.Reader, file, name string) []record.ID {
	var found []record.ID
	for _, id := range d.Having(identity.Team, nil) {
		team, err := r.Committed(id)
		if err != nil || team == nil || team.Archived || !d.Refers(team, file, name) {
			continue
		}
		found = append(found, d.ActiveMembers(r, id)...)
	}
	return found
}

// ActiveMembers returns the active members of a team.
func (d *Desk) ActiveMembers(r record.Reader, id record.ID) []record.ID {
	return WithoutInactive(r, d.RecordsFrom(r).MembersOf(id))
}

// activePeople returns the active people for whom matches is true, sorted by id. Only those that Desk.Having finds for wanted are
// considered.
func (d *Desk) activePeople(r record.Reader, wanted map[string][]string, matches func(*record.State) bool) []record.ID {
	var found []record.ID
	for _, id := range d.Having(identity.Person, wanted) {
		person, err := r.Committed(id)
		active := err == nil && person != nil && identity.IsActive(person)
		if active && matches(person) {
			found = append(found, id)
		}
	}
	slices.SortFunc(found, func(a, b record.ID) int { return cmp.Compare(a.String(), b.String()) })
	return found
}

// FormOf returns the request form of a record with its answers filled in. It returns nil if the record has no form, or the form no
// longer exists.
func (d *Desk) FormOf(state *record.State) *form.Submission {
	key := state.Shown(trait.FieldForm).AsText()
	rules := d.Rulebook()
	if key == "" || rules.Form == nil {
		return nil
	}
	requestForm := rules.Form(key)
	if requestForm == nil {
		return nil
	}
	answers := map[string]string{}
	for question, answer := range state.Shown(trait.FieldAnswers).AsNamed() {
		answers[question] = answer.AsText()
	}
	submission := requestForm.Fill(answers)
	if len(submission.Errors) > 0 {
		return cmp.Or(d.earlierSubmission(state, requestForm, answers), &submission)
	}
	return &submission
}
