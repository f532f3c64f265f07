package approvals

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// RerouteEdits returns the system edits that pass the pending approvals of inactive people on to others and back, and that route
// approvals without an approver once somebody is eligible. They also report those that wait for people outside a restricted record's team.
func RerouteEdits(d *desk.Desk) ([]record.Draft, error) {
	var drafts []record.Draft
	records := d.RecordsFrom(d.Store())
	for _, state := range Awaiting(d, records) {
		if m, needed := reroute(d, d.Store(), state); needed {
			drafts = append(drafts, desk.SystemDraft(state.Space, desk.ActionReroute, []record.Mutation{m}))
		} else {
			drafts = append(drafts, reportOutsiders(d, d.Store(), state)...)
		}
	}
	return drafts, records.Err()
}

// Awaiting returns the records of all kinds whose status waits for approval.
func Awaiting(d *desk.Desk, records *desk.RecordCache) (found []*record.State) {
	for _, kind := range d.Kinds().Having(trait.HasApprovals) {
		if states := decisionStates(d, kind); len(states) > 0 {
			found = append(found, records.Find(kind, map[string][]string{trait.FieldStatus: states})...)
		}
	}
	return found
}

// decisionStates returns the states in which records of a kind may wait for approval.
func decisionStates(d *desk.Desk, kind string) (keys []string) {
	machine, hasWorkflow := d.Workflow(kind)
	if !hasWorkflow {
		return nil
	}
	for _, state := range machine.States() {
		if _, _, asks := machine.Decision(state.Key); asks {
			keys = append(keys, state.Key)
		}
	}
	return keys
}

// PendingRound returns the approval round that a record is waiting for, or nil. An archived, moved or merged record waits for none.
func PendingRound(d *desk.Desk, r record.Reader, state *record.State) *approval.Round {
	if state == nil || state.Archived || !d.AwaitsApproval(state) || d.IsWorkedOnElsewhere(r, state) {
		return nil
	}
	return currentRound(d, state)
}

// unfilledGroup returns the approver group that needs people when nobody in an approval round can decide: the first one in the record's
// approval policy that is not merely advisory. It returns nil if somebody can decide or there is no such group.
func unfilledGroup(d *desk.Desk, state *record.State, round *approval.Round) *approval.GroupRule {
	if approval.CanDecide(round.Groups) {
		return nil
	}
	if policy := d.ApprovalPolicy(state); policy != nil {
		if at := slices.IndexFunc(policy.Groups, func(group approval.GroupRule) bool { return !group.Advisory }); at >= 0 {
			return &policy.Groups[at]
		}
	}
	return nil
}

// reroute returns the mutation that amends a record's pending approval round by replacing inactive approvers and former managers or owners,
// or by filling a round that has none. It reports false if no round is pending or the approvers stay the same; the mutation is then not to
// be used.
func reroute(d *desk.Desk, r record.Reader, state *record.State) (record.Mutation, bool) {
	round := PendingRound(d, r, state)
	if round == nil {
		return record.Mutation{}, false
	}
	machine, _ := d.WorkflowOf(state)
	approve, _, _ := machine.Decision(state.Text(trait.FieldStatus))
	hasReturned := reseatReactivated(d, r, state, round) || reseatCorrected(d, r, state, round)
	result := approval.Tally(round, approval.VotesOn(state))
	substitutes := substitutes(d, r, state, round, approve)
	groups, changed := approval.Reroute(round, &result, substitutes)
	groups, isStaffed := round.Staffed(groups, substitutes)
	isRelaxed := approval.CurrentRound(state).Distinct && !round.Distinct
	changed = changed || hasReturned || isStaffed || isRelaxed
	if round.AsksOnlyImplementer(groups) {
		groups, changed = round.WithIndependentApprovers(groups, substitutes.Fallback), true
	}
	if unfilledGroup(d, state, round) != nil {
		if eligible := eligibleGroups(d, r, state, *round, d.ApprovalPolicy(state), approve); approval.CanDecide(eligible) {
			groups, changed = eligible, true
		}
	}
	amended := round.Amended(uuid.NewSHA1(round.ID, []byte(desk.ActionReroute)), groups)
	return roundEntry(state, &amended), changed
}

// roundEntry returns the mutation that appends an approval round to a record.
func roundEntry(state *record.State, round *approval.Round) record.Mutation {
	return record.Mutation{Op: record.OpAppend, Record: state.ID, Field: trait.FieldApprovals, Item: round.ID, Value: round.Encode()}
}

// isRerouteObsolete reports whether a proposed reroute is no longer the one that the record needs.
func isRerouteObsolete(c *desk.ProposalContext) (bool, error) {
	m, needed := reroute(c.Desk, c.Reader, c.State)
	return !needed || !m.Value.Equal(c.Edit.Mutations[0].Value), nil
}

// substitutes returns the lookups that find who replaces an inactive approver: their deputy, then whoever the group names today, such
// as a service's new owner, and finally the fallback approvers.
func substitutes(
	d *desk.Desk, r record.Reader, state *record.State, round *approval.Round, approve workflow.Transition,
) approval.Substitutes {
	members := func(group *approval.Group) (people []record.ID) {
		if policy := d.ApprovalPolicy(state); policy != nil {
			for i := range policy.Groups {
				if rule := &policy.Groups[i]; rule.Label != "" && i18n.IsLabelOf(group.Label, rule.Label) {
					people = append(people, d.ResolveApprovers(r, state, rule)...)
				}
			}
		}
		return desk.WithoutInactive(r, people)
	}
	return approval.Substitutes{
		Inactive: func(person record.ID) bool { return desk.IsInactive(r, person) },
		For: func(group *approval.Group, person record.ID) []record.ID {
			return append(deputiesOf(r, state, person), members(group)...)
		},
		Members: members,
		Fallback: func() []record.ID {
			hasVacancy := slices.ContainsFunc(round.Groups, func(group approval.Group) bool { return anyInactive(r, group.Seats) })
			return fallbackApprovers(d, r, round, approve, hasVacancy || policyHasLostApprovers(d, r, state))
		},
	}
}

