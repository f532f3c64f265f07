package workflow

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
)

// Error codes of this package.
const (
	NotAllowed   fault.Code = "transition_refused" // the workflow has no such transition
	FieldMissing fault.Code = "field_missing"      // the transition needs a field that is empty
	RoleMissing  fault.Code = "role_missing"       // the transition is restricted to other roles
)

// Machine answers questions about a valid workflow. It is immutable and safe for concurrent use.
type Machine struct {
	initial     string
	states      []State
	byKey       map[string]State
	transitions map[string][]Transition // by From, in the order of the definition
	conditional []Transition            // the transitions with a When condition
	variants    sync.Map                // the machines that For has built, by which conditions are met

	former func(key string) *Machine // see WithFormer; may be nil

	reopenableOnce sync.Once
	reopenable     *Machine

	approvalOnce sync.Once
	approval     approvalPath
}

// New returns the machine for a definition. The error lists everything that Check finds.
func New(d Definition) (*Machine, error) {
	if err := finding.Error(
		Check(d), "workflow.New", i18n.T("workflow.invalid", "The workflow for {{.kind}} is not valid.", "kind", d.Kind),
	); err != nil {
		return nil, err
	}
	m := &Machine{states: slices.Clone(d.States), byKey: map[string]State{}, transitions: map[string][]Transition{}}
	for _, s := range d.States {
		m.byKey[s.Key] = s
		if s.Initial {
			m.initial = s.Key
		}
	}
	for _, t := range d.Transitions {
		m.transitions[t.From] = append(m.transitions[t.From], t)
		if len(t.When) > 0 {
			m.conditional = append(m.conditional, t)
		}
	}
	return m, nil
}

// For returns the workflow for one record, without the transitions whose conditions it does not meet, and caches that variant in m.
// value returns the record's value for a field.
func (m *Machine) For(value func(field string) string) *Machine {
	if len(m.conditional) == 0 {
		return m
	}
	met := make([]byte, len(m.conditional))
	excluded := map[[2]string]bool{}
	for i := range m.conditional {
		if t := &m.conditional[i]; t.appliesTo(value) {
			met[i] = 1
		} else {
			excluded[[2]string{t.From, t.To}] = true
		}
	}
	if known, found := m.variants.Load(string(met)); found {
		return known.(*Machine)
	}
	variant := &Machine{initial: m.initial, states: m.states, byKey: m.byKey, transitions: map[string][]Transition{}, former: m.former}
	for from, steps := range m.transitions {
		variant.transitions[from] = slices.DeleteFunc(slices.Clone(steps), func(t Transition) bool {
			return excluded[[2]string{t.From, t.To}]
		})
	}
	known, _ := m.variants.LoadOrStore(string(met), variant)
	return known.(*Machine)
}

// WithFormer returns a copy in which removed states keep their label, their phase and their automatic closing. former returns the last
// workflow that had a state, or nil.
func (m *Machine) WithFormer(former func(key string) *Machine) *Machine {
	return &Machine{
		initial: m.initial, states: m.states, byKey: m.byKey, transitions: m.transitions, conditional: m.conditional, former: former,
	}
}

// defining returns the workflow that defines a state, which is m unless the state was removed.
func (m *Machine) defining(key string) *Machine {
	if _, known := m.byKey[key]; known || key == "" || m.former == nil {
		return m
	}
	return cmp.Or(m.former(key), m)
}

// Initial returns the state in which records start.
func (m *Machine) Initial() string { return m.initial }

// States returns all states in the order of the definition.
func (m *Machine) States() []State { return slices.Clone(m.states) }

// Label returns a state's label, or the key itself if the state is unknown or has none.
func (m *Machine) Label(key string) string {
	if s, known := m.defining(key).byKey[key]; known && s.Label != "" {
		return s.Label
	}
	return key
}

