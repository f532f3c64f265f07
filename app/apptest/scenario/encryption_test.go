package scenario

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/command"
	"holdfast/app/device/vault"
	"holdfast/backend/exchange/imports"
)

// unreachableBus is a D-Bus address at which no keyring answers.
const unreachableBus = "unix:path=/nowhere/at/all"

// withoutKeyring hides the keyring from every process that the test starts.
func withoutKeyring(t *testing.T) {
	t.Helper()
	t.Setenv("DBUS_SESSION_BUS_ADDRESS", unreachableBus)
	t.Setenv("HOLDFAST_PASSPHRASE", "")
	t.Setenv("HOLDFAST_PASSPHRASE_AGAIN", "")
	t.Setenv("HOLDFAST_RECOVERY_CODE", "")
}

// expectLocked checks that a folder does not open, that the error says what to do, and that no file in it changes.
func expectLocked(t *testing.T, code, hint, folder string) {
	t.Helper()
	before := hashFiles(t, folder)
	for _, command := range [][]string{
		{"serve", "--listen", "127.0.0.1:0", "--peers", "127.0.0.1:0"}, {"status"}, {"export", "-"}, {"doctor"},
	} {
		if sentence := expectFailure(t, code, append(command, "--data", folder)...); !strings.Contains(sentence, hint) {
			t.Errorf("%s does not say %q: %s", command[0], hint, sentence)
		}
	}
	if !maps.Equal(hashFiles(t, folder), before) {
		t.Error("a folder that did not open was changed")
	}
}

func TestEncryptionWithoutAnyKeyring(t *testing.T) {
	withoutKeyring(t)
	folder := filepath.Join(t.TempDir(), "data")
	args := []string{"init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada Lovelace", "--encrypt"}
	if sentence := expectFailure(t, "keyring_missing", args...); !strings.Contains(sentence, "HOLDFAST_PASSPHRASE") {
		t.Errorf("people are not told what to do instead: %s", sentence)
	}
	t.Setenv("HOLDFAST_PASSPHRASE", "short")
	expectFailure(t, "invalid", args...)
	expectFailure(t, "not_found", "recovery", "--data", initSite(t, "PAR", "Blaise Pascal"))
}

// The passphrase is lost and then changed. The recovery code must open the folder with all its data.
//
//holdfast:exhaustive
func TestLostKeyOfAnEncryptedFolder(t *testing.T) {
	withoutKeyring(t)
	t.Setenv("HOLDFAST_PASSPHRASE", "a horse, correctly stapled")
	folder := filepath.Join(t.TempDir(), "data")
	made := mustRunJSON[struct {
		Recovery string `json:"recovery"`
	}](t, "init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada Lovelace", "--encrypt")
	d := newDesktop("desktop", folder)
	d.start(t)
	ids := map[string]bool{}
	for range 20 {
		ids[d.create(t, map[string]any{"title": "Kept under lock and key"}).ID] = true
	}
	d.running.kill(t)

	t.Setenv("HOLDFAST_PASSPHRASE", "")
	expectLocked(t, "passphrase_missing", "recovery code", folder)
	t.Setenv("HOLDFAST_PASSPHRASE", "another horse altogether")
	expectLocked(t, "passphrase_wrong", "recovery code", folder)
	t.Setenv("HOLDFAST_RECOVERY_CODE", "0000-0000-0000-0000-0000-0000-0000-0000")
	expectLocked(t, "recovery_wrong", "recovery code", folder)

	t.Setenv("HOLDFAST_RECOVERY_CODE", made.Recovery)
	expectLocked(t, "passphrase_unconfirmed", "recovery code", folder)
	t.Setenv("HOLDFAST_PASSPHRASE_AGAIN", "another horse altogether")
	checkOpensWithAllTickets(t, folder, made.Recovery, ids)
	t.Setenv("HOLDFAST_PASSPHRASE_AGAIN", "")
	fresh := mustRunJSON[map[string]string](t, "recovery", "--data", folder)["recovery"]
	if fresh == "" || fresh == made.Recovery {
		t.Fatalf("the new recovery code is %q", fresh)
	}
	expectLocked(t, "recovery_wrong", "recovery code", folder)
	checkOpensWithAllTickets(t, folder, fresh, ids)
	t.Setenv("HOLDFAST_RECOVERY_CODE", "")
	checkOpensWithAllTickets(t, folder, "", ids) // This uses the passphrase that was set along with the code.
	t.Setenv("HOLDFAST_PASSPHRASE", "a horse, correctly stapled")
	expectLocked(t, "passphrase_wrong", "recovery code", folder)
}

