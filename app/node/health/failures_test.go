package health

import (
	"strings"
	"testing"
)

func TestEachFailureAndRecoveryIsReportedOnce(t *testing.T) {
	nodes := healthyNodes()
	var failures Failures
	for _, step := range []struct {
		name, want string
		change     func()
	}{
		{"healthy", "", func() {}},
		{"a disk fills", "disk c failing", func() { nodes[2].Disk.Free = 0 }},
		{"its node is lost", "reachable c failing", func() { nodes[0].Reachable["c"] = false }},
		{"it stays lost", "", func() {}},
		{"it returns with a full disk", "reachable c ok", func() { nodes[0].Reachable["c"] = true }},
		{"space is freed", "disk c ok", func() { nodes[2].Disk.Free = 50e9 }},
	} {
		step.change()
		var changes []string
		for _, check := range failures.Update(Evaluate(nodes)) {
			changes = append(changes, check.Series()+" "+string(check.State))
		}
		if got := strings.Join(changes, ", "); got != step.want {
			t.Errorf("%s: got %q, want %q", step.name, got, step.want)
		}
	}
}
