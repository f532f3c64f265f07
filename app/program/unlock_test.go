package program

import (
	"log/slog"
	"testing"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/vault"
	"holdfast/backend/core/fault"
	"holdfast/backend/site"
)

// openLikeTheWindow opens a folder as the desktop window does, so that it may stay locked.
func openLikeTheWindow(t *testing.T, folder string, keys datafolder.Keys) *Program {
	t.Helper()
	p, err := openWith(t, Config{
		Data: folder, Version: "test", Listen: "127.0.0.1:0", Keys: keys, Ask: true, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestAPassphraseIsGivenInTheWindow(t *testing.T) {
	folder := t.TempDir()
	p := openLikeTheWindow(t, folder, datafolder.Keys{})
	first := site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana", Encrypt: true}
	if _, err := p.CreateSite(t.Context(), first); !fault.Is(err, vault.KeyringMissing) {
		t.Fatalf("without a keyring it says %v", err)
	}
	first.Passphrase = passphrase
	recovery, err := p.CreateSite(t.Context(), first)
	if err != nil {
		t.Fatal(err)
	}
	made := createTicket(t, p)
	if err := p.Drafts().Save(
		drafts.Draft{Key: "new", Value: []byte(`"half a ticket"`)}, drafts.Sequence{Page: "page", Number: 1},
	); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, p)

	p = openLikeTheWindow(t, folder, datafolder.Keys{})
	if p.Locked() != vault.PassphraseMissing || p.Services() != nil {
		t.Fatalf("the next start is shut by %q", p.Locked())
	}
	for _, wrong := range []struct {
		with api.UnlockOptions
		code fault.Code
	}{
		{api.UnlockOptions{}, vault.PassphraseMissing},
		{api.UnlockOptions{Passphrase: "another horse altogether"}, vault.PassphraseWrong},
		{api.UnlockOptions{RecoveryCode: "0000"}, vault.RecoveryWrong},
	} {
		if err := p.Unlock(t.Context(), wrong.with); !fault.Is(err, wrong.code) || p.Services() != nil {
			t.Errorf("%+v gives %v, want %s", wrong.with, err, wrong.code)
		}
	}
	if err := p.Unlock(t.Context(), api.UnlockOptions{Passphrase: passphrase}); err != nil || p.Locked() != "" {
		t.Fatalf("the passphrase leaves it shut by %q: %v", p.Locked(), err)
	}
	if state, err := p.site.store.View(made); err != nil || state == nil {
		t.Errorf("its ticket is %+v: %v", state, err)
	}
	if kept, err := p.Drafts().All(); err != nil || len(kept) != 1 {
		t.Errorf("what was typed is %+v: %v", kept, err)
	}
	closeProgram(t, p)

	// Whoever lost the passphrase has the code, and gives a new one.
	const fresh = "a mule, correctly stapled"
	p = openLikeTheWindow(t, folder, datafolder.Keys{})
	if err := p.Unlock(t.Context(), api.UnlockOptions{RecoveryCode: recovery, Passphrase: fresh}); err != nil {
		t.Fatal(err)
	}
	closeProgram(t, p)
	checkOpens(t, folder, datafolder.Keys{Passphrase: fresh}, made)
	checkRefused(t, folder, datafolder.Keys{}, vault.PassphraseMissing, "HOLDFAST_PASSPHRASE") // commands and scripts are told
}