// Reassign passes one approver's pending approval on to another person. The votes of the others still count.
// With a zero from, it assigns an approver to an approval that has none, or too few.
func Reassign(ctx context.Context, d *desk.Desk, actor desk.Actor, id, from, to record.ID) (*record.State, error) {
	const op = "desk.Reassign"
	state, err := d.Find(op, id)
	if err != nil {
		return nil, err
	}
	item, err := d.NewID()
	if err != nil {
		return nil, err
	}
	m, reason := reassignment(d, d.Views(), state, item, from, to)
	if reason != nil {
		return nil, fault.New(fault.Code(reason.Code), op, reason.Message())
	}
	return d.Edit(ctx, actor, desk.Intent{Record: id, Action: desk.ActionReassign, Mutations: []record.Mutation{m}})
}

// reassignment returns the mutation that moves an approval from one person to another, or the reason why it cannot be reassigned. item
// becomes the id of the amended round. A zero from assigns an approver to a round that has none, or too few.
func reassignment(d *desk.Desk, r record.Reader, state *record.State, item, from, to record.ID) (record.Mutation, *record.Reason) {
	refuse := func(code fault.Code, message i18n.Text) (record.Mutation, *record.Reason) {
		return record.Mutation{}, record.NewReason(code, message, nil)
	}
	round := PendingRound(d, r, state)
	if round == nil {
		return refuse(RoundClosed, notPendingMessage)
	}
	unfilled, understaffed := unfilledGroup(d, state, round), round.Understaffed(round.Groups)
	assigns := from == (record.ID{}) && (unfilled != nil || len(understaffed) > 0)
	if result := approval.Tally(round, approval.VotesOn(state)); !assigns && !slices.Contains(result.PendingSeats(), from) {
		return refuse(RoundClosed, notPendingMessage)
	}
	if person, err := r.Committed(to); err != nil || person == nil || person.Kind != identity.Person || !identity.IsActive(person) {
		return refuse(fault.Invalid, i18n.T("desk.approverInactive", "The new approver must be an active person."))
	}
	if !identity.MayRead(r, to, state) {
		return refuse(fault.Invalid, i18n.T("desk.approverNotMember", "The record is restricted to a team. Choose a member of that team."))
	}
	if round.IsOwnRequest(to) {
		return refuse(fault.Invalid, i18n.T("desk.approverIsRequester", "Nobody can approve their own request. Choose another person."))
	}
	groups, distinct := round.Reassigned(from, to)
	if !distinct {
		return refuse(
			fault.Invalid, i18n.T("desk.approverDuplicate", "This person is already an approver in the same group. Choose another person."),
		)
	}
	tolerated := len(understaffed)
	if assigns && unfilled == nil {
		groups, tolerated = approval.WithSeats(groups, understaffed[0], to), tolerated-1
	}
	if len(round.Understaffed(groups)) > tolerated {
		return refuse(fault.Invalid, i18n.T("desk.approverOfOtherGroup", "This person is needed for another group. Choose another person."))
	}
	if assigns && unfilled != nil {
		groups = append(groups, approval.Group{Label: unfilled.Label, Quorum: approval.Any, Seats: []record.ID{to}})
		groups = append(groups, furtherGroups(d, state, round)...)
	}
	if round.AsksOnlyImplementer(groups) {
		return refuse(
			desk.DutiesNotSeparated,
			i18n.T("desk.approverIsImplementer", "The implementer cannot be the only approver. Choose another person."),
		)
	}
	amended := round.Amended(item, groups)
	return roundEntry(state, &amended), nil
}

var notPendingMessage = i18n.T("desk.approvalNotPending", "This approval is no longer pending. Check who the record is waiting for now.")

// validateReassignment refuses a person's approval round unless it is a valid reassignment of the current one.
func validateReassignment(d *desk.Desk, r record.Reader, m *record.Mutation) (*record.Reason, error) {
	state, err := r.Committed(m.Record)
	if err != nil {
		return nil, err
	}
	outdated := record.NewReason(RoundClosed, notPendingMessage, nil)
	round := PendingRound(d, r, state)
	if round == nil {
		return outdated, nil
	}
	proposed := approval.DecodeRound(m.Item, m.Value)
	proposed.Distinct = round.Distinct // earlier releases omit it, and recordRule restores it
	from, to := round.Reassignment(proposed)
	expected, reason := reassignment(d, r, state, m.Item, from, to)
	if reason == nil && !expected.Value.Equal(proposed.Encode()) {
		reason = outdated
	}
	return reason, nil
}

func guardReassignments(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		if !desk.IsReassignment(c.Action, &c.Mutations[i]) {
			continue
		}
		if reason, err := validateReassignment(c.Desk, c.Reader, &c.Mutations[i]); reason != nil || err != nil {
			return reason, err
		}
	}
	return nil, nil
}
