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

// blobTransfer is the part of a session that requests, sends and receives attached files.
type blobTransfer struct{ *Session }

// blobTransfer returns the session's transfer of attached files.
func (s *Session) blobTransfer() blobTransfer { return blobTransfer{s} }

// isWithheld reports whether the peer must not get a blob, nor learn that it is here.
func (t blobTransfer) isWithheld(hash record.Hash) bool {
	return t.cfg.WithholdsBlob != nil && t.cfg.WithholdsBlob(hash)
}

// requestBlobs asks the peer for blobs that stored edits refer to and that are missing here. A desktop does not name a withheld blob. A
// node does, because somebody outside a team may have attached it to a record that they logged for that team.
func (t blobTransfer) requestBlobs() {
	if t.cfg.Blobs == nil || len(t.downloads) >= concurrentBlobsMax {
		return
	}
	for _, hash := range t.cfg.Blobs.Wanted(blobCandidatesMax + len(t.peerLacks)) {
		if len(t.downloads) >= concurrentBlobsMax {
			return
		}
		if t.downloads[hash] != nil || t.peerLacks[hash] {
			continue
		}
		if t.cfg.Role != RoleNode && t.isWithheld(hash) {
			t.notePeerLacksBlob(hash)
			continue
		}
		if !t.cfg.Claims.tryAcquire(blobClaimKey(hash)) {
			continue
		}
		from := uint64(t.cfg.Blobs.Partial(hash))
		t.downloads[hash] = &blobDownload{from: from}
		t.controlQueue = append(t.controlQueue, &BlobWant{Hash: hash, Offset: from})
	}
}

// handleBlobWant queues a requested blob for sending, or replies that it is missing. A blob that is withheld from the peer counts as
// missing.
func (t blobTransfer) handleBlobWant(m *BlobWant) error {
	if len(t.uploads) >= 2*concurrentBlobsMax {
		return violation("session.BlobWant", "too many files are wanted at once")
	}
	if t.cfg.Blobs == nil || !t.cfg.Blobs.Has(m.Hash) || t.isWithheld(m.Hash) {
		t.reportBlobMissing(m.Hash)
		return nil
	}
	t.uploads = append(t.uploads, blobUpload{BlobWant: *m})
	return nil
}

// reportBlobMissing tells the peer that a blob is not stored here, and remembers to announce the blob when it arrives.
func (t blobTransfer) reportBlobMissing(hash record.Hash) {
	if len(t.blobsToAnnounce) < missingBlobsMax {
		t.blobsToAnnounce[hash] = true
	}
	t.controlQueue = append(t.controlQueue, &BlobChunk{Hash: hash, Missing: true})
}

// nextBlobMessages announces requested blobs that have arrived since, and returns chunks of the requested blobs until the send window is
// full. It advances the uploads and counts the chunks as in flight. A damaged or lost blob is reported to the peer as missing.
func (t blobTransfer) nextBlobMessages() ([]Message, error) {
	if t.cfg.Blobs == nil {
		return nil, nil
	}
	var out []Message
	for _, hash := range slices.SortedFunc(maps.Keys(t.blobsToAnnounce), func(a, b record.Hash) int { return bytes.Compare(a[:], b[:]) }) {
		if t.cfg.Blobs.Has(hash) && !t.isWithheld(hash) {
			delete(t.blobsToAnnounce, hash)
			out = append(out, &BlobHave{Hash: hash})
		}
	}
	for len(t.uploads) > 0 && t.inFlightBytes < windowBytes {
		want := &t.uploads[0]
		chunk, err := t.readChunk(want)
		if fault.Is(err, fault.Corrupt) || fault.Is(err, fault.NotFound) { // a damaged file counts as missing
			t.cfg.Log.Warn("a file on this device is damaged or missing", "hash", want.Hash, "error", err)
			if t.cfg.Blobs.Has(want.Hash) { // it could not be set aside, so it must not be announced as arrived
				t.controlQueue = append(t.controlQueue, &BlobChunk{Hash: want.Hash, Missing: true})
			} else {
				t.reportBlobMissing(want.Hash)
			}
			t.uploads = t.uploads[1:]
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, chunk)
		t.trackInFlight(len(chunk.Bytes))
		want.Offset += uint64(len(chunk.Bytes))
		if want.Offset >= chunk.Total {
			t.uploads = t.uploads[1:]
		}
	}
	return out, nil
}