// Phase returns a state's phase. A state that no workflow has had counts as open, so that the record is not overlooked.
func (m *Machine) Phase(key string) Phase {
	if s, known := m.defining(key).byKey[key]; known {
		return s.Phase
	}
	return Open
}

// Next returns the transitions from a state in the order of the definition. From an unknown state, left over from an older workflow,
// every state can be reached, so that no record is stuck.
func (m *Machine) Next(from string) []Transition {
	if _, known := m.byKey[from]; known {
		return slices.Clone(m.transitions[from])
	}
	steps := make([]Transition, 0, len(m.states))
	for _, s := range m.states {
		steps = append(steps, Transition{From: from, To: s.Key, Label: s.Label})
	}
	return steps
}

// Allowed returns nil if the workflow has the transition, and otherwise a NotAllowed fault that lists the possible targets.
func (m *Machine) Allowed(from, to string) error {
	if _, found := m.findTransition(from, to); found {
		return nil
	}
	steps := m.Next(from)
	if len(steps) == 0 {
		return fault.New(
			NotAllowed, "workflow.Allowed",
			i18n.T("workflow.final", "The status “{{.status}}” is final and cannot be changed.", "status", i18n.Term(m.Label(from))),
		)
	}
	targets := make([]string, len(steps))
	for i, t := range steps {
		targets[i] = m.Label(t.To)
	}
	return fault.New(
		NotAllowed, "workflow.Allowed",
		i18n.T(
			"workflow.notAllowed", "The status cannot change from “{{.from}}” to “{{.to}}”. Available statuses: {{.available}}.", "from",
			i18n.Term(m.Label(from)), "to", i18n.Term(m.Label(to)), "available", i18n.Join(", ", i18n.Each(i18n.Term, targets)...),
		),
	)
}

// ShortestPath returns the shortest sequence of transitions between two states that a person with the roles may take, or nil if there
// is none. It never passes through a closed state.
func (m *Machine) ShortestPath(from, to string, roles []string) []Transition {
	reachedBy := map[string]Transition{from: {}}
	for queue := []string{from}; len(queue) > 0; queue = queue[1:] {
		at := queue[0]
		if at == to {
			break
		}
		if at != from && m.Phase(at) == Closed {
			continue
		}
		for _, step := range m.Next(at) {
			if _, seen := reachedBy[step.To]; !seen && m.MayTake(step.From, step.To, roles) {
				reachedBy[step.To] = step
				queue = append(queue, step.To)
			}
		}
	}
	var path []Transition
	for at := to; at != from; at = reachedBy[at].From {
		step, reached := reachedBy[at]
		if !reached {
			return nil
		}
		path = append(path, step)
	}
	slices.Reverse(path)
	return path
}

// Required returns the fields that a transition needs, those of the target state first, without duplicates. An empty from asks what a
// record needs to start in to.
func (m *Machine) Required(from, to string) []string {
	fields := slices.Clone(m.byKey[to].Required)
	if t, found := m.findTransition(from, to); found {
		for _, field := range t.Required {
			if !slices.Contains(fields, field) {
				fields = append(fields, field)
			}
		}
	}
	return fields
}

// AutoClose returns the closed state that a record moves to automatically from a state, and the delay. ok is false if the state does
// not close automatically.
func (m *Machine) AutoClose(key string) (to string, after time.Duration, ok bool) {
	days := m.defining(key).byKey[key].ClosesAfterDays
	if days <= 0 {
		return "", 0, false
	}
	for _, t := range m.defining(key).transitions[key] {
		if m.byKey[t.To].Phase == Closed {
			return t.To, time.Duration(days) * 24 * time.Hour, true
		}
	}
	return "", 0, false
}

// Missing returns the required fields that are empty. filled reports whether a field has a value after the transition.
func (m *Machine) Missing(from, to string, filled func(field string) bool) []string {
	return slices.DeleteFunc(m.Required(from, to), filled)
}

