package bundle

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// wantedMax bounds the missing files that are compared with those in a section.
const wantedMax = 1 << 20

// sectionBlobs wraps the replica's blobs so that only the next file in the section is wanted, because a bundle cannot answer requests
// for others.
type sectionBlobs struct {
	session.Blobs
	wanted map[record.Hash]bool // files that stored edits refer to; loaded at the first file
	next   []record.Hash
}

// Wanted returns the next file in the section, unless it is already stored.
func (o *sectionBlobs) Wanted(int) []record.Hash {
	return slices.DeleteFunc(slices.Clone(o.next), o.Has)
}

// isWanted reports whether a stored edit refers to the file and the file was missing when this was first called.
func (o *sectionBlobs) isWanted(hash record.Hash) bool {
	if o.wanted == nil {
		o.wanted = map[record.Hash]bool{}
		for _, absent := range o.Blobs.Wanted(wantedMax) {
			o.wanted[absent] = true
		}
	}
	return o.wanted[hash]
}

// importFileChunk stores a chunk of an attached file if a stored edit refers to the file, skipping bytes that are already here. It
// counts the file once it is complete.
func (t *importer) importFileChunk(ctx context.Context, m *session.BlobChunk) error {
	if t.files == nil || m.Missing || len(m.Bytes) == 0 && m.Total > 0 {
		return nil
	}
	if m.Hash != t.file {
		if err := t.beginFile(ctx, m.Hash); err != nil {
			return err
		}
	}
	end := int64(m.Offset) + int64(len(m.Bytes))
	if t.fileOffset < 0 || int64(m.Offset) > t.fileOffset || end <= t.fileOffset && m.Total > 0 {
		return nil
	}
	m.Bytes = m.Bytes[t.fileOffset-int64(m.Offset):]
	m.Offset = uint64(t.fileOffset)
	if err := t.step(ctx, m); err != nil {
		return err
	}
	t.fileOffset = end
	if end == int64(m.Total) {
		t.fileOffset = -1
		if t.files.Has(m.Hash) {
			t.result.Files++
		}
	}
	return nil
}

// beginFile makes the session request the next file, if it is wanted and no other session is fetching it.
func (t *importer) beginFile(ctx context.Context, hash record.Hash) error {
	t.file, t.fileOffset, t.files.next = hash, -1, nil
	if !t.files.isWanted(hash) {
		return nil
	}
	t.files.next = []record.Hash{hash}
	replies, err := t.session.Poll(ctx)
	t.inspectReplies(replies)
	return err
}
