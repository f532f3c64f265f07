package site

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/visibility"
)

// readersStore is the Store as one reader sees it. It does not embed the unfiltered one, so a method that is added to the interface does
// not compile until it is filtered here.
type readersStore struct {
	all    Store
	filter *visibility.Filter
}

// View returns a record with its tentative edits, or its placeholder if it is hidden.
func (s readersStore) View(id record.ID) (*record.State, error) {
	state, err := s.all.View(id)
	return s.filter.State(state), err
}

// Committed returns a record's committed state, or its placeholder if it is hidden.
func (s readersStore) Committed(id record.ID) (*record.State, error) {
	return s.filter.Committed(s.all, id, len(s.all.PendingOf(id)) > 0)
}

// History returns what is visible of a record's history.
func (s readersStore) History(ctx context.Context, id record.ID) ([]record.Change, error) {
	rows, err := s.all.History(ctx, id)
	return s.filter.History(id, rows), err
}

// EachOverwritten yields the overwritten values of the visible records.
func (s readersStore) EachOverwritten(ctx context.Context, yield func(record.ID, *record.Change) error) error {
	var last record.ID
	var isHidden bool
	return s.all.EachOverwritten(ctx, func(id record.ID, change *record.Change) error {
		if id != last {
			last, isHidden = id, s.filter.HidesID(id)
		}
		if isHidden || s.filter.HidesPartOf(id, change.Field) {
			return nil
		}
		return yield(id, change)
	})
}

// EachView yields the visible records.
func (s readersStore) EachView(ctx context.Context, yield func(*record.State) error) error {
	return s.all.EachView(ctx, func(state *record.State) error {
		if s.filter.Hides(state) {
			return nil
		}
		return yield(s.filter.State(state))
	})
}

// Spaces returns the spaces that the reader may read.
func (s readersStore) Spaces() []record.Space {
	return slices.DeleteFunc(slices.Clone(s.all.Spaces()), s.filter.HidesSpace)
}

// Frontiers returns the frontiers of the spaces that the reader may read.
func (s readersStore) Frontiers() []record.Frontier {
	return slices.DeleteFunc(slices.Clone(s.all.Frontiers()), func(f record.Frontier) bool { return s.filter.HidesSpace(f.Space) })
}

// PendingCount counts the tentative edits in the spaces that the reader may read.
func (s readersStore) PendingCount() int {
	count := s.all.PendingCount()
	if count == 0 {
		return 0
	}
	for _, space := range s.all.Spaces() {
		if s.filter.HidesSpace(space) {
			count -= s.all.PendingIn(space)
		}
	}
	return max(count, 0)
}

// PendingIn counts the tentative edits of a space that the reader may read.
func (s readersStore) PendingIn(space record.Space) int {
	if s.filter.HidesSpace(space) {
		return 0
	}
	return s.all.PendingIn(space)
}

// PendingAfter returns what is visible of up to limit tentative edits of a space.
func (s readersStore) PendingAfter(space record.Space, after store.PendingCursor, limit int) []*record.Edit {
	return s.filter.Edits(s.all.PendingAfter(space, after, limit))
}

// PendingOf returns the tentative edits of a visible record.
func (s readersStore) PendingOf(id record.ID) []*record.Edit {
	edits := s.all.PendingOf(id)
	if len(edits) == 0 || s.filter.HidesID(id) {
		return nil
	}
	return s.filter.Edits(edits)
}

// PendingEdit returns what is visible of a tentative edit. Of a hidden one that is only its id, so that its author can wait for it.
func (s readersStore) PendingEdit(id record.EditID) (*record.Edit, bool) {
	edit, isPending := s.all.PendingEdit(id)
	if edit = s.filter.Edit(edit); edit == nil && isPending {
		edit = &record.Edit{Header: record.Header{ID: id}}
	}
	return edit, isPending
}

// Edit returns what is visible of an edit, or nil.
func (s readersStore) Edit(id record.EditID) (*record.Edit, error) {
	edit, err := s.all.Edit(id)
	return s.filter.Edit(edit), err
}

// Parked returns a page of parked edits without those that touch a hidden record, because the reason for parking may quote it.
func (s readersStore) Parked(ctx context.Context, cursor string) ([]store.ParkedEdit, string, error) {
	edits, next, err := s.all.Parked(ctx, cursor)
	return slices.DeleteFunc(edits, func(parked store.ParkedEdit) bool { return s.filter.Edit(parked.Edit) != parked.Edit }), next, err
}

// SettledEdits returns the settled edits that touch no hidden record.
func (s readersStore) SettledEdits(ctx context.Context) ([]store.SettledEdit, error) {
	edits, err := s.all.SettledEdits(ctx)
	return slices.DeleteFunc(edits, func(settled store.SettledEdit) bool { return s.filter.Edit(settled.Edit) != settled.Edit }), err
}

// DecidedAt returns when the leader decided an edit. Only visible records reveal the ids of their edits.
func (s readersStore) DecidedAt(id record.EditID) (clock.Stamp, error) { return s.all.DecidedAt(id) }

// Conflicted returns the visible records that have conflicts.
func (s readersStore) Conflicted(ctx context.Context) ([]record.ID, error) {
	ids, err := s.all.Conflicted(ctx)
	return slices.DeleteFunc(ids, s.filter.HidesID), err
}

// Health returns the store's health, which says nothing about records.
func (s readersStore) Health() store.Health { return s.all.Health() }

// Verify checks the whole store. Its findings name damaged parts, not their content.
func (s readersStore) Verify(ctx context.Context) ([]store.Finding, error) { return s.all.Verify(ctx) }

// Blobs returns the attachments. They are addressed by their hashes, which only the records reveal.
func (s readersStore) Blobs() *store.Blobs { return s.all.Blobs() }
