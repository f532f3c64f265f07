package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// ApprovalOpen is the code of a transition that one person may not take, because other approvers have not decided yet.
const ApprovalOpen fault.Code = "approval_open"

// advanceApproval returns the mutations that an edit other than a migration causes in a record's approval. It submits a new form request
// that needs approval, starts a round on entering an approval state or when a field under approval changes, and otherwise takes the voted
// transition (not on hold) or updates the pending approvers. An earlier rejection that arrives after the approval still rejects the record.
func (d Approvals) advanceApproval(r record.Reader, e *record.Edit, state *record.State, derived []record.Mutation) []record.Mutation {
	kind, known := d.rules.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.rules.WorkflowOf(state)
	if !known || !hasWorkflow || !kind.Has(trait.HasApprovals) || d.authority.isMigration(r, e) {
		return nil
	}
	round := d.currentRound(state)
	if round == nil && !d.submitsItself(state) && d.rules.Rulebook().Approvals[state.Kind] == nil {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil {
		return nil
	}
	if before == nil {
		before = &record.State{}
	}
	field := workflowField(kind)
	was, now := before.Shown(field).AsText(), state.Shown(field).AsText()
	for i := range derived {
		if m := &derived[i]; m.Op == record.OpTransition && m.Record == state.ID {
			now = m.Value.AsText()
		}
	}
	if was == "" && now == machine.Initial() {
		if to := d.automaticSubmission(machine, state); to != "" {
			return d.submitForApproval(r, e, machine, state, field, to)
		}
	}
	if _, _, asks := machine.Decision(now); !asks {
		if from, decided := machine.ApprovalStateBefore(now); decided && now == was && fieldDiffers(before, state, trait.FieldVotes) &&
			round != nil {
			if result := approval.Tally(round, approval.VotesOn(state)); result.Outcome == approval.Refused {
				return d.concludeRound(r, e, machine, state, from, &result) // a rejection that was made first has arrived last
			}
		}
		return append(d.implicitVote(machine, e, state, round, was, now), updateDeciders(state, nil)...)
	}
	keepsSubject := KeepsMeaning(e.Responsible(), e.Action) // as when an asset moves; a person's merge may substitute any record
	if now != was || !keepsSubject && (subjectDiffers(kind, before, state) || d.outgrowsApproval(r, before, state)) ||
		round != nil && round.AsksOnlyImplementer(round.Groups) {
		return d.startRound(r, e, machine, state, round, now)
	}
	if round == nil || len(round.Groups) == 0 {
		return updateDeciders(state, nil)
	}
	result := approval.Tally(round, approval.VotesOn(state))
	if result.Outcome != approval.Waiting && !d.isOnHold(state) {
		if step := d.concludeRound(r, e, machine, state, now, &result); step != nil {
			return slices.Concat(recordRule(state, round), step, updateDeciders(state, nil))
		}
	}
	return append(recordRule(state, round), updateDeciders(state, d.pendingVoters(r, state, round, &result))...)
}

// firstApprovalState returns the state that awaits approval and that anybody may reach from the initial state in one transition, or "".
func firstApprovalState(machine *workflow.Machine) string {
	for _, next := range machine.Next(machine.Initial()) {
		if _, _, asks := machine.Decision(next.To); asks && len(next.Roles) == 0 {
			return next.To
		}
	}
	return ""
}

// submitsItself reports whether a record has a form, or is a request whose service asks for approval.
func (d Approvals) submitsItself(state *record.State) bool {
	return len(state.Shown(trait.FieldForm)) > 0 || d.isRequest(state) && len(d.groupsOfService(state)) > 0
}

// automaticSubmission returns the state to which a new record is submitted for approval, so that filling in a form is enough. It returns
// "" if the record has no form or service with an approval policy, lacks a required field or is not in its initial state.
func (d Approvals) automaticSubmission(machine *workflow.Machine, state *record.State) string {
	if !d.submitsItself(state) || state.Shown(trait.FieldStatus).AsText() != machine.Initial() {
		return ""
	}
	to := firstApprovalState(machine)
	if to == "" || d.approvalPolicy(state) == nil ||
		len(machine.Missing(machine.Initial(), to, func(name string) bool { return isFilled(state, name) })) > 0 {
		return ""
	}
	return to
}

// submitForApproval returns the mutations that move a new record's status field to the state to, which awaits approval, and start its
// round.
func (d Approvals) submitForApproval(
	r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, field, to string,
) []record.Mutation {
	from := machine.Initial()
	roundMutations := d.startRound(r, e, machine, state, nil, to)
	if roundMutations == nil {
		return nil
	}
	return append([]record.Mutation{{
		Op: record.OpTransition, Record: state.ID, Field: field, From: from, Value: record.Text(to), Seen: state.SeenIn(field),
	}}, roundMutations...)
}

// startRound returns the mutations that start an approval round in the workflow state status and list its pending approvers, or that
// approve at once if the policy asks nobody. It returns nil if the record has neither a policy nor a previous round (former). If nobody is
// eligible, the round has no approvers until it is rerouted or an administrator assigns one.
func (d Approvals) startRound(
	r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, former *approval.Round, status string,
) []record.Mutation {
	approve, _, _ := machine.Decision(status)
	round := d.newRound(r, e, state, former, approve)
	if d.needsNoApproval(state) && !d.isAskedByAgent(e, state, approve) {
		return append(approveAutomatically(state, &round, approve), updateDeciders(state, nil)...)
	}
	if former == nil && len(round.Groups) == 0 && d.unfilledGroup(state, &round) == nil {
		return nil
	}
	result := approval.Tally(&round, nil)
	return append([]record.Mutation{roundEntry(state, &round)}, updateDeciders(state, d.pendingVoters(r, state, &round, &result))...)
}

// newRound returns the approval round that an edit starts, with its requester, approver groups and escalation deadline. former is the
// record's previous round, or nil. The id is derived from the edit, so that every device knows it in advance.
func (d Approvals) newRound(
	r record.Reader, e *record.Edit, state *record.State, former *approval.Round, approve workflow.Transition,
) approval.Round {
	round := approval.Round{ID: roundID(state.ID, e.ID), Sequence: 1, Requester: cmp.Or(d.requesterOf(state), state.Created.Author)}
	round.Distinct = !d.rules.Rulebook().Duties.SharedApprover
	if former != nil {
		round.Sequence = former.Sequence + 1
	}
	if filer := state.Created.Author; filer != round.Requester {
		round.Filer = filer
	}
	if field := d.implementerField(state); field != "" {
		round.ImplementerField, round.Implementer = field, state.Ref(field)
	}
	if policy := d.approvalPolicy(state); policy != nil {
		if d.isAskedByAgent(e, state, approve) {
			policy = policy.With(approval.AgentsGroup)
		}
		round.Groups = d.eligibleGroups(r, state, round, policy, approve)
		if policy.EscalationDays > 0 {
			round.Until = e.Time.Add(time.Duration(policy.EscalationDays) * 24 * time.Hour)
		}
	}
	return round
}

// eligibleGroups returns the groups of a policy with the people who can currently approve in a round. A group that has nobody gets
// the fallback approvers, and so does one without a person of its own. If none of those is eligible either, it stays empty, or is left
// out if it needs no person of its own. Inactive approvers are replaced, and so is an implementer who would be the only approver.
func (d Approvals) eligibleGroups(
	r record.Reader, state *record.State, round approval.Round, policy *approval.Policy, approve workflow.Transition,
) []approval.Group {
	round.Groups = nil
	for _, rule := range policy.Groups {
		seats := round.EligibleApprovers(d.resolveApprovers(r, state, &rule))
		if len(seats) == 0 {
			seats = round.EligibleApprovers(d.fallbackApprovers(r, &round, approve, d.hasLostApprovers(r, state, &rule)))
		}
		if len(seats) > 0 || round.Distinct && !rule.Advisory {
			round.Groups = append(round.Groups, approval.Group{
				Label: rule.Label, Quorum: rule.Quorum, Advisory: rule.Advisory, Seats: seats,
			})
		}
	}
	if !approval.CanDecide(round.Groups) {
		round.Groups = slices.DeleteFunc(round.Groups, func(group approval.Group) bool { return len(group.Seats) == 0 })
	}
	unanswered := approval.Tally(&round, nil)
	substitutes := d.substitutes(r, state, &round, approve)
	groups, _ := approval.Reroute(&round, &unanswered, substitutes)
	groups, _ = round.Staffed(groups, substitutes)
	return round.WithIndependentApprovers(groups, substitutes.Fallback)
}

// roundID returns the deterministic id of the approval round that an edit starts on a record.
func roundID(subject record.ID, request record.EditID) record.ID {
	return uuid.NewSHA1(subject, []byte("round "+request.String()))
}

// approveAutomatically returns the mutations that record a round without approvers and take the approving transition.
func approveAutomatically(state *record.State, round *approval.Round, approve workflow.Transition) []record.Mutation {
	return []record.Mutation{
		roundEntry(state, round),
		{
			Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: approve.From, Value: record.Text(approve.To),
			Seen: state.SeenIn(trait.FieldStatus),
		},
	}
}

// pendingVoters returns the approvers who have not voted yet, and their deputies.
func (d Approvals) pendingVoters(r record.Reader, state *record.State, round *approval.Round, result *approval.Result) []record.ID {
	var voters []record.ID
	cannotDeputise := func(person record.ID) bool {
		return round.IsImplementer(person) ||
			round.NeedsSeveralPeople() && slices.ContainsFunc(result.Counted, func(v approval.Vote) bool { return v.By == person })
	}
	for _, seat := range result.PendingSeats() {
		voters = append(append(voters, seat), slices.DeleteFunc(deputiesOf(r, state, seat), cannotDeputise)...)
	}
	return round.EligibleApprovers(voters)
}

// updateDeciders returns the mutations that make a record's set of pending approvers equal to wanted.
func updateDeciders(state *record.State, wanted []record.ID) []record.Mutation {
	var derived []record.Mutation
	listed := map[record.ID]bool{}
	for _, element := range state.Fields[trait.FieldDeciders].Elements {
		listed[element.Value.AsRef()] = true
		if !slices.Contains(wanted, element.Value.AsRef()) {
			removal := record.Mutation{Op: record.OpRemove, Record: state.ID, Field: trait.FieldDeciders, Value: element.Value}
			state.FillSeen(&removal)
			derived = append(derived, removal)
		}
	}
	for _, person := range wanted {
		if !listed[person] {
			derived = append(derived, record.Mutation{
				Op: record.OpAdd, Record: state.ID, Field: trait.FieldDeciders, Value: record.Ref(person),
			})
		}
	}
	return derived
}

// concludeRound returns the transition that the votes result in, with the reasons of those who rejected. from is the state that awaited
// approval. It returns nil if the workflow has no such transition, or if a field is missing that a person has to fill in.
func (d Approvals) concludeRound(
	r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, from string, result *approval.Result,
) []record.Mutation {
	approve, reject, _ := machine.Decision(from)
	to := approve.To
	var reasons []string
	if result.Outcome == approval.Refused {
		to = reject.To
		for _, vote := range result.Counted {
			if !vote.Yes {
				reasons = append(reasons, vote.Reason)
			}
		}
	}
	missing := machine.Missing(from, to, func(name string) bool { return isFilled(state, name) })
	if to == "" || len(reasons) == 0 && len(missing) > 0 {
		return nil
	}
	const field = trait.FieldStatus
	step := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: field, From: state.Shown(field).AsText(), Value: record.Text(to),
		Seen: state.SeenIn(field),
	}
	derived := []record.Mutation{step}
	for _, name := range missing {
		derived = append(derived, record.Mutation{
			Op: record.OpSet, Record: state.ID, Field: name, Value: record.Text(strings.Join(reasons, "; ")), Seen: state.SeenIn(name),
		})
	}
	return append(derived, d.lifecycle.PhaseMutations(r, e, state, &step)...)
}

