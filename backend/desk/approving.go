package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// ApprovalOpen is the code of a step that is not one person's to take, because others are asked and have not decided.
const ApprovalOpen fault.Code = "approval_open"

// approving asks those who decide on what a record says, counts their votes, and takes the step that these come to. What is judged and changes is asked for
// anew.
func (d *Decider) approving(r record.Reader, e *record.Edit, state *record.State, derived []record.Mutation) []record.Mutation {
	kind, known := d.desk.Kinds().Kind(state.Kind)
	machine, alive := d.desk.MachineOf(state)
	if !known || !alive || !kind.Has(trait.Approved) || e.Action == ActionImport {
		return nil
	}
	round := approval.RoundOn(state)
	formless := len(state.Shown(trait.FieldForm)) == 0
	if round == nil && formless && d.desk.Rulebook().Approvals[state.Kind] == nil {
		return nil
	}
	before, err := r.Committed(state.ID)
	if err != nil {
		return nil
	}
	if before == nil {
		before = &record.State{}
	}
	field := lifeCycleField(kind)
	was, now := before.Shown(field).AsText(), state.Shown(field).AsText()
	for i := range derived {
		if m := &derived[i]; m.Op == record.OpTransition && m.Record == state.ID {
			now = m.Value.AsText()
		}
	}
	if was == "" && now == machine.Initial() {
		if to := askingState(machine); to != "" && !formless && d.desk.Approvals().approvers(state) != nil {
			return d.send(r, e, machine, state, field, to)
		}
	}
	if _, _, asks := machine.Decision(now); !asks {
		if from, judged := machine.JudgedFrom(now); judged && now == was && differs(before, state, trait.FieldVotes) && round != nil {
			if result := approval.Tally(round, approval.VotesOn(state)); result.Outcome == approval.Refused {
				return d.conclude(r, e, machine, state, from, &result) // a refusal that was given first has come in last
			}
		}
		return append(d.tookAlone(machine, e, state, round, was, now), awaited(state, nil)...)
	}
	changed := slices.ContainsFunc(kind.Fields, func(f record.Definition) bool { return f.Judged && differs(before, state, f.Name) })
	if now != was || changed {
		return d.ask(r, e, machine, state, round, now)
	}
	if round == nil || len(round.Groups) == 0 {
		return awaited(state, nil)
	}
	result := approval.Tally(round, approval.VotesOn(state))
	if result.Outcome != approval.Waiting && !d.desk.Approvals().onHold(state) {
		if step := d.conclude(r, e, machine, state, now, &result); step != nil {
			return append(step, awaited(state, nil)...)
		}
	}
	return awaited(state, d.voices(r, state, round, &result))
}

// askingState gives the state in which a new record's decision is asked for, where that is one step away and everybody's to take; "" otherwise.
func askingState(machine *workflow.Machine) string {
	for _, next := range machine.Next(machine.Initial()) {
		if _, _, asks := machine.Decision(next.To); asks && len(next.Roles) == 0 {
			return next.To
		}
	}
	return ""
}

// send puts a new record before those who decide on it, so that whoever fills in a form has no step left to take. One that lacks something stays where it is.
func (d *Decider) send(r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, field, to string) []record.Mutation {
	from := machine.Initial()
	if len(machine.Missing(from, to, func(name string) bool { return IsFilled(state, name) })) > 0 {
		return nil
	}
	asked := d.ask(r, e, machine, state, nil, to)
	if asked == nil {
		return nil
	}
	return append([]record.Mutation{{
		Op: record.OpTransition, Record: state.ID, Field: field, From: from, Value: record.Text(to), Seen: state.SeenIn(field),
	}}, asked...)
}

// ask begins a round. If nobody is eligible, the round has no approvers until it is rerouted or an administrator assigns one.
func (d *Decider) ask(
	r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, former *approval.Round, status string,
) []record.Mutation {
	yes, _, _ := machine.Decision(status)
	round := d.roundAfter(r, e, state, former, yes)
	if d.desk.Approvals().needsNoApproval(state) {
		return append(wavedThrough(state, &round, yes), awaited(state, nil)...)
	}
	if former == nil && len(round.Groups) == 0 && d.desk.Approvals().unfilledGroup(state, &round) == nil {
		return nil
	}
	result := approval.Tally(&round, nil)
	return append([]record.Mutation{roundEntry(state, &round)}, awaited(state, d.voices(r, state, &round, &result))...)
}

