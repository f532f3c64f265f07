package command_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/app/command"
	"holdfast/app/program"
)

// ownHome lets all of a person's folders lie in a temporary one, and gives the usual data folder there.
func ownHome(t *testing.T) (home, data string) {
	t.Helper()
	home = t.TempDir()
	for _, variable := range []string{"HOME", "USERPROFILE", "AppData", "LocalAppData", "XDG_CONFIG_HOME"} {
		t.Setenv(variable, home)
	}
	t.Setenv("XDG_CACHE_HOME", filepath.Join(home, "cache"))
	t.Setenv("XDG_DATA_HOME", filepath.Join(home, "share"))
	around, err := os.UserConfigDir()
	if err != nil || !strings.HasPrefix(around, home) {
		t.Fatal("the usual data folder is not a temporary one:", around, err)
	}
	return home, filepath.Join(around, "Holdfast")
}

func opens(t *testing.T, folder string) *program.Program {
	t.Helper()
	p, err := program.Open(t.Context(), program.Config{Data: folder, Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler)})
	succeeds(t, err)
	return p
}

func founds(t *testing.T, folder string) *program.Program {
	t.Helper()
	p := opens(t, folder)
	_, err := p.Found(t.Context(), api.FirstSite{Name: "Lyon", Code: "LYO", Person: "Ana"})
	succeeds(t, err)
	return p
}

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func puts(t *testing.T, parts ...string) string {
	t.Helper()
	file := filepath.Join(parts...)
	succeeds(t, os.MkdirAll(filepath.Dir(file), 0o700))
	succeeds(t, os.WriteFile(file, nil, 0o600))
	return file
}

// answers runs a command, which has to end with a code and to say some words.
func answers(t *testing.T, code int, words string, args ...string) string {
	t.Helper()
	var said bytes.Buffer
	got := command.Execute(t.Context(), command.Program{Stdout: &said, Stderr: &said}, args)
	if got != code || !strings.Contains(said.String(), words) {
		t.Fatalf("%v ends with %d, and should with %d and %q:\n%s", args, got, code, words, &said)
	}
	return said.String()
}

func there(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func TestTheOnlyCopyOfASiteGoesOnlyWhenThatIsConfirmed(t *testing.T) {
	home, data := ownHome(t)
	cached := puts(t, home, "cache", "holdfast", "WebKitCache", "page")
	notWebKits := puts(t, home, "share", "holdfast", "letter.txt")
	succeeds(t, founds(t, data).Close())
	said := answers(t, command.ExitDone, "Warning: This device knows no other one", "remove-data")
	entries, err := os.ReadDir(data)
	succeeds(t, err)
	for _, entry := range entries {
		if !strings.Contains(said, filepath.Join(data, entry.Name())+"\n") {
			t.Errorf("%s is not named:\n%s", entry.Name(), said)
		}
	}
	answers(t, command.ExitDone, "Nothing was deleted", "remove-data", "--lose-changes")
	answers(t, command.ExitFailed, "add --lose-changes", "remove-data", "--yes")
	if !there(filepath.Join(data, "store")) || !there(cached) {
		t.Fatal("something was deleted without a confirmation")
	}
	said = answers(t, command.ExitDone, "Deleted:", "remove-data", "--yes", "--lose-changes")
	if there(data) || !there(notWebKits) || there(cached) == (runtime.GOOS == "linux") {
		t.Errorf("not exactly Holdfast's folders are gone:\n%s", said)
	}
}

func TestRemovingDataWarnsOfChangesThatWait(t *testing.T) {
	home, _ := ownHome(t)
	first := founds(t, filepath.Join(home, "first"))
	invite, err := first.Services().Sync.Invite(t.Context(), api.InviteWish{Role: "desktop", Hours: 1})
	succeeds(t, err)
	laptop := filepath.Join(home, "laptop")
	second := opens(t, laptop)
	_, err = second.Join(t.Context(), api.Joining{Invite: invite.Text, Person: "Ben"})
	succeeds(t, err)
	succeeds(t, second.Close())
	create := []string{"new", "incident", "title=Printer jams", "caller=Ben", "channel=phone", "--data", laptop}
	answers(t, command.ExitDone, "", create...)
	succeeds(t, first.Close())
	answers(t, command.ExitDone, "others rely on it", "remove-data", "--data", filepath.Join(home, "first"))
	answers(t, command.ExitDone, "again with --yes.", "remove-data", "--data", laptop)
	answers(t, command.ExitDone, "", append(create, "--wait", "0")...)
	answers(t, command.ExitFailed, "1 change waits", "remove-data", "--yes", "--data", laptop)
}

func TestRemovingDataLeavesWhatIsNotHoldfasts(t *testing.T) {
	home, data := ownHome(t)
	succeeds(t, opens(t, data).Close())
	stays := []string{puts(t, data, "backup.age"), puts(t, data, "before-the-move", "notes"), puts(t, home, "cache", "holdfast", "WebKitCache", "page")}
	if link := filepath.Join(data, "bundles"); os.Symlink(filepath.Join(home, "disk"), link) == nil {
		stays = append(stays, link, puts(t, home, "disk", "file"))
	}
	aside := puts(t, data, "rolled-back-20260101T120000", "store", "FORMAT")
	answers(t, command.ExitDone, "This stays", "remove-data", "--yes", "--lose-changes", "--data", data)
	for _, path := range stays {
		if !there(path) {
			t.Errorf("%s is gone", path)
		}
	}
	if there(aside) || there(filepath.Join(data, "device")) {
		t.Error("data is left")
	}
}

func TestRemovingDataRefusesOtherFoldersAndThoseInUse(t *testing.T) {
	home, data := ownHome(t)
	letter := puts(t, home, "papers", "drafts", "letter")
	puts(t, home, "papers", "device", "key")
	for _, folder := range []string{filepath.Join(home, "papers"), letter, data} {
		answers(t, command.ExitFailed, "is no data folder", "remove-data", "--yes", "--lose-changes", "--data", folder)
	}
	running := founds(t, data)
	answers(t, command.ExitFailed, "Quit it", "remove-data", "--yes", "--lose-changes")
	succeeds(t, running.Close())
	withoutSite := filepath.Join(home, "new")
	succeeds(t, opens(t, withoutSite).Close())
	serving(t, withoutSite, http.NotFoundHandler())
	answers(t, command.ExitFailed, "Quit it", "remove-data", "--yes", "--data", withoutSite)
	if !there(letter) || !there(filepath.Join(data, "store")) || !there(filepath.Join(withoutSite, "device")) {
		t.Error("something was deleted")
	}
}
