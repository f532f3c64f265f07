package program

import (
	"bytes"
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/encryptedcopy"
	"holdfast/app/device/upgrade"
	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// usedFolder is an unencrypted data folder of a standalone desktop that has the secret in every kind of file.
type usedFolder struct {
	config    Config
	device    record.DeviceID
	ticket    record.ID
	file      record.Hash
	colleague uuid.UUID
}

// openUsedFolder fills a folder, upgrades it, and leaves the program open.
func openUsedFolder(t *testing.T) (*usedFolder, *Program) {
	t.Helper()
	u := &usedFolder{config: silentConfig(t.TempDir()), colleague: uuid.New()}
	u.config.Version, u.config.Keys = "0.4.0", datafolder.Keys{Keyring: &memoryKeyring{secrets: map[string]string{}}}
	p := u.open(t, u.config.Data)
	_, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana", NoEncryption: true})
	if err != nil {
		t.Fatal(err)
	}
	u.device, u.ticket = p.folder.Device.ID(), leaveTraces(t, p)
	u.file, _, err = p.site.store.Blobs().Put(t.Context(), strings.NewReader(secret))
	draft := drafts.Draft{Key: "new", Value: []byte(`"` + secret + `"`)}
	if err := errors.Join(err, p.Drafts().For(u.colleague).Save(draft, drafts.Sequence{})); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, p)
	u.config.Version = "0.5.0"
	p = u.open(t, u.config.Data)
	stamp := p.config.Wall().UTC().Format("20060102T150405")
	older := p.folder.Path(upgrade.Folder, upgrade.CopyName)
	copyFolder(t, filepath.Join(older, "raft"), p.folder.Path("raft.before-"+stamp))
	copyFolder(t, filepath.Join(older, "store", "db", "1"), p.folder.Path("store", "db", "7.damaged-"+stamp))
	copyFolder(t, older, p.folder.Path("rolled-back-"+stamp))
	copyFolder(t, p.folder.Path("device"), p.folder.Path("rolled-back-"+stamp, "device"))
	for _, name := range []string{
		"store/db/8.damaged-" + stamp + "/MANIFEST", "store/journal/00000000.log.damaged-0", "raft.alone-" + stamp + "/log",
		"store/blobs/partial/damaged-" + record.Hash{1}.String(), "device/key.damaged", "device/.key.123", "drafts/a.json.damaged",
		"import-mappings.json", ".figures.123", "upgrade/making/store/x", "backup-trial/x", "lists/x",
	} {
		path := p.folder.Path(name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(`{"`+secret+`":{}}`), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	past := `{"id":"past","name":"` + secret + `","runbooks":[{}]}`
	if err := os.WriteFile(p.folder.Path("imports.jsonl"), []byte(past), 0o600); err != nil {
		t.Fatal(err)
	}
	return u, p
}

func (u *usedFolder) open(t *testing.T, folder string) *Program {
	t.Helper()
	config := u.config
	config.Data = folder
	p, err := openWith(t, config)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// checkWhole checks that the program is the same device with the same data, and that its Raft log still commits edits.
func (u *usedFolder) checkWhole(t *testing.T, p *Program) {
	t.Helper()
	state, err := p.site.store.View(u.ticket)
	if err != nil || state == nil || state.Shown("title").AsText() != secret || p.folder.Device.ID() != u.device {
		t.Fatalf("device %s has the ticket %+v: %v", p.folder.Device.ID(), state, err)
	}
	file, err := p.site.store.Blobs().Open(u.file)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if content, err := io.ReadAll(file); err != nil || string(content) != secret {
		t.Errorf("the attachment is %q: %v", content, err)
	}
	for _, owner := range []*drafts.Drafts{p.Drafts(), p.Drafts().For(u.colleague)} {
		if all, err := owner.All(); err != nil || len(all) != 1 {
			t.Errorf("the drafts are %v: %v", all, err)
		}
	}
	createTicket(t, p)
	if replaced, _ := filepath.Glob(p.folder.Path("raft", "log?*")); len(replaced) > 0 {
		t.Errorf("the Raft log had to be replaced: %v", replaced)
	}
	if _, err := os.Stat(p.folder.Path("encrypting")); err == nil {
		t.Error("the conversion has left its folder behind")
	}
}

// filesInTheClear returns the files that hold the secret, the ticket's id or an unencrypted device key.
func (u *usedFolder) filesInTheClear(t *testing.T, folder string) []string {
	t.Helper()
	found := filesLeaking(t, folder, u.ticket)
	for name, content := range readFolder(t, folder) {
		if bytes.Contains(content, []byte("BEGIN HOLDFAST DEVICE KEY")) {
			found = append(found, name)
		}
	}
	return found
}

func TestEncryptingInPlaceKeepsEverythingAndLeavesNoPlainText(t *testing.T) {
	u, p := openUsedFolder(t)
	folder := u.config.Data
	parts := []string{"journal", ".sst", "blobs", "raft", "search", "people", "key.copy", "upgrade", "rolled-back", "7.damaged"}
	waittest.For(t, "the search to notice the plain text in every part", func() (any, bool) {
		p.site.feed.FlushIndex(t.Context())
		found := strings.Join(u.filesInTheClear(t, folder), " ")
		return found, !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(found, part) })
	})
	code, err := p.Encrypt(t.Context(), "")
	if err != nil || code == "" {
		t.Fatalf("the recovery code is %q: %v", code, err)
	}
	u.checkWhole(t, p)
	if _, err := p.Encrypt(t.Context(), ""); !fault.Is(err, fault.Conflict) {
		t.Errorf("encrypting twice says %v", err)
	}
	closeProgram(t, p)
	if found := u.filesInTheClear(t, folder); len(found) > 0 {
		t.Errorf("plain text is left in %v", found)
	}
	if past, err := os.ReadFile(filepath.Join(folder, "imports.jsonl")); !bytes.Contains(past, []byte(`"past"`)) {
		t.Errorf("the past imports are %q: %v", past, err)
	}
	checkRefused(t, folder, datafolder.Keys{}, vault.KeyringMissing, "recovery code")

	aside, _ := filepath.Glob(filepath.Join(folder, "rolled-back-*"))
	if len(aside) != 1 {
		t.Fatalf("the folders that were set aside are %v", aside)
	}
	checkOpens(t, aside[0], datafolder.Keys{Recovery: code}, u.ticket)
	if _, err := upgrade.RollBack(t.Context(), folder, p.config.Wall().AddDate(0, 0, 1)); err != nil {
		t.Fatal(err)
	}
	checkOpens(t, folder, u.config.Keys, u.ticket)
}

// A copy of the folder after each step is what a kill there leaves. The next start must have all data, either unencrypted as before, or
// encrypted with a recovery code that the user is still shown.
//
//holdfast:exhaustive
func TestEncryptingInPlaceSurvivesAKillAtEveryStep(t *testing.T) {
	testtier.Slow(t)
	u, p := openUsedFolder(t)
	type kill struct {
		step, folder string
		isCommitted  bool
		secrets      map[string]string
	}
	var kills []kill
	isCommitted := false
	p.folder.AfterStep = func(step string) {
		isCommitted = isCommitted || step == "began deleting"
		secrets := maps.Clone(u.config.Keys.Keyring.(*memoryKeyring).secrets)
		kills = append(kills, kill{strings.ReplaceAll(step, u.config.Data, ""), t.TempDir(), isCommitted, secrets})
		copyFolder(t, u.config.Data, kills[len(kills)-1].folder)
	}
	code, err := p.Encrypt(t.Context(), "")
	if err != nil || kills[0].isCommitted || !isCommitted {
		t.Fatalf("the steps were %v: %v", kills, err)
	}
	closeProgram(t, p)
	for _, k := range kills {
		t.Run(k.step, func(t *testing.T) {
			u.config.Keys.Keyring = &memoryKeyring{secrets: k.secrets}
			p := u.open(t, k.folder)
			u.checkWhole(t, p)
			if p.IsEncrypted() != k.isCommitted {
				t.Fatalf("encrypted is %t", p.IsEncrypted())
			}
			want := code
			if !k.isCommitted {
				if want, err = p.Encrypt(t.Context(), ""); err != nil {
					t.Fatal(err)
				}
			}
			if kept, err := p.UnconfirmedSecrets(); err != nil || kept.RecoveryCode != want {
				t.Errorf("the user is shown %+v instead of %s: %v", kept, want, err)
			}
			closeProgram(t, p)
			if found := u.filesInTheClear(t, k.folder); len(found) > 0 {
				t.Errorf("plain text is left in %v", found)
			}
		})
	}
}

func TestEncryptingInPlaceKeepsUnsyncedEdits(t *testing.T) {
	host := foundSite(t, t.TempDir())
	laptop := openAt(t, t.TempDir())
	if _, err := laptop.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, host, "desktop"), Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	waitCommitted(t, laptop)
	closeProgram(t, host)
	state, err := laptop.site.desk.Create(t.Context(), laptop.site.actor(), ticketOf(laptop))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := laptop.Encrypt(t.Context(), passphrase); err != nil || laptop.Store().PendingCount() == 0 {
		t.Fatalf("encrypting fails or drops the edit: %v", err)
	}
	closeProgram(t, laptop)
	if found := filesLeaking(t, laptop.DataFolder(), state.ID); len(found) > 0 {
		t.Errorf("plain text is left in %v", found)
	}
	// Without the database, the edit can only come from the converted journal.
	if err := os.RemoveAll(laptop.folder.Path("store", "db")); err != nil {
		t.Fatal(err)
	}
	config := laptop.folder.StoreConfig(nil)
	reopened, err := store.Open(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	defer reopened.Close()
	if len(reopened.PendingOf(state.ID)) == 0 {
		t.Error("the journal has lost the edit")
	}
}

func TestAnEncryptedLaptopGoesOnSyncing(t *testing.T) {
	host, laptop := foundSite(t, t.TempDir()), openAt(t, t.TempDir())
	if _, err := laptop.Join(t.Context(), api.JoinOptions{Invite: inviteFor(t, host, "desktop"), Person: "Ben"}); err != nil {
		t.Fatal(err)
	}
	state, err := laptop.site.desk.Create(t.Context(), laptop.site.actor(), ticketOf(laptop))
	if err == nil {
		_, err = laptop.Encrypt(t.Context(), passphrase)
	}
	if err != nil {
		t.Fatal(err)
	}
	later := createTicket(t, laptop)
	waittest.True(t, "both tickets to arrive", func() bool { return known(host, state.ID) && known(host, later) })
}

// smallDisk has room for ordinary work, but not for a second copy of the data.
type smallDisk struct{ store.Disk }

func (smallDisk) FreeBytes(string) (uint64, error) { return 170 << 20, nil }

func TestAFailedEncryptionLeavesTheSiteWorking(t *testing.T) {
	u, p := openUsedFolder(t)
	if _, err := encryptedcopy.Begin(p.folder, "", smallDisk{}); !fault.Is(err, fault.DiskFull) {
		t.Errorf("a small disk gives %v", err)
	}
	if _, err := p.Encrypt(t.Context(), "short"); !fault.Is(err, fault.Invalid) {
		t.Errorf("a short passphrase gives %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	p.folder.AfterStep = func(step string) {
		if strings.HasPrefix(step, "copied") {
			cancel()
		}
	}
	if _, err := p.Encrypt(ctx, ""); !errors.Is(err, context.Canceled) {
		t.Errorf("an interruption gives %v", err)
	}
	p.folder.Keys.Keyring = nil
	if _, err := p.Encrypt(t.Context(), ""); !fault.Is(err, vault.KeyringMissing) {
		t.Errorf("a missing keyring gives %v", err)
	}
	u.checkWhole(t, p)
	if p.IsEncrypted() {
		t.Error("the folder counts as encrypted")
	}
}

func TestANodeIsOnlyEncryptedWithThePassphraseThatItStartsWith(t *testing.T) {
	config := silentConfig(t.TempDir())
	config.Role, config.Keys.Keyring = Node, &memoryKeyring{secrets: map[string]string{}}
	p, err := openWith(t, config)
	if err != nil {
		t.Fatal(err)
	}
	if code, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO"}); err != nil || code != "" {
		t.Fatalf("a new node has the recovery code %q: %v", code, err)
	}
	if slices.ContainsFunc([]string{"", passphrase}, func(given string) bool {
		_, err := p.Encrypt(t.Context(), given)
		return !fault.Is(err, fault.Invalid)
	}) {
		t.Fatal("the node accepts a protection that it would not start with")
	}
	closeProgram(t, p)
	config.Keys = datafolder.Keys{Passphrase: passphrase}
	for _, wantsEncrypted := range []bool{false, true} {
		if p, err = openWith(t, config); err != nil || p.IsEncrypted() != wantsEncrypted {
			t.Fatalf("the node does not start as expected: %v", err)
		}
		if _, err := p.Encrypt(t.Context(), ""); (err != nil) != wantsEncrypted {
			t.Errorf("encrypting says %v", err)
		}
		closeProgram(t, p)
	}
}
