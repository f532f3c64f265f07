package program

import (
	"crypto/rand"
	"strings"
	"testing"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/drafts"
	"holdfast/app/device/vault"
	"holdfast/backend/site"
)

func unwritten(t *testing.T, p *Program) drafts.Secrets {
	t.Helper()
	kept, err := p.UnconfirmedSecrets()
	if err != nil {
		t.Fatal(err)
	}
	return kept
}

// The page may be reloaded, and the program may end, before the person has the secrets on paper.
func TestSecretsAreKeptUntilTheyAreWrittenDown(t *testing.T) {
	folder, keys := t.TempDir(), datafolder.Keys{Keyring: &memoryKeyring{secrets: map[string]string{}}}
	p, err := tryOpen(t, folder, keys)
	if err != nil {
		t.Fatal(err)
	}
	code, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana", Encrypt: true, Keep: true})
	if err != nil {
		t.Fatal(err)
	}
	made := unwritten(t, p)
	if code == "" || made.RecoveryCode != code || made.RecoveryKey == "" {
		t.Errorf("of the code %q and a key, %+v is kept", code, made)
	}
	closeProgram(t, p)
	for name, content := range readFolder(t, folder) {
		for _, secret := range []string{made.RecoveryCode, made.RecoveryKey} {
			if strings.Contains(string(content), secret) {
				t.Errorf("%s says %q in the clear", name, secret)
			}
		}
	}
	if p, err = tryOpen(t, folder, keys); err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, p)
	if again := unwritten(t, p); again != made {
		t.Errorf("after a start %+v is kept, want %+v", again, made)
	}
	if _, err := vault.ReplaceRecoveryCode(folder, keys.Credentials(), rand.Reader); err != nil {
		t.Fatal(err)
	}
	if left := unwritten(t, p); left != (drafts.Secrets{RecoveryKey: made.RecoveryKey}) {
		t.Errorf("%+v is to be written down although the code is void", left)
	}
	if err := p.Drafts().ConfirmSecrets(); err != nil {
		t.Fatal(err)
	}
	if left := unwritten(t, p); !left.IsEmpty() {
		t.Errorf("%+v is kept although it is written down", left)
	}
}

func TestAReplacedRecoveryKeyIsNotOffered(t *testing.T) {
	p, err := tryOpen(t, t.TempDir(), datafolder.Keys{})
	if err != nil {
		t.Fatal(err)
	}
	defer closeProgram(t, p)
	if _, err := p.CreateSite(t.Context(), site.SiteOptions{Name: "Lyon office", Code: "LYO", Person: "Ana"}); err != nil {
		t.Fatal(err)
	}
	if kept := unwritten(t, p); !kept.IsEmpty() {
		t.Errorf("nothing was asked to be kept, and %+v is", kept)
	}
	sync := p.Parts().Cluster
	first, err := sync.RecoveryKey(t.Context(), true)
	if kept := unwritten(t, p); err != nil || kept != (drafts.Secrets{RecoveryKey: first}) {
		t.Errorf("%+v is kept of the key %q: %v", kept, first, err)
	}
	if _, err := sync.RecoveryKey(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	if kept := unwritten(t, p); !kept.IsEmpty() {
		t.Errorf("another key was made since, and %+v is to be written down", kept)
	}
}
