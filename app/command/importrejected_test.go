package command_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestRejectedRowsAreSavedCorrectedAndImported(t *testing.T) {
	p := apptest.New(t)
	p.Stop(t)
	folder := t.TempDir()
	file, rejected, mapping := filepath.Join(folder, "a.csv"), filepath.Join(folder, "rejected.csv"), filepath.Join(folder, "mapping.yaml")
	run := func(exit int, want string, args ...string) {
		t.Helper()
		expectOutput(t, exit, want, append([]string{"import", "--kind", "incident", "--data", p.DataFolder()}, args...)...)
	}
	must(t, os.WriteFile(file, []byte("Tickets;\nTitle;Status\nJam;New\nB\xfcro; 2;New\n"), 0o600))
	run(command.ExitFailed, "--rejected", file, "--dry-run")
	run(command.ExitUsage, "would replace", file, "--rejected", file)
	run(command.ExitFailed, rejected, file, "--rejected", rejected, "--save-mapping", mapping)
	rows, err := os.ReadFile(rejected)
	if err != nil || string(rows) != "\ufeffTickets;\nTitle;Status\nBüro;\" 2\";New\n" {
		t.Fatalf("the rejected rows are %q: %v", rows, err)
	}
	must(t, os.WriteFile(rejected, []byte(strings.Replace(string(rows), `;" 2"`, " 2", 1)), 0o600))
	run(command.ExitDone, "Büro 2", rejected, "--mapping", mapping, "--dry-run")
}
