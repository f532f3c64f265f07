package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// IsOvertakenStart reports whether m only began work, but would now undo a decision.
func (d *Desk) IsOvertakenStart(state *record.State, m *record.Mutation) bool {
	rules, current := d.StatusRules(state), state.Text(m.Field)
	return m.Op == record.OpTransition && rules.Machine != nil && rules.IsStart(m.From, m.Value.AsText()) &&
		!rules.DifferOnlyByStarts(m.From, current)
}

// StatusRules tells the starts of work in a record's workflow from its decisions.
type StatusRules struct {
	Machine  *workflow.Machine // nil if the record has no workflow
	IsTicket bool
	starts   map[string]string
}

func (d *Desk) StatusRules(state *record.State) StatusRules {
	machine, _ := d.WorkflowOf(state)
	return StatusRules{machine, d.RulesOf(state.Kind).IsTicket, d.RulesOf(state.Kind).Starts}
}

// ContinuesLineage reports whether a change of status only begins work or removes an assignment.
func (d *Desk) ContinuesLineage(state *record.State, from, to string) bool {
	rules := d.StatusRules(state)
	return rules.Machine != nil &&
		(rules.IsStart(from, to) || rules.IsTicket && from == assignedState(rules.Machine) && to == rules.Machine.Initial())
}

// IsStart reports whether a transition begins work on a record, or assigns or resumes a ticket. Every other transition is a decision.
func (s StatusRules) IsStart(from, to string) bool {
	return !IsFinalPhase(s.Machine.Phase(from)) && s.Machine.Phase(to) == workflow.Open &&
		(s.starts[from] == to || s.IsTicket && (to == assignedState(s.Machine) || IsWorkingStatus(s.Machine, to))) &&
		s.Machine.Allowed(from, to) == nil && !s.Machine.IsDecision(from, to)
}

// DifferOnlyByStarts reports whether the current status follows from the one that an author saw without a decision.
func (s StatusRules) DifferOnlyByStarts(seen, current string) bool {
	return s.LeadsTo(seen, current, s.IsStart) || current == s.Machine.Initial() && s.IsStart(current, seen)
}

// LeadsTo reports whether two statuses are the same, or the first leads to the second by transitions that may be taken.
func (s StatusRules) LeadsTo(from, to string, mayTake func(from, to string) bool) bool {
	reached := []string{from}
	for i := 0; i < len(reached); i++ {
		for _, next := range s.Machine.Next(reached[i]) {
			if !slices.Contains(reached, next.To) && mayTake(reached[i], next.To) {
				reached = append(reached, next.To)
			}
		}
	}
	return slices.Contains(reached, to)
}
