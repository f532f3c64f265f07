package drafts

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/google/uuid"
)

// peopleFolder holds one folder for each person other than the device's owner, named by their id.
const peopleFolder = "people"

// For returns the separate store of a person other than the device's owner, such as a colleague on a shared computer or an agent in a
// browser. It has its own limits, and the same key as d.
func (d *Drafts) For(person uuid.UUID) *Drafts {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.people[person] == nil {
		config := d.config
		config.Dir = filepath.Join(config.Dir, peopleFolder, person.String())
		d.people[person] = New(config)
	}
	return d.people[person]
}

// openedPeople returns the stores that For has handed out.
func (d *Drafts) openedPeople() []*Drafts {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Collect(maps.Values(d.people))
}

// allPeople returns the stores of everybody who has one, on disk or in memory.
func (d *Drafts) allPeople() ([]*Drafts, error) {
	entries, err := os.ReadDir(filepath.Join(d.config.Dir, peopleFolder))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, entry := range entries {
		if person, err := uuid.Parse(entry.Name()); err == nil {
			d.For(person)
		}
	}
	return d.openedPeople(), nil
}
