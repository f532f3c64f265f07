package scenario

import (
	"crypto/sha256"
	"io/fs"
	"maps"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/porttest"
	"holdfast/sync/enrol"
)

// expectFailure runs a command that must exit with status 1. Its first line must say what happened and what to do, and its second line
// must hold the error code and technical details.
func expectFailure(t *testing.T, code string, args ...string) string {
	t.Helper()
	end := runHoldfast(t, args...)
	said := strings.Split(strings.TrimSpace(end.stderr), "\n")
	if end.code != 1 || len(said) < 2 || !strings.HasPrefix(said[len(said)-1], "("+code+": ") {
		t.Fatalf("holdfast %q ended with %d, want 1 and %s: %s", args, end.code, code, end.stderr)
	}
	sentence := said[len(said)-2]
	if !strings.HasSuffix(sentence, ".") || len(sentence) > 400 || strings.Contains(end.stderr, "goroutine ") {
		t.Errorf("holdfast %q does not say in a sentence what happened: %s", args, end.stderr)
	}
	if end.stdout != "" {
		t.Errorf("holdfast %q failed and yet printed %q", args, end.stdout)
	}
	return sentence
}

func TestInvitesThatDoNotWork(t *testing.T) {
	t.Parallel()
	host := newDesktop("host", initSite(t, "LYO", "Ada Lovelace"))
	host.start(t)
	invite := host.invite(t, "desktop")
	fresh := func() string { return filepath.Join(t.TempDir(), "data") }
	join := func(folder, invite string) []string {
		return []string{"join", "--data", folder, invite, "--person", "Blaise Pascal", "--new-person"}
	}
	expectFailure(t, "not_an_invite", join(fresh(), "please let me in")...)
	expectFailure(t, "invite_damaged", join(fresh(), invite[:len(invite)-8])...)
	typo := []byte(invite)
	typo[len(typo)-2] = map[bool]byte{true: '8', false: '9'}[typo[len(typo)-2] == '9']
	expectFailure(t, "invite_damaged", join(fresh(), string(typo))...)
	expectFailure(t, "invite_expired", join(fresh(), expiredInvite(t, invite))...)
	expectFailure(t, "invite_unknown", join(fresh(), inviteWithWrongSecret(t, invite))...)

	joined := fresh()
	mustRun(t, join(joined, invite)...)
	expectFailure(t, "invite_used", join(fresh(), invite)...)
	elsewhere := newDesktop("elsewhere", initSite(t, "BER", "Grace Hopper"))
	elsewhere.start(t)
	expectFailure(t, "conflict", join(joined, elsewhere.invite(t, "desktop"))...)

	refused, next := fresh(), host.invite(t, "desktop")
	expectFailure(t, "invite_used", join(refused, invite)...)
	mustRun(t, join(joined, next)...) // A member only learns the address and does not use up the invite.
	mustRun(t, join(refused, next)...)

	unanswered := host.invite(t, "desktop")
	host.running.kill(t)
	expectFailure(t, "unavailable", join(fresh(), unanswered)...)
}

// expiredInvite returns a copy of an invite that has expired and whose issuer is unreachable, so that only the invite itself shows the
// expiry.
func expiredInvite(t *testing.T, text string) string {
	t.Helper()
	return modifyInvite(t, text, func(invite *enrol.Invite) {
		invite.Expires = time.Now().Add(-time.Hour).UTC().Truncate(time.Second)
		invite.Addresses = []string{porttest.Reserve(t)}
	})
}

// inviteWithWrongSecret returns a copy of an invite with a secret that the cluster never issued.
func inviteWithWrongSecret(t *testing.T, text string) string {
	t.Helper()
	return modifyInvite(t, text, func(invite *enrol.Invite) { invite.Secret[0] ^= 1 })
}

func modifyInvite(t *testing.T, text string, change func(*enrol.Invite)) string {
	t.Helper()
	invite, err := enrol.ParseInvite(text)
	if err != nil {
		t.Fatal(err)
	}
	change(&invite)
	made, err := invite.Text()
	if err != nil {
		t.Fatal(err)
	}
	return made
}

func TestFoldersThatCannotBeWritten(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "file")
	writeFile(t, file, []byte("not a folder"))
	for _, folder := range []string{file, filepath.Join(file, "below")} {
		expectFailure(t, "read_only", "init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada")
		expectFailure(t, "read_only", "serve", "--data", folder, "--listen", "127.0.0.1:0")
		expectFailure(
			t, "read_only", "node", "--data", folder, "--listen", "127.0.0.1:0", "--bootstrap", "--cluster", "Works", "--site", "LYO",
		)
		expectFailure(t, "read_only", "status", "--data", folder)
	}
	if string(readFile(t, file)) != "not a folder" {
		t.Error("the file in the way was changed")
	}
	folder := initSite(t, "LYO", "Ada Lovelace")
	expectFailure(t, "read_only", "export", "--data", folder, filepath.Join(file, "export.jsonl"))
	expectFailure(t, "not_found", "import", "--data", folder, filepath.Join(file, "missing.jsonl"))
}

func TestPortsInUse(t *testing.T) {
	t.Parallel()
	taken, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	address := taken.Addr().String()
	folder := initSite(t, "LYO", "Ada Lovelace")
	expectFailure(t, "port_in_use", "serve", "--data", folder, "--listen", address, "--peers", "127.0.0.1:0")
	expectFailure(t, "port_in_use", "serve", "--data", folder, "--listen", "127.0.0.1:0", "--peers", address)
	expectFailure(
		t, "port_in_use", "node", "--data", filepath.Join(t.TempDir(), "data"), "--listen", address, "--bootstrap", "--cluster", "Works",
		"--site", "LYO",
	)
	expectFailure(t, "invalid", "serve", "--data", folder, "--listen", "0.0.0.0:0", "--peers", "127.0.0.1:0")
	d := newDesktop("desktop", folder)
	d.start(t)
	if d.create(t, map[string]any{"title": "Ports are free again"}).ID == "" {
		t.Error("nothing was made")
	}
}

