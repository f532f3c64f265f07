package cluster_test

import (
	"log/slog"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/device/datafolder"
	"holdfast/app/program"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// start opens a data folder as a program that states a version. Its peers judge it by that, as they would the released program.
func start(t *testing.T, c program.Config, version string) *apptest.App {
	t.Helper()
	c.Version, c.Listen, c.NoMDNS, c.Log = version, "127.0.0.1:0", true, slog.New(slog.DiscardHandler)
	p, err := program.Open(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	app := apptest.Wrap(p)
	t.Cleanup(func() { app.Stop(t) })
	return app
}

// connect lets a desktop go online and shows it where the node listens now.
func connect(t *testing.T, desktop, node *apptest.App) {
	t.Helper()
	desktop.GoOnline(t)
	invite := waittest.For(t, "an invitation", func() (string, bool) {
		invite, err := node.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
		return invite.Text, err == nil
	})
	if _, err := desktop.Join(t.Context(), api.JoinOptions{Invite: invite}); err != nil {
		t.Fatal(err)
	}
}

// logIncident creates a ticket without waiting for its commit.
func logIncident(t *testing.T, a *apptest.App) record.ID {
	t.Helper()
	body := apptest.CreateBody("title", "Logged offline", "caller", a.Actor().Person.String(), "channel", "phone")
	return uuid.MustParse(apptest.Post[site.RecordView](t, a, "/records/incident", body).ID)
}

func awaitRefusal(t *testing.T, old *apptest.App) {
	t.Helper()
	old.WaitForText(t, "/sync", `"no_common_protocol"`)
	if apptest.Get[site.SyncStatus](t, old, "/sync").Revoked {
		t.Error("the outdated device takes itself for revoked")
	}
}

func outdatedOn(t *testing.T, a *apptest.App) (names []string) {
	t.Helper()
	for _, device := range apptest.Get[api.Devices](t, a, "/sync/devices").Devices {
		if device.Outdated {
			names = append(names, device.Name)
		}
	}
	return names
}

func TestAnOutdatedLaptopWorksOfflineAndSyncsOnceUpgraded(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	ben.Stop(t)
	laptop := program.Config{Data: ben.Folder, Wall: ben.Clock.Now}
	old := start(t, laptop, "0.3.0")
	ticket := logIncident(t, old)
	awaitRefusal(t, old)
	for _, a := range []*apptest.App{ana, cem} {
		name := waittest.Len(t, "the outdated devices", 1, func() []string { return outdatedOn(t, a) })[0]
		a.WaitForText(t, "/sync/care", "Upgrade Holdfast on "+name)
		if a.Has(ticket) {
			t.Error("the outdated laptop was synced with")
		}
	}

	old.Stop(t)
	start(t, laptop, "0.4.0").WaitCommitted(t)
	ana.CommittedRecord(t, ticket.String())
	waittest.Len(t, "the outdated devices", 0, func() []string { return outdatedOn(t, cem) })
	if health := cem.Body(t, "/sync/care"); strings.Contains(health, "outdated_device") {
		t.Errorf("after the upgrade, Health says %s", health)
	}
}

func TestALaptopKeepsItsEditsFromAnOutdatedNode(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	ana.Stop(t)
	node := program.Config{Data: ana.Folder, Wall: ana.Clock.Now}
	old := start(t, node, "0.3.0")
	ticket := logIncident(t, ben)
	connect(t, ben, old)
	waittest.True(t, "the notice", func() bool {
		notices := apptest.Get[site.SyncStatus](t, ben, "/sync").Notices
		return slices.ContainsFunc(notices, func(notice site.Check) bool { return notice.Name == "outdated_device" })
	})
	if old.Has(ticket) {
		t.Error("the outdated node got an edit to judge")
	}

	old.Stop(t)
	connect(t, ben, start(t, node, "0.5.0"))
	ben.WaitCommitted(t)
	if status := apptest.Get[site.SyncStatus](t, ben, "/sync"); len(status.Notices) > 0 {
		t.Errorf("after the upgrade, the notices are %+v", status.Notices)
	}
}

// The checks beside the stored data compare its content. This adds that a laptop is refused first, and still loses nothing. Only the
// bundle of 0.3 holds unsynced edits.
func TestTheStoredEditsOfOutdatedLaptopsApplyOnceUpgraded(t *testing.T) {
	testtier.Slow(t)
	for commit, c := range map[string]struct {
		version, node, laptop, passphrase, bundle string
		role                                      program.Role
		archives                                  []string
	}{
		"00eee5a":  {"0.1.0", "node", "desktop", "", "", program.Node, []string{"node.tar.gz", "desktop.tar.gz"}},
		"95f1380a": {"0.2.0", "site", "laptop", "a passphrase for tests only", "", program.Desktop, []string{"folders.tar.gz"}},
		"9839c04b": {"0.3.0", "site", "outsider", "", "outsider.bundle", program.Desktop, []string{"folders.tar.gz"}},
	} {
		t.Run(commit, func(t *testing.T) {
			folder, wall := unpack(t, commit, c.archives...), clockOfStoredData()
			node := start(t, program.Config{Data: filepath.Join(folder, c.node), Role: c.role, Wall: wall}, "0.5.0")
			laptop := program.Config{Data: filepath.Join(folder, c.laptop), Keys: datafolder.Keys{Passphrase: c.passphrase}, Wall: wall}
			old := start(t, laptop, c.version)
			created := append(tentativeRecords(t, old), logIncident(t, old))
			connect(t, old, node)
			awaitRefusal(t, old)
			if len(created) < 3 || slices.ContainsFunc(created, node.Has) {
				t.Fatalf("the laptop has too few unsynced records, or the node has got some: %v", created)
			}
			if c.bundle != "" {
				importBundle(t, node, testinput.ReadShared(t, "released/"+commit+"/"+c.bundle))
				node.WaitCommitted(t)
				if !slices.ContainsFunc(created, node.Has) {
					t.Error("no record of the bundle was applied")
				}
			}

			old.Stop(t)
			upgraded := start(t, laptop, "0.5.0")
			upgraded.WaitCommitted(t)
			for _, id := range created {
				node.CommittedRecord(t, id.String())
			}
		})
	}
}

func importBundle(t *testing.T, a *apptest.App, content string) {
	t.Helper()
	file := operations.BundleFile{Name: "old.bundle", Size: int64(len(content))}
	file = apptest.Post[operations.BundleFile](t, a, "/bundles/files", file)
	apptest.Call[any](t, a, "PUT", "/bundles/files/"+file.ID+"/chunks/0", map[string][]byte{"data": []byte(content)})
	job := apptest.Post[operations.BundleJob](t, a, "/bundles/read", operations.ReadBundleRequest{Files: []string{file.ID}})
	a.WaitForText(t, "/bundles/jobs/"+job.ID, `"state":"done"`)
}

// clockOfStoredData returns a clock that starts after the data was stored, and before its certificates expire.
func clockOfStoredData() func() time.Time {
	offset := time.Until(time.Date(2027, 1, 9, 12, 0, 0, 0, time.UTC))
	return func() time.Time { return time.Now().Add(offset) }
}

func unpack(t *testing.T, commit string, archives ...string) string {
	t.Helper()
	testinput.RequirePrograms(t, "tar")
	folder := t.TempDir()
	for _, archive := range archives {
		file := testinput.Shared(t, "released/"+commit+"/"+archive)
		if out, err := exec.Command("tar", "-xzf", file, "-C", folder).CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	return folder
}

// tentativeRecords returns the records that exist only in a device's unsynced edits.
func tentativeRecords(t *testing.T, a *apptest.App) (ids []record.ID) {
	t.Helper()
	if err := a.Store().EachView(t.Context(), func(state *record.State) error {
		ids = append(ids, state.ID)
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(ids, func(id record.ID) bool {
		committed, err := a.Store().Committed(id)
		return err == nil && committed != nil
	})
}