// roundAfter gives who is asked for a step because of an edit. Its id follows from that edit, so that every device knows it beforehand.
func (d *Decider) roundAfter(r record.Reader, e *record.Edit, state *record.State, former *approval.Round, yes workflow.Transition) approval.Round {
	requester := cmp.Or(d.desk.RulesOf(state.Kind).Approval.RequesterField, trait.FieldCaller)
	round := approval.Round{ID: roundID(state.ID, e.ID), Turn: 1, Requester: state.Ref(requester)}
	if d.desk.RulesOf(state.Kind).Approval.OwnerRequests {
		round.Requester = state.Shown(trait.FieldOwner).AsRef()
	}
	if round.Requester == (record.ID{}) {
		round.Requester = state.Created.Author
	}
	if former != nil {
		round.Turn = former.Turn + 1
	}
	if filer := state.Created.Author; filer != round.Requester {
		round.Filer = filer
	}
	if policy := d.desk.Approvals().approvers(state); policy != nil {
		round.Groups = d.eligibleGroups(r, state, round, policy, yes)
		if policy.Days > 0 {
			round.Until = e.Time.Add(time.Duration(policy.Days) * 24 * time.Hour)
		}
	}
	return round
}

// eligibleGroups gives the groups of a policy with the people who can approve in a round today.
func (d *Decider) eligibleGroups(
	r record.Reader, state *record.State, round approval.Round, policy *approval.Policy, yes workflow.Transition,
) []approval.Group {
	round.Groups = nil
	for _, asked := range policy.Groups {
		seats := round.Seats(d.called(r, state, &asked))
		if len(seats) == 0 {
			seats = round.Seats(d.entitled(r, yes))
		}
		if len(seats) > 0 {
			round.Groups = append(round.Groups, approval.Group{Label: asked.Label, Quorum: asked.Quorum, Advisory: asked.Advisory, Seats: seats})
		}
	}
	unanswered := approval.Tally(&round, nil)
	groups, _ := approval.Reroute(&round, &unanswered, d.substitutes(r, state, yes))
	return groups
}

func roundID(of record.ID, asking record.EditID) record.ID {
	return uuid.NewSHA1(of, []byte("round "+asking.String()))
}

// wavedThrough takes the step for which nobody has to be asked with these answers.
func wavedThrough(state *record.State, round *approval.Round, yes workflow.Transition) []record.Mutation {
	return []record.Mutation{
		roundEntry(state, round),
		{
			Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: yes.From, Value: record.Text(yes.To),
			Seen: state.SeenIn(trait.FieldStatus),
		},
	}
}

// voices gives who may still say something that a round waits for.
func (d *Decider) voices(r record.Reader, state *record.State, round *approval.Round, result *approval.Result) []record.ID {
	var voices []record.ID
	for _, seat := range result.Open() {
		voices = append(append(voices, seat), standIns(r, state, seat)...)
	}
	return round.Seats(voices)
}

// awaited makes the list of those who have to decide say who does.
func awaited(state *record.State, wanted []record.ID) []record.Mutation {
	var derived []record.Mutation
	listed := map[record.ID]bool{}
	for _, element := range state.Fields[trait.FieldDeciders].Elements {
		listed[element.Value.AsRef()] = true
		if !slices.Contains(wanted, element.Value.AsRef()) {
			gone := record.Mutation{Op: record.OpRemove, Record: state.ID, Field: trait.FieldDeciders, Value: element.Value}
			state.Complete(&gone)
			derived = append(derived, gone)
		}
	}
	for _, person := range wanted {
		if !listed[person] {
			derived = append(derived, record.Mutation{Op: record.OpAdd, Record: state.ID, Field: trait.FieldDeciders, Value: record.Ref(person)})
		}
	}
	return derived
}

// conclude takes the step that the votes come to, with the reasons of those who refused; nil where the life cycle has none, or it lacks something that a person
// has to fill in. from is the state in which they were asked for.
func (d *Decider) conclude(
	r record.Reader, e *record.Edit, machine *workflow.Machine, state *record.State, from string, result *approval.Result,
) []record.Mutation {
	yes, no, _ := machine.Decision(from)
	to := yes.To
	var reasons []string
	if result.Outcome == approval.Refused {
		to = no.To
		for _, vote := range result.Counted {
			if !vote.Yes {
				reasons = append(reasons, vote.Reason)
			}
		}
	}
	missing := machine.Missing(from, to, func(name string) bool { return IsFilled(state, name) })
	if to == "" || len(reasons) == 0 && len(missing) > 0 {
		return nil
	}
	const field = trait.FieldStatus
	step := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: field, From: state.Shown(field).AsText(), Value: record.Text(to), Seen: state.SeenIn(field)}
	derived := []record.Mutation{step}
	for _, name := range missing {
		derived = append(derived, record.Mutation{
			Op: record.OpSet, Record: state.ID, Field: name, Value: record.Text(strings.Join(reasons, "; ")), Seen: state.SeenIn(name),
		})
	}
	return append(derived, d.desk.Transitions().PhaseMarks(r, e, state, &step)...)
}

