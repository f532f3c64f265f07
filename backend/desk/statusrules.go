package desk

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
)

// statusRules tells the starts of work in a record's workflow from its decisions.
type statusRules struct {
	machine  *workflow.Machine // nil if the record has no workflow
	isTicket bool
	starts   map[string]string
}

func (d *Desk) statusRules(state *record.State) statusRules {
	machine, _ := d.WorkflowOf(state)
	return statusRules{machine, d.RulesOf(state.Kind).IsTicket, d.RulesOf(state.Kind).Starts}
}

// ContinuesLineage reports whether a change of status only begins work or removes an assignment.
func (d *Decider) ContinuesLineage(state *record.State, from, to string) bool {
	rules := d.desk.statusRules(state)
	return rules.machine != nil &&
		(rules.isStart(from, to) || rules.isTicket && from == assignedState(rules.machine) && to == rules.machine.Initial())
}

// isStart reports whether a transition begins work on a record, or assigns or resumes a ticket. Every other transition is a decision.
func (s statusRules) isStart(from, to string) bool {
	return !IsFinalPhase(s.machine.Phase(from)) && s.machine.Phase(to) == workflow.Open &&
		(s.starts[from] == to || s.isTicket && (to == assignedState(s.machine) || isWorkingStatus(s.machine, to))) &&
		s.machine.Allowed(from, to) == nil && !s.machine.IsDecision(from, to)
}

// differOnlyByStarts reports whether the current status follows from the one that an author saw without a decision.
func (s statusRules) differOnlyByStarts(seen, current string) bool {
	return s.leadsTo(seen, current, s.isStart) || current == s.machine.Initial() && s.isStart(current, seen)
}

// leadsTo reports whether two statuses are the same, or the first leads to the second by transitions that may be taken.
func (s statusRules) leadsTo(from, to string, mayTake func(from, to string) bool) bool {
	reached := []string{from}
	for i := 0; i < len(reached); i++ {
		for _, next := range s.machine.Next(reached[i]) {
			if !slices.Contains(reached, next.To) && mayTake(reached[i], next.To) {
				reached = append(reached, next.To)
			}
		}
	}
	return slices.Contains(reached, to)
}
