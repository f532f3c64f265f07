package workflow

import (
	"fmt"
	"slices"

	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
)

// Check returns every problem of a workflow: no or several initial states, duplicate or unknown keys, unreachable states, states from
// which a record can never be closed, and invalid automatic closing.
func Check(d Definition) []finding.Finding {
	c := checkParts(d)
	if len(c.findings) == 0 {
		c.checkReachable()
		c.checkClosable()
	}
	if len(c.findings) == 0 {
		c.checkAutoClosing()
	}
	return c.findings
}

// CheckParts is Check for a workflow that could only be partly read. It checks each state and transition, but not reachability.
func CheckParts(d Definition) []finding.Finding { return checkParts(d).findings }

// checkParts checks each state and transition on its own, and returns the checker with its findings.
func checkParts(d Definition) *checker {
	c := &checker{definition: d, keys: make([]string, 0, len(d.States))}
	c.checkStates()
	c.checkTransitions()
	return c
}

type checker struct {
	definition Definition
	keys       []string
	findings   []finding.Finding
}

// add records a problem at a path in the workflow definition. allowed lists the values that would be valid there, if that is known.
func (c *checker) add(path string, allowed []string, format string, args ...any) {
	c.findings = append(c.findings, finding.Finding{Path: path, What: i18n.Verbatim(fmt.Sprintf(format, args...)), Allowed: allowed})
}

// checkStates reports missing or duplicate keys, unknown phases, and no or several initial states. It also collects the keys for
// checkTransitions.
func (c *checker) checkStates() {
	initial := 0
	for i, s := range c.definition.States {
		path := fmt.Sprintf("states[%d]", i)
		switch {
		case s.Key == "":
			c.add(path, nil, "This state has no key.")
		case slices.Contains(c.keys, s.Key):
			c.add(path+".key", nil, "The state %q is defined twice.", s.Key)
		}
		c.keys = append(c.keys, s.Key)
		if !slices.Contains(Phases(), s.Phase) {
			c.add(path+".phase", phaseNames(), "The state %q has no known phase.", s.Key)
		}
		if s.Initial {
			initial++
			if initial > 1 {
				c.add(path+".initial", nil, "A second state is initial; records can start in one only.")
			}
		}
	}
	if initial == 0 {
		c.add("states", nil, "No state is initial, so no record could start.")
	}
}

// closesAfterDaysMax is ten years; anything longer is a typing error.
const closesAfterDaysMax = 3650

// checkAutoClosing checks the states that close automatically.
func (c *checker) checkAutoClosing() {
	for i, s := range c.definition.States {
		if s.ClosesAfterDays != 0 {
			c.checkAutoClosingState(fmt.Sprintf("states[%d].closes_after_days", i), s)
		}
	}
}

// checkAutoClosingState requires the state to be in the resolved phase, with a valid delay and a transition to a closed state.
func (c *checker) checkAutoClosingState(path string, s State) {
	switch {
	case s.Phase != Resolved:
		c.add(path, nil, "Only a state of the phase %q closes by itself, and %q is none.", Resolved, s.Key)
	case s.ClosesAfterDays < 0 || s.ClosesAfterDays > closesAfterDaysMax:
		c.add(path, nil, "A state closes by itself after 1 to %d days.", closesAfterDaysMax)
	case !slices.ContainsFunc(c.definition.Transitions, func(t Transition) bool { return t.From == s.Key && c.phase(t.To) == Closed }):
		c.add(path, nil, "No step leads from %q to a closed state.", s.Key)
	}
}

// phase returns the phase of the state with a key, or "" if there is none.
func (c *checker) phase(key string) Phase {
	for _, s := range c.definition.States {
		if s.Key == key {
			return s.Phase
		}
	}
	return ""
}

// checkTransitions reports transitions that name an unknown state, lead from a state to itself, or are defined twice.
func (c *checker) checkTransitions() {
	seen := map[[2]string]bool{}
	for i, t := range c.definition.Transitions {
		path := fmt.Sprintf("transitions[%d]", i)
		if !slices.Contains(c.keys, t.From) {
			c.add(path+".from", c.keys, "There is no state %q.", t.From)
		}
		if !slices.Contains(c.keys, t.To) {
			c.add(path+".to", c.keys, "There is no state %q.", t.To)
		}
		step := [2]string{t.From, t.To}
		if t.From == t.To {
			c.add(path+".to", nil, "The step leads from %q to itself.", t.From)
		} else if seen[step] {
			c.add(path, nil, "The step from %q to %q is defined twice.", t.From, t.To)
		}
		seen[step] = true
	}
}

// checkReachable reports the states to which no transitions lead from the initial state.
func (c *checker) checkReachable() {
	var starts []string
	for _, s := range c.definition.States {
		if s.Initial {
			starts = append(starts, s.Key)
		}
	}
	reached := c.reachableFrom(starts, func(t Transition) (from, to string) { return t.From, t.To })
	for i, s := range c.definition.States {
		if !reached[s.Key] {
			c.add(
				fmt.Sprintf("states[%d].key", i), nil, "No record can reach the state %q: no step leads there from the initial state.",
				s.Key,
			)
		}
	}
}

// checkClosable reports the states from which no transitions lead to a closed state.
func (c *checker) checkClosable() {
	var ends []string
	for _, s := range c.definition.States {
		if s.Phase == Closed {
			ends = append(ends, s.Key)
		}
	}
	reaching := c.reachableFrom(ends, func(t Transition) (from, to string) { return t.To, t.From })
	for i, s := range c.definition.States {
		if !reaching[s.Key] {
			c.add(
				fmt.Sprintf("states[%d].key", i), nil, "There is no way out of the state %q: no steps lead from it to a closed state.",
				s.Key,
			)
		}
	}
}

// reachableFrom returns the states that can be reached from starts. ends chooses the direction in which transitions are followed.
func (c *checker) reachableFrom(starts []string, ends func(Transition) (from, to string)) map[string]bool {
	reached := map[string]bool{}
	for _, key := range starts {
		reached[key] = true
	}
	for grown := true; grown; {
		grown = false
		for _, t := range c.definition.Transitions {
			from, to := ends(t)
			if reached[from] && !reached[to] {
				reached[to] = true
				grown = true
			}
		}
	}
	return reached
}

func phaseNames() []string {
	names := make([]string, 0, len(Phases()))
	for _, p := range Phases() {
		names = append(names, string(p))
	}
	return names
}
