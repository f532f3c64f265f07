package session

import (
	"bytes"
	"context"
	"io"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

const (
	// concurrentBlobsMax is how many blobs one session fetches at a time. It serves twice as many, to allow for messages in flight.
	concurrentBlobsMax = 4
	// blobCandidatesMax is how many wanted blobs are examined to find one that no other session is fetching.
	blobCandidatesMax = 64
	// missingBlobsMax bounds the blobs that a session remembers as missing, on either side.
	missingBlobsMax = 4096
)

// blobDownload is a blob that was requested from the peer.
type blobDownload struct {
	from    uint64 // bytes already stored when it was requested; the peer sends the rest
	discard bool   // the remaining chunks are ignored: the blob is no longer needed, or there is no room
}

// blobUpload is a blob that the peer requested. Offset is that of the next chunk.
type blobUpload struct {
	BlobWant
	verified bool // the file has been checked against its hash
}

// isWithheld reports whether the peer must not get a blob, nor learn that it is here.
func (s *Session) isWithheld(hash record.Hash) bool {
	return s.cfg.WithholdsBlob != nil && s.cfg.WithholdsBlob(hash)
}

// requestBlobs asks the peer for blobs that stored edits refer to and that are missing here. A desktop does not name a withheld blob. A
// node does, because somebody outside a team may have attached it to a record that they logged for that team.
func (s *Session) requestBlobs() {
	if s.cfg.Blobs == nil || len(s.downloads) >= concurrentBlobsMax {
		return
	}
	for _, hash := range s.cfg.Blobs.Wanted(blobCandidatesMax + len(s.peerLacks)) {
		if len(s.downloads) >= concurrentBlobsMax {
			return
		}
		if s.downloads[hash] != nil || s.peerLacks[hash] {
			continue
		}
		if s.cfg.Role != RoleNode && s.isWithheld(hash) {
			s.notePeerLacksBlob(hash)
			continue
		}
		if !s.cfg.Claims.tryAcquire(blobClaimKey(hash)) {
			continue
		}
		from := uint64(s.cfg.Blobs.Partial(hash))
		s.downloads[hash] = &blobDownload{from: from}
		s.controlQueue = append(s.controlQueue, &BlobWant{Hash: hash, Offset: from})
	}
}

// handleBlobWant queues a requested blob for sending, or replies that it is missing. A blob that is withheld from the peer counts as
// missing.
func (s *Session) handleBlobWant(m *BlobWant) error {
	if len(s.uploads) >= 2*concurrentBlobsMax {
		return violation("session.BlobWant", "too many files are wanted at once")
	}
	if s.cfg.Blobs == nil || !s.cfg.Blobs.Has(m.Hash) || s.isWithheld(m.Hash) {
		s.reportBlobMissing(m.Hash)
		return nil
	}
	s.uploads = append(s.uploads, blobUpload{BlobWant: *m})
	return nil
}

// reportBlobMissing tells the peer that a blob is not stored here, and remembers to announce the blob when it arrives.
func (s *Session) reportBlobMissing(hash record.Hash) {
	if len(s.blobsToAnnounce) < missingBlobsMax {
		s.blobsToAnnounce[hash] = true
	}
	s.controlQueue = append(s.controlQueue, &BlobChunk{Hash: hash, Missing: true})
}

// nextBlobMessages announces requested blobs that have arrived since, and returns chunks of the requested blobs until the send window is
// full. It advances the uploads and counts the chunks as in flight. A damaged or lost blob is reported to the peer as missing.
func (s *Session) nextBlobMessages() ([]Message, error) {
	if s.cfg.Blobs == nil {
		return nil, nil
	}
	var out []Message
	for _, hash := range slices.SortedFunc(maps.Keys(s.blobsToAnnounce), func(a, b record.Hash) int { return bytes.Compare(a[:], b[:]) }) {
		if s.cfg.Blobs.Has(hash) && !s.isWithheld(hash) {
			delete(s.blobsToAnnounce, hash)
			out = append(out, &BlobHave{Hash: hash})
		}
	}
	for len(s.uploads) > 0 && s.inFlightBytes < windowBytes {
		want := &s.uploads[0]
		chunk, err := s.readChunk(want)
		if fault.Is(err, fault.Corrupt) || fault.Is(err, fault.NotFound) { // a damaged file counts as missing
			s.cfg.Log.Warn("a file on this device is damaged or missing", "hash", want.Hash, "error", err)
			if s.cfg.Blobs.Has(want.Hash) { // it could not be set aside, so it must not be announced as arrived
				s.controlQueue = append(s.controlQueue, &BlobChunk{Hash: want.Hash, Missing: true})
			} else {
				s.reportBlobMissing(want.Hash)
			}
			s.uploads = s.uploads[1:]
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, chunk)
		s.trackInFlight(len(chunk.Bytes))
		want.Offset += uint64(len(chunk.Bytes))
		if want.Offset >= chunk.Total {
			s.uploads = s.uploads[1:]
		}
	}
	return out, nil
}

// readChunk reads the chunk of an upload at want.Offset, without advancing the offset. The first call checks the file against its hash and
// sets want.verified, so that later calls skip the check.
func (s *Session) readChunk(want *blobUpload) (*BlobChunk, error) {
	size, err := s.cfg.Blobs.Size(want.Hash)
	if err != nil {
		return nil, err
	}
	m := &BlobChunk{Hash: want.Hash, Offset: min(want.Offset, uint64(size)), Total: uint64(size)}
	m.Bytes = make([]byte, min(m.Total-m.Offset, limit.BlobChunkBytes))
	open := s.cfg.Blobs.Open
	if want.verified {
		open = s.cfg.Blobs.Reopen
	}
	want.verified = true
	file, err := open(want.Hash)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if _, err := file.Seek(int64(m.Offset), io.SeekStart); err != nil {
		return nil, err
	}
	_, err = io.ReadFull(file, m.Bytes)
	return m, err
}

// handleBlobChunk stores a chunk of a requested blob and, once the blob is complete, tells the peer that it has arrived. A blob that is
// missing at the peer, corrupt, erased meanwhile or too large for the disk ends that download but not the session. Remaining chunks of an
// abandoned download are dropped, and a chunk that was never requested is a protocol violation.
func (s *Session) handleBlobChunk(ctx context.Context, m *BlobChunk) error {
	if s.peerLacks[m.Hash] && !m.Missing {
		s.receivedCount++ // the rest of an abandoned download
		return nil
	}
	download := s.downloads[m.Hash]
	if download == nil {
		return violation("session.BlobChunk", "a file came that was not asked for")
	}
	if m.Missing {
		s.endDownload(m.Hash)
		s.notePeerLacksBlob(m.Hash)
		return nil
	}
	s.receivedCount++
	last := m.Offset+uint64(len(m.Bytes)) == m.Total
	if download.discard {
		if last {
			delete(s.downloads, m.Hash)
		}
		return nil
	}
	done, err := s.cfg.Blobs.WriteChunk(ctx, m.Hash, int64(m.Offset), int64(m.Total), m.Bytes)
	switch {
	case fault.Is(err, fault.Corrupt) && download.from > 0:
		// The first part came from another peer and may have been the corrupt one, so this peer will be asked for the whole blob.
		s.cfg.Log.Warn("a file received in parts failed verification", "peer", s.peer.Device, "hash", m.Hash)
		s.stopDownload(m.Hash, download, last)
	case fault.Is(err, fault.Corrupt), fault.Is(err, fault.Invalid), err == nil && !done && last:
		// The peer's copy does not match its hash. Another peer may hold a good one.
		s.cfg.Log.Warn("a file from a peer failed verification", "peer", s.peer.Device, "hash", m.Hash)
		s.notePeerLacksBlob(m.Hash)
		s.endDownload(m.Hash)
	case fault.Is(err, fault.DiskFull):
		// Edits may still fit where files do not, so the session continues without the file.
		s.cfg.Log.Warn("there is not enough disk space for a file from a peer", "hash", m.Hash)
		s.stopDownload(m.Hash, download, last)
	case fault.Is(err, fault.Forbidden): // it was erased during the transfer
		s.stopDownload(m.Hash, download, last)
	case err != nil:
		return err
	case done:
		s.stopDownload(m.Hash, download, last)
		s.notePeerHasBlob(m.Hash)
		s.controlQueue = append(s.controlQueue, &BlobHave{Hash: m.Hash})
	}
	return nil
}

// stopDownload releases a blob so that another session may fetch it. Unless this was the last chunk, the remaining ones are ignored.
func (s *Session) stopDownload(hash record.Hash, download *blobDownload, last bool) {
	s.endDownload(hash)
	if !last {
		download.discard = true
		s.downloads[hash] = download
	}
}

// notePeerHasBlob tells Config.OnPeerHasBlob that the peer holds a blob.
func (s *Session) notePeerHasBlob(hash record.Hash) {
	if s.cfg.OnPeerHasBlob != nil {
		s.cfg.OnPeerHasBlob(hash)
	}
}

// notePeerLacksBlob records that the peer does not hold a blob, so that it is not requested again.
func (s *Session) notePeerLacksBlob(hash record.Hash) {
	if len(s.peerLacks) < missingBlobsMax {
		s.peerLacks[hash] = true
	}
}

// endDownload forgets a download and releases its claim.
func (s *Session) endDownload(hash record.Hash) {
	delete(s.downloads, hash)
	s.cfg.Claims.release(blobClaimKey(hash))
}

// releaseBlobs releases the claims on all downloads when the session ends.
func (s *Session) releaseBlobs() {
	for hash, download := range s.downloads {
		if !download.discard {
			s.cfg.Claims.release(blobClaimKey(hash))
		}
	}
	clear(s.downloads)
}

// blobClaimKey returns the key in Claims that lets only one session at a time download a blob.
func blobClaimKey(hash record.Hash) string { return "blob/" + string(hash[:]) }
