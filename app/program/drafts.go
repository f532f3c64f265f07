package program

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/app/drafts"
	"holdfast/backend/engine/record"
)

// draftsFolder lies in the data folder and holds what was typed and not yet saved.
const draftsFolder = "drafts"

// Drafts gives what was typed here and not yet saved.
func (p *Program) Drafts() *drafts.Drafts { return p.drafts }

func (p *Program) draftsUnder(key []byte) *drafts.Drafts {
	return drafts.New(drafts.Config{Dir: p.folder.Path(draftsFolder), Key: key, Random: p.config.Random, Log: p.config.Log})
}

// dropRemovedDrafts forgets what was being made of a text that was removed for good since: it begins with that text.
func (s *site) dropRemovedDrafts() error {
	return s.program.drafts.Forget(func(draft *drafts.Draft) (bool, error) {
		of, field, _ := strings.Cut(draft.Key, "/")
		id, err := uuid.Parse(of)
		if err != nil {
			return false, nil // a form's, not a record's
		}
		state, err := s.store.View(id)
		return err == nil && state != nil && state.Shown(field).AsText() == record.Removed, err
	})
}
