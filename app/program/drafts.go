package program

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/app/device/drafts"
	"holdfast/backend/engine/record"
)

// draftsFolder is inside the data folder and holds what was typed but not saved yet.
const draftsFolder = "drafts"

// Drafts returns what was typed on this device but not saved yet.
func (p *Program) Drafts() *drafts.Drafts { return p.drafts }

// newDrafts returns the store of unsaved input, encrypted with key, or unencrypted if key is nil.
func (p *Program) newDrafts(key []byte) *drafts.Drafts {
	return drafts.New(drafts.Config{Dir: p.folder.Path(draftsFolder), Key: key, Random: p.config.Random, Log: p.config.Log})
}

// dropErasedDrafts deletes the drafts of fields that were erased since, because a draft starts from the field's text.
func (s *activeSite) dropErasedDrafts() error {
	return s.dropDrafts(func(state *record.State, field string) bool { return state.Shown(field).AsText() == record.Removed })
}

// dropDrafts deletes the drafts whose record and field match. It keeps those of new records.
func (s *activeSite) dropDrafts(matches func(state *record.State, field string) bool) error {
	return s.program.drafts.DeleteFunc(func(draft *drafts.Draft) (bool, error) {
		recordID, field, _ := strings.Cut(draft.Key, "/")
		id, err := uuid.Parse(recordID)
		if err != nil {
			return false, nil // the draft of a new record's form
		}
		state, err := s.store.View(id)
		return err == nil && state != nil && matches(state, field), err
	})
}
