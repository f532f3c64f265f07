package backup

import (
	"bufio"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"filippo.io/age"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// WrongKey is the code of a backup that the key does not open.
const WrongKey fault.Code = "backup_key_wrong"

// Restore reads a backup into an empty store and checks that every space has its original digest. Errors: WrongKey, fault.Corrupt,
// fault.NewerFormat, and those of the store.
func Restore(ctx context.Context, file string, key age.Identity, into *store.Store) (Header, error) {
	const op = "backup.Restore"
	source, err := os.Open(file)
	if errors.Is(err, fs.ErrNotExist) {
		return Header{}, fault.Wrap(
			err, fault.NotFound, op,
			i18n.T(
				"backup.notFound",
				"The backup {{.path}} does not exist. Check the name and that its drive is connected. Nothing was changed.", "path", file,
			),
		)
	}
	if err != nil {
		return Header{}, fileError(err, op, file)
	}
	defer source.Close()
	return decryptAndRestore(ctx, source, key, into)
}

// RestoreFrom is like Restore for a stream. If the stream fails, it returns that error, so that a broken download is not mistaken for a
// damaged backup.
func RestoreFrom(ctx context.Context, source io.Reader, key age.Identity, into *store.Store) (Header, error) {
	recorder := &errorRecorder{source: source}
	head, err := decryptAndRestore(ctx, recorder, key, into)
	return head, cmp.Or(recorder.err, err)
}

// errorRecorder remembers a reader's error, other than its end.
type errorRecorder struct {
	source io.Reader
	err    error
}

func (r *errorRecorder) Read(into []byte) (int, error) {
	n, err := r.source.Read(into)
	if err != nil && err != io.EOF {
		r.err = err
	}
	return n, err
}

// decryptAndRestore reads an encrypted backup into an empty store.
func decryptAndRestore(ctx context.Context, source io.Reader, key age.Identity, into *store.Store) (Header, error) {
	r, err := newRestorer(source, key, into)
	if err != nil {
		return Header{}, err
	}
	return r.run(ctx)
}

// ReadHeader reads only the header of a backup.
func ReadHeader(source io.Reader, key age.Identity) (Header, error) {
	r, err := newRestorer(source, key, nil)
	if err != nil {
		return Header{}, err
	}
	return r.readHeader()
}

// newRestorer begins to decrypt a backup.
func newRestorer(source io.Reader, key age.Identity, into *store.Store) (*restorer, error) {
	const op = "backup.Restore"
	plain, err := age.Decrypt(bufio.NewReaderSize(source, chunkBytes), key)
	var none *age.NoIdentityMatchError
	if errors.As(err, &none) {
		return nil, fault.Wrap(
			err,
			WrongKey,
			op,
			i18n.T(
				"backup.wrongKey",
				"The recovery key does not open this backup: it belongs to another cluster, or the backup is older than the key. Use the key that was valid when the backup was made.",
			),
		)
	}
	if err != nil {
		return nil, damagedError(err)
	}
	return &restorer{in: bufio.NewReaderSize(plain, chunkBytes), into: into}, nil
}

// restorer holds the state of one call of Restore.
type restorer struct {
	in   *bufio.Reader
	into *store.Store
	kind byte
	body []byte
}

// next reads the next block into r.kind and r.body.
func (r *restorer) next() error {
	var head [5]byte
	if _, err := io.ReadFull(r.in, head[:]); err != nil {
		return damagedError(err)
	}
	length := binary.BigEndian.Uint32(head[1:])
	if length > blockBytesMax {
		return damagedError(errors.New("a piece is too long"))
	}
	r.kind, r.body = head[0], make([]byte, length)
	if _, err := io.ReadFull(r.in, r.body); err != nil {
		return damagedError(err)
	}
	return nil
}

// readHeader reads the first block, and refuses a newer format.
func (r *restorer) readHeader() (head Header, err error) {
	if err := r.next(); err != nil {
		return head, err
	}
	if r.kind != blockHead || record.Decode(r.body, &head) != nil {
		return head, damagedError(errors.New("it does not begin as a backup does"))
	}
	if head.Format > format {
		return head, fault.New(
			fault.NewerFormat, "backup.Restore",
			i18n.T("backup.newer", "The backup was made by a newer version of Holdfast. Install the newer version. Nothing was changed."),
		)
	}
	return head, nil
}

// run restores the snapshot and the attached files from the decrypted stream into the store, checks the store's frontiers against the
// header, and returns the header.
func (r *restorer) run(ctx context.Context) (head Header, err error) {
	if head, err = r.readHeader(); err != nil {
		return head, err
	}
	if err := r.next(); err != nil {
		return head, err
	}
	if err := r.into.Restore(ctx, &blockStreamReader{r, blockSnapshot}); err != nil {
		return head, err
	}
	for r.kind == blockSnapshot { // skip the blocks after the snapshot's own end marker
		if err := r.next(); err != nil {
			return head, err
		}
	}
	for r.kind != blockEnd {
		if err := r.restoreBlob(ctx); err != nil {
			return head, err
		}
	}
	if _, err := r.in.ReadByte(); !errors.Is(err, io.EOF) {
		return head, damagedError(errors.New("something follows its end"))
	}
	return head, verifyFrontiers(&head, r.into)
}

// restoreBlob stores the attached file that begins at the current block and checks its hash. A file that has been erased is skipped.
func (r *restorer) restoreBlob(ctx context.Context) error {
	if r.kind != blockBlob || len(r.body) != len(record.Hash{}) {
		return damagedError(errors.New("a piece is in the wrong place"))
	}
	want := record.Hash(r.body)
	if err := r.next(); err != nil {
		return err
	}
	got, _, err := r.into.Blobs().Put(ctx, &blockStreamReader{r, blockContent})
	if fault.Is(err, fault.Forbidden) {
		return nil // it had been erased, but was still on disk when the backup was made
	}
	if err == nil && got != want {
		err = damagedError(errors.New("an attached file is another one"))
	}
	return err
}

// blockStreamReader reads consecutive blocks of one kind as a byte stream, and leaves the restorer at the first block of another kind.
type blockStreamReader struct {
	restorer *restorer
	kind     byte
}

// Read returns the bodies of consecutive blocks of the reader's kind, and io.EOF at the first block of another kind.
func (p *blockStreamReader) Read(into []byte) (int, error) {
	for len(p.restorer.body) == 0 || p.restorer.kind != p.kind {
		if p.restorer.kind != p.kind {
			return 0, io.EOF
		}
		if err := p.restorer.next(); err != nil {
			return 0, err
		}
	}
	n := copy(into, p.restorer.body)
	p.restorer.body = p.restorer.body[n:]
	return n, nil
}

// verifyFrontiers checks that a store has exactly the frontiers in a backup's header.
func verifyFrontiers(head *Header, s *store.Store) error {
	have := map[record.Space]record.Frontier{}
	for _, f := range s.Frontiers() {
		have[f.Space] = f
	}
	for _, want := range head.Frontiers {
		if have[want.Space] != want {
			return frontierMismatchError(have[want.Space], want)
		}
		delete(have, want.Space)
	}
	for _, f := range have {
		return frontierMismatchError(f, record.Frontier{Space: f.Space})
	}
	return nil
}

// trialRestore restores a backup into a temporary store in scratch and verifies its frontiers. It records the number of tentative edits
// in result. The folder is removed before and afterwards.
func trialRestore(ctx context.Context, scratch string, result *Result, restore func(into *store.Store) (Header, error)) (err error) {
	secret := make([]byte, 32)
	if _, err := rand.Read(secret); err != nil {
		return err
	}
	_, device, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(scratch); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	trial, err := store.Open(ctx, store.Config{
		Dir: filepath.Join(scratch, "store"), Device: trialSigner{device}, Key: secret, IsTemporary: true,
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, trial.Close()) }()
	head, err := restore(trial)
	if err != nil {
		return err
	}
	result.Head.Pending = uint64(trial.PendingCount())
	return verifyFrontiers(&head, trial)
}

// trialSigner is the throwaway device of a trial restore. It writes no edits.
type trialSigner struct{ key ed25519.PrivateKey }

// ID returns the id of the throwaway device that verifies a backup by restoring it, derived from its public key.
func (s trialSigner) ID() record.DeviceID { return record.DeviceOf(s.PublicKey()) }

// Sign signs a message with the throwaway Ed25519 key of a test restore.
func (s trialSigner) Sign(message []byte) []byte { return ed25519.Sign(s.key, message) }

// PublicKey returns the public half of the throwaway key of a test restore.
func (s trialSigner) PublicKey() ed25519.PublicKey { return s.key.Public().(ed25519.PublicKey) }
