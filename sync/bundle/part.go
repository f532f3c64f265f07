package bundle

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"hash"
	"io"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// A part is a first line, then blocks: a kind (1 byte), a length (4 bytes, big-endian), that many bytes. The head comes first, then the
// sections, each a file in the age format cut into blocks, then the tail. Nothing follows it.
const (
	firstLine    = "holdfast bundle 1\n"
	anyFirstLine = "holdfast bundle "

	blockHead  = 'H'
	blockBegin = 'S' // a section begins; empty
	blockData  = 'D'
	blockEnd   = 'E' // a section ends; empty
	blockTail  = 'T'

	blockHeadBytes = 5
	// dataBytesMax bounds one block.
	dataBytesMax = 128 << 10
	// tailBytesMax is what a tail takes at most.
	tailBytesMax = 256
)

// allowedNextBlocks lists the kinds of block that may follow each kind.
var allowedNextBlocks = map[byte]string{
	0: string(rune(blockHead)), blockHead: "ST", blockBegin: "DE", blockData: "DE", blockEnd: "ST", blockTail: "",
}

// head is a part's unencrypted header. It names no person, site or space.
type head struct {
	Bundle  ID     `cbor:"1,keyasint"`
	Number  uint64 `cbor:"2,keyasint"`
	Cluster string `cbor:"3,keyasint"`
	Key     []byte `cbor:"4,keyasint"` // raw Ed25519 public key of the device that wrote it
	Made    int64  `cbor:"5,keyasint"` // Unix milliseconds
}

// tail ends a part: the signature covers how many parts there are, and every byte before the tail.
type tail struct {
	Parts     uint64 `cbor:"1,keyasint"`
	Signature []byte `cbor:"2,keyasint"`
}

// signedBytes returns what a device signs for one part of an offline bundle: a fixed label, the bundle's number of parts, and sum, the
// hash of this part. The result is longer than a hash, so that an edit's signature cannot be passed off as a part's.
func signedBytes(parts uint64, sum []byte) []byte {
	return append(binary.BigEndian.AppendUint64([]byte("holdfast bundle part 1\n"), parts), sum...)
}

// partWriter writes blocks and hashes them.
type partWriter struct {
	out      *bufio.Writer
	sum      hash.Hash
	size     int64
	sections int // sections begun so far
}

// newPartWriter writes a part's first line and head, and returns the writer for its sections.
func newPartWriter(to io.Writer, h *head) (*partWriter, error) {
	w := &partWriter{out: bufio.NewWriterSize(to, 1<<18), sum: sha256.New()}
	raw, err := record.Encode(h)
	if err != nil {
		return nil, err
	}
	if err := w.write([]byte(firstLine)); err != nil {
		return nil, err
	}
	return w, w.writeBlock(blockHead, raw)
}

// write writes raw bytes and adds them to the part's hash and size.
func (w *partWriter) write(p []byte) error {
	w.sum.Write(p)
	w.size += int64(len(p))
	_, err := w.out.Write(p)
	return err
}

// writeBlock writes the block's kind, the body's length and the body.
func (w *partWriter) writeBlock(kind byte, body []byte) error {
	blockHeader := binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body)))
	if err := w.write(blockHeader); err != nil {
		return err
	}
	return w.write(body)
}

// Write puts a section's bytes into blocks.
func (w *partWriter) Write(p []byte) (int, error) {
	for at := 0; at < len(p); at += dataBytesMax {
		if err := w.writeBlock(blockData, p[at:min(at+dataBytesMax, len(p))]); err != nil {
			return at, err
		}
	}
	return len(p), nil
}

// encodeTail returns the signed final block of a part whose preceding bytes hash to sum.
func encodeTail(parts uint64, sum []byte, sign func([]byte) []byte) ([]byte, error) {
	raw, err := record.Encode(tail{Parts: parts, Signature: sign(signedBytes(parts, sum))})
	if err != nil {
		return nil, err
	}
	return append(binary.BigEndian.AppendUint32([]byte{blockTail}, uint32(len(raw))), raw...), nil
}

// partReader reads blocks in their order and within their bounds.
type partReader struct {
	in   *bufio.Reader
	sum  hash.Hash
	size int64
	last byte
	head head
	buf  []byte
}

// alteredError returns the error for a part that was modified or damaged. why is the technical cause.
func alteredError(why string) error {
	return &fault.Fault{Code: Altered, Op: "bundle.part", Err: errors.New(why),
		Message: i18n.T(
			"syncBundle.altered",
			"This part was altered or damaged after it was exported, so none of it was imported. Copy it again from the device that exported it.",
		)}
}

// truncatedError returns the error for a part of an offline bundle whose file is incomplete.
func truncatedError() error {
	return fault.New(
		Truncated, "bundle.part",
		i18n.T(
			"syncBundle.truncated", "This part is incomplete, so none of it was imported. Copy it again from the device that exported it.",
		),
	)
}

