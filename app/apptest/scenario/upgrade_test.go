package scenario

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
)

// release is the version that the program under test is built as.
const release = "9.0.0"

// versionsOn returns the version that each device runs, by device name, as d shows it.
func versionsOn(t *testing.T, d *device) map[string]string {
	t.Helper()
	versions := map[string]string{}
	for _, one := range get[api.Devices](t, d, "/sync/devices").Devices {
		versions[one.Name] = one.Version
	}
	return versions
}

// restartWith restarts a device with another program; "" means the program under test.
func (d *device) restartWith(t *testing.T, program string) {
	t.Helper()
	d.running.stop(t)
	d.program = program
	d.start(t)
}

// This follows the manual's page on upgrades, starting from the latest release.
func TestTwoLaptopsAreUpgradedAndRolledBack(t *testing.T) {
	t.Parallel()
	old := releasedProgram(t)
	if old == "" {
		return
	}
	a, b := newDesktop("A", filepath.Join(t.TempDir(), "data")), newDesktop("B", filepath.Join(t.TempDir(), "data"))
	a.program, b.program = old, old
	a.run(t, "init", "--data", a.folder, "--site", siteCode, "--name", "Lyon", "--person", "Ada Lovelace", "--device", "A")
	a.start(t)
	b.run(t, "join", "--data", b.folder, a.inviteOverAPI(t, "desktop"), "--person", "Blaise Pascal", "--device", "B")
	b.start(t)
	var tickets []string
	bothWork := func(when string) {
		t.Helper()
		await(t, "B knows its person "+when, syncTimeout, func() bool { return b.hasRecord(b.person) })
		for _, d := range []*device{a, b} {
			tickets = append(tickets, d.create(t, map[string]any{"title": "Written " + when}).ID)
		}
		await(t, "both have all tickets with their numbers "+when, syncTimeout, func() bool {
			return !slices.ContainsFunc(tickets, func(id string) bool {
				return !a.hasRecord(id) || !b.hasRecord(id) || b.ticket(t, id).Number == nil
			})
		})
		awaitConverged(t, a, b)
	}
	bothWork("before")

	a.restartWith(t, "")
	bothWork("with mixed versions")
	await(t, "A shows both versions", syncTimeout, func() bool {
		versions := versionsOn(t, a)
		return versions["A"] == release && strings.HasPrefix(versions["B"], latestVersion)
	})
	b.restartWith(t, "")
	bothWork("after both upgrades")
	await(t, "each shows the other's version", syncTimeout, func() bool {
		return versionsOn(t, a)["B"] == release && versionsOn(t, b)["A"] == release
	})

	if end := runHoldfast(t, "rollback", "--data", b.folder); end.code == 0 {
		t.Fatal("the data was put back under a running program")
	}
	b.pause(t)
	b.create(t, map[string]any{"title": "Never shared"})
	b.running.stop(t)
	if said := expectFailure(t, "conflict", "rollback", "--data", b.folder); !strings.Contains(said, "1 edit is not synced yet") {
		t.Errorf("with a change that waits the rollback says %q", said)
	}
	said := mustRun(t, "rollback", "--data", b.folder, "--lose-changes")
	if !strings.Contains(said, "rolled back to Holdfast "+latestVersion) {
		t.Errorf("the rollback says %q", said)
	}
	aside, _ := filepath.Glob(filepath.Join(b.folder, "rolled-back-*"))
	if len(aside) != 1 || !strings.Contains(mustRun(t, "export", "--data", aside[0], "-"), "Written after both upgrades") {
		t.Errorf("the work since the upgrade is not in %v", aside)
	}
	if said := mustRun(t, "status", "--data", aside[0], "--json"); !strings.Contains(said, `"paused"`) {
		t.Errorf("what was set aside shares: %s", said)
	}
	b.program = old
	b.start(t)
	b.resume(t)
	bothWork("after a rollback")
	await(t, "A shows that B went back", syncTimeout, func() bool { return strings.HasPrefix(versionsOn(t, a)["B"], latestVersion) })

	a.restartWith(t, old)
	bothWork("with the old program on the new data")
}

func TestDiagnosticsNameNobody(t *testing.T) {
	t.Parallel()
	d := newDesktop("A", initSite(t, "LYO", "Ada Lovelace", "--device", "Ada's laptop"))
	d.start(t)
	d.create(t, map[string]any{"title": "Payroll leak"})
	diagnosed := func(wanted string) {
		t.Helper()
		// The record counts come from the lists, which lag behind the store.
		await(t, "the diagnostics contain "+wanted, syncTimeout, func() bool {
			text := mustRun(t, "diagnostics", "--data", d.folder)
			for _, personal := range []string{"Ada", "Payroll", "LYO", "127.0.0.1", d.folder} {
				if strings.Contains(text, personal) {
					t.Fatalf("the diagnostics contain %q: %s", personal, text)
				}
			}
			return strings.Contains(text, wanted)
		})
	}
	diagnosed("incident: 1")
	d.running.stop(t)
	writeFile(t, filepath.Join(d.folder, "store", "FORMAT"), []byte("999\n"))
	diagnosed("The data cannot be read: newer_format")
}
