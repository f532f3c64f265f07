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

// rolesKept is the store as the desk reads it, with the name and roles of whoever works here kept in a file of their own. A database that had to be begun anew
// lacks that person until a peer is met; without their roles they could not even make a ticket meanwhile. The group decides by what it knows itself.
type rolesKept struct {
	*store.Store
	person record.ID
	file   string
	log    *slog.Logger

	mu   sync.Mutex
	kept []byte // what the file holds: the person's record with nothing but its name and roles
}

func keepRoles(of *store.Store, person record.ID, file string, log *slog.Logger) (*rolesKept, error) {
	kept, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return &rolesKept{Store: of, person: person, file: file, log: log, kept: kept}, nil
}

// View gives a record as people see it, or nil when there is none.
func (r *rolesKept) View(id record.ID) (*record.State, error) {
	state, err := r.Store.View(id)
	if err != nil || id != r.person || id == (record.ID{}) {
		return state, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if state == nil {
		if len(r.kept) == 0 {
			return nil, nil
		}
		known, err := record.DecodeState(r.kept)
		if err != nil {
			r.log.Warn("the roles that were kept for a rebuilt database cannot be read", "error", err)
			return nil, nil
		}
		return known, nil
	}
	if state.Pending == 0 {
		r.keep(state)
	}
	return state, nil
}

// keep writes both down where they changed. The caller holds mu.
func (r *rolesKept) keep(state *record.State) {
	bare := *state
	bare.Fields = map[string]record.Field{identity.FieldTitle: state.Fields[identity.FieldTitle], identity.FieldRoles: state.Fields[identity.FieldRoles]}
	raw := record.EncodeState(&bare)
	if bytes.Equal(raw, r.kept) {
		return
	}
	if err := diskfile.Replace(r.file, raw, 0o600); err != nil {
		r.log.Warn("the roles of this device's person could not be kept for a rebuilt database", "error", err)
		return
	}
	r.kept = raw
}
