//holdfast:serial

package session_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"math/rand/v2"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// randomContent returns file content that is unique to the seed.
func randomContent(seed uint64, bytes int) []byte {
	content := make([]byte, bytes)
	random := rand.New(rand.NewPCG(seed, 2))
	for i := range content {
		content[i] = byte(random.Uint32())
	}
	return content
}

func (s *side) put(t testing.TB, content []byte) record.Hash {
	t.Helper()
	hash, _, err := s.store.Blobs().Put(t.Context(), bytes.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

func (s *side) assertHasBlob(t testing.TB, content []byte) {
	t.Helper()
	file, err := s.store.Blobs().Open(sha256.Sum256(content))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if got, err := io.ReadAll(file); err != nil || !bytes.Equal(got, content) {
		t.Fatal("the file is another one", err)
	}
}

// Every session is cut after a few messages, and the next one is with another device that holds the file.
func TestBlobDownloadResumesFromAnotherPeer(t *testing.T) {
	a, b, c := newSide(t, "A"), newSide(t, "B"), newSide(t, "C")
	content := randomContent(1, 5<<20)
	hash := a.put(t, content)
	b.put(t, content)
	a.append(t, note(hash))
	syncStores(t, a, b, -1)
	came, chunks := int64(0), 0
	for round := 0; !c.store.Blobs().Has(hash); round++ {
		said := syncStores(t, []*side{a, b}[round%2], c, 9)
		chunks += said[session.KindBlobChunk]
		if now := c.store.Blobs().Partial(hash); now < came && !c.store.Blobs().Has(hash) || round > 100 {
			t.Fatalf("after %d cuts %d bytes are there, before it were %d", round, now, came)
		} else {
			came = now
		}
	}
	c.assertHasBlob(t, content)
	// At most the file was sent, plus what was in flight at each cut.
	if least := len(content) / limit.BlobChunkBytes; chunks < least || chunks > 2*least {
		t.Errorf("%d pieces were sent of a file that has %d", chunks, least)
	}
}

// Three edits refer to one file.
func TestOneFileInThreeEditsTravelsOnce(t *testing.T) {
	a, b := newSide(t, "A"), newSide(t, "B")
	content := randomContent(2, 3*limit.BlobChunkBytes)
	hash := a.put(t, content)
	a.append(t, note(hash), note(hash), note(hash))
	if said := syncStores(t, a, b, -1); said[session.KindBlobChunk] != 3 || said[session.KindBlobWant] != 1 {
		t.Errorf("it was said: %v", said)
	}
	b.assertHasBlob(t, content)
}

// Knowing the hash of a restricted file is not enough to get it, and a desktop does not reveal that hash.
func TestAWithheldBlobIsNeitherServedNorRequested(t *testing.T) {
	a, b := newSide(t, "A"), newSide(t, "B")
	hash := a.put(t, randomContent(9, 100))
	a.append(t, note(hash))
	withheld := func(record.Hash) bool { return true }
	a.withholdsBlob = withheld
	if said := syncStores(t, a, b, -1); said[session.KindBlobWant] != 1 || said[session.KindBlobHave] != 0 || b.store.Blobs().Has(hash) {
		t.Errorf("the file was served or announced: %v", said)
	}
	a.withholdsBlob, b.withholdsBlob = nil, withheld
	if said := syncStores(t, a, b, -1); said[session.KindBlobWant] != 0 {
		t.Errorf("the file was requested: %v", said)
	}
}

// corruptBlobs finds its files damaged after the first chunk.
type corruptBlobs struct{ session.Blobs }

func (b corruptBlobs) Reopen(hash record.Hash) (io.ReadSeekCloser, error) {
	f, err := b.Blobs.Reopen(hash)
	return corruptFile{f}, err
}

type corruptFile struct{ io.ReadSeekCloser }

func (f corruptFile) Read(into []byte) (int, error) {
	if at, err := f.Seek(0, io.SeekCurrent); err != nil || at >= limit.BlobChunkBytes {
		return 0, fault.New(fault.Corrupt, "test", i18n.Verbatim("An attached file is damaged."))
	}
	return f.ReadSeekCloser.Read(into)
}

// The session continues, and the rest comes from a peer with an intact copy.
func TestDamagedBlobCountsAsMissing(t *testing.T) {
	a, b, c := newSide(t, "A"), newSide(t, "B"), newSide(t, "C")
	content, other := randomContent(3, 3*limit.BlobChunkBytes), randomContent(4, 1000)
	hash, small := a.put(t, content), a.put(t, other)
	b.put(t, content)
	a.blobs = corruptBlobs{a.store.Blobs()}
	a.append(t, note(hash), note(small))
	syncStores(t, a, c, -1)
	if c.store.Blobs().Has(hash) {
		t.Error("a damaged file arrived")
	}
	c.assertHasBlob(t, other)
	syncStores(t, b, c, -1)
	c.assertHasBlob(t, content)
}

// wrongContentBlobs serves bytes that do not match the requested hash.
type wrongContentBlobs struct {
	session.Blobs
	content []byte
}

func (b wrongContentBlobs) Has(record.Hash) bool                               { return true }
func (b wrongContentBlobs) Size(record.Hash) (int64, error)                    { return int64(len(b.content)), nil }
func (b wrongContentBlobs) Wanted(int) []record.Hash                           { return nil }
func (b wrongContentBlobs) Reopen(hash record.Hash) (io.ReadSeekCloser, error) { return b.Open(hash) }

func (b wrongContentBlobs) Open(record.Hash) (io.ReadSeekCloser, error) {
	return struct {
		io.ReadSeeker
		io.Closer
	}{bytes.NewReader(b.content), io.NopCloser(nil)}, nil
}

func TestWrongBytesAreRefusedAndAskedOfSomebodyElse(t *testing.T) {
	content := randomContent(3, 4*limit.BlobChunkBytes)
	for name, wrong := range map[string][]byte{
		"as long":        randomContent(4, len(content)),
		"longer":         randomContent(4, len(content)+2*limit.BlobChunkBytes),
		"shorter":        randomContent(4, limit.BlobChunkBytes),
		"empty":          {},
		"right at first": append(bytes.Clone(content[:2*limit.BlobChunkBytes]), randomContent(4, 2*limit.BlobChunkBytes)...),
	} {
		t.Run(name, func(t *testing.T) {
			a, b, c := newSide(t, "A"), newSide(t, "B"), newSide(t, "C")
			hash := a.put(t, content)
			a.append(t, note(hash))
			b.blobs = wrongContentBlobs{content: wrong}
			syncStores(t, a, b, -1)
			if said := syncStores(t, b, c, -1); said[session.KindBlobChunk] == 0 || c.store.Blobs().Has(hash) {
				t.Fatalf("the lie was believed, or not told: %v", said)
			}
			syncStores(t, a, c, -1)
			c.assertHasBlob(t, content)
		})
	}
}

// The first part comes from a dishonest peer and the rest from an honest one, in one session with each.
func TestCorruptPartialBlobIsFetchedAgain(t *testing.T) {
	for _, longer := range []int{0, 3 * limit.BlobChunkBytes} {
		content := randomContent(5, 4*limit.BlobChunkBytes)
		a, b, c := newSide(t, "A"), newSide(t, "B"), newSide(t, "C")
		hash := a.put(t, content)
		a.append(t, note(hash))
		b.blobs = wrongContentBlobs{content: randomContent(6, len(content)+longer)}
		syncStores(t, a, b, -1)
		syncStores(t, b, c, -1)
		for most := 5; c.store.Blobs().Partial(hash) == 0; most++ {
			c = newSide(t, "C")
			syncStores(t, b, c, most)
			if most > 30 {
				t.Fatal("nothing of the lie came")
			}
		}
		syncStores(t, a, c, -1)
		c.assertHasBlob(t, content)
	}
}

// fullBlobs accepts only the first chunk of a file until the test makes room.
type fullBlobs struct {
	session.Blobs
	why  fault.Code
	room bool
}

func (b *fullBlobs) Wanted(most int) []record.Hash {
	return b.Blobs.Wanted(most)
}

func (b *fullBlobs) WriteChunk(ctx context.Context, h record.Hash, offset, total int64, chunk []byte) (bool, error) {
	if !b.room && offset > 0 {
		return false, fault.New(b.why, "test", i18n.Verbatim("It is not taken."))
	}
	return b.Blobs.WriteChunk(ctx, h, offset, total, chunk)
}

// The session continues, and so does the file once there is room.
func TestEditsSyncWhileDiskIsFullForBlobs(t *testing.T) { testRefusedBlob(t, fault.DiskFull) }

// The same holds when the store refuses the rest of a file.
func TestBlobErasedDuringTransferDoesNotEndSession(t *testing.T) {
	testRefusedBlob(t, fault.Forbidden)
}

func testRefusedBlob(t *testing.T, why fault.Code) {
	t.Helper()
	a, b := newSide(t, "A"), newSide(t, "B")
	disk := &fullBlobs{Blobs: b.store.Blobs(), why: why}
	b.blobs = disk
	content := randomContent(7, 6*limit.BlobChunkBytes)
	a.append(t, note(a.put(t, content)))
	syncStores(t, a, b, 200)
	if b.store.PendingCount() != 1 || b.store.Blobs().Partial(sha256.Sum256(content)) != limit.BlobChunkBytes {
		t.Fatalf("%d edits and %d bytes came", b.store.PendingCount(), b.store.Blobs().Partial(sha256.Sum256(content)))
	}
	disk.room = true
	syncStores(t, a, b, -1)
	b.assertHasBlob(t, content)
	assertEqualStores(t, a, b)
}

// The confirmation is what lets a device drop its own copy.
func TestSenderLearnsThatBlobWasStored(t *testing.T) {
	a, b := newSide(t, "A"), newSide(t, "B")
	hash := a.put(t, randomContent(8, 1000))
	a.append(t, note(hash))
	told := map[string]int{}
	a.onPeerHasBlob = func(record.Hash) { told["giver"]++ }
	b.onPeerHasBlob = func(record.Hash) { told["taker"]++ }
	syncStores(t, a, b, -1)
	if told["giver"] != 1 || told["taker"] != 1 {
		t.Errorf("told were %v", told)
	}
}

// The same file is attached on this device while a peer is sending it.
func TestBlobAddedLocallyEndsItsDownload(t *testing.T) {
	a, b := newSide(t, "A"), newSide(t, "B")
	content := randomContent(9, 6*limit.BlobChunkBytes)
	a.append(t, note(a.put(t, content)))
	b.blobs = &hookedBlobs{Blobs: b.store.Blobs(), then: func() { b.put(t, content) }}
	syncStores(t, a, b, -1)
	b.assertHasBlob(t, content)
	assertEqualStores(t, a, b)
}

// hookedBlobs calls a function after the first chunk of a file.
type hookedBlobs struct {
	session.Blobs
	then func()
}

func (b *hookedBlobs) WriteChunk(ctx context.Context, h record.Hash, offset, total int64, chunk []byte) (bool, error) {
	done, err := b.Blobs.WriteChunk(ctx, h, offset, total, chunk)
	if b.then != nil {
		b.then()
		b.then = nil
	}
	return done, err
}
