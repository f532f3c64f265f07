package health

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"testing"
)

func TestAlertRulesPassPromtool(t *testing.T) {
	output, err := exec.CommandContext(t.Context(), "promtool", "test", "rules", "testdata/alertrules_test.yml").CombinedOutput()
	if errors.Is(err, exec.ErrNotFound) {
		reportNotChecked(t, "the Prometheus alert rules, because promtool is not installed")
	} else if err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
}

// reportNotChecked leaves a note in the test log, and one for build/test.sh to print.
func reportNotChecked(t *testing.T, what string) {
	t.Helper()
	if name := os.Getenv("HOLDFAST_TEST_NOTES"); name != "" {
		file, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		_, err = fmt.Fprintf(file, "%s: %s\n", t.Name(), what)
		if err := errors.Join(err, file.Close()); err != nil {
			t.Fatal(err)
		}
	}
	t.Log("NOT CHECKED: " + what)
}
