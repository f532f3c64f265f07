package drafts

import (
	"encoding/json"
	"time"
)

// Preferences are the interface settings of a person other than the device's owner, whose own are in the settings file. An empty value
// means the default.
type Preferences struct {
	Theme    string `json:"theme,omitempty"`
	Language string `json:"language,omitempty"`
	Density  string `json:"density,omitempty"`
}

// Preferences returns the stored preferences, which are empty if none were saved.
func (d *Drafts) Preferences() (stored Preferences, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return Preferences{}, err
	}
	if json.Unmarshal(d.drafts[preferencesKey].Value, &stored) != nil {
		return Preferences{}, nil
	}
	return stored, nil
}

// SavePreferences replaces the stored preferences.
func (d *Drafts) SavePreferences(chosen Preferences, now time.Time) error {
	raw, err := json.Marshal(chosen)
	if err != nil {
		return err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return err
	}
	return d.put(Draft{Key: preferencesKey, At: now, Value: raw})
}