// implicitVote returns the mutation that records a vote for an approver who decided by taking the transition directly, as releases from
// before voting do. from and to are the record's states before and after the edit. It returns nil if that is no decision, or if the
// author is not an approver of the round or made the request. Under separation of duties it records every approval, so that the
// approver is still known when the implementer changes; the tally ignores such a vote.
func (d Approvals) implicitVote(
	machine *workflow.Machine, e *record.Edit, state *record.State, round *approval.Round, from, to string,
) []record.Mutation {
	approve, reject, asked := machine.Decision(from)
	if !asked || round == nil || to != approve.To && to != reject.To {
		return nil
	}
	isEvidence := round.ImplementerField != "" && to == approve.To && e.Author != (record.ID{})
	if !isEvidence && (!round.HasSeat(e.Author) || round.IsOwnRequest(e.Author)) {
		return nil
	}
	vote := approval.Vote{Round: round.ID, Seat: e.Author, Yes: to == approve.To, Reason: state.Shown(trait.FieldRejectReason).AsText()}
	return []record.Mutation{{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldVotes, Item: uuid.NewSHA1(state.ID, []byte("vote "+e.ID.String())),
		Value: vote.Encode(),
	}}
}

// Transition adds the approval rule to Decider.Transition: until the round's deadline, a person may approve or reject by a transition
// only if their vote alone decides. It accepts a transition that the leader has just taken itself.
func (d timedDecider) Transition(r record.Reader, s *record.State, e *record.Edit, m *record.Mutation) *record.Reason {
	if s.Shown(m.Field).Equal(m.Value) && d.desk.Approvals().repeatsLeader(r, s, e, m) {
		return nil
	}
	if reason := d.Decider.Transition(r, s, e, m); reason != nil || e.Author == (record.ID{}) || e.Action == ActionImport {
		return reason
	}
	approvals := d.desk.Approvals()
	return approvals.approvalRefusal(approvals.withRoundOfEdit(r, s, e, m), m, e.Mutations, e.Author, min(e.Time, d.at))
}

