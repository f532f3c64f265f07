package drafts

import (
	"cmp"
	"time"
)

// Secrets are generated on this device and shown to a person who must write them down. An empty one was not generated.
type Secrets struct {
	RecoveryKey  string `json:"recoveryKey,omitempty"`  // recovers the cluster
	RecoveryCode string `json:"recoveryCode,omitempty"` // opens the encrypted data folder
}

// IsEmpty reports whether s holds neither a recovery code nor a recovery key for the user to write down.
func (s Secrets) IsEmpty() bool { return s == Secrets{} }

// UnconfirmedSecrets returns the secrets that nobody has confirmed writing down. It first loads the drafts folder into memory if necessary.
func (d *Drafts) UnconfirmedSecrets() (Secrets, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return readValue[Secrets](d, unconfirmedSecretsKey)
}

// SaveUnconfirmedSecrets stores secrets until ConfirmSecrets, so that neither a reload nor a crash loses them. Each non-empty one
// replaces its predecessor.
func (d *Drafts) SaveUnconfirmedSecrets(generated Secrets, now time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	stored, err := readValue[Secrets](d, unconfirmedSecretsKey)
	if err != nil {
		return err
	}
	stored.RecoveryKey = cmp.Or(generated.RecoveryKey, stored.RecoveryKey)
	stored.RecoveryCode = cmp.Or(generated.RecoveryCode, stored.RecoveryCode)
	return d.putValue(unconfirmedSecretsKey, stored, now)
}

// ConfirmSecrets deletes the temporarily stored recovery code and recovery key, once the user has confirmed writing them down.
func (d *Drafts) ConfirmSecrets() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return err
	}
	return d.remove(unconfirmedSecretsKey)
}
