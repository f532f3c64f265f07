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
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// useTempHome points all of the user's folders at a temporary one, and returns it with the default data folder inside it.
func useTempHome(t *testing.T) (home, data string) {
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

func openProgram(t *testing.T, folder string) *program.Program {
	t.Helper()
	p, err := program.Open(t.Context(), program.Config{Data: folder, Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler)})
	must(t, err)
	return p
}

func createSite(t *testing.T, folder string) *program.Program {
	t.Helper()
	p := openProgram(t, folder)
	_, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon", Code: "LYO", Person: "Ana"})
	must(t, err)
	return p
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func createFile(t *testing.T, parts ...string) string {
	t.Helper()
	file := filepath.Join(parts...)
	must(t, os.MkdirAll(filepath.Dir(file), 0o700))
	must(t, os.WriteFile(file, nil, 0o600))
	return file
}

// expectOutput runs a command, checks its exit code and that its output contains a text, and returns the output.
func expectOutput(t *testing.T, code int, words string, args ...string) string {
	t.Helper()
	var output bytes.Buffer
	got := command.Execute(t.Context(), command.Program{Stdout: &output, Stderr: &output}, args)
	if got != code || !strings.Contains(output.String(), words) {
		t.Fatalf("%v ends with %d, and should with %d and %q:\n%s", args, got, code, words, &output)
	}
	return output.String()
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func TestRemovingTheOnlyCopyOfASiteNeedsConfirmation(t *testing.T) {
	home, data := useTempHome(t)
	cached := createFile(t, home, "cache", "holdfast", "WebKitCache", "page")
	notWebKits := createFile(t, home, "share", "holdfast", "letter.txt")
	must(t, createSite(t, data).Close())
	output := expectOutput(t, command.ExitDone, "Warning: This device knows no other devices", "remove-data")
	entries, err := os.ReadDir(data)
	must(t, err)
	for _, entry := range entries {
		if !strings.Contains(output, filepath.Join(data, entry.Name())+"\n") {
			t.Errorf("%s is not named:\n%s", entry.Name(), output)
		}
	}
	expectOutput(t, command.ExitDone, "Nothing was deleted", "remove-data", "--lose-changes")
	expectOutput(t, command.ExitFailed, "add --lose-changes", "remove-data", "--yes")
	if !exists(filepath.Join(data, "store")) || !exists(cached) {
		t.Fatal("something was deleted without a confirmation")
	}
	output = expectOutput(t, command.ExitDone, "Deleted:", "remove-data", "--yes", "--lose-changes")
	if exists(data) || !exists(notWebKits) || exists(cached) == (runtime.GOOS == "linux") {
		t.Errorf("not exactly Holdfast's folders are gone:\n%s", output)
	}
}

func TestRemovingDataWarnsOfPendingEdits(t *testing.T) {
	home, _ := useTempHome(t)
	first := createSite(t, filepath.Join(home, "first"))
	invite, err := first.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	must(t, err)
	laptop := filepath.Join(home, "laptop")
	second := openProgram(t, laptop)
	_, err = second.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: "Ben"})
	must(t, err)
	must(t, second.Close())
	create := []string{"new", "incident", "title=Printer jams", "caller=Ben", "channel=phone", "--data", laptop}
	expectOutput(t, command.ExitDone, "", create...)
	must(t, first.Close())
	expectOutput(t, command.ExitDone, "Other devices rely on it", "remove-data", "--data", filepath.Join(home, "first"))
	expectOutput(t, command.ExitDone, "again with --yes.", "remove-data", "--data", laptop)
	expectOutput(t, command.ExitDone, "", append(create, "--wait", "0")...)
	expectOutput(t, command.ExitFailed, "1 edit is not synced yet", "remove-data", "--yes", "--data", laptop)
}

func TestRemovingDataKeepsOtherFiles(t *testing.T) {
	home, data := useTempHome(t)
	must(t, openProgram(t, data).Close())
	stays := []string{
		createFile(t, data, "backup.age"), createFile(t, data, "before-the-move", "notes"),
		createFile(t, home, "cache", "holdfast", "WebKitCache", "page"),
	}
	if link := filepath.Join(data, "bundles"); os.Symlink(filepath.Join(home, "disk"), link) == nil {
		stays = append(stays, link, createFile(t, home, "disk", "file"))
	}
	aside := createFile(t, data, "rolled-back-20260101T120000", "store", "FORMAT")
	expectOutput(
		t, command.ExitDone, "Kept, because Holdfast did not create them", "remove-data", "--yes", "--lose-changes", "--data", data,
	)
	for _, path := range stays {
		if !exists(path) {
			t.Errorf("%s is gone", path)
		}
	}
	if exists(aside) || exists(filepath.Join(data, "device")) {
		t.Error("data is left")
	}
}

func TestRemovingDataRefusesOtherFoldersAndThoseInUse(t *testing.T) {
	home, data := useTempHome(t)
	letter := createFile(t, home, "papers", "drafts", "letter")
	createFile(t, home, "papers", "device", "key")
	for _, folder := range []string{filepath.Join(home, "papers"), letter, data} {
		expectOutput(
			t, command.ExitFailed, "is not a readable Holdfast data folder", "remove-data", "--yes", "--lose-changes", "--data", folder,
		)
	}
	running := createSite(t, data)
	expectOutput(t, command.ExitFailed, "Quit it", "remove-data", "--yes", "--lose-changes")
	must(t, running.Close())
	withoutSite := filepath.Join(home, "new")
	must(t, openProgram(t, withoutSite).Close())
	serveControl(t, withoutSite, http.NotFoundHandler())
	expectOutput(t, command.ExitFailed, "Quit it", "remove-data", "--yes", "--data", withoutSite)
	if !exists(letter) || !exists(filepath.Join(data, "store")) || !exists(filepath.Join(withoutSite, "device")) {
		t.Error("something was deleted")
	}
}
