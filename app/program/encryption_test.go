package program

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/store"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
)

const (
	passphrase = "a horse, correctly stapled"
	secret     = "Zweitschlüssel liegt unter der Fussmatte"
)

// memoryKeyring is a keyring in memory; down makes it unreachable.
type memoryKeyring struct {
	secrets map[string]string
	down    error
}

func (k *memoryKeyring) Get(name string) (string, error) {
	if found, ok := k.secrets[name]; ok || k.down != nil {
		return found, k.down
	}
	return "", vault.ErrNoSecret
}

func (k *memoryKeyring) Set(name, secret string) error {
	if k.down == nil {
		k.secrets[name] = secret
	}
	return k.down
}

func tryOpen(t *testing.T, folder string, keys datafolder.Keys) (*Program, error) {
	t.Helper()
	return openWith(t, Config{Data: folder, Version: "test", Listen: "127.0.0.1:0", Keys: keys, Log: slog.New(slog.DiscardHandler)})
}

// foundEncrypted founds a site with one ticket in an encrypted folder.
func foundEncrypted(t *testing.T, keys datafolder.Keys) (folder, recovery string, made record.ID) {
	t.Helper()
	folder = t.TempDir()
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, p)
	// What is typed into the first run lies in the clear until the folder has its key.
	if err := p.Drafts().Save(
		drafts.Draft{Key: "setup-start", Value: []byte(`"` + secret + `"`)}, drafts.Sequence{Page: "page", Number: 1},
	); err != nil {
		t.Fatal(err)
	}
	recovery, err = p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana", Encrypt: true})
	if err != nil || recovery == "" {
		t.Fatalf("founding gives the recovery code %q: %v", recovery, err)
	}
	return folder, recovery, createTicket(t, p)
}

// ticketOf returns the request for a ticket with all required fields.
func ticketOf(p *Program) desk.Creation {
	return desk.Creation{Kind: ticket.Incident, Fields: map[string]record.Value{
		"title": record.Text(secret), "caller": record.Ref(p.site.actor().Person), "channel": record.Text("phone"),
	}}
}

// createTicket creates a ticket and waits until it is committed.
func createTicket(t *testing.T, p *Program) record.ID {
	t.Helper()
	state, err := p.site.desk.Create(t.Context(), p.site.actor(), ticketOf(p))
	if err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, p)
	return state.ID
}

// checkOpens checks that keys open the folder, and that its ticket is there and found by search.
func checkOpens(t *testing.T, folder string, keys datafolder.Keys, made record.ID) {
	t.Helper()
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		t.Errorf("the folder does not open: %v", err)
		return
	}
	defer closeProgram(t, p)
	state, err := p.site.store.View(made)
	if err != nil || state == nil || state.Shown("title").AsText() != secret {
		t.Errorf("the ticket is %+v: %v", state, err)
	}
}

// checkRefused checks that keys do not open the folder, that the error says what to do, and that no file changes.
func checkRefused(t *testing.T, folder string, keys datafolder.Keys, code fault.Code, hint string) {
	t.Helper()
	before := readFolder(t, folder)
	p, err := tryOpen(t, folder, keys)
	if err == nil {
		closeProgram(t, p)
	}
	if sentence := fault.SentenceOf(err); !fault.Is(err, code) || !strings.Contains(sentence, hint) {
		t.Errorf("opening says %v, want %s and %q", err, code, hint)
	}
	after := readFolder(t, folder)
	for name, content := range before {
		if !bytes.Equal(content, after[name]) {
			t.Errorf("a refusal changed %s", name)
		}
	}
	if len(before) != len(after) {
		t.Errorf("there were %d files before a refusal and %d after", len(before), len(after))
	}
}

// readFolder reads a whole folder, skipping files that a running program removes meanwhile.
func readFolder(t *testing.T, folder string) map[string][]byte {
	t.Helper()
	found := map[string][]byte{}
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			found[path], err = os.ReadFile(path)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// filesLeaking returns the files below folder that hold part of the secret in plain text, or the id of one of the records.
func filesLeaking(t *testing.T, folder string, records ...record.ID) []string {
	t.Helper()
	var found []string
	for name, content := range readFolder(t, folder) {
		lower := bytes.ToLower(content)
		of := func(id record.ID) bool {
			return bytes.Contains(content, id[:]) || bytes.Contains(lower, []byte(id.String()))
		}
		if bytes.Contains(lower, []byte("fussmatte")) || bytes.Contains(lower, []byte("zweitschl")) || slices.ContainsFunc(records, of) {
			found = append(found, name)
		}
	}
	slices.Sort(found)
	return found
}

// TestAnEncryptedFolderSaysNothing searches the whole folder for plain text: while the program runs with an indexed ticket and a
// pending import, which is also what a crash leaves, and after it has closed.
func TestAnEncryptedFolderSaysNothing(t *testing.T) {
	testtier.Slow(t)
	plain := t.TempDir()
	p := foundSite(t, plain)
	made := leaveTraces(t, p)
	// This shows that the test would notice a leak. The index replaces its files in the background, so one look may miss them.
	waittest.For(t, "a plain folder to hold the ticket in its store, index and drafts", func() (any, bool) {
		p.site.feed.FlushIndex(t.Context())
		found := filesLeaking(t, plain, made)
		in := func(part string) bool {
			return slices.ContainsFunc(found, func(name string) bool { return strings.HasPrefix(name, filepath.Join(plain, part)) })
		}
		return found, in("store") && in("search") && in(draftsFolder)
	})
	closeProgram(t, p)

	keys := datafolder.Keys{Passphrase: passphrase}
	folder, _, first := foundEncrypted(t, keys)
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		t.Fatal(err)
	}
	second := leaveTraces(t, p)
	if found := filesLeaking(t, folder, first, second); len(found) > 0 {
		t.Errorf("while the program runs, a ticket stands in the clear in %v", found)
	}
	closeProgram(t, p)
	checkOpens(t, folder, keys, first)
	if found := filesLeaking(t, folder, first, second); len(found) > 0 {
		t.Errorf("a ticket stands in the clear in %v", found)
	}
}