// openPart reads and validates the format line and the head block of a bundle's part file, and returns a reader for the remaining blocks.
func openPart(from io.Reader) (*partReader, error) {
	r := &partReader{in: bufio.NewReaderSize(from, 1<<18), sum: sha256.New()}
	line := make([]byte, len(firstLine))
	n, err := io.ReadFull(r.in, line)
	switch {
	case err == nil && string(line) == firstLine:
	case err != nil && n > 0 && bytes.HasPrefix([]byte(firstLine), line[:n]):
		return nil, truncatedError()
	case err == nil && bytes.HasPrefix(line, []byte(anyFirstLine)):
		return nil, fault.New(
			fault.NewerFormat,
			"bundle.part",
			i18n.T(
				"syncBundle.newer",
				"This part was exported by a newer version of Holdfast, or it is damaged. Update Holdfast and import it again.",
			),
		)
	case err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF):
		return nil, err
	default:
		return nil, fault.New(NotABundle, "bundle.part", i18n.T("syncBundle.notABundle", "This file is not part of a Holdfast bundle."))
	}
	r.addToHash(line)
	kind, raw, err := r.next()
	if err != nil {
		return nil, err
	}
	if kind != blockHead || record.Decode(raw, &r.head) != nil || len(r.head.Key) != ed25519.PublicKeySize ||
		r.head.Number == 0 || r.head.Number > PartsMax || len(r.head.Cluster) > session.ClusterBytesMax {
		return nil, alteredError("the head cannot be read")
	}
	return r, nil
}

// addToHash adds bytes that were read to the part's hash and size.
func (r *partReader) addToHash(p []byte) {
	r.sum.Write(p)
	r.size += int64(len(p))
}

// next reads the next block and returns its kind and body, which is valid until the next call. It checks the block's size and order, and
// adds every block but the tail to the running hash.
func (r *partReader) next() (byte, []byte, error) {
	var blockHeader [blockHeadBytes]byte
	if err := r.readFull(blockHeader[:]); err != nil {
		return 0, nil, err
	}
	kind, size := blockHeader[0], binary.BigEndian.Uint32(blockHeader[1:])
	if size > dataBytesMax || kind == blockTail && size > tailBytesMax {
		return 0, nil, alteredError("a block is too long")
	}
	if bytes.IndexByte([]byte(allowedNextBlocks[r.last]), kind) < 0 || (size == 0) != (kind == blockBegin || kind == blockEnd) {
		return 0, nil, alteredError("a block is out of place")
	}
	if cap(r.buf) < int(size) {
		r.buf = make([]byte, size, dataBytesMax)
	}
	body := r.buf[:size]
	if err := r.readFull(body); err != nil {
		return 0, nil, err
	}
	r.last = kind
	if kind != blockTail {
		r.addToHash(blockHeader[:])
		r.addToHash(body)
	}
	return kind, body, nil
}

// readFull fills p. If the file ends first, the error is Truncated.
func (r *partReader) readFull(p []byte) error {
	_, err := io.ReadFull(r.in, p)
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return truncatedError()
	}
	return err
}

// finish verifies the signature in the encoded tail against the bytes read so far, checks that nothing follows, and returns the part's
// metadata.
func (r *partReader) finish(raw []byte) (Part, error) {
	var end tail
	if record.Decode(raw, &end) != nil || end.Parts < r.head.Number || end.Parts > PartsMax {
		return Part{}, alteredError("the tail cannot be read")
	}
	if len(end.Signature) != ed25519.SignatureSize || !ed25519.Verify(r.head.Key, signedBytes(end.Parts, r.sum.Sum(nil)), end.Signature) {
		return Part{}, alteredError("the signature is invalid")
	}
	if reencoded, err := record.Encode(end); err != nil || !bytes.Equal(reencoded, raw) {
		return Part{}, alteredError("the tail is not canonically encoded")
	}
	if _, err := r.in.ReadByte(); !errors.Is(err, io.EOF) {
		return Part{}, alteredError("something follows the end")
	}
	size := r.size + blockHeadBytes + int64(len(raw))
	return Part{
		Bundle: r.head.Bundle, Number: int(r.head.Number), Parts: int(end.Parts), Cluster: r.head.Cluster,
		Device: record.DeviceOf(r.head.Key), Made: time.UnixMilli(r.head.Made).UTC(), Bytes: size,
	}, nil
}

// Check verifies a whole part and returns its metadata, or an error that says why it is rejected. It decrypts nothing and uses constant
// memory.
func Check(ctx context.Context, from io.Reader) (Part, error) {
	r, err := openPart(contextReader{ctx, from})
	if err != nil {
		return Part{}, err
	}
	for {
		kind, body, err := r.next()
		if err != nil {
			return Part{}, err
		}
		if kind == blockTail {
			return r.finish(body)
		}
	}
}

// sectionReader reads one section's bytes.
type sectionReader struct {
	part   *partReader
	unread []byte
	ended  bool
}

// nextSection advances to the next section. It returns nil at the end of the part.
func (r *partReader) nextSection() (*sectionReader, error) {
	kind, _, err := r.next()
	if err != nil || kind != blockBegin {
		return nil, err
	}
	return &sectionReader{part: r}, nil
}

// Read returns the bytes of the section's data blocks, and io.EOF at its end block.
func (s *sectionReader) Read(p []byte) (int, error) {
	for len(s.unread) == 0 {
		if s.ended {
			return 0, io.EOF
		}
		kind, body, err := s.part.next()
		if err != nil {
			return 0, err
		}
		s.unread, s.ended = body, kind == blockEnd
	}
	n := copy(p, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

// skip reads the section to its end.
func (s *sectionReader) skip() error {
	_, err := io.Copy(io.Discard, s)
	return err
}
