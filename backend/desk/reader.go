package desk

import (
	"context"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/visibility"
)

// Reader says what one reader's desk may show and save.
type Reader struct {
	Filter *visibility.Filter
	// Tables are the lists as the reader sees them.
	Tables *query.Tables
	// CheckDrafts, if not nil, may refuse drafts before they are saved.
	CheckDrafts func(context.Context, []record.Draft) error
	// FurtherDrafts, if not nil, returns drafts that are saved together with the given ones. The caller does not get their ids.
	FurtherDrafts func(context.Context, []record.Draft) ([]record.Draft, error)
	// AfterSave, if not nil, is called with the saved drafts and the ids of their edits.
	AfterSave func(context.Context, []record.Draft, []record.EditID)
}

// ForReader returns a copy of the desk that knows only what a reader may see, as on a device that does not hold the other records. It
// reads placeholders in their place and refuses to edit them, so no check or message can depend on their content.
func (d *Desk) ForReader(r Reader) *Desk {
	own := *d
	own.store = readersStore{Store: d.store, Reader: r, tentative: d.tentative}
	own.tables = func() *query.Tables { return r.Tables }
	own.tentative = func(id record.ID) []*record.Edit { return r.Filter.Edits(d.tentative(id)) }
	own.backlinks = func(id record.ID) []record.ID { return slices.DeleteFunc(d.backlinks(id), r.Tables.Hides) }
	own.having = func(kind string, wanted map[string][]string) []record.ID {
		return slices.DeleteFunc(d.having(kind, wanted), r.Tables.Hides)
	}
	if d.history != nil {
		own.history = func(ctx context.Context, id record.ID) ([]record.Change, error) {
			rows, err := d.history(ctx, id)
			return r.Filter.History(id, rows), err
		}
	}
	return &own
}

// readersStore is the store of a desk that ForReader made.
type readersStore struct {
	Store
	Reader
	tentative func(record.ID) []*record.Edit // unfiltered
}

// View returns a record with its tentative edits, or its placeholder if it is hidden.
func (s readersStore) View(id record.ID) (*record.State, error) {
	state, err := s.Store.View(id)
	return s.Filter.State(state), err
}

// Committed returns a record's committed state, or its placeholder if it is hidden.
func (s readersStore) Committed(id record.ID) (*record.State, error) {
	return s.Filter.Committed(s.Store, id, len(s.tentative(id)) > 0)
}

// Append saves drafts, unless one edits a hidden record or CheckDrafts refuses them. Anybody may create a restricted record.
func (s readersStore) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	checked := map[record.ID]bool{}
	for _, draft := range drafts {
		for i := range draft.Mutations {
			id := draft.Mutations[i].Record
			if !checked[id] && s.Filter.HidesID(id) {
				return nil, ErrRestricted("desk.Append")
			}
			checked[id] = true
		}
	}
	if s.CheckDrafts != nil {
		if err := s.CheckDrafts(ctx, drafts); err != nil {
			return nil, err
		}
	}
	all := drafts
	if s.FurtherDrafts != nil {
		further, err := s.FurtherDrafts(ctx, drafts)
		if err != nil {
			return nil, err
		}
		all = append(slices.Clip(drafts), further...)
	}
	ids, err := s.Store.Append(ctx, all...)
	if len(all) > len(drafts) && err == nil {
		ids = ids[:len(ids)-(len(all)-len(drafts))]
	}
	if err == nil && s.AfterSave != nil {
		s.AfterSave(ctx, drafts, ids)
	}
	return ids, err
}
