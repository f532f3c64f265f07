package store

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/engine/record"
)

// EditsToHandOver returns this device's tentative edits in the given spaces, by space and time, except those already passed to
// MarkHandedOver. Leave refuses to delete a space while there are any.
func (s *Store) EditsToHandOver(spaces ...record.Space) []*record.Edit {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var edits []*record.Edit
	for _, space := range spaces {
		for _, e := range s.pending.ordered[space] {
			if e.ID.Device == s.device && !s.closed && e.ID.Sequence > s.decidedSequence(spaceIncarnation{space, e.ID.Incarnation}) {
				edits = append(edits, e)
			}
		}
	}
	return edits
}

// MarkHandedOver durably records that the edits from EditsToHandOver have been saved elsewhere, so that Leave may discard them. Their
// files outlast Leave until a node has fetched them.
func (s *Store) MarkHandedOver(ctx context.Context, edits []*record.Edit) error {
	if len(edits) == 0 {
		return nil
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	last := map[spaceIncarnation]*record.Edit{}
	for _, e := range edits {
		if at := (spaceIncarnation{e.Space, e.ID.Incarnation}); last[at] == nil || last[at].ID.Sequence < e.ID.Sequence {
			last[at] = e
		}
		for _, hash := range e.Blobs {
			if err := s.blobs.keepForUpload(hash); err != nil {
				return err
			}
		}
	}
	// The journal no longer replays these edits, so the database must hold them until the space is left.
	if err := errors.Join(ctx.Err(), s.flushDeferred()); err != nil {
		return err
	}
	var c storeUpdate
	for at, e := range last {
		c.set.put(incarnationKey(famLeft, at.space, at.Incarnation), committedSequence{e.ID.Sequence, e.Sealed.Hash()}.encode())
	}
	if err := s.commit(&c); err != nil {
		return err
	}
	s.startNewIncarnations() // a later edit must not depend on one that the journal has dropped
	return s.syncDatabase()
}

const (
	// uploadMarkSuffix ends the name of a file in holdersFolder that marks a blob as kept only until a node has it.
	uploadMarkSuffix = ".upload"
	// uploadMarkRetention limits how long such a blob is kept, because a node that got it from another device never asks for it.
	uploadMarkRetention = 30 * 24 * time.Hour
)

// keepForUpload writes a marker file, with the current time, that stops Leave from deleting a blob before a node has fetched it. It does
// nothing if the blob is not here or another device is known to hold it.
func (b *Blobs) keepForUpload(h record.Hash) error {
	if _, known := b.Holder(h); known || !b.Has(h) {
		return nil
	}
	mark := b.store.cfg.Wall().UTC().Format(time.RFC3339)
	return folderFault(diskfile.Replace(b.holderPath(h)+uploadMarkSuffix, []byte(mark), fileMode), "store.MarkHandedOver", b.folder)
}

// isKeptForUpload reports whether keepForUpload has marked a blob.
func (b *Blobs) isKeptForUpload(h record.Hash) bool {
	_, err := os.Stat(b.holderPath(h) + uploadMarkSuffix)
	return err == nil
}

// endUpload removes the marker that keepForUpload wrote, and deletes the blob too unless a stored edit refers to it.
func (b *Blobs) endUpload(h record.Hash) error {
	refs, err := b.Referenced()
	if err == nil && !slices.ContainsFunc(refs, func(ref BlobRef) bool { return ref.Hash == h }) {
		err = b.remove([]record.Hash{h})
	}
	if err != nil {
		return err
	}
	if err := os.Remove(b.holderPath(h) + uploadMarkSuffix); !errors.Is(err, fs.ErrNotExist) {
		return folderFault(err, "store.Leave", b.folder)
	}
	return nil
}

// endOverdueUploads calls endUpload, which may delete the blob, for each blob that keepForUpload marked more than uploadMarkRetention ago.
// It does nothing while any edit is tentative, because the nodes may not have heard of the files yet.
func (b *Blobs) endOverdueUploads(ctx context.Context) error {
	marks, err := filepath.Glob(filepath.Join(b.folder, holdersFolder, "*"+uploadMarkSuffix))
	if err != nil || len(marks) == 0 || b.store.PendingCount() > 0 {
		return err
	}
	var overdue []record.Hash
	err = b.Each(ctx, func(h record.Hash) error {
		if mark, err := os.ReadFile(b.holderPath(h) + uploadMarkSuffix); err == nil {
			if at, err := time.Parse(time.RFC3339, string(mark)); err != nil || b.store.cfg.Wall().Sub(at) > uploadMarkRetention {
				overdue = append(overdue, h)
			}
		}
		return nil
	})
	for _, h := range overdue {
		err = errors.Join(err, b.endUpload(h))
	}
	return err
}
