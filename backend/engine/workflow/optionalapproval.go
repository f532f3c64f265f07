package workflow

import "slices"

// approvalPath is where a workflow's first approval lies.
type approvalPath struct {
	state    string   // awaits the approval
	approved []string // follow it, without those on the way to it
	strict   *Machine // see RequiringApproval
}

// RequiringApproval returns the workflow for a record that has to be approved. It lacks the transitions by which anybody could begin the
// work without the first approval. It returns m itself if there are none.
func (m *Machine) RequiringApproval() *Machine { return m.firstApproval().strict }

// ApprovalState returns the state that awaits the first approval, or "".
func (m *Machine) ApprovalState() string { return m.firstApproval().state }

// FollowsApproval reports whether a state is one of the work that the first approval allows.
func (m *Machine) FollowsApproval(key string) bool {
	return slices.Contains(m.firstApproval().approved, key) && m.Phase(key) != Closed
}

// Bypass returns the transitions by which a new record begins the work without approval, or nil. value returns the record's value for a
// field.
func (m *Machine) Bypass(value func(field string) string) []Transition {
	if m.RequiringApproval() == m {
		return nil
	}
	variant := m.For(value)
	for _, key := range m.firstApproval().approved {
		if path := variant.ShortestPath(m.initial, key, nil); path != nil && m.Phase(key) != Closed {
			return path
		}
	}
	return nil
}

// ForApproval is For for a record that has to be approved. If its values leave it only the way around the approval, as those of a standard
// change do, it takes the first way that other values have.
func (m *Machine) ForApproval(value func(field string) string) *Machine {
	variant := m.For(value)
	if m.RequiringApproval() == m || len(m.conditional) > 0 && m.Bypass(value) == nil {
		return variant
	}
	if strict := variant.RequiringApproval(); strict != variant {
		return strict
	}
	for _, t := range m.conditional {
		assumed := func(field string) string { return slices.Concat(t.When[field], []string{value(field)})[0] }
		if other := m.For(assumed); other.ApprovalState() != "" && m.Bypass(assumed) == nil {
			return other
		}
	}
	return m.RequiringApproval()
}

func (m *Machine) firstApproval() *approvalPath {
	m.approvalOnce.Do(func() {
		state, approved := m.approvedStates()
		m.approval = approvalPath{state, approved, m}
		strict := &Machine{initial: m.initial, states: m.states, byKey: m.byKey, transitions: map[string][]Transition{}, former: m.former}
		for from, steps := range m.transitions {
			strict.transitions[from] = slices.DeleteFunc(slices.Clone(steps), func(t Transition) bool {
				return len(t.Roles) == 0 && !slices.Contains(approved, from) && slices.Contains(approved, t.To) && m.Phase(t.To) != Closed
			})
			if len(strict.transitions[from]) < len(steps) {
				m.approval.strict = strict
			}
		}
	})
	return &m.approval
}

// approvedStates returns the state that awaits the first approval, and those that follow it, without those on the way to it.
func (m *Machine) approvedStates() (state string, approved []string) {
	for _, s := range m.states {
		approve, _, asks := m.Decision(s.Key)
		way := m.ShortestPath(m.initial, s.Key, nil)
		if !asks || way == nil && s.Key != m.initial {
			continue
		}
		var reached []string
		for queue := []Transition{approve}; len(queue) > 0; queue = queue[1:] {
			to := queue[0].To
			isOnWay := to == m.initial || slices.ContainsFunc(way, func(t Transition) bool { return t.To == to })
			if !slices.Contains(reached, to) && !isOnWay && !m.prepares(to, approve) {
				reached, queue = append(reached, to), append(queue, m.transitions[to]...)
			}
		}
		return s.Key, reached
	}
	return "", nil
}

// prepares reports whether a state leads to an approval, and without it to no other end than those of an unapproved record.
func (m *Machine) prepares(key string, approve Transition) (isSubmitted bool) {
	reached := []string{key}
	for i := 0; i < len(reached); i++ {
		at := reached[i]
		isEnd := m.Phase(at) == Resolved || m.Phase(at) == Closed
		switch {
		case at == approve.To, isEnd && m.Allowed(m.initial, at) != nil && m.Allowed(approve.From, at) != nil:
			return false
		case at == approve.From:
			isSubmitted = true
		case at != m.initial && !isEnd:
			for _, t := range m.transitions[at] {
				if len(t.Roles) == 0 && !slices.Contains(reached, t.To) {
					reached = append(reached, t.To)
				}
			}
		}
	}
	return isSubmitted
}
