//holdfast:serial

package vault

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"strings"
	"testing"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

const passphrase = "a horse, correctly stapled"

// fakeKeyring is an in-memory keyring that can be unavailable or lose its secrets.
type fakeKeyring struct {
	secrets   map[string]string
	down      error
	forgetful bool
}

func newKeyring() *fakeKeyring { return &fakeKeyring{secrets: map[string]string{}} }

func (k *fakeKeyring) Get(name string) (string, error) {
	if k.down != nil {
		return "", k.down
	}
	secret, ok := k.secrets[name]
	if !ok {
		return "", ErrNoSecret
	}
	return secret, nil
}

func (k *fakeKeyring) Set(name, secret string) error {
	if k.down == nil && !k.forgetful {
		k.secrets[name] = secret
	}
	return k.down
}

func create(t *testing.T, wish Options, keyring Keyring) (folder string, key []byte, recovery string) {
	t.Helper()
	folder = t.TempDir()
	key, recovery, err := Create(folder, wish, keyring, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	return folder, key, recovery
}

func expectOpens(t *testing.T, folder string, key []byte, credentials Credentials) {
	t.Helper()
	found, err := Open(folder, credentials)
	if err != nil || !bytes.Equal(found, key) {
		t.Errorf("the folder does not open with its key: %v", err)
	}
}

// expectRefused checks that the credentials do not open the folder, that the error says what to do, and that the file is unchanged.
func expectRefused(t *testing.T, folder string, credentials Credentials, code fault.Code, hint string) {
	t.Helper()
	before := readVault(t, folder)
	_, err := Open(folder, credentials)
	if sentence := fault.SentenceOf(err); !fault.Is(err, code) || !strings.Contains(sentence, hint) || !strings.HasSuffix(sentence, ".") {
		t.Errorf("opening says %v, want %s and %q", err, code, hint)
	}
	if !bytes.Equal(before, readVault(t, folder)) {
		t.Error("a refusal changed the file")
	}
}

func readVault(t *testing.T, folder string) []byte {
	t.Helper()
	raw, err := os.ReadFile(vaultPath(folder))
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

func TestKeyring(t *testing.T) {
	keyring := newKeyring()
	folder, key, recovery := create(t, Options{}, keyring)
	expectOpens(t, folder, key, Credentials{Keyring: keyring})
	expectOpens(t, folder, key, Credentials{Recovery: recovery})

	secrets := maps.Clone(keyring.secrets)
	expectRefused(t, folder, Credentials{}, KeyringMissing, "recovery code")
	expectRefused(
		t, folder, Credentials{Keyring: &fakeKeyring{down: errors.New("no bus")}}, KeyringMissing, "has the keyring and unlock it",
	)
	expectRefused(t, folder, Credentials{Keyring: newKeyring()}, KeyringChanged, "recovery code")
	for name := range keyring.secrets {
		keyring.secrets[name] = strings.Repeat("A", 43)
	}
	expectRefused(t, folder, Credentials{Keyring: keyring}, KeyringChanged, "recovery code")
	keyring.secrets = secrets
	expectOpens(t, folder, key, Credentials{Keyring: keyring})
}

func TestPassphrase(t *testing.T) {
	folder, key, recovery := create(t, Options{Passphrase: "Größe über alles"}, nil)
	expectOpens(t, folder, key, Credentials{Passphrase: "Größe über alles"})
	expectOpens(t, folder, key, Credentials{Passphrase: "Gro\u0308ße u\u0308ber alles"}) // as other keyboards write it
	expectOpens(t, folder, key, Credentials{Recovery: recovery})
	expectRefused(t, folder, Credentials{}, PassphraseMissing, "HOLDFAST_PASSPHRASE")
	expectRefused(t, folder, Credentials{Passphrase: "größe über alles", Keyring: newKeyring()}, PassphraseWrong, "recovery code")
	if strings.Contains(string(readVault(t, folder)), "alles") {
		t.Error("the passphrase stands in the file")
	}
}

func TestCreateNeedsAWorkingUnlockMethod(t *testing.T) {
	for name, c := range map[string]struct {
		wish    Options
		keyring Keyring
		code    fault.Code
	}{
		"no keyring":       {code: KeyringMissing},
		"broken keyring":   {keyring: &fakeKeyring{down: errors.New("locked")}, code: KeyringMissing},
		"forgetful":        {keyring: &fakeKeyring{forgetful: true}, code: KeyringMissing},
		"short passphrase": {wish: Options{Passphrase: "elevenrunes"}, keyring: newKeyring(), code: fault.Invalid},
	} {
		folder := t.TempDir()
		if _, _, err := Create(folder, c.wish, c.keyring, rand.Reader); !fault.Is(err, c.code) {
			t.Errorf("%s: %v, want %s", name, err, c.code)
		}
		if exists, err := Exists(folder); exists || err != nil {
			t.Errorf("%s: a vault is left over (%v)", name, err)
		}
	}
	folder, key, _ := create(t, Options{Passphrase: passphrase}, nil)
	if _, _, err := Create(folder, Options{Passphrase: passphrase}, nil, rand.Reader); !fault.Is(err, fault.Conflict) {
		t.Errorf("a second vault in one folder: %v", err)
	}
	expectOpens(t, folder, key, Credentials{Passphrase: passphrase})
}

func TestRecoveryCodes(t *testing.T) {
	keyring := newKeyring()
	folder, key, recovery := create(t, Options{}, keyring)
	_, _, other := create(t, Options{}, keyring)
	expectOpens(t, folder, key, Credentials{Recovery: strings.ToLower(strings.ReplaceAll(recovery, "-", " ")) + "\n"})
	expectOpens(t, folder, key, Credentials{Recovery: strings.NewReplacer("0", "O", "1", "l").Replace(recovery)})
	expectRefused(t, folder, Credentials{Recovery: other}, RecoveryWrong, "another data folder")
	for at := range recovery {
		if recovery[at] == '-' {
			continue
		}
		typo := []byte(recovery)
		typo[at] = map[bool]byte{true: '8', false: '9'}[typo[at] == '9']
		expectRefused(t, folder, Credentials{Recovery: string(typo), Keyring: keyring}, RecoveryWrong, "typing error")
	}
	expectRefused(t, folder, Credentials{Recovery: recovery[:20]}, RecoveryWrong, "typing error")

	fresh, err := ReplaceRecoveryCode(folder, Credentials{Keyring: keyring}, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	expectOpens(t, folder, key, Credentials{Recovery: fresh})
	expectRefused(t, folder, Credentials{Recovery: recovery}, RecoveryWrong, "most recent code")
}

func TestReseal(t *testing.T) {
	folder, key, recovery := create(t, Options{}, newKeyring())
	other := newKeyring()
	if err := Reseal(folder, Credentials{Keyring: other}, rand.Reader); !fault.Is(err, RecoveryWrong) {
		t.Errorf("renewed without the code: %v", err)
	}
	if err := Reseal(folder, Credentials{Keyring: other, Recovery: recovery}, rand.Reader); err != nil {
		t.Fatal(err)
	}
	expectOpens(t, folder, key, Credentials{Keyring: other})
	renewed := readVault(t, folder)
	if err := Reseal(
		folder, Credentials{Keyring: other, Recovery: recovery}, rand.Reader,
	); err != nil || !bytes.Equal(renewed, readVault(t, folder)) {
		t.Errorf("what opens already was renewed (%v)", err)
	}
	if err := Reseal(
		folder, Credentials{Passphrase: passphrase, PassphraseAgain: passphrase, Recovery: recovery}, rand.Reader,
	); err != nil {
		t.Fatal(err)
	}
	expectOpens(t, folder, key, Credentials{Passphrase: passphrase})
	expectOpens(t, folder, key, Credentials{Recovery: recovery})
}

// With a recovery code the passphrase is not needed to open the folder, so nothing else would reveal a typing error.
func TestAMistypedPassphraseIsNotTaken(t *testing.T) {
	const mistyped = "a horse, correctly stapeld"
	ring := newKeyring()
	for name, wish := range map[string]Options{"passphrase": {Passphrase: passphrase}, "keyring": {}} {
		folder, key, recovery := create(t, wish, ring)
		before := readVault(t, folder)
		for _, again := range []string{"", passphrase} {
			err := Reseal(folder, Credentials{Passphrase: mistyped, PassphraseAgain: again, Recovery: recovery}, rand.Reader)
			if !fault.Is(err, PassphraseUnconfirmed) || !strings.Contains(fault.SentenceOf(err), "HOLDFAST_PASSPHRASE_AGAIN") ||
				!bytes.Equal(before, readVault(t, folder)) {
				t.Errorf("%s, again %q: %v", name, again, err)
			}
		}
		expectOpens(t, folder, key, Credentials{Passphrase: wish.Passphrase, Keyring: ring})
	}
}

func TestFilesThatCannotBeUsed(t *testing.T) {
	keyring := newKeyring()
	folder, key, recovery := create(t, Options{}, keyring)
	whole := readVault(t, folder)
	put := func(raw []byte) { // also as the spare, which would take its place
		for _, file := range []string{vaultPath(folder), vaultPath(folder) + diskfile.BackupSuffix} {
			if err := os.WriteFile(file, raw, fileMode); err != nil {
				t.Fatal(err)
			}
		}
	}
	for at := 0; at < len(whole); at += 7 {
		put(whole[:at])
		expectRefused(t, folder, Credentials{Keyring: keyring, Recovery: recovery}, fault.Corrupt, "copy")
	}
	for at := bytes.Index(whole, []byte(`"id"`)); at < len(whole); at++ {
		if ('a' <= whole[at] && whole[at] <= 'z') || ('A' <= whole[at] && whole[at] <= 'Z') {
			flipped := bytes.Clone(whole)
			flipped[at] = map[bool]byte{true: 'b', false: 'c'}[flipped[at] == 'c']
			put(flipped)
			expectRefused(t, folder, Credentials{Keyring: keyring}, fault.Corrupt, "copy")
		}
	}
	put([]byte(`{"format": 2, "anything": "else"}`))
	expectRefused(t, folder, Credentials{Keyring: keyring}, fault.NewerFormat, "newer")
	put(whole)
	expectOpens(t, folder, key, Credentials{Keyring: keyring})
}

// Somebody who can write the file must not be able to weaken the key derivation or make it exhaust memory.
func TestWeakOrExhaustingParameters(t *testing.T) {
	folder, key, _ := create(t, Options{Passphrase: passphrase}, nil)
	for _, change := range []func(*passphraseSeal){
		func(p *passphraseSeal) { p.MemoryKiB = 8 },
		func(p *passphraseSeal) { p.MemoryKiB = 64 << 20 },
		func(p *passphraseSeal) { p.Passes = 0 },
		func(p *passphraseSeal) { p.Passes = 1 << 20 },
		func(p *passphraseSeal) { p.Lanes = 0 },
		func(p *passphraseSeal) { p.Salt = nil },
	} {
		whole := readVault(t, folder)
		f := &vaultFile{}
		if err := json.Unmarshal(whole, f); err != nil {
			t.Fatal(err)
		}
		change(f.Passphrase)
		if err := write(folder, f); err != nil {
			t.Fatal(err)
		}
		expectRefused(t, folder, Credentials{Passphrase: passphrase}, fault.Corrupt, "copy")
		if err := os.WriteFile(vaultPath(folder), whole, fileMode); err != nil {
			t.Fatal(err)
		}
	}
	expectOpens(t, folder, key, Credentials{Passphrase: passphrase})
}
