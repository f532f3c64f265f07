package drafts

import (
	"encoding/json"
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
	if err := d.ensureLoaded(); err != nil {
		return Secrets{}, err
	}
	return d.unconfirmedSecrets(), nil
}

// unconfirmedSecrets decodes the cached secrets, which are empty if none are stored. The caller holds mu.
func (d *Drafts) unconfirmedSecrets() (stored Secrets) {
	if json.Unmarshal(d.drafts[unconfirmedSecretsKey].Value, &stored) != nil {
		return Secrets{} // there are none
	}
	return stored
}

// SaveUnconfirmedSecrets stores secrets until ConfirmSecrets, so that neither a reload nor a crash loses them. Each non-empty one
// replaces its predecessor.
func (d *Drafts) SaveUnconfirmedSecrets(generated Secrets, now time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return err
	}
	stored := d.unconfirmedSecrets()
	if generated.RecoveryKey != "" {
		stored.RecoveryKey = generated.RecoveryKey
	}
	if generated.RecoveryCode != "" {
		stored.RecoveryCode = generated.RecoveryCode
	}
	raw, err := json.Marshal(stored)
	if err != nil {
		return err
	}
	return d.put(Draft{Key: unconfirmedSecretsKey, At: now, Value: raw})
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
