package command_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestReportWarnsAboutFlagsThatItIgnores(t *testing.T) {
	p := apptest.New(t)
	p.CreateIncident(t, apptest.Fields{"title": "Printer jams"})
	p.Stop(t)
	report := func(line string) (output, warnings string) {
		var stdout, stderr bytes.Buffer
		args, file := append([]string{"report", "--data", p.DataFolder()}, strings.Fields(line)...), filepath.Join(t.TempDir(), "a.csv")
		if strings.HasSuffix(line, "--out") {
			args = append(args, file)
		}
		if code := command.Execute(t.Context(), command.Program{Stdout: &stdout, Stderr: &stderr}, args); code != command.ExitDone {
			t.Errorf("report %s ends with %d: %s", line, code, &stderr)
		}
		written, _ := os.ReadFile(file) // Without --out there is none.
		return stdout.String() + string(written), stderr.String()
	}
	for line, ignored := range map[string]string{
		"--json": "--by team --csv", "created --out": "--explain --row 1", "created --csv": "--json", "created": "--statistic mean",
		"service --out": "--by team", "created --by month": "--by week",
	} {
		want, quiet := report(line)
		if got, warnings := report(ignored + " " + line); got != want || quiet != "" || !strings.HasPrefix(warnings, "Warning: ") {
			t.Errorf("report %s %s prints %.200q with %q, and otherwise %.200q with %q", ignored, line, got, warnings, want, quiet)
		}
	}
}

func TestReportRefusesOtherFlagsWithoutEffect(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--top 3": "--top needs the name", "cost --out a.xlsx --fields": "--fields cannot", "cost --title A": "--title needs a file",
	} {
		expectOutput(t, command.ExitFailed, want, append([]string{"report", "--data", t.TempDir()}, strings.Fields(line)...)...)
	}
}
