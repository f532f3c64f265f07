package workflow

import "slices"

// Equivalent returns the state of m that means the same as a state of another workflow, such as a request's "Fulfilled" for an incident's
// "Resolved". That is the state with the same key. Failing that, the only resolved states of two workflows are equivalent, and so are their
// only open states that lead straight to a resolved one. ok is false if m has no such state.
func (m *Machine) Equivalent(other *Machine, key string) (equivalent string, ok bool) {
	if m.hasState(key) {
		return key, true
	}
	for _, matches := range []func(*Machine, State) bool{isResolvedState, isWorkingState} {
		theirs, ours := other.keysWhere(matches), m.keysWhere(matches)
		if len(theirs) == 1 && theirs[0] == key && len(ours) == 1 && !other.hasState(ours[0]) {
			return ours[0], true
		}
	}
	return "", false
}

func (m *Machine) hasState(key string) bool {
	return slices.ContainsFunc(m.states, func(state State) bool { return state.Key == key })
}

// keysWhere returns the keys of the states that match.
func (m *Machine) keysWhere(matches func(*Machine, State) bool) (keys []string) {
	for _, state := range m.states {
		if matches(m, state) {
			keys = append(keys, state.Key)
		}
	}
	return keys
}

func isResolvedState(m *Machine, state State) bool { return m.Phase(state.Key) == Resolved }

// isWorkingState reports whether a state is the one in which the work is done: it is open, not the first, and can be resolved next.
func isWorkingState(m *Machine, state State) bool {
	resolves := func(next Transition) bool { return m.Phase(next.To) == Resolved }
	return m.Phase(state.Key) == Open && state.Key != m.initial && slices.ContainsFunc(m.Next(state.Key), resolves)
}
