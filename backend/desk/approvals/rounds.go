package approvals

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// advanceApproval returns the mutations that an edit other than a migration causes in a record's approval. It submits a new form request
// that needs approval, starts a round on entering an approval state or when a field under approval changes, and otherwise takes the voted
// transition (not on hold) or updates the pending approvers. An earlier rejection that arrives after the approval still rejects the record.
func advanceApproval(d *desk.Desk, r record.Reader, e *record.Edit, state *record.State, derived []record.Mutation) []record.Mutation {
	kind, known := d.Kinds().Kind(state.Kind)
	machine, hasWorkflow := d.WorkflowOf(state)
	if !known || !hasWorkflow || !kind.Has(trait.HasApprovals) || d.IsMigration(r, e) {
		return nil
	}
	round := currentRound(d, state)
	if round == nil && !submitsItself(d, state) && d.Rulebook().Approvals[state.Kind] == nil {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil {
		return nil
	}
	if before == nil {
		before = &record.State{}
	}
	field := desk.WorkflowField(kind)
	was, now := before.Shown(field).AsText(), state.Shown(field).AsText()
	for i := range derived {
		if m := &derived[i]; m.Op == record.OpTransition && m.Record == state.ID {
			now = m.Value.AsText()
		}
	}
	if was == "" && now == machine.Initial() {
		if to := automaticSubmission(d, machine, state); to != "" {
			return submitForApproval(d, r, e, machine, state, field, to)
		}
	}
	if _, _, asks := machine.Decision(now); !asks {
		if from, decided := machine.ApprovalStateBefore(now); decided && now == was && fieldDiffers(before, state, trait.FieldVotes) &&
			round != nil {
			if result := approval.Tally(round, approval.VotesOn(state)); result.Outcome == approval.Refused {
				return concludeRound(d, r, e, machine, state, from, &result) // a rejection that was made first has arrived last
			}
		}
		return append(implicitVote(d, machine, e, state, round, was, now), updateDeciders(state, nil)...)
	}
	keepsSubject := desk.KeepsMeaning(e.Responsible(), e.Action) // as when an asset moves; a person's merge may substitute any record
	if now != was || !keepsSubject && (subjectDiffers(kind, before, state) || outgrowsApproval(d, r, before, state)) ||
		round != nil && round.AsksOnlyImplementer(round.Groups) {
		return startRound(d, r, e, machine, state, round, now)
	}
	if round == nil || len(round.Groups) == 0 {
		return updateDeciders(state, nil)
	}
	result := approval.Tally(round, approval.VotesOn(state))
	if result.Outcome != approval.Waiting && !isOnHold(d, state) {
		if step := concludeRound(d, r, e, machine, state, now, &result); step != nil {
			return slices.Concat(recordRule(state, round), step, updateDeciders(state, nil))
		}
	}
	return append(recordRule(state, round), updateDeciders(state, pendingVoters(d, r, state, round, &result))...)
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
func submitsItself(d *desk.Desk, state *record.State) bool {
	return len(state.Shown(trait.FieldForm)) > 0 || d.IsRequest(state) && len(d.ApproversOfService(state)) > 0
}

// automaticSubmission returns the state to which a new record is submitted for approval, so that filling in a form is enough. It returns
// "" if the record has no form or service with an approval policy, lacks a required field or is not in its initial state.
func automaticSubmission(d *desk.Desk, machine *workflow.Machine, state *record.State) string {
	if !submitsItself(d, state) || state.Shown(trait.FieldStatus).AsText() != machine.Initial() {
		return ""
	}
	to := firstApprovalState(machine)
	if to == "" || d.ApprovalPolicy(state) == nil ||
		len(machine.Missing(machine.Initial(), to, func(name string) bool { return desk.IsFilled(state, name) })) > 0 {
		return ""
	}
	return to
}

// submitForApproval returns the mutations that move a new record's status field to the state to, which awaits approval, and start its
// round.
func submitForApproval(
	d *desk.Desk, r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, field, to string,
) []record.Mutation {
	from := machine.Initial()
	roundMutations := startRound(d, r, e, machine, state, nil, to)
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
func startRound(
	d *desk.Desk, r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, former *approval.Round, status string,
) []record.Mutation {
	approve, _, _ := machine.Decision(status)
	round := newRound(d, r, e, state, former, approve)
	if needsNoApproval(d, state) && !isAskedByAgent(d, e, state, approve) {
		return append(approveAutomatically(state, &round, approve), updateDeciders(state, nil)...)
	}
	if former == nil && len(round.Groups) == 0 && unfilledGroup(d, state, &round) == nil {
		return nil
	}
	result := approval.Tally(&round, nil)
	return append([]record.Mutation{roundEntry(state, &round)}, updateDeciders(state, pendingVoters(d, r, state, &round, &result))...)
}

// newRound returns the approval round that an edit starts, with its requester, approver groups and escalation deadline. former is the
// record's previous round, or nil. The id is derived from the edit, so that every device knows it in advance.
func newRound(
	d *desk.Desk, r record.Reader, e *record.Edit, state *record.State, former *approval.Round, approve workflow.Transition,
) approval.Round {
	round := approval.Round{ID: roundID(state.ID, e.ID), Sequence: 1, Requester: cmp.Or(d.RequesterOf(state), state.Created.Author)}
	round.Distinct = !d.Rulebook().Duties.SharedApprover
	if former != nil {
		round.Sequence = former.Sequence + 1
	}
	if filer := state.Created.Author; filer != round.Requester {
		round.Filer = filer
	}
	if field := implementerField(d, state); field != "" {
		round.ImplementerField, round.Implementer = field, state.Ref(field)
	}
	if policy := d.ApprovalPolicy(state); policy != nil {
		if isAskedByAgent(d, e, state, approve) {
			policy = policy.With(approval.AgentsGroup)
		}
		round.Groups = eligibleGroups(d, r, state, round, policy, approve)
		if policy.EscalationDays > 0 {
			round.Until = e.Time.Add(time.Duration(policy.EscalationDays) * 24 * time.Hour)
		}
	}
	return round
}

// eligibleGroups returns the groups of a policy with the people who can currently approve in a round. A group that has nobody gets
// the fallback approvers, and so does one without a person of its own. If none of those is eligible either, it stays empty, or is left
// out if it needs no person of its own. Inactive approvers are replaced, and so is an implementer who would be the only approver.
func eligibleGroups(
	d *desk.Desk, r record.Reader, state *record.State, round approval.Round, policy *approval.Policy, approve workflow.Transition,
) []approval.Group {
	round.Groups = nil
	for _, rule := range policy.Groups {
		seats := round.EligibleApprovers(d.ResolveApprovers(r, state, &rule))
		if len(seats) == 0 {
			seats = round.EligibleApprovers(fallbackApprovers(d, r, &round, approve, hasLostApprovers(d, r, state, &rule)))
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
	substitutes := substitutes(d, r, state, &round, approve)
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
func pendingVoters(d *desk.Desk, r record.Reader, state *record.State, round *approval.Round, result *approval.Result) []record.ID {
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
func concludeRound(
	d *desk.Desk, r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, from string, result *approval.Result,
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
	missing := machine.Missing(from, to, func(name string) bool { return desk.IsFilled(state, name) })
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
	return append(derived, d.PhaseMutations(r, e, state, &step)...)
}

// implicitVote returns the mutation that records a vote for an approver who decided by taking the transition directly, as releases from
// before voting do. from and to are the record's states before and after the edit. It returns nil if that is no decision, or if the
// author is not an approver of the round or made the request. Under separation of duties it records every approval, so that the
// approver is still known when the implementer changes; the tally ignores such a vote.
func implicitVote(
	d *desk.Desk, machine *workflow.Machine, e *record.Edit, state *record.State, round *approval.Round, from, to string,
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

// needsNoApproval reports whether a record has an approval policy that asks nobody, given its current values.
func needsNoApproval(d *desk.Desk, state *record.State) bool {
	policy := d.ApprovalPolicy(state)
	return policy != nil && len(policy.Groups) == 0
}
