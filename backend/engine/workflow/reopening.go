package workflow

import (
	"maps"
	"slices"
)

// Reopenable returns the workflow with a reopening transition from every closed state that has none, apart from the given ones. It leads to
// the state nearest to the initial one from which a record can be closed so, and thus skips no approval. The first result is cached.
func (m *Machine) Reopenable(except []string) *Machine {
	m.reopenableOnce.Do(func() {
		m.reopenable = m.WithFormer(m.former)
		transitions := maps.Clone(m.transitions)
		isReopening := func(t Transition) bool { return m.Phase(t.To) != Closed }
		for reached, at := []string{m.initial}, 0; at < len(reached); at++ {
			for _, t := range m.transitions[reached[at]] {
				switch {
				case m.Phase(t.To) != Closed && !slices.Contains(reached, t.To):
					reached = append(reached, t.To)
				case m.Phase(t.To) == Closed && !slices.Contains(except, t.To) && !slices.ContainsFunc(transitions[t.To], isReopening):
					transitions[t.To] = append(slices.Clip(transitions[t.To]), Transition{From: t.To, To: t.From, Label: "Reopen"})
				}
			}
		}
		m.reopenable.transitions = transitions
	})
	return m.reopenable
}
