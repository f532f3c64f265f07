package approvals

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/approval"
)

var sharedApproverMessage = i18n.T(
	"desk.sharedApprover",
	"Each approver group needs a different person. Wait for the others, or ask an administrator to assign an approver.",
)

// currentRound returns a record's latest round, or nil. While it is open, the configuration in force says whether its groups need
// different people. A decided round keeps the rule under which it was decided.
func currentRound(d *desk.Desk, state *record.State) *approval.Round {
	round := approval.CurrentRound(state)
	if round != nil && d.AwaitsApproval(state) {
		round.Distinct = !d.Rulebook().Duties.SharedApprover
	}
	return round
}

// recordRule returns the mutation that stores the rule under which a round's votes are counted, if the round began under the other one.
func recordRule(state *record.State, round *approval.Round) []record.Mutation {
	if len(state.Fields[trait.FieldVotes].Items) == 0 || round.NeedsSeveralPeople() == approval.CurrentRound(state).NeedsSeveralPeople() {
		return nil
	}
	amended := round.Amended(uuid.NewSHA1(round.ID, []byte("rule")), round.Groups)
	return []record.Mutation{roundEntry(state, &amended)}
}

// furtherGroups returns, without approvers, the binding groups of a record's policy after the first, if they need people of their own.
func furtherGroups(d *desk.Desk, state *record.State, round *approval.Round) (groups []approval.Group) {
	if rules := d.ApprovalPolicy(state); rules != nil && round.Distinct {
		for _, rule := range rules.Groups {
			if !rule.Advisory {
				groups = append(groups, approval.Group{Label: rule.Label, Quorum: rule.Quorum})
			}
		}
	}
	return groups[min(1, len(groups)):]
}

// mayStandIn reports whether a person may approve in place of approvers who are overdue or missing. That replaces one group at most,
// except for an administrator if nobody at all is eligible. Only an administrator replaces approvers who were removed.
func mayStandIn(d *desk.Desk, state *record.State, round *approval.Round, person record.ID) bool {
	if approval.CanDecide(round.Groups) {
		return round.MayApproveOverdue(person, approval.VotesOn(state))
	}
	return len(furtherGroups(d, state, round)) == 0 && !policyHasLostApprovers(d, d.Store(), state) ||
		d.IsAdministrator(d.Store(), person)
}

// distinctApproversJob returns the job that finds further approvers for groups that rest on one person, or reports that there are none.
func distinctApproversJob() desk.Job {
	applies := func(_ *desk.Desk, state *record.State) bool {
		round := approval.CurrentRound(state)
		return round != nil && (round.NeedsSeveralPeople() || len(round.Continues) > 0 && !approval.CanDecide(round.Groups))
	}
	return desk.Job{MayHaveWork: applies, Propose: func(c *desk.JobContext) ([]record.Draft, error) {
		if !applies(c.Desk, c.State) || c.State.IsInTransit() {
			return nil, nil
		}
		if m, needed := reroute(c.Desk, c.Reader, c.State); needed {
			return []record.Draft{desk.SystemDraft(c.State.Space, desk.ActionReroute, []record.Mutation{m})}, nil
		}
		return reportTooFew(c.Desk, c.Reader, c.State), nil
	}}
}

// reportTooFew returns the system edit that tells the administrators, once for each round, that it has fewer people than groups. The team
// of a restricted record is told too, because the administrators may not be able to read it.
func reportTooFew(d *desk.Desk, r record.Reader, state *record.State) []record.Draft {
	round := PendingRound(d, r, state)
	if round == nil || !d.Kinds().Has(state.Kind, trait.HasComments) {
		return nil
	}
	if len(round.Understaffed(round.Groups)) == 0 && (approval.CanDecide(round.Groups) || len(furtherGroups(d, state, round)) == 0) {
		return nil
	}
	var told []record.ID
	if team := state.RestrictedTo(); team != (record.ID{}) {
		told = d.ActiveMembers(r, team)
	}
	for _, role := range desk.RolesWith(d.Rulebook().Policy, policy.RoleGrant) {
		told = append(told, slices.DeleteFunc(d.PeopleWithRole(r, role), func(id record.ID) bool {
			return slices.Contains(told, id)
		})...)
	}
	text := d.Locale().Text(i18n.T(
		"desk.tooFewApprovers",
		"Each approver group needs a different person, and too few people are eligible. "+
			"An administrator can assign another approver, or let one person approve for several groups under Configuration → Roles.",
	))
	note := desk.SystemNote(state.ID, uuid.NewSHA1(round.ID, []byte("too few")), markdown.Escape(text), told...)
	if desk.HasAllEntries(state, note[:1]) {
		return nil
	}
	return []record.Draft{desk.SystemDraft(state.Space, actionReportApprovers, note)}
}