// withRoundOfEdit returns a copy of a record with the approval round that the edit e would start, if a transition before m in the same edit
// has submitted the record for approval. Otherwise it returns state. Rounds start only after an edit, so one that submits and decides would
// bypass the approvers without this.
func (d Approvals) withRoundOfEdit(r record.Reader, state *record.State, e *record.Edit, m *record.Mutation) *record.State {
	machine, hasWorkflow := d.rules.WorkflowOf(state)
	if !hasWorkflow || state.Origin(m.Field).Edit != e.ID || !d.hasApprovals(state) {
		return state
	}
	approve, _, asks := machine.Decision(state.Shown(m.Field).AsText())
	if !asks {
		return state
	}
	round := d.newRound(r, e, state, approval.CurrentRound(state), approve)
	return withRound(state, &round, e)
}

// approvalRefusal returns the reason why a person may not take a transition at an instant, or nil. A record on hold may only be cancelled.
// Approving or rejecting is refused unless the person's vote would decide the round that way; after the round's deadline, this applies only
// to their own request and as mayStandIn says. An implementer never approves alone. edit holds all mutations of m's edit.
func (d Approvals) approvalRefusal(
	state *record.State, m *record.Mutation, edit []record.Mutation, person record.ID, at clock.Stamp,
) *record.Reason {
	machine, hasWorkflow := d.rules.WorkflowOf(state)
	round := d.currentRound(state)
	if hasWorkflow && d.isOnHold(state) && !isCancellation(machine, m.Value.AsText()) {
		return record.NewReason(OnHold, i18n.T("desk.onHold", "The record is on hold. Release the hold first, or cancel the record."), nil)
	}
	if reason := d.selfApprovalRefusal(state, m, edit, person); reason != nil {
		return reason
	}
	if !hasWorkflow || round == nil {
		return nil
	}
	approve, reject, asks := machine.Decision(state.Shown(m.Field).AsText())
	to := m.Value.AsText()
	if !asks || to != approve.To && to != reject.To {
		return nil
	}
	standsIn := len(round.Groups) == 0 || round.IsEscalatedTo(person, at)
	if standsIn && (to != approve.To || d.mayStandIn(state, round, person)) {
		return nil
	}
	wanted := approval.Refused
	if to == approve.To {
		wanted = approval.Approved
	}
	own := approval.Vote{Round: round.ID, Seat: person, By: person, Yes: to == approve.To, At: at}
	if result := approval.Tally(round, append(approval.VotesOn(state), own)); result.Outcome == wanted {
		return nil
	}
	if standsIn {
		return record.NewReason(ApprovalOpen, sharedApproverMessage, nil)
	}
	return record.NewReason(
		ApprovalOpen,
		i18n.T(
			"desk.approvalOpen",
			"This approval needs decisions from other approvers. The status changes automatically once they have decided.",
		),
		nil,
	)
}

