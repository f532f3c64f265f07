package approvals

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// Appointers returns the people who gave a person a vote on a record: by making them an owner, manager or deputy, by adding them to a team
// that is asked, or by publishing a policy that names them or their team. The zero id stands for one whom a rule or job set.
func Appointers(d *desk.Desk, records *desk.RecordCache, state, person *record.State) (appointers []record.ID) {
	holders := desk.ReferencedRecords(
		records.Reader(), state, trait.FieldService, trait.FieldServices, trait.FieldAssets,
		d.RulesOf(state.Kind).Approval.SubjectField,
	)
	for _, holder := range append(holders, records.Referring(identity.Person, identity.FieldDeputy, person.ID)...) {
		appointers = append(appointers, whoEntered(d, person.ID, holder.ID, trait.FieldOwner, trait.FieldDeputy)...)
	}
	policy := d.ApprovalPolicy(state)
	if policy == nil {
		return appointers
	}
	if slices.ContainsFunc(policy.Groups, func(rule approval.GroupRule) bool { return rule.Manager }) {
		appointers = append(appointers, whoEntered(d, person.ID, d.RequesterOf(state), identity.FieldSuperior)...)
	}
	var others []record.ID
	for i := range policy.Groups {
		rule := &policy.Groups[i]
		others = append(others, appointersToGroup(d, records, state, person, rule)...)
		if len(appointers) == 0 {
			others = append(others, records.Desk().FileWriter(rule.File, "").Person)
		}
	}
	return append(appointers, slices.DeleteFunc(others, func(id record.ID) bool { return id == record.ID{} })...)
}

// appointersToGroup returns who added a person to a group's team, or gave them the name that the group asks for.
func appointersToGroup(
	d *desk.Desk, records *desk.RecordCache, state, person *record.State, rule *approval.GroupRule,
) (appointers []record.ID) {
	teams := d.Referenced(identity.Team, rule.File, rule.Team)
	if team := records.Get(state.Ref(trait.FieldTeam)); team != nil && rule.Colleagues {
		teams = append(teams, team.ID)
	}
	for _, team := range teams {
		appointers = slices.Concat(
			appointers, whoEntered(d, team, person.ID, identity.FieldTeam), whoEntered(d, person.ID, team, identity.FieldMembers),
		)
	}
	if d.Refers(person, rule.File, rule.People...) {
		appointers = append(appointers, person.Origin(identity.FieldTitle).Author, person.Origin(identity.FieldLogin).Author)
	}
	return appointers
}

// whoEntered returns the author of the last edit that put target into one of a record's fields, or nothing. It reads the history, because
// an approver keeps their seat in a round when the field changes again.
// If target replaced another record, it returns who decided that, and after a merge also who entered the duplicate.
func whoEntered(d *desk.Desk, target, holder record.ID, fields ...string) (authors []record.ID) {
	rows, _ := d.History(holder)
	for _, row := range slices.Backward(rows) {
		bySystem := row.Author == record.ID{}
		if !slices.Contains(fields, row.Field) || row.To.AsRef() != target || row.Result == record.Parked ||
			bySystem && row.Action == desk.ActionFollowUnmerge {
			continue
		}
		replaced := slices.IndexFunc(rows, func(r record.Change) bool {
			return r.Edit == row.Edit && r.Field == row.Field && len(r.From) > 0
		})
		if !bySystem || replaced < 0 || row.Action != desk.ActionFollowMerge && row.Action != desk.ActionSucceed {
			return append(authors, row.Author)
		}
		predecessor := rows[replaced].From.AsRef()
		authors = append(authors, whoChose(d, target, predecessor)...)
		if row.Action == desk.ActionSucceed {
			break
		}
		target = predecessor
	}
	return authors
}

// whoChose returns those who made one record the successor of another. It reads the history, because a record that returns loses its
// successor.
func whoChose(d *desk.Desk, successor, predecessor record.ID) (authors []record.ID) {
	rows, _ := d.History(predecessor)
	for _, row := range rows {
		if row.Field == succession.Field && succession.Read(row.To).To == successor && row.Result != record.Parked {
			authors = append(authors, row.Author)
		}
	}
	return authors
}
