package vault

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"time"

	"github.com/zalando/go-keyring"
)

// SystemKeyring is the keyring of the logged-in user: Credential Manager on Windows, Keychain on macOS, the Secret Service on Linux. With
// HOLDFAST_KEYRING=off it is unavailable.
type SystemKeyring struct{}

const (
	service         = "Holdfast"
	keyringVariable = "HOLDFAST_KEYRING"
	// callTimeout leaves time to answer a prompt of a locked keyring, which would otherwise wait for ever.
	callTimeout = 45 * time.Second
	// probeTimeout is shorter, because nobody has asked for the keyring yet.
	probeTimeout = 10 * time.Second
)

// Get returns the named secret from the operating system's keyring, or ErrNoSecret.
func (SystemKeyring) Get(name string) (string, error) {
	secret, err := callKeyring(func() (string, error) { return keyring.Get(service, name) })
	if errors.Is(err, keyring.ErrNotFound) {
		return "", ErrNoSecret
	}
	return secret, err
}

// Set stores a secret under a name in the operating system's keyring.
func (SystemKeyring) Set(name, secret string) error {
	_, err := callKeyring(func() (string, error) {
		if lacksSessionBus() {
			return "", errors.New("there is no D-Bus session")
		}
		return "", keyring.Set(service, name, secret)
	})
	return err
}

// Delete removes the named secret from the operating system's keyring.
func (SystemKeyring) Delete(name string) error {
	_, err := callKeyring(func() (string, error) { return "", keyring.Delete(service, name) })
	return err
}

// callKeyring makes one call to the system's keyring, unless that is turned off, and gives up after callTimeout.
func callKeyring(call func() (string, error)) (string, error) {
	if os.Getenv(keyringVariable) == "off" {
		return "", errors.New(keyringVariable + " is off")
	}
	return withTimeout(context.Background(), callTimeout, call)
}

// lacksSessionBus reports whether this is Linux outside a user's session. The D-Bus library would then launch a bus of its own, which
// outlives the program and which the next start would not find.
func lacksSessionBus() bool {
	if runtime.GOOS != "linux" || os.Getenv("DBUS_SESSION_BUS_ADDRESS") != "" {
		return false
	}
	_, err := os.Stat(filepath.Join("/run/user", strconv.Itoa(os.Getuid()), "bus"))
	return err != nil
}

// withTimeout returns the result of call, or an error once ctx ends or the timeout has passed. The call itself cannot be cancelled.
func withTimeout[T any](ctx context.Context, timeout time.Duration, call func() (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var result, none T
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = call()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return none, errors.New("the keyring did not answer")
	}
}

// KeyringWorks reports whether a secret that is written to the keyring can be read back within a few seconds. The keyring may be nil.
func KeyringWorks(ctx context.Context, ring Keyring) bool {
	if ring == nil {
		return false
	}
	works, err := withTimeout(ctx, probeTimeout, func() (bool, error) {
		name, secret := "probe "+rand.Text(), rand.Text()
		if err := ring.Set(name, secret); err != nil {
			return false, err
		}
		defer deleteSecret(ring, name)
		kept, err := ring.Get(name)
		return kept == secret, err
	})
	return works && err == nil
}

// deleteSecret removes a secret that opens nothing, if the keyring can do that. One that stays does no harm.
func deleteSecret(ring Keyring, name string) {
	if deleter, canDelete := ring.(interface{ Delete(name string) error }); canDelete {
		_ = deleter.Delete(name)
	}
}
