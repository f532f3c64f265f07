package program

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/upgrade"
	"holdfast/app/node/cluster"
	"holdfast/app/node/recovery"
	"holdfast/backend/engine/config"
	"holdfast/backend/site/emergencypack"
	"holdfast/backend/site/projection"
)

// TestNothingThatWasTypedStaysBehindAWipe checks that a wipe also erases what a recovery or a rejoin has set aside, because that holds
// user data too.
func TestNothingThatWasTypedStaysBehindAWipe(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	key, err := p.Parts().Cluster.RecoveryKey(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	saveDraftText(t, p, createTicket(t, p), "title", secret)
	closeProgram(t, p)
	if _, err := recovery.Recover(t.Context(), ForRecovery(silentConfig(folder)), recovery.RecoverOptions{Key: key}); err != nil {
		t.Fatal(err)
	}
	joinedAgain := filepath.Join(folder, recovery.FolderAsidePrefix+"20260101T000000.000", "store")
	if err := os.CopyFS(joinedAgain, os.DirFS(filepath.Join(folder, "store"))); err != nil {
		t.Fatal(err)
	}
	if found := filesLeaking(t, folder); len(found) < 4 {
		t.Fatalf("the ticket stands in %v only: this test would not notice", found)
	}
	p = openAt(t, folder)
	defer closeProgram(t, p)
	p.wipe()
	if found := filesLeaking(t, folder); len(found) > 0 {
		t.Errorf("the ticket still stands in %v", found)
	}
	if p.Services() != nil || p.Wiped().IsZero() {
		t.Errorf("the device says of the wipe %q", p.Wiped())
	}
}

func TestAWipeDeletesEveryPartOfTheSiteAndNothingElse(t *testing.T) {
	folder := t.TempDir()
	p := foundSite(t, folder)
	defer closeProgram(t, p)
	const stamp = "20260101T000000.000"
	wantKept := map[string]bool{
		"import-mappings.json": false, ".import-mappings.json.123": false, emergencypack.PDFName: false, emergencypack.HTMLName: false,
		"raft.alone-" + stamp + "/log": false, datafolder.RaftLogAsidePrefix + stamp + "/log": false,
		upgrade.SetAsidePrefix + stamp + "/log": false, "before-the-move/notes.txt": true, "packs/notes.txt": true,
	}
	for file := range wantKept {
		path := filepath.Join(folder, file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(secret), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	order := emergencypack.Order{Folder: filepath.Join(folder, "packs")}
	if err := p.Parts().EmergencyPack.Configure(t.Context(), order, false, ""); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{emergencyPackFile, "packs/" + emergencypack.PDFName, "packs/" + emergencypack.HTMLName} {
		wantKept[file] = false
	}
	p.wipe()
	for file, want := range wantKept {
		if _, err := os.Stat(filepath.Join(folder, file)); (err == nil) != want {
			t.Errorf("%s: kept is %t, want %t", file, err == nil, want)
		}
	}
}

// The list of parts cannot use these constants, because their packages import datafolder.
func TestSitePartsIncludeTheNamesThatOtherPackagesDefine(t *testing.T) {
	for _, name := range []string{
		projection.SnapshotFolder, metricCacheFile, draftsFolder, cluster.BackupTrialFolder, "configuration" + config.BackupSuffix,
		crashOutputName, lastCrashName, recovery.RejoinFile, upgrade.Folder,
	} {
		if !datafolder.IsSitePart(name) {
			t.Errorf("a wipe would leave %s", name)
		}
	}
}
