package authoritytest

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
)

// The roles of the person who wants a record approved, and of the only one who is ever asked.
const applicantRole, approverRole = "technician", "service-manager"

// approvalModel reads from a workflow's table where its approval is, and which statuses only follow from it.
type approvalModel struct {
	*office
	kind     *record.Kind
	machine  *workflow.Machine
	submit   workflow.Transition // From is empty if new records await approval at once
	approved []string            // the approved status, and the one in which the work is done
}

func (o *office) approvalModelOf(kind *record.Kind) (m approvalModel, isApproved bool) {
	m = approvalModel{office: o, kind: kind}
	m.machine, _ = o.Workflow(kind.Name)
	for _, state := range m.machine.States() {
		if approve, _, asks := m.machine.Decision(state.Key); asks {
			m.submit.To, m.approved = state.Key, []string{approve.To, m.machine.Next(approve.To)[0].To}
		}
	}
	for _, state := range slices.Backward(m.machine.States()) {
		submits := func(t workflow.Transition) bool { return t.To == m.submit.To && t.When == nil }
		if slices.ContainsFunc(m.machine.Next(state.Key), submits) {
			m.submit.From = state.Key
		}
	}
	return m, m.approved != nil
}

// choices returns up to three values of a field.
func (m approvalModel) choices(field record.Definition) (keys []string) {
	if field.Type == record.TypeChoice && field.Rule == record.RuleRegister {
		for _, choice := range slices.Concat(field.Choices, m.Rules.Choices(m.kind.Name, field.Name)) {
			keys = append(keys, choice.Key)
		}
	}
	return keys[:min(len(keys), 3)]
}

// requiredValues fills every field that a transition into an open status requires, so that only the approval can stop one.
func (m approvalModel) requiredValues() (values []record.Mutation) {
	var required []string
	for _, state := range m.machine.States() {
		for _, step := range m.machine.Next(state.Key) {
			if m.machine.Phase(step.To) == workflow.Open {
				required = append(required, m.machine.Required(step.From, step.To)...)
			}
		}
	}
	for i, field := range m.kind.Fields {
		if !field.Required && !slices.Contains(required, field.Name) || field.Name == trait.FieldTitle {
			continue
		}
		value := set(field.Name, record.Text(cmp.Or(append(m.choices(field), "Test")...)))
		switch field.Type {
		case record.TypeRef:
			value.Value = record.Ref(m.plant(field.Target).ID)
		case record.TypeInstant:
			value.Value = record.Instant(clock.At(m.Clock.AddDate(1, 0, 0).Add(time.Duration(i) * time.Hour)))
		case record.TypeFlag:
			value.Value = record.Flag(true)
		}
		if op, differs := map[record.Rule]record.Op{record.RuleSet: record.OpAdd, record.RuleText: record.OpText}[field.Rule]; differs {
			value.Op = op
		}
		values = append(values, value)
	}
	return values
}

// after returns a record as an edit by the person with a role leaves it, or nil if the leader refuses the edit.
func (m approvalModel) after(state *record.State, role string, by route, changes ...record.Mutation) *record.State {
	m.States[state.ID] = state
	return m.decide(attempt{name: m.kind.Name, role: role, target: state, changes: changes}, by, nil)
}

// submitted returns a record that the applicant has just submitted for approval.
func (m approvalModel) submitted(values ...record.Mutation) *record.State {
	if m.submit.From != "" {
		values = append(slices.Clip(values), status(m.submit.From))
	}
	state := m.after(m.plantAs(m.people[applicantRole], m.kind.Name, values...), applicantRole, routes[0], status(m.submit.To))
	if state == nil {
		m.T.Fatalf("a %s cannot be submitted", m.kind.Name)
	}
	return state
}

// voted returns a record after the approver's vote, or nil if they are not asked.
func (m approvalModel) voted(state *record.State, yes bool) *record.State {
	vote := approval.Vote{Round: approval.CurrentRound(state).ID, Seat: m.people[approverRole], Yes: yes, Reason: "Too risky"}
	return m.after(state, approverRole, routes[0], m.entry(trait.FieldVotes, vote.Encode()))
}