// readChunk reads the chunk of an upload at want.Offset, without advancing the offset. The first call checks the file against its hash and
// sets want.verified, so that later calls skip the check.
func (t blobTransfer) readChunk(want *blobUpload) (*BlobChunk, error) {
	size, err := t.cfg.Blobs.Size(want.Hash)
	if err != nil {
		return nil, err
	}
	m := &BlobChunk{Hash: want.Hash, Offset: min(want.Offset, uint64(size)), Total: uint64(size)}
	m.Bytes = make([]byte, min(m.Total-m.Offset, limit.BlobChunkBytes))
	open := t.cfg.Blobs.Open
	if want.verified {
		open = t.cfg.Blobs.Reopen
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
func (t blobTransfer) handleBlobChunk(ctx context.Context, m *BlobChunk) error {
	if t.peerLacks[m.Hash] && !m.Missing {
		t.receivedCount++ // the rest of an abandoned download
		return nil
	}
	download := t.downloads[m.Hash]
	if download == nil {
		return violation("session.BlobChunk", "a file came that was not asked for")
	}
	if m.Missing {
		t.endDownload(m.Hash)
		t.notePeerLacksBlob(m.Hash)
		return nil
	}
	t.receivedCount++
	last := m.Offset+uint64(len(m.Bytes)) == m.Total
	if download.discard {
		if last {
			delete(t.downloads, m.Hash)
		}
		return nil
	}
	done, err := t.cfg.Blobs.WriteChunk(ctx, m.Hash, int64(m.Offset), int64(m.Total), m.Bytes)
	switch {
	case fault.Is(err, fault.Corrupt) && download.from > 0:
		// The first part came from another peer and may have been the corrupt one, so this peer will be asked for the whole blob.
		t.cfg.Log.Warn("a file received in parts failed verification", "peer", t.peer.Device, "hash", m.Hash)
		t.stopDownload(m.Hash, download, last)
	case fault.Is(err, fault.Corrupt), fault.Is(err, fault.Invalid), err == nil && !done && last:
		// The peer's copy does not match its hash. Another peer may hold a good one.
		t.cfg.Log.Warn("a file from a peer failed verification", "peer", t.peer.Device, "hash", m.Hash)
		t.notePeerLacksBlob(m.Hash)
		t.endDownload(m.Hash)
	case fault.Is(err, fault.DiskFull):
		// Edits may still fit where files do not, so the session continues without the file.
		t.cfg.Log.Warn("there is not enough disk space for a file from a peer", "hash", m.Hash)
		t.stopDownload(m.Hash, download, last)
	case fault.Is(err, fault.Forbidden): // it was erased during the transfer
		t.stopDownload(m.Hash, download, last)
	case err != nil:
		return err
	case done:
		t.stopDownload(m.Hash, download, last)
		t.notePeerHasBlob(m.Hash)
		t.controlQueue = append(t.controlQueue, &BlobHave{Hash: m.Hash})
	}
	return nil
}

// stopDownload releases a blob so that another session may fetch it. Unless this was the last chunk, the remaining ones are ignored.
func (t blobTransfer) stopDownload(hash record.Hash, download *blobDownload, last bool) {
	t.endDownload(hash)
	if !last {
		download.discard = true
		t.downloads[hash] = download
	}
}

// notePeerHasBlob tells Config.OnPeerHasBlob that the peer holds a blob.
func (t blobTransfer) notePeerHasBlob(hash record.Hash) {
	if t.cfg.OnPeerHasBlob != nil {
		t.cfg.OnPeerHasBlob(hash)
	}
}

// notePeerLacksBlob records that the peer does not hold a blob, so that it is not requested again.
func (t blobTransfer) notePeerLacksBlob(hash record.Hash) {
	if len(t.peerLacks) < missingBlobsMax {
		t.peerLacks[hash] = true
	}
}

// endDownload forgets a download and releases its claim.
func (t blobTransfer) endDownload(hash record.Hash) {
	delete(t.downloads, hash)
	t.cfg.Claims.release(blobClaimKey(hash))
}

// releaseBlobs releases the claims on all downloads when the session ends.
func (t blobTransfer) releaseBlobs() {
	for hash, download := range t.downloads {
		if !download.discard {
			t.cfg.Claims.release(blobClaimKey(hash))
		}
	}
	clear(t.downloads)
}

// blobClaimKey returns the key in Claims that lets only one session at a time download a blob.
func blobClaimKey(hash record.Hash) string { return "blob/" + string(hash[:]) }
