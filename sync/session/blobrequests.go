package session

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/engine/record"
)

// BlobPriorities says which missing blobs go ahead of the others, and which must wait.
type BlobPriorities interface {
	// Urgent returns the wanted blobs that a person asked for, the latest request first.
	Urgent() []record.Hash
	// IsDeferred reports whether a blob's download must stop for now, as on a metered connection.
	IsDeferred(hash record.Hash) bool
	// ExpectedSize returns the size of a wanted blob, or math.MaxInt64 if it is unknown.
	ExpectedSize(hash record.Hash) int64
}

// requestBlobs asks the peer for blobs that stored edits refer to and that are missing here. While any session of the replica fetches an
// urgent blob, the other downloads are cancelled, because they may share its link. They resume where they stopped. The
// smallest urgent blob goes first.
func (s *Session) requestBlobs() {
	if s.cfg.Blobs == nil {
		return
	}
	if priorities := s.cfg.BlobPriorities; priorities != nil {
		bySize := func(a, b record.Hash) int { return cmp.Compare(priorities.ExpectedSize(a), priorities.ExpectedSize(b)) }
		for _, urgent := range slices.SortedStableFunc(slices.Values(priorities.Urgent()), bySize) {
			if s.cfg.Claims.IsFetching(urgent) || len(s.downloads) <= concurrentBlobsMax+overtakingBlobsMax && s.requestBlob(urgent) {
				s.cancelDownloads(func(hash record.Hash) bool { return hash != urgent })
				return
			}
		}
		s.cancelDownloads(priorities.IsDeferred)
	}
	if len(s.downloads) >= concurrentBlobsMax && !s.hasRoomToOvertake() {
		return
	}
	for _, hash := range s.cfg.Blobs.Wanted(blobCandidatesMax + len(s.peerLacks)) {
		if len(s.downloads) < concurrentBlobsMax || s.hasRoomToOvertake() && s.isMuchSmallerThanDownloads(hash) {
			s.requestBlob(hash)
		}
	}
}

// hasRoomToOvertake reports whether a further blob may be requested, which the peer would send first if it were the smallest.
func (s *Session) hasRoomToOvertake() bool {
	return s.cfg.BlobPriorities != nil && len(s.downloads) < concurrentBlobsMax+overtakingBlobsMax
}

func (s *Session) isMuchSmallerThanDownloads(hash record.Hash) bool {
	size := s.cfg.BlobPriorities.ExpectedSize(hash)
	for running := range s.downloads {
		if size >= s.cfg.BlobPriorities.ExpectedSize(running)/2 {
			return false
		}
	}
	return true
}

// requestBlob asks the peer for the rest of a blob, and reports whether it did. A desktop does not name a withheld blob. A node does,
// because somebody outside a team may have attached it to a record that they logged for that team.
func (s *Session) requestBlob(hash record.Hash) bool {
	if s.downloads[hash] != nil || s.peerLacks[hash] {
		return false
	}
	if s.cfg.Role != RoleNode && s.isWithheld(hash) {
		s.notePeerLacksBlob(hash)
		return false
	}
	if !s.cfg.Claims.tryAcquire(blobClaimKey(hash)) {
		return false
	}
	if len(s.downloads) == 0 {
		s.chunkAwaitedSince, s.wasChunkLate = s.cfg.Now(), false
	}
	from := uint64(s.cfg.Blobs.Partial(hash))
	s.downloads[hash] = &blobDownload{from: from}
	s.controlQueue = append(s.controlQueue, &BlobWant{Hash: hash, Offset: from})
	return true
}

// cancelDownloads asks the peer to stop sending the selected blobs. Each download goes on until the peer confirms or the blob is complete.
func (s *Session) cancelDownloads(isSelected func(record.Hash) bool) {
	for _, hash := range sortedHashes(s.downloads) {
		if download := s.downloads[hash]; !download.cancelled && isSelected(hash) {
			download.cancelled = true
			s.controlQueue = append(s.controlQueue, &BlobWant{Hash: hash, Cancel: true})
		}
	}
}

// cancelUpload stops sending a blob and confirms that. If the last chunk has been sent, that chunk ends the peer's download instead.
func (s *Session) cancelUpload(hash record.Hash) {
	if i := slices.IndexFunc(s.uploads, func(upload blobUpload) bool { return upload.Hash == hash }); i >= 0 {
		s.uploads = slices.Delete(s.uploads, i, i+1)
		s.controlQueue = append(s.controlQueue, &BlobChunk{Hash: hash, Cancelled: true})
	}
}

func sortedHashes[V any](byHash map[record.Hash]V) []record.Hash {
	return slices.SortedFunc(maps.Keys(byHash), func(a, b record.Hash) int { return bytes.Compare(a[:], b[:]) })
}