// This searches a whole encrypted folder for plain text while the program has an indexed ticket and a half-imported table, and again
// after a kill.
func TestAKilledProgramLeavesNothingInTheClear(t *testing.T) {
	withoutKeyring(t)
	t.Setenv("HOLDFAST_PASSPHRASE", "a horse, correctly stapled")
	folder := filepath.Join(t.TempDir(), "data")
	mustRun(t, "init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada Lovelace", "--encrypt")
	d := newDesktop("desktop", folder)
	d.start(t)
	const title = "Kept under lock and key"
	id, err := uuid.Parse(d.create(t, map[string]any{"title": title}).ID)
	if err != nil {
		t.Fatal(err)
	}
	var begun imports.Import
	d.call(t, http.MethodPost, "/imports", imports.ImportRequest{As: "csv", Name: "more.csv", Size: 1 << 20}, &begun)
	d.call(t, http.MethodPut, "/imports/"+begun.ID+"/chunks/0", map[string]any{"data": []byte("title\n" + title + "\n")}, nil)
	await(t, "the ticket is in the search index", syncTimeout, func() bool {
		parts, err := filepath.Glob(filepath.Join(folder, "search", "*.shelf"))
		return err == nil && len(observe(t, "index files", parts)) > 0
	})
	checkNoPlainText := func(when string) {
		err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
			var raw []byte
			if err == nil && entry.Type().IsRegular() {
				raw, err = os.ReadFile(path)
			}
			if bytes.Contains(raw, []byte(title)) || bytes.Contains(raw, id[:]) { // An index holds IDs but no whole titles.
				t.Errorf("%s, the ticket stands in the clear in %s", when, path)
			}
			if errors.Is(err, fs.ErrNotExist) { // The program has just removed it.
				return nil
			}
			return err
		})
		if err != nil {
			t.Error(err)
		}
	}
	checkNoPlainText("while the program runs")
	d.running.kill(t)
	if came, err := os.ReadDir(filepath.Join(folder, "incoming")); err != nil || len(came) != 1 {
		t.Errorf("%d tables were on their way in: %v", len(came), err)
	}
	checkNoPlainText("after a crash")
}

// checkOpensWithAllTickets checks that a folder opens and has every ticket. It uses the recovery code, or the configured key if code is
// empty.
func checkOpensWithAllTickets(t *testing.T, folder, code string, ids map[string]bool) {
	t.Helper()
	args := []string{"export", "--data", folder, "-"}
	if code != "" {
		args = append(args, "--recovery-code", code)
	}
	out := mustRun(t, args...)
	for id := range ids {
		if !strings.Contains(out, id) {
			t.Errorf("the ticket %s is gone", id)
		}
	}
}

// memoryKeyring is a keyring for a program that runs in the test's process.
type memoryKeyring map[string]string

func (k memoryKeyring) Get(name string) (string, error) {
	if secret, ok := k[name]; ok {
		return secret, nil
	}
	return "", vault.ErrNoSecret
}

func (k memoryKeyring) Set(name, secret string) error {
	k[name] = secret
	return nil
}

// runInProcess runs a command in the test's process with the given keyring.
func runInProcess(t *testing.T, keys memoryKeyring, args ...string) commandResult {
	t.Helper()
	var stdout, stderr bytes.Buffer
	code := command.Execute(t.Context(), command.Program{Version: "test", Stdout: &stdout, Stderr: &stderr, Keyring: keys}, args)
	return commandResult{stdout: stdout.String(), stderr: stderr.String(), code: code}
}

// TestKeyringMissingOrChanged creates a folder whose key is in a keyring, then removes the keyring, and then has it lose the key.
func TestKeyringMissingOrChanged(t *testing.T) {
	withoutKeyring(t)
	folder := filepath.Join(t.TempDir(), "data")
	keys := memoryKeyring{}
	// The sample organisation is left out because its contracts renew automatically between two exports.
	end := runInProcess(
		t, keys, "init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada Lovelace", "--encrypt", "--starter",
		"--json",
	)
	var made struct {
		Recovery string `json:"recovery"`
	}
	if err := json.Unmarshal([]byte(end.stdout), &made); err != nil || made.Recovery == "" || len(keys) != 1 {
		t.Fatalf("init ended with %d and %d secrets: %s%s", end.code, len(keys), end.stdout, end.stderr)
	}
	whole := runInProcess(t, keys, "export", "--data", folder, "-")
	if whole.code != 0 {
		t.Fatal(whole.stderr)
	}
	expectLocked(t, "keyring_missing", "recovery code", folder)

	before := hashFiles(t, folder)
	changed := memoryKeyring{}
	for name := range keys {
		changed[name] = "bm90IHRoZSBzZWNyZXQ"
	}
	for what, ring := range map[string]memoryKeyring{"has forgotten": {}, "holds another secret": changed} {
		if end := runInProcess(t, ring, "status", "--data", folder); end.code != 1 || !strings.Contains(end.stderr, "(keyring_changed: ") ||
			!strings.Contains(end.stderr, "recovery code") {
			t.Errorf("a keyring that %s: %d, %s", what, end.code, end.stderr)
		}
	}
	if !maps.Equal(hashFiles(t, folder), before) {
		t.Error("a folder that did not open was changed")
	}
	if out := mustRun(t, "export", "--data", folder, "--recovery-code", made.Recovery, "-"); out != whole.stdout {
		t.Errorf("with the recovery code the export has %d bytes, it had %d", len(out), len(whole.stdout))
	}
}