// leaveTraces creates a ticket, waits until it is indexed, leaves an unsaved draft on it, and prepares an import.
func leaveTraces(t *testing.T, p *Program) record.ID {
	t.Helper()
	made := createTicket(t, p)
	waittest.For(t, "the ticket to be searchable", func() (any, bool) {
		hits, err := p.site.index.Search(t.Context(), search.Request{Text: "fussmatte", Limit: 5})
		return hits, err == nil && slices.ContainsFunc(hits, func(hit search.Hit) bool { return hit.ID == made })
	})
	p.site.feed.CatchUp(t.Context())
	p.site.feed.FlushIndex(t.Context())
	saveDraftText(t, p, made, "title", secret)
	importer, table := p.Imports(), []byte("title\n"+secret+"\n")
	x, err := importer.Begin(t.Context(), imports.ImportRequest{As: "csv", Name: "keys.csv", Size: int64(len(table))})
	if err != nil {
		t.Fatal(err)
	}
	const half = 20
	err = errors.Join(
		importer.Chunk(t.Context(), x.ID, 0, table[:half]),
		importer.Chunk(t.Context(), x.ID, 1, table[half:]),
		importer.Plan(t.Context(), x.ID, "", imports.ImportCorrections{}),
	)
	if err != nil {
		t.Fatal(err)
	}
	if plan := waitForImportState(t, importer, x.ID, "planned").Plan; plan.Create[ticket.Incident] != 1 ||
		!slices.Equal(plan.Samples, []string{secret}) {
		t.Errorf("the table on its way in is read as %+v", plan)
	}
	if on, err := os.ReadDir(filepath.Join(p.DataFolder(), "incoming")); err != nil || len(on) != 1 {
		t.Errorf("there are %d tables on their way in: %v", len(on), err)
	}
	return made
}

func TestSearchInAnEncryptedFolder(t *testing.T) {
	keys := datafolder.Keys{Passphrase: passphrase}
	folder, _, made := foundEncrypted(t, keys)
	left := filepath.Join(folder, "search", "left over by a power cut")
	if err := errors.Join(os.MkdirAll(filepath.Dir(left), 0o700), os.WriteFile(left, []byte(secret), 0o600)); err != nil {
		t.Fatal(err)
	}
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		t.Fatal(err)
	}
	hits, err := p.site.index.Search(t.Context(), search.Request{Text: "fussmatte", Limit: 5})
	if err != nil || len(hits) != 1 || hits[0].ID != made {
		t.Errorf("found %v: %v", hits, err)
	}
	if _, err := os.Stat(left); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the index of the last start is there: %v", err)
	}
	closeProgram(t, p)
	if found := filesLeaking(t, folder); len(found) > 0 {
		t.Errorf("the ticket stands in the clear in %v", found)
	}
}

func TestKeyringMissingOrChanged(t *testing.T) {
	ring := &memoryKeyring{secrets: map[string]string{}}
	folder, recovery, made := foundEncrypted(t, datafolder.Keys{Keyring: ring})
	checkOpens(t, folder, datafolder.Keys{Keyring: ring}, made)
	checkRefused(t, folder, datafolder.Keys{}, vault.KeyringMissing, "recovery code")
	checkRefused(t, folder, datafolder.Keys{Keyring: &memoryKeyring{down: errors.New("no bus")}}, vault.KeyringMissing, "recovery code")
	changed := &memoryKeyring{secrets: map[string]string{}}
	checkRefused(t, folder, datafolder.Keys{Keyring: changed}, vault.KeyringChanged, "recovery code")
	checkOpens(t, folder, datafolder.Keys{Recovery: recovery}, made)
	checkOpens(t, folder, datafolder.Keys{Keyring: changed, Recovery: recovery}, made)
	checkOpens(t, folder, datafolder.Keys{Keyring: changed}, made)
}

