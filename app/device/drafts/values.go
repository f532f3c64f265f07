package drafts

import (
	"encoding/json"
	"time"
)

// readValue decodes what is stored under a reserved key. A missing or invalid value is the zero value. The caller holds mu.
func readValue[T any](d *Drafts, key string) (T, error) {
	var stored, none T
	if err := d.ensureLoaded(); err != nil || json.Unmarshal(d.drafts[key].Value, &stored) != nil {
		return none, err
	}
	return stored, nil
}

// putValue stores a value under a reserved key. The caller holds mu and has loaded the drafts.
func (d *Drafts) putValue(key string, value any, now time.Time) error {
	raw, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return d.put(Draft{Key: key, At: now, Value: raw})
}