// MayTake reports whether the transition's role restriction, if any, admits one of the roles. It is also true if the workflow has no such
// transition; Allowed checks that.
func (m *Machine) MayTake(from, to string, roles []string) bool {
	t, found := m.findTransition(from, to)
	return !found || len(t.Roles) == 0 || slices.ContainsFunc(roles, func(role string) bool { return slices.Contains(t.Roles, role) })
}

// CheckRoles returns a RoleMissing fault unless the roles may take the transition. roleLabel returns the label for the key of a role.
func (m *Machine) CheckRoles(from, to string, roles []string, roleLabel func(key string) i18n.Text) error {
	if m.MayTake(from, to, roles) {
		return nil
	}
	t, _ := m.findTransition(from, to)
	return fault.New(RoleMissing, "workflow.CheckRoles", i18n.T(
		"workflow.roleRequired", "The transition “{{.transition}}” requires one of these roles: {{.roles}}.",
		"transition", i18n.Term(m.labelOf(t)), "roles", i18n.Join(", ", i18n.Each(roleLabel, t.Roles)...),
	))
}

// HasDecisions reports whether any transition is reserved for certain roles.
func (m *Machine) HasDecisions() bool {
	for _, transitions := range m.transitions {
		if slices.ContainsFunc(transitions, func(t Transition) bool { return len(t.Roles) > 0 }) {
			return true
		}
	}
	return false
}

// IsDecision reports whether a transition approves or rejects the record's content, that is, whether it is restricted to certain roles.
func (m *Machine) IsDecision(from, to string) bool {
	t, found := m.findTransition(from, to)
	return found && len(t.Roles) > 0
}

// Decision returns the role-restricted transitions that approve and reject a record in a state. A rejection leaves the open phase or
// returns to the initial state; reject.To is empty if there is none. asks is false if the state has no approving transition.
func (m *Machine) Decision(key string) (approve, reject Transition, asks bool) {
	for _, t := range m.transitions[key] {
		refuses := m.Phase(t.To) != Open || t.To == m.initial
		switch {
		case len(t.Roles) == 0:
		case !refuses && approve.To == "":
			approve = t
		case refuses && reject.To == "":
			reject = t
		}
	}
	return approve, reject, approve.To != ""
}

// ApprovalStateBefore returns the state from which an approval leads to the given open state. ok is false if there is none.
func (m *Machine) ApprovalStateBefore(key string) (from string, ok bool) {
	if m.Phase(key) != Open || key == m.initial {
		return "", false
	}
	for _, s := range m.states {
		for _, t := range m.transitions[s.Key] {
			if t.To == key && len(t.Roles) > 0 {
				return s.Key, true
			}
		}
	}
	return "", false
}

// IsPastApproval reports whether a state is the target of an approval or follows from it by transitions that need no role. This includes
// states such as "cancelled" that an unapproved record can reach too, but neither the initial state nor the one that awaits the approval.
// In a workflow without approvals it is true for every state.
func (m *Machine) IsPastApproval(key string) bool {
	asked := false
	for _, s := range m.states {
		approve, _, asks := m.Decision(s.Key)
		if !asks {
			continue
		}
		if asked = true; key == s.Key || key == m.initial {
			return false
		}
		if key == approve.To || m.ShortestPath(approve.To, key, nil) != nil {
			return true
		}
	}
	return !asked
}

// findTransition returns the transition between two states. Any known state can be reached from an unknown one.
func (m *Machine) findTransition(from, to string) (Transition, bool) {
	for _, t := range m.transitions[from] {
		if t.To == to {
			return t, true
		}
	}
	_, fromKnown := m.byKey[from]
	_, toKnown := m.byKey[to]
	return Transition{From: from, To: to}, !fromKnown && toKnown && from != ""
}

// labelOf returns a transition's label, or else that of its target state.
func (m *Machine) labelOf(t Transition) string {
	if t.Label != "" {
		return t.Label
	}
	return m.Label(t.To)
}