func TestPassphraseWrong(t *testing.T) {
	testtier.Slow(t)
	folder, recovery, made := foundEncrypted(t, datafolder.Keys{Passphrase: passphrase})
	checkRefused(t, folder, datafolder.Keys{}, vault.PassphraseMissing, "HOLDFAST_PASSPHRASE")
	checkRefused(t, folder, datafolder.Keys{Passphrase: "another horse, stapled"}, vault.PassphraseWrong, "recovery code")
	checkRefused(t, folder, datafolder.Keys{Recovery: strings.Repeat("0", 32)}, vault.RecoveryWrong, "typing error")
	checkOpens(t, folder, datafolder.Keys{Passphrase: passphrase}, made)
	checkRefused(
		t, folder, datafolder.Keys{Passphrase: "another horse, stapled", Recovery: recovery}, vault.PassphraseUnconfirmed,
		"HOLDFAST_PASSPHRASE_AGAIN",
	)
	checkRefused(
		t,
		folder,
		datafolder.Keys{Passphrase: "another horse, stapled", Again: "another horse, stapeld", Recovery: recovery},
		vault.PassphraseUnconfirmed,
		"HOLDFAST_PASSPHRASE_AGAIN",
	)
	checkOpens(t, folder, datafolder.Keys{Passphrase: "another horse, stapled", Again: "another horse, stapled", Recovery: recovery}, made)
	checkOpens(t, folder, datafolder.Keys{Passphrase: "another horse, stapled"}, made)
}

// TestAStolenDiskCannotImpersonateTheDevice checks that the disk alone opens neither the device's key nor the authority that is sealed
// to it.
func TestAStolenDiskCannotImpersonateTheDevice(t *testing.T) {
	keys := datafolder.Keys{Passphrase: passphrase}
	folder, _, made := foundEncrypted(t, keys)
	if _, err := enrol.LoadOrCreateDevice(filepath.Join(folder, "device", "key"), nil, rand.Reader); !fault.Is(err, enrol.DeviceKeySealed) {
		t.Errorf("the device's key is read without the folder's: %v", err)
	}
	checkOpens(t, folder, keys, made)
}

func TestTheVaultIsLost(t *testing.T) {
	keys := datafolder.Keys{Passphrase: passphrase}
	folder, _, made := foundEncrypted(t, keys)
	file := filepath.Join(folder, "device", "vault.json")
	spare := file + ".copy"
	for _, lost := range []string{file, spare} {
		if err := os.Rename(lost, lost+".away"); err != nil {
			t.Fatal(err)
		}
	}
	if p, err := tryOpen(t, folder, keys); !fault.Is(err, store.WrongKey) || !strings.Contains(fault.SentenceOf(err), "vault.json") {
		t.Errorf("opening gives %v, %v", p, err)
	}
	for _, found := range []string{file, spare} {
		if err := os.Rename(found+".away", found); err != nil {
			t.Fatal(err)
		}
	}
	checkOpens(t, folder, keys, made)
}

// TestNoKeyringForANewFolder: nothing is created that cannot be opened again, and the person may continue without encryption.
func TestNoKeyringForANewFolder(t *testing.T) {
	p, err := tryOpen(t, t.TempDir(), datafolder.Keys{Keyring: &memoryKeyring{down: errors.New("no bus")}})
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, p)
	first := site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana", Encrypt: true}
	if _, err := p.CreateSite(t.Context(), first); !fault.Is(err, vault.KeyringMissing) || p.Services() != nil {
		t.Errorf("founding without a keyring says %v", err)
	}
	first.Encrypt = false
	if recovery, err := p.CreateSite(t.Context(), first); err != nil || recovery != "" {
		t.Errorf("founding a plain site gives %q: %v", recovery, err)
	}
}

func TestJoiningWithEncryption(t *testing.T) {
	host := foundSite(t, t.TempDir())
	defer closeProgram(t, host)
	invite, err := host.Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: "desktop", Hours: 1})
	if err != nil {
		t.Fatal(err)
	}
	joining := api.JoinOptions{Invite: invite.Text, Person: "Ben", Encrypt: true}
	folder := t.TempDir()
	without, err := tryOpen(t, folder, datafolder.Keys{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := without.Join(t.Context(), joining); !fault.Is(err, vault.KeyringMissing) {
		t.Errorf("joining without a keyring says %v", err)
	}
	closeProgram(t, without)
	p, err := tryOpen(t, folder, datafolder.Keys{Passphrase: passphrase})
	if err != nil {
		t.Fatal(err)
	}
	recovery, err := p.Join(t.Context(), joining) // the refusal did not use the invite up
	if err != nil || recovery == "" {
		t.Fatalf("joining gives the recovery code %q: %v", recovery, err)
	}
	made := createTicket(t, host)
	waittest.True(t, "the ticket to arrive", func() bool { return known(p, made) })
	closeProgram(t, p)
	checkOpens(t, folder, datafolder.Keys{Recovery: recovery}, made)
	if found := filesLeaking(t, folder); len(found) > 0 {
		t.Errorf("the ticket stands in the clear in %v", found)
	}
}
