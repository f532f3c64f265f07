package search

import (
	"encoding/binary"
	"iter"
	"path/filepath"
	"slices"
	"strconv"
)

// part is a searchable part of the index: a memtable, or a segment on disk.
type part interface {
	documents() *docTable
	// termsWithPrefix yields the terms that start with prefix, including prefix itself. Each term is valid only until the next one.
	termsWithPrefix(prefix string) iter.Seq2[[]byte, postingsRef]
	lookup(word string) (postingsRef, bool)
	// readDocs and readPositions return the two posting lists of a term, reusing into if it is large enough.
	readDocs(e postingsRef, into []byte) ([]byte, error)
	readPositions(e postingsRef, into []byte) ([]byte, error)
}

// postingsRef locates the postings of a term and gives the sizes of its two lists in bytes.
type postingsRef struct {
	offset          int64
	docs, positions int
}

// segment is a part on disk. It is immutable except for its deleted flags. Its terms and documents are held in memory, and its postings
// are read on demand. The file contains the postings of each term (documents, then positions), the lexicon, the block index, the
// document table, and a footer with the offsets of the last three.
type segment struct {
	docTable
	lexicon
	number uint64 // names the file
	file   *sealedFile
}

// documents returns the table of the segment's documents, including deleted ones.
func (s *segment) documents() *docTable { return &s.docTable }

// readDocs reads a term's encoded document list from the file, reusing into.
func (s *segment) readDocs(e postingsRef, into []byte) ([]byte, error) {
	return s.file.read(into[:0], e.offset, e.docs)
}

// readPositions reads a term's encoded position list from the file, reusing into.
func (s *segment) readPositions(e postingsRef, into []byte) ([]byte, error) {
	return s.file.read(into[:0], e.offset+int64(e.docs), e.positions)
}

// footerBytes is the size of the three offsets that end a segment file.
const footerBytes = 3 * 8

// segmentPath returns the path of the file that holds a numbered segment of the search index.
func segmentPath(dir string, number uint64) string {
	return filepath.Join(dir, strconv.FormatUint(number, 10)+".shelf")
}

// openSegment opens a segment file and loads its lexicon and document table into memory.
func openSegment(dir string, number uint64, key []byte) (*segment, error) {
	file, err := openSealed(segmentPath(dir, number), key)
	if err != nil {
		return nil, err
	}
	s := &segment{number: number, file: file}
	if err := s.load(); err != nil {
		file.close()
		return nil, err
	}
	return s, nil
}

// load reads the lexicon and the document table.
func (s *segment) load() error {
	end := s.file.size - footerBytes
	footer, err := s.file.read(nil, end, footerBytes)
	if err != nil {
		return err
	}
	words, blocks, documents := int64(
		binary.LittleEndian.Uint64(footer),
	), int64(
		binary.LittleEndian.Uint64(footer[8:]),
	), int64(
		binary.LittleEndian.Uint64(footer[16:]),
	)
	if words < 0 || blocks < words || documents < blocks || end < documents {
		return errDamaged
	}
	if s.packed, err = s.file.read(make([]byte, 0, blocks-words), words, int(blocks-words)); err != nil {
		return err
	}
	raw, err := s.file.read(nil, blocks, int(documents-blocks))
	if err != nil {
		return err
	}
	if s.blocks, err = decodeBlocks(raw, len(s.packed)); err != nil {
		return err
	}
	if raw, err = s.file.read(raw[:0], documents, int(end-documents)); err != nil {
		return err
	}
	s.docTable, err = decodeDocTable(raw)
	return err
}

// segmentWriter writes a segment. Terms must be added in sorted order.
type segmentWriter struct {
	lexiconWriter
	number uint64
	out    *sealedWriter
}

// createSegment creates or truncates the file of a segment and returns its writer. A nil key means no encryption.
func createSegment(dir string, number uint64, key []byte) (*segmentWriter, error) {
	out, err := createSealed(segmentPath(dir, number), key)
	return &segmentWriter{number: number, out: out}, err
}

// add writes a term's postings to the file and adds the term to the lexicon.
func (w *segmentWriter) add(word string, p postings) error {
	w.lexiconWriter.add(word, len(p.docs), len(p.positions))
	if _, err := w.out.Write(p.docs); err != nil {
		return err
	}
	_, err := w.out.Write(p.positions)
	return err
}

// finish completes a search index segment's file with its lexicon, the document table d and a footer, and returns the segment. The
// caller sets the segment's in-memory document table, because it knows which documents have been deleted meanwhile.
func (w *segmentWriter) finish(d *docTable) (*segment, error) {
	words := w.size
	blocks := words + int64(len(w.packed))
	documents := blocks + int64(len(w.blocks)*blockBytes)
	var footer []byte
	for _, offset := range []int64{words, blocks, documents} {
		footer = binary.LittleEndian.AppendUint64(footer, uint64(offset))
	}
	for _, section := range [][]byte{w.packed, encodeBlocks(w.blocks), d.encode(nil), footer} {
		if _, err := w.out.Write(section); err != nil {
			return nil, err
		}
	}
	file, err := w.out.finish()
	if err != nil {
		return nil, err
	}
	return &segment{lexicon: lexicon{slices.Clip(w.packed), slices.Clip(w.blocks)}, number: w.number, file: file}, nil
}

// writeSegment writes a memtable that no longer receives documents as a segment. The caller sets the segment's document table.
func (m *memtable) writeSegment(dir string, number uint64, key []byte) (*segment, error) {
	w, err := createSegment(dir, number, key)
	if err != nil {
		return nil, err
	}
	order := make([]uint32, len(m.terms))
	for n := range order {
		order[n] = uint32(n)
	}
	slices.SortFunc(order, func(a, b uint32) int {
		if m.terms[a] < m.terms[b] {
			return -1
		}
		return 1
	})
	for _, n := range order {
		if err := w.add(m.terms[n], m.lists[n].postings); err != nil {
			w.out.discard()
			return nil, err
		}
	}
	s, err := w.finish(&m.docTable)
	if err != nil {
		w.out.discard()
	}
	return s, err
}
