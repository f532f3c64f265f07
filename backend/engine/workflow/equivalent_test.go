package workflow_test

import (
	"testing"

	"holdfast/backend/engine/workflow"
)

// chain returns a workflow that passes through open states in order, and then ends in any of the resolved ones.
func chain(t *testing.T, open []string, resolved ...string) *workflow.Machine {
	t.Helper()
	d := workflow.Definition{Kind: "incident"}
	for i, key := range open {
		d.States = append(d.States, workflow.State{Key: key, Label: key, Phase: workflow.Open, Initial: i == 0})
		if i > 0 {
			d.Transitions = append(d.Transitions, workflow.Transition{From: open[i-1], To: key})
		}
	}
	for _, key := range resolved {
		d.States = append(d.States, workflow.State{Key: key, Label: key, Phase: workflow.Resolved})
		d.Transitions = append(
			d.Transitions, workflow.Transition{From: open[len(open)-1], To: key}, workflow.Transition{From: key, To: "closed"},
		)
	}
	d.States = append(d.States, workflow.State{Key: "closed", Label: "closed", Phase: workflow.Closed})
	machine, err := workflow.New(d)
	if err != nil {
		t.Fatal(err)
	}
	return machine
}

func TestStatesOfTwoWorkflowsAreEquivalentByKeyOrRole(t *testing.T) {
	incident := chain(t, []string{"new", "assigned", "in_progress"}, "resolved")
	request := chain(t, []string{"new", "approved", "in_fulfilment"}, "fulfilled")
	for key, want := range map[string]string{"new": "new", "assigned": "", "in_progress": "in_fulfilment", "resolved": "fulfilled"} {
		if got, _ := request.Equivalent(incident, key); got != want {
			t.Errorf("%s is equivalent to %q, want %q", key, got, want)
		}
	}
	ambiguous := chain(t, []string{"new", "assigned"}, "delivered", "declined")
	for _, key := range []string{"resolved", "in_progress"} {
		if got, ok := ambiguous.Equivalent(incident, key); ok {
			t.Errorf("%s is equivalent to %s, although that is only a guess", key, got)
		}
	}
}
