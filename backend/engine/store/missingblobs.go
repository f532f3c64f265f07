package store

import (
	"bytes"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
)

// BlobRef is a blob that a stored edit references. It may or may not be on this device.
type BlobRef struct {
	Hash   record.Hash
	Record record.ID // the first record that the edit modifies, or zero if unknown
}

// missingIndex lists the blobs that stored edits reference but that are not on this device. It is built on first use and maintained
// incrementally.
type missingIndex struct {
	built    bool
	missing  map[record.Hash]record.ID
	revision uint64 // goes up with every change
}

// Wanted returns up to maxCount sorted hashes of the blobs that stored edits reference but that are not on this device. It first builds
// the index of missing blobs if necessary.
func (b *Blobs) Wanted(maxCount int) []record.Hash {
	b.store.buildMissingIndex()
	b.mu.Lock()
	defer b.mu.Unlock()
	all := slices.SortedFunc(maps.Keys(b.index.missing), func(x, y record.Hash) int { return bytes.Compare(x[:], y[:]) })
	return all[:min(len(all), max(maxCount, 0))]
}

// Missing returns the blobs that edits refer to but this device lacks, in no particular order, and a revision that changes whenever the
// list does. It first builds the index of missing blobs if necessary.
func (b *Blobs) Missing() ([]BlobRef, uint64) {
	b.store.buildMissingIndex()
	b.mu.Lock()
	defer b.mu.Unlock()
	all := make([]BlobRef, 0, len(b.index.missing))
	for hash, recordID := range b.index.missing {
		all = append(all, BlobRef{hash, recordID})
	}
	return all, b.index.revision
}

// MissingRevision returns the revision number of the list of missing blobs, without the list. It builds the index of them if necessary.
func (b *Blobs) MissingRevision() uint64 {
	b.store.buildMissingIndex()
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.index.revision
}

// firstRecordOf returns the record of an edit's first mutation, or zero if it has none.
func firstRecordOf(e *record.Edit) record.ID {
	if len(e.Mutations) == 0 {
		return record.ID{}
	}
	return e.Mutations[0].Record
}

// blobsReferencedBy returns an edit's blobs, each attributed to the edit's first record.
func blobsReferencedBy(e *record.Edit) []BlobRef {
	refs := make([]BlobRef, 0, len(e.Blobs))
	for _, hash := range e.Blobs {
		refs = append(refs, BlobRef{hash, firstRecordOf(e)})
	}
	return refs
}

// buildMissingIndex builds the index of missing blobs unless it exists. It holds writing so that no edit is missed.
func (s *Store) buildMissingIndex() {
	if s.blobs.isIndexBuilt() {
		return
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	refs, err := s.referencedBlobs()
	if err != nil {
		s.cfg.Log.Error("the list of attached files could not be read", "error", err)
		return
	}
	s.blobs.setIndex(refs)
}

// Referenced returns every blob that a stored edit references, present or not. A blob appears once for each space whose committed edits
// reference it, and again for each tentative edit that does.
func (b *Blobs) Referenced() ([]BlobRef, error) { return b.store.referencedBlobs() }

// referencedBlobs returns the blobs that edits reference, those of committed edits first.
func (s *Store) referencedBlobs() ([]BlobRef, error) {
	s.mu.RLock()
	spaces := s.spacesLocked(record.ID{})
	var refs, tentative []BlobRef
	for _, edits := range s.pending.ordered {
		for _, e := range edits {
			tentative = append(tentative, blobsReferencedBy(e)...)
		}
	}
	r, err := s.readerLocked()
	s.mu.RUnlock()
	if err != nil {
		return nil, err
	}
	defer r.close()
	for _, space := range spaces {
		committed, err := r.referencedBlobsIn(space)
		if err != nil {
			return nil, err
		}
		refs = append(refs, committed...)
	}
	return append(refs, tentative...), nil
}

// ReferencedIn returns the sorted hashes of the blobs that a space's committed edits reference, present or not.
func (b *Blobs) ReferencedIn(space record.Space) ([]record.Hash, error) {
	r, err := b.store.reader()
	if err != nil {
		return nil, err
	}
	defer r.close()
	refs, err := r.referencedBlobsIn(space)
	hashes := make([]record.Hash, 0, len(refs))
	for _, blob := range refs {
		hashes = append(hashes, blob.Hash)
	}
	return hashes, err
}

// referencedBlobsIn returns the blobs that a space's committed edits reference.
func (r *reader) referencedBlobsIn(space record.Space) (refs []BlobRef, err error) {
	err = scan(r.txn, spaceKey(famBlob, space), func(key, value []byte) error {
		_, rest, ok := splitSpace(key)
		if !ok || len(rest) != len(record.Hash{}) {
			return nil
		}
		blob := BlobRef{Hash: record.Hash(rest)}
		if len(value) == len(blob.Record) {
			blob.Record = record.ID(value)
		}
		refs = append(refs, blob)
		return nil
	})
	return refs, r.db.readFault(err, "store.Blobs.Named")
}

// isIndexBuilt reports whether the index of blobs that edits reference but this device lacks has been built.
func (b *Blobs) isIndexBuilt() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.index.built
}

// setIndex rebuilds the index of missing blobs from all referenced ones, leaving out those that are present or erased.
func (b *Blobs) setIndex(refs []BlobRef) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.index = missingIndex{built: true, missing: map[record.Hash]record.ID{}, revision: b.index.revision + 1}
	for _, blob := range refs {
		b.addMissingLocked(blob)
	}
}

// addMissingLocked adds a blob to the index unless it is present or erased. The first known record is kept. The caller holds mu.
func (b *Blobs) addMissingLocked(blob BlobRef) {
	if known := b.index.missing[blob.Hash]; known == (record.ID{}) && !b.redacted[blob.Hash] && !b.Has(blob.Hash) {
		b.index.missing[blob.Hash] = blob.Record
		b.index.revision++
	}
}

// addMissing adds those blobs of a new edit that this device lacks to the index of missing blobs, if that has been built.
func (b *Blobs) addMissing(refs []BlobRef) {
	if len(refs) == 0 {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, blob := range refs {
		if b.index.built {
			b.addMissingLocked(blob)
		}
	}
}

// NoteMissing lists a referenced blob as missing if it is not on the disk, so that one whose file was deleted is downloaded again.
func (b *Blobs) NoteMissing(h record.Hash) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if _, isListed := b.index.missing[h]; b.index.built && !isListed {
		b.addMissingLocked(BlobRef{Hash: h})
	}
}

// invalidateIndex makes the next use rebuild the index of missing blobs.
func (b *Blobs) invalidateIndex() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.index = missingIndex{revision: b.index.revision + 1}
}
