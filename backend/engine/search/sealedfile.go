package search

import (
	"bufio"
	"errors"
	"io"
	"io/fs"
	"os"
	"sync/atomic"
)

// sealedWriter writes a file in pieces.
type sealedWriter struct {
	file   *os.File
	out    *bufio.Writer
	sealer *sealer
	piece  []byte
	sealed []byte
	number int64
}

const writeBytes = 256 << 10

func createSealed(path string, key []byte) (*sealedWriter, error) {
	salt := newSalt()
	sealer, err := newSealer(key, salt)
	if err != nil {
		return nil, err
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	w := &sealedWriter{file: file, out: bufio.NewWriterSize(file, writeBytes), sealer: sealer, piece: make([]byte, 0, pieceBytes)}
	_, err = w.out.Write(salt)
	return w, err
}

func (w *sealedWriter) Write(p []byte) (int, error) {
	written := len(p)
	for len(p) > 0 {
		if len(w.piece) == pieceBytes { // it is not the last one
			if err := w.seal(false); err != nil {
				return 0, err
			}
		}
		n := min(len(p), pieceBytes-len(w.piece))
		w.piece, p = append(w.piece, p[:n]...), p[n:]
	}
	return written, nil
}

func (w *sealedWriter) seal(last bool) error {
	w.sealed = w.sealer.seal(w.sealed[:0], w.piece, w.number, last)
	w.piece = w.piece[:0]
	w.number++
	_, err := w.out.Write(w.sealed)
	return err
}

// finish has the file reach the disk, whole, and gives it for reading.
func (w *sealedWriter) finish() (*sealedFile, error) {
	if err := errors.Join(w.seal(true), w.out.Flush(), w.file.Sync()); err != nil {
		return nil, err
	}
	return newSealedFile(w.file, w.sealer)
}

// drop removes a file that is not to be finished.
func (w *sealedWriter) drop() {
	w.file.Close()
	os.Remove(w.file.Name())
}

// sealedFile is one for reading, by several at once.
type sealedFile struct {
	file   *os.File
	sealer *sealer
	pieces int64
	size   int64 // of what it holds
	recent atomic.Pointer[piece]
}

// piece is one that was read last: what is looked up next often lies in it too.
type piece struct {
	number int64
	held   []byte
}

func openSealed(path string, key []byte) (*sealedFile, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	salt := make([]byte, saltBytes)
	if _, err := io.ReadFull(file, salt); err != nil {
		return nil, errors.Join(errDamaged, err, file.Close())
	}
	sealer, err := newSealer(key, salt)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	f, err := newSealedFile(file, sealer)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return f, nil
}

func newSealedFile(file *os.File, sealer *sealer) (*sealedFile, error) {
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	sealed, each := info.Size()-saltBytes, int64(pieceBytes+sealer.overhead())
	f := &sealedFile{file: file, sealer: sealer, pieces: (sealed + each - 1) / each}
	f.size = sealed - f.pieces*int64(sealer.overhead())
	if f.pieces < 1 || f.size < 0 {
		return nil, errDamaged
	}
	return f, nil
}

func (f *sealedFile) close() error { return f.file.Close() }

// read adds length bytes from a place on to a buffer.
func (f *sealedFile) read(into []byte, from int64, length int) ([]byte, error) {
	if from < 0 || length < 0 || from+int64(length) > f.size {
		return nil, errDamaged
	}
	for length > 0 {
		p := f.recent.Load()
		if p == nil || p.number != from/pieceBytes {
			var err error
			if p, err = f.piece(from / pieceBytes); err != nil {
				return nil, err
			}
			f.recent.Store(p)
		}
		part := p.held[min(from%pieceBytes, int64(len(p.held))):]
		if part = part[:min(len(part), length)]; len(part) == 0 {
			return nil, errDamaged
		}
		into, from, length = append(into, part...), from+int64(len(part)), length-len(part)
	}
	return into, nil
}

func (f *sealedFile) piece(number int64) (*piece, error) {
	each := int64(pieceBytes + f.sealer.overhead())
	sealed := make([]byte, each)
	n, err := f.file.ReadAt(sealed, saltBytes+number*each)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, unreadable(err)
	}
	held, err := f.sealer.open(sealed[:n], number, number == f.pieces-1)
	return &piece{number, held}, err
}

// unreadable tells a file that was closed meanwhile, because newer ones replace it, from one that the disk cannot give.
func unreadable(err error) error {
	if errors.Is(err, fs.ErrClosed) {
		return err
	}
	return errors.Join(errDamaged, err)
}

// check reads a piece against its seal.
func (f *sealedFile) check(number int64) error {
	_, err := f.piece(number)
	return err
}
