package health

import (
	"os/exec"
	"testing"

	"holdfast/backend/core/testinput"
)

func TestAlertRulesPassPromtool(t *testing.T) {
	testinput.RequirePrograms(t, "promtool")
	output, err := exec.CommandContext(t.Context(), "promtool", "test", "rules", "testdata/alertrules_test.yml").CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
}
