package vault

import (
	"errors"
	"testing"
	"testing/synctest"
)

// promptingKeyring waits for a user who never answers.
type promptingKeyring struct {
	Keyring
	dismissed chan struct{}
}

func (k promptingKeyring) Set(string, string) error {
	<-k.dismissed
	return errors.New("dismissed")
}

// deletingKeyring can delete secrets, as the system's can.
type deletingKeyring struct{ *fakeKeyring }

func (k deletingKeyring) Delete(name string) error {
	delete(k.secrets, name)
	return nil
}

func TestAKeyringWorksOnlyIfItReturnsWhatWasWritten(t *testing.T) {
	t.Setenv(keyringVariable, "off")
	synctest.Test(t, func(t *testing.T) {
		prompting := promptingKeyring{dismissed: make(chan struct{})}
		defer close(prompting.dismissed)
		for name, ring := range map[string]Keyring{
			"is missing": nil, "fails": &fakeKeyring{down: errors.New("no bus")}, "forgets": &fakeKeyring{forgetful: true},
			"never answers": prompting, "is turned off": SystemKeyring{},
		} {
			if KeyringWorks(t.Context(), ring) {
				t.Errorf("a keyring that %s counts as working", name)
			}
		}
		if ring := (deletingKeyring{newKeyring()}); !KeyringWorks(t.Context(), ring) || len(ring.secrets) > 0 {
			t.Errorf("a working keyring is refused, or keeps %v", ring.secrets)
		}
	})
}

func TestADiscardedVaultLeavesNoSecretInTheKeyring(t *testing.T) {
	ring := deletingKeyring{newKeyring()}
	folder, _, _ := create(t, Options{}, ring)
	if err := Discard(folder, ring); err != nil || len(ring.secrets) > 0 {
		t.Errorf("%v is left: %v", ring.secrets, err)
	}
}