// reachedFrom returns a record in every status to which the applicant can bring it alone, by hand or by a route.
func (m approvalModel) reachedFrom(state *record.State, by route) map[string]*record.State {
	reached := map[string]*record.State{state.Text("status"): state}
	for queue := []*record.State{state}; len(queue) > 0; queue = queue[1:] {
		for _, step := range m.machine.Next(queue[0].Text("status")) {
			if reached[step.To] != nil {
				continue
			}
			next := m.after(queue[0], applicantRole, routes[0], status(step.To))
			if next == nil {
				next = m.after(queue[0], applicantRole, by, status(step.To))
			}
			if next != nil && reached[next.Text("status")] == nil {
				reached[next.Text("status")], queue = next, append(queue, next)
			}
		}
	}
	return reached
}

// requireApprover makes an edit by every route. The work must then wait for the approver, whose approval must still be possible.
func (m approvalModel) requireApprover(t *testing.T, situation string, state *record.State, edit ...record.Mutation) (applied int) {
	last := edit[len(edit)-1]
	for i, by := range routes {
		edited := m.after(state, applicantRole, by, edit...)
		if edited == nil || !holds(edited, last) {
			continue
		}
		applied++
		name := fmt.Sprintf("%s, %s = %s by %s", situation, last.Field, last.Value.AsText(), by.name)
		reached := m.reachedFrom(edited, by)
		if reached[m.approved[0]] != nil || reached[m.approved[1]] != nil {
			t.Errorf("%s leads around the approval", name)
		} else if awaiting := reached[m.submit.To]; i == 0 && awaiting != nil {
			if approved := m.voted(awaiting, true); approved == nil || !m.machine.IsPastApproval(approved.Text("status")) {
				t.Errorf("%s cannot be approved", name)
			}
		}
	}
	return applied
}

// Each choice field of each kind in turn decides whether anybody has to approve.
func TestNoEditLeadsAroundAnApproval(t *testing.T) {
	kinds := newOffice(t).Kinds()
	for _, name := range kinds.Having(trait.HasApprovals) {
		t.Run(name, func(t *testing.T) {
			kind, _ := kinds.Kind(name)
			m, isApproved := newOffice(t).approvalModelOf(kind)
			if !isApproved {
				return // Its workflow has no approval until a site adds one.
			}
			required, applied := m.requiredValues(), 0
			for _, field := range kind.Fields {
				keys := m.choices(field)
				for i := 1; i < len(keys); i++ {
					large, small := set(field.Name, record.Text(keys[i-1])), set(field.Name, record.Text(keys[i]))
					others := slices.DeleteFunc(slices.Clone(required), func(v record.Mutation) bool { return v.Field == field.Name })
					m.Rules.Approvals[name] = &approval.Policy{Groups: []approval.GroupRule{
						{Label: "Board", Role: approverRole, When: map[string][]string{field.Name: {keys[i-1]}}},
					}}
					waiting := m.submitted(append(others, large)...)
					applied += m.requireApprover(t, "during the vote", waiting, small)
					applied += m.requireApprover(t, "after a rejection", m.voted(waiting, false), small)

					approved := m.submitted(append(others, small)...)
					if approved.Text("status") != m.approved[0] {
						continue // This value leads past the work, as for a change that is recorded afterwards.
					}
					start := status(m.approved[1])
					applied += m.requireApprover(t, "after the approval", approved, large)
					applied += m.requireApprover(t, "with the start", approved, start, large)
					if started := m.after(approved, applicantRole, routes[0], start); started != nil {
						applied += m.requireApprover(t, "after the start", started, large)
					}
				}
			}
			if t.Logf("%d edits were applied", applied); applied == 0 {
				t.Error("the test proves nothing, because no edit was applied")
			}
		})
	}
}
