package cluster

import (
	"bytes"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"sync"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// roleCachingStore is the desk's store with the name and roles of this device's person also saved in a file. A rebuilt database lacks
// that person until it has synced, and without roles they could not even create a ticket. The leader still decides by its own data.
type roleCachingStore struct {
	*store.Store
	person record.ID
	file   string
	log    *slog.Logger

	mu        sync.Mutex
	saved     []byte        // what the file holds: the person's record with nothing but its name and roles
	savedFrom *record.State // the last state that was found to match saved
}

// newRoleCachingStore wraps a store and loads the person's saved name and roles from file, which need not exist.
func newRoleCachingStore(inner *store.Store, person record.ID, file string, log *slog.Logger) (*roleCachingStore, error) {
	saved, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return &roleCachingStore{Store: inner, person: person, file: file, log: log, saved: saved}, nil
}

// View returns a record with its tentative edits, or nil. Reading this device's person also saves their committed name and roles to the
// file, and falls back to that file if the store lacks the person.
func (r *roleCachingStore) View(id record.ID) (*record.State, error) {
	state, err := r.Store.View(id)
	if err != nil || id != r.person || id == (record.ID{}) {
		return state, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if state == nil {
		if len(r.saved) == 0 {
			return nil, nil
		}
		known, err := record.DecodeState(r.saved)
		if err != nil {
			r.log.Warn("the roles saved for a database rebuild cannot be read", "error", err)
			return nil, nil
		}
		return known, nil
	}
	if state.Pending == 0 && state != r.savedFrom {
		r.save(state)
	}
	return state, nil
}

// save copies the name and roles from state, the person record of this device's user, to a cache file, so that they stay known while
// the database is rebuilt. It skips unchanged values and only logs a failure. The caller holds mu.
func (r *roleCachingStore) save(state *record.State) {
	bare := *state
	bare.Fields = map[string]record.Field{
		identity.FieldTitle: state.Fields[identity.FieldTitle], identity.FieldRoles: state.Fields[identity.FieldRoles],
	}
	raw := record.EncodeState(&bare)
	if bytes.Equal(raw, r.saved) {
		r.savedFrom = state
		return
	}
	if err := diskfile.Replace(r.file, raw, 0o600); err != nil {
		r.log.Warn("the roles of this device's user could not be saved for a database rebuild", "error", err)
		return
	}
	r.saved, r.savedFrom = raw, state
}
