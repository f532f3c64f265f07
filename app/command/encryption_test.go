package command

import (
	"bytes"
	"strings"
	"testing"

	"holdfast/app/device/vault"
)

// mapKeyring is a keyring in memory.
type mapKeyring map[string]string

func (k mapKeyring) Get(name string) (string, error) {
	if secret, found := k[name]; found {
		return secret, nil
	}
	return "", vault.ErrNoSecret
}

func (k mapKeyring) Set(name, secret string) error {
	k[name] = secret
	return nil
}

func TestInitEncryptsUnlessDeclinedAndEncryptCatchesUp(t *testing.T) {
	t.Setenv(passphraseVariable, "")
	ring := mapKeyring{}
	expect := func(folder, want string, isEncrypted bool, args ...string) string {
		t.Helper()
		var out bytes.Buffer
		code := Execute(t.Context(), Program{Version: "test", Stdout: &out, Stderr: &out, Keyring: ring}, append(args, "--data", folder))
		if hasVault, err := vault.Exists(folder); code != ExitDone || err != nil || hasVault != isEncrypted ||
			!strings.Contains(out.String(), want) {
			t.Fatalf("%v ends with %d, and encrypted is %t: %s", args, code, hasVault, &out)
		}
		return out.String()
	}
	expect(t.TempDir(), "Its recovery code is", true, "init", "--site=LYO", "--name=Lyon", "--person=Ana")
	folder := t.TempDir()
	expect(folder, "holdfast encrypt", false, "init", "--site=LYO", "--name=Lyon", "--person=Ana", "--encrypt=false")
	expect(folder, "holdfast encrypt", false, "status")
	first := expect(folder, "Its recovery code is", true, "encrypt")
	expect(folder, first, true, "encrypt")
	if status := expect(folder, "", true, "status"); strings.Contains(status, "holdfast encrypt") {
		t.Errorf("the status still advises encryption: %s", status)
	}
}