// OnHold is the code of a transition that is refused because the record is on hold.
const OnHold fault.Code = "on_hold"

// isOnHold reports whether a record's approval is suspended. Nobody is asked about it then, and it can only be cancelled.
func (d Approvals) isOnHold(state *record.State) bool {
	return state.Shown(d.rules.RulesOf(state.Kind).Approval.HoldField).AsFlag()
}

// isCancellation reports whether a state ends a record without its work being done.
func isCancellation(machine *workflow.Machine, to string) bool {
	return slices.Contains(machine.Required("", to), trait.FieldCancelReason)
}

// CheckApproval returns at once the error with which the leader would refuse a transition that other approvers still have to decide.
func (d Approvals) CheckApproval(state *record.State, person record.ID, mutations []record.Mutation, now time.Time) error {
	for i := range mutations {
		if mutations[i].Op != record.OpTransition {
			continue
		}
		if reason := d.approvalRefusal(d.withPredictedRound(state), &mutations[i], mutations, person, clock.At(now)); reason != nil {
			return fault.New(fault.Code(reason.Code), "desk.Change", reason.Message())
		}
	}
	return nil
}

// OfferedTransitionsAt returns the transitions that a record offers a person, each marked as allowed or not. Unlike OfferedTransitions,
// it also disallows those that other approvers still have to decide at now.
func (d *Desk) OfferedTransitionsAt(state *record.State, field string, person record.ID, now time.Time) ([]OfferedTransition, error) {
	steps, err := d.OfferedTransitions(state, field, person)
	state = d.Approvals().withPredictedRound(state)
	for i := range steps {
		m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(steps[i].To)}
		if reason := d.Approvals().approvalRefusal(state, &m, nil, person, clock.At(now)); reason != nil && steps[i].Allowed {
			steps[i].Allowed, steps[i].Why = false, reason.Message()
		}
	}
	return steps, err
}