func TestNoWindow(t *testing.T) {
	t.Parallel()
	if sentence := expectFailure(
		t, "no_window", "--data", initSite(t, "LYO", "Ada Lovelace"),
	); !strings.Contains(sentence, "holdfast serve") {
		t.Errorf("people are not told what to do instead: %s", sentence)
	}
}

func TestNotSetUp(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	for _, command := range [][]string{
		{"status"}, {"members"}, {"invite"}, {"doctor"}, {"export", "-"}, {"import", "--as", "servicenow-log", generateIncidentLog(t)},
	} {
		expectFailure(t, "not_set_up", append(command, "--data", folder)...)
	}
	if _, err := os.Stat(folder); !os.IsNotExist(err) {
		t.Errorf("a mistyped folder was made: %v", err)
	}
	expectFailure(t, "not_set_up", "recover", "--data", folder, "--recovery-key", "HK1")
	expectFailure(t, "invalid", "init", "--data", folder, "--site", "too long", "--name", "Lyon", "--person", "Ada")
	d := newDesktop("fresh", folder)
	d.start(t)
	if setup := get[api.Setup](t, d, "/setup"); setup.Ready {
		t.Error("a fresh folder says that it has a site")
	}
	d.expectRefusal(t, "not_set_up", "GET", "/tickets", nil)
}

func TestDataOfANewerHoldfast(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace", "--starter", "--sample")
	format := filepath.Join(folder, "store", "FORMAT")
	current := readFile(t, format)
	before := statusOf(t, folder).Records
	writeFile(t, format, []byte("999\n"))
	files := hashFiles(t, filepath.Join(folder, "store"))
	for _, command := range [][]string{{"serve", "--listen", "127.0.0.1:0"}, {"status"}, {"doctor"}} {
		expectFailure(t, "newer_format", append(command, "--data", folder)...)
	}
	if now := hashFiles(t, filepath.Join(folder, "store")); !maps.Equal(now, files) {
		t.Error("data of a newer Holdfast was changed")
	}
	writeFile(t, format, current)
	if now := statusOf(t, folder).Records; !maps.Equal(now, before) {
		t.Errorf("there were records %v, now %v", before, now)
	}
}

// hashFiles returns the hash of every file below a folder.
func hashFiles(t *testing.T, folder string) map[string][sha256.Size]byte {
	t.Helper()
	found := map[string][sha256.Size]byte{}
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			found[path] = sha256.Sum256(readFile(t, path))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// TestDamagedDatabase flips bytes in every table of the database. The journal holds all that the user saved, so the program must set
// the damaged files aside, continue without loss, and report it.
func TestDamagedDatabase(t *testing.T) {
	t.Parallel()
	folder := initSite(t, "LYO", "Ada Lovelace")
	d := newDesktop("desktop", folder)
	d.start(t)
	for range 50 {
		d.create(t, map[string]any{"title": "Must survive a damaged disk"})
	}
	awaitIncidentCount(t, d, 50)
	before := committedNumbers(t, d)
	if code := d.running.stop(t); code != 0 {
		t.Fatalf("the program ended with %d", code)
	}
	damaged := damageDatabaseFiles(t, filepath.Join(folder, "store", "db"))
	end := runHoldfast(t, "doctor", "--data", folder)
	if end.code != 3 || strings.Contains(end.stderr, "goroutine ") || !strings.Contains(end.stdout, "damaged") {
		t.Fatalf("%d files are damaged and the doctor ended with %d: %s%s", damaged, end.code, end.stdout, end.stderr)
	}
	d.start(t)
	if after := committedNumbers(t, d); !maps.Equal(after, before) {
		t.Errorf("before the damage there were %v, after it %v", before, after)
	}
}

// committedNumbers waits until no edits are pending and returns the numbers of all tickets.
func committedNumbers(t *testing.T, d *device) map[string]string {
	t.Helper()
	await(t, "everything is agreed", syncTimeout, func() bool {
		_, waiting, err := d.frontiers()
		return err == nil && waiting == 0
	})
	numbers := map[string]string{}
	await(t, "every ticket is listed with its number", syncTimeout, func() bool { // Lists lag behind the store.
		clear(numbers)
		rows := d.list(t, "/tickets?view=all")
		for _, row := range rows {
			if row.Number != nil {
				numbers[row.ID] = *row.Number
			}
		}
		return len(numbers) == len(rows)
	})
	return numbers
}

// damageDatabaseFiles flips bytes in the middle of each database file that holds records, and returns the number of those files.
func damageDatabaseFiles(t *testing.T, folder string) int {
	t.Helper()
	n := 0
	for path := range hashFiles(t, folder) {
		raw := readFile(t, path)
		if extension := filepath.Ext(path); (extension != ".sst" && extension != ".vlog") || len(raw) == 0 {
			continue
		}
		for i := len(raw) / 3; i < min(len(raw), len(raw)/3+64); i++ {
			raw[i] ^= 0xff
		}
		if err := os.WriteFile(path, raw, 0o600); err != nil {
			t.Fatal(err)
		}
		n++
	}
	if n == 0 {
		t.Fatal("the database has no file to damage")
	}
	return n
}
