package workflow

import (
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
)

// Codes of this package.
const (
	NotAllowed   fault.Code = "transition_refused" // the life cycle has no such step
	FieldMissing fault.Code = "field_missing"      // the step needs a field that is empty
	RoleMissing  fault.Code = "role_missing"       // the step is for other roles
)

// Machine answers from a valid life cycle. It never changes, so it is safe for concurrent use.
type Machine struct {
	kind    string
	initial string
	states  []State
	byKey   map[string]State
	steps   map[string][]Transition // by From, in the order of the definition
	some    []Transition            // those that are there for some records only
	made    sync.Map                // which of them hold, to the life cycle as it is then
}

// New makes a machine. The error names everything that Check finds.
func New(d Definition) (*Machine, error) {
	if err := finding.Error(Check(d), "workflow.New", "The life cycle of "+d.Kind); err != nil {
		return nil, err
	}
	m := &Machine{kind: d.Kind, states: slices.Clone(d.States), byKey: map[string]State{}, steps: map[string][]Transition{}}
	for _, s := range d.States {
		m.byKey[s.Key] = s
		if s.Initial {
			m.initial = s.Key
		}
	}
	for _, t := range d.Transitions {
		m.steps[t.From] = append(m.steps[t.From], t)
		if len(t.When) > 0 {
			m.some = append(m.some, t)
		}
	}
	return m, nil
}

// For gives the life cycle as it is for one record, without the steps that are there for others. value gives what the record says in a field.
func (m *Machine) For(value func(field string) string) *Machine {
	if len(m.some) == 0 {
		return m
	}
	there := make([]byte, len(m.some))
	gone := map[[2]string]bool{}
	for i := range m.some {
		if t := &m.some[i]; t.holds(value) {
			there[i] = 1
		} else {
			gone[[2]string{t.From, t.To}] = true
		}
	}
	if known, found := m.made.Load(string(there)); found {
		return known.(*Machine)
	}
	its := &Machine{kind: m.kind, initial: m.initial, states: m.states, byKey: m.byKey, steps: map[string][]Transition{}}
	for from, steps := range m.steps {
		its.steps[from] = slices.DeleteFunc(slices.Clone(steps), func(t Transition) bool { return gone[[2]string{t.From, t.To}] })
	}
	known, _ := m.made.LoadOrStore(string(there), its)
	return known.(*Machine)
}

// Kind gives the kind of record that the life cycle is for.
func (m *Machine) Kind() string { return m.kind }

// Initial gives the state in which records start.
func (m *Machine) Initial() string { return m.initial }

// States gives all states in the order of the definition.
func (m *Machine) States() []State { return slices.Clone(m.states) }

// Label gives what people call a state: the key itself when the life cycle does not know it.
func (m *Machine) Label(key string) string {
	if s, known := m.byKey[key]; known && s.Label != "" {
		return s.Label
	}
	return key
}

// Phase gives a state's phase. A state that the life cycle does not know, left over from an older one, counts as open, so that nobody forgets it.
func (m *Machine) Phase(key string) Phase {
	if s, known := m.byKey[key]; known {
		return s.Phase
	}
	return Open
}

// Next lists the steps from a state in the order of the definition. From a state that the life cycle does not know, left over from
// an older one, every state can be reached, so that no record is stuck.
func (m *Machine) Next(from string) []Transition {
	if _, known := m.byKey[from]; known {
		return slices.Clone(m.steps[from])
	}
	steps := make([]Transition, 0, len(m.states))
	for _, s := range m.states {
		steps = append(steps, Transition{From: from, To: s.Key, Label: s.Label})
	}
	return steps
}

// Allowed gives nil when the life cycle has a step between the states, or a NotAllowed fault that names the ways there are.
func (m *Machine) Allowed(from, to string) error {
	if _, found := m.step(from, to); found {
		return nil
	}
	steps := m.Next(from)
	if len(steps) == 0 {
		return fault.Newf(NotAllowed, "workflow.Allowed", "It is %s, which is final.", m.Label(from))
	}
	ways := make([]string, len(steps))
	for i, t := range steps {
		ways[i] = m.Label(t.To)
	}
	return fault.Newf(NotAllowed, "workflow.Allowed", "It is %s and cannot become %s from there; it can become %s.",
		m.Label(from), m.Label(to), strings.Join(ways, ", "))
}

// Way gives the fewest steps that lead from a state to another one and that a person with the roles may take, in their order; nil where there are none. Closed
// states are not passed through: what is closed is over.
func (m *Machine) Way(from, to string, roles []string) []Transition {
	came := map[string]Transition{from: {}}
	for queue := []string{from}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		if at == to {
			break
		}
		if at != from && m.Phase(at) == Closed {
			continue
		}
		for _, step := range m.Next(at) {
			if _, seen := came[step.To]; !seen && m.MayTake(step.From, step.To, roles) == nil {
				came[step.To] = step
				queue = append(queue, step.To)
			}
		}
	}
	var way []Transition
	for at := to; at != from; at = came[at].From {
		step, reached := came[at]
		if !reached {
			return nil
		}
		way = append(way, step)
	}
	slices.Reverse(way)
	return way
}

