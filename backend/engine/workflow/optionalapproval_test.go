package workflow_test

import (
	"testing"

	"holdfast/backend/engine/workflow"
)

func TestAStatusThatPreparesAnApprovalIsNoWayAroundIt(t *testing.T) {
	only := func(kind string) map[string][]string { return map[string][]string{"type": {kind}} }
	definition := workflow.Definition{Transitions: []workflow.Transition{
		{From: "new", To: "scheduled", When: only("standard")}, {From: "new", To: "assess", When: only("normal")},
		{From: "new", To: "authorize", When: only("emergency")}, {From: "assess", To: "authorize"},
		{From: "authorize", To: "scheduled", Roles: []string{"manager"}}, {From: "scheduled", To: "assess"},
		{From: "scheduled", To: "closed"},
	}}
	for _, key := range []string{"new", "assess", "authorize", "scheduled"} {
		definition.States = append(definition.States, workflow.State{Key: key, Phase: workflow.Open, Initial: key == "new"})
	}
	definition.States = append(definition.States, workflow.State{Key: "closed", Phase: workflow.Closed})
	machine, err := workflow.New(definition)
	if err != nil {
		t.Fatal(err)
	}
	for kind, first := range map[string]string{"standard": "assess", "normal": "assess", "emergency": "authorize"} {
		value := func(string) string { return kind }
		if bypass := machine.Bypass(value); (bypass != nil) != (kind == "standard") {
			t.Errorf("a %s change has the bypass %v", kind, bypass)
		}
		if next := machine.ForApproval(value).Next("new"); len(next) != 1 || next[0].To != first {
			t.Errorf("a %s change that needs approval can take %v, want %s", kind, next, first)
		}
	}
}
