package command_test

import (
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/apptest"
	"holdfast/app/command"
)

func TestTheCommandSavesDeclinesAndRemovesTheSitesMapping(t *testing.T) {
	folder, file := t.TempDir(), filepath.Join(t.TempDir(), "tickets.csv")
	apptest.Wrap(createSite(t, folder)).Stop(t)
	must(t, os.WriteFile(file, []byte("Number,Short description,Xq\nINC0010001,Printer jams,Tray 2\n"), 0o600))
	dryRun := func(want string, flags ...string) string {
		t.Helper()
		return expectOutput(t, command.ExitDone, want, append([]string{"import", file, "--dry-run", "--data", folder}, flags...)...)
	}
	dryRun("Incidents to create: 1", "--column", "Xq=description", "--save-for-site", "Desk")
	apptest.AssertOmits(t, dryRun("mapping “Desk” is used"), "not imported")
	apptest.AssertContains(t, dryRun("mapping “Desk” is not used", "--ignore-saved"), "not imported")
	dryRun("Incidents to create: 1", "--remove-from-site")
	apptest.AssertOmits(t, dryRun("Incidents to create: 1"), "Desk")
}