// Required names the fields that a step needs, those of the state it leads to first, without doubles. An empty from asks what a record
// needs that starts in to.
func (m *Machine) Required(from, to string) []string {
	fields := slices.Clone(m.byKey[to].Required)
	if t, found := m.step(from, to); found {
		for _, field := range t.Required {
			if !slices.Contains(fields, field) {
				fields = append(fields, field)
			}
		}
	}
	return fields
}

// Closing gives the state that a record of a state goes on to by itself, and after how long; false when it stays until somebody acts.
func (m *Machine) Closing(key string) (to string, after time.Duration, ok bool) {
	days := m.byKey[key].ClosesAfterDays
	if days <= 0 {
		return "", 0, false
	}
	for _, t := range m.steps[key] {
		if m.Phase(t.To) == Closed {
			return t.To, time.Duration(days) * 24 * time.Hour, true
		}
	}
	return "", 0, false
}

// Missing gives the fields that the step needs and that are empty; filled reports whether a field has a value once the step is taken.
func (m *Machine) Missing(from, to string, filled func(field string) bool) []string {
	return slices.DeleteFunc(m.Required(from, to), filled)
}

// MayTake gives nil when a person with the roles may take the step as far as the life cycle says, or a RoleMissing fault.
func (m *Machine) MayTake(from, to string, roles []string) error {
	t, found := m.step(from, to)
	if !found || len(t.Roles) == 0 {
		return nil
	}
	for _, role := range roles {
		if slices.Contains(t.Roles, role) {
			return nil
		}
	}
	return fault.Newf(RoleMissing, "workflow.MayTake", "%q is a step for %s.", m.labelOf(t), strings.Join(t.Roles, ", "))
}

// Judges reports whether a step is a decision on what the record says: one that only certain roles may take.
func (m *Machine) Judges(from, to string) bool {
	t, found := m.step(from, to)
	return found && len(t.Roles) > 0
}

// Decision gives the steps by which people decide on a record in a state: the one with which work goes on, and the one that refuses, whose To is empty where
// there is none. What is refused does not go on, or begins anew. False: nothing is decided there.
func (m *Machine) Decision(key string) (yes, no Transition, asks bool) {
	for _, t := range m.steps[key] {
		refuses := m.Phase(t.To) != Open || t.To == m.initial
		switch {
		case len(t.Roles) == 0:
		case !refuses && yes.To == "":
			yes = t
		case refuses && no.To == "":
			no = t
		}
	}
	return yes, no, yes.To != ""
}

// JudgedFrom gives the state in which a decision was asked for that led to a state where work goes on; false when none leads there.
func (m *Machine) JudgedFrom(key string) (from string, ok bool) {
	if m.Phase(key) != Open || key == m.initial {
		return "", false
	}
	for _, s := range m.states {
		for _, t := range m.steps[s.Key] {
			if t.To == key && len(t.Roles) > 0 {
				return s.Key, true
			}
		}
	}
	return "", false
}

// Granted reports whether a record in a state has come past the decision of those who are asked; where a life cycle asks nobody, every record has.
func (m *Machine) Granted(key string) bool {
	asked := false
	for _, s := range m.states {
		yes, _, asks := m.Decision(s.Key)
		if !asks {
			continue
		}
		if asked = true; key == s.Key || key == m.initial {
			return false
		}
		if key == yes.To || m.Way(yes.To, key, nil) != nil {
			return true
		}
	}
	return !asked
}

// Check asks everything at once: the step, the roles and the fields. It gives the first fault.
func (m *Machine) Check(from, to string, roles []string, filled func(field string) bool) error {
	if err := m.Allowed(from, to); err != nil {
		return err
	}
	if err := m.MayTake(from, to, roles); err != nil {
		return err
	}
	if missing := m.Missing(from, to, filled); len(missing) > 0 {
		return fault.Newf(FieldMissing, "workflow.Check", "%s needs %s.", m.Label(to), strings.Join(missing, ", "))
	}
	return nil
}

func (m *Machine) step(from, to string) (Transition, bool) {
	for _, t := range m.steps[from] {
		if t.To == to {
			return t, true
		}
	}
	_, fromKnown := m.byKey[from]
	_, toKnown := m.byKey[to]
	return Transition{From: from, To: to}, !fromKnown && toKnown && from != ""
}

func (m *Machine) labelOf(t Transition) string {
	if t.Label != "" {
		return t.Label
	}
	return m.Label(t.To)
}
