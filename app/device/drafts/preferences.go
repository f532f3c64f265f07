package drafts

import "time"

// Preferences are the interface settings of a person other than the device's owner, whose own are in the settings file. An empty value
// means the default.
type Preferences struct {
	Theme    string `json:"theme,omitempty"`
	Language string `json:"language,omitempty"`
	Density  string `json:"density,omitempty"`
}

// Preferences returns the stored preferences, which are empty if none were saved.
func (d *Drafts) Preferences() (Preferences, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return readValue[Preferences](d, preferencesKey)
}

// SavePreferences replaces the stored preferences.
func (d *Drafts) SavePreferences(chosen Preferences, now time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if err := d.ensureLoaded(); err != nil {
		return err
	}
	return d.putValue(preferencesKey, chosen, now)
}