// tookAlone notes the vote of somebody who decided by the step itself, as programs from before the votes do.
func (d *Decider) tookAlone(machine *workflow.Machine, e *record.Edit, state *record.State, round *approval.Round, was, now string) []record.Mutation {
	yes, no, asked := machine.Decision(was)
	if !asked || round == nil || now != yes.To && now != no.To || !round.Asks(e.Author) || round.Own(e.Author) {
		return nil
	}
	vote := approval.Vote{Round: round.ID, Seat: e.Author, Yes: now == yes.To, Reason: state.Shown(trait.FieldRejectReason).AsText()}
	return []record.Mutation{{
		Op: record.OpAppend, Record: state.ID, Field: trait.FieldVotes, Item: uuid.NewSHA1(state.ID, []byte("vote "+e.ID.String())), Value: vote.Entry(),
	}}
}

// Transition leaves a decision to those who are asked, as long as they have time: one person's step holds where their vote decides.
func (d receiving) Transition(r record.Reader, s *record.State, e *record.Edit, m *record.Mutation) *record.Reason {
	if d.desk.Approvals().concluded(s, m) {
		return nil
	}
	if reason := d.Decider.Transition(r, s, e, m); reason != nil || e.Author == (record.ID{}) || e.Action == ActionImport {
		return reason
	}
	return d.desk.Approvals().undecided(s, m, e.Author, min(e.Time, d.at))
}

// undecided gives the reason why a step is not one person's to take at an instant.
func (d Approvals) undecided(state *record.State, m *record.Mutation, person record.ID, at clock.Stamp) *record.Reason {
	machine, alive := d.MachineOf(state)
	round := approval.RoundOn(state)
	if alive && d.onHold(state) && !withdraws(machine, m.Value.AsText()) {
		return &record.Reason{Code: string(OnHold), Sentence: "It is on hold. Take the hold off first, or cancel it."}
	}
	if !alive || round == nil || len(round.Groups) == 0 {
		return nil
	}
	yes, no, asks := machine.Decision(state.Shown(m.Field).AsText())
	to := m.Value.AsText()
	if !asks || to != yes.To && to != no.To || round.Until != 0 && at >= round.Until && !round.Own(person) {
		return nil
	}
	wanted := approval.Refused
	if to == yes.To {
		wanted = approval.Approved
	}
	own := approval.Vote{Round: round.ID, Seat: person, By: person, Yes: to == yes.To, At: at}
	if result := approval.Tally(round, append(approval.VotesOn(state), own)); result.Outcome == wanted {
		return nil
	}
	return &record.Reason{
		Code:     string(ApprovalOpen),
		Sentence: "Others are asked to decide on this, and it takes more votes than yours. It goes on by itself once they have voted.",
	}
}

// OnHold is the code of a step of a record that rests.
const OnHold fault.Code = "on_hold"

// onHold reports whether a record rests in its state: nobody is asked about it, and it can only be withdrawn.
func (d Approvals) onHold(state *record.State) bool {
	return state.Shown(d.RulesOf(state.Kind).Approval.HoldField).AsFlag()
}

// withdraws tells a state that ends a record without its work being done.
func withdraws(machine *workflow.Machine, to string) bool {
	return slices.Contains(machine.Required("", to), trait.FieldCancelReason)
}

// HeldBack tells at once what the leader would say to a step that others are asked to decide; nil: it may be taken.
func (d Approvals) HeldBack(state *record.State, person record.ID, mutations []record.Mutation, now time.Time) error {
	for i := range mutations {
		if mutations[i].Op != record.OpTransition {
			continue
		}
		if reason := d.undecided(d.withForeseenRound(state), &mutations[i], person, clock.At(now)); reason != nil {
			return fault.New(fault.Code(reason.Code), "desk.Change", reason.Sentence)
		}
	}
	return nil
}

// StepsAt gives the steps as they are at an instant for a person: what others are asked to decide is not theirs to take.
func (d *Desk) StepsAt(state *record.State, field string, person record.ID, now time.Time) ([]Step, error) {
	steps, err := d.Steps(state, field, person)
	state = d.Approvals().withForeseenRound(state)
	for i := range steps {
		m := record.Mutation{Op: record.OpTransition, Record: state.ID, Field: field, Value: record.Text(steps[i].To)}
		if reason := d.Approvals().undecided(state, &m, person, clock.At(now)); reason != nil && steps[i].Allowed {
			steps[i].Allowed, steps[i].Why = false, reason.Sentence
		}
	}
	return steps, err
}
