package search

import (
	"encoding/binary"
	"iter"
	"path/filepath"
	"slices"
	"strconv"
)

// part is one of the parts of which an index is made: the draft in memory, and the shelves on disk.
type part interface {
	all() *documents
	// begins gives the words that begin with a text, that text itself among them. A word is good until the next one.
	begins(prefix string) iter.Seq2[[]byte, entry]
	whole(word string) (entry, bool)
	// docsOf and placesOf give the postings of a word. They lie in the memory of into, or in new one.
	docsOf(e entry, into []byte) ([]byte, error)
	placesOf(e entry, into []byte) ([]byte, error)
}

// entry says where the postings of a word lie, and how long they are.
type entry struct {
	at           int64
	docs, places int
}

// shelf is a part on disk, which never changes but for which of its documents are dead. Its words and documents are in memory too, its postings are read when
// they are asked for. The file has the postings of one word after the other, of each word its documents first; then the words, their blocks, the documents, and
// the places where these three begin.
type shelf struct {
	documents
	lexicon
	number uint64 // names the file
	file   *sealedFile
}

func (s *shelf) all() *documents { return &s.documents }

func (s *shelf) docsOf(e entry, into []byte) ([]byte, error) {
	return s.file.read(into[:0], e.at, e.docs)
}

func (s *shelf) placesOf(e entry, into []byte) ([]byte, error) {
	return s.file.read(into[:0], e.at+int64(e.docs), e.places)
}

// footBytes is how long the places are that end a shelf's file.
const footBytes = 3 * 8

func shelfPath(dir string, number uint64) string {
	return filepath.Join(dir, strconv.FormatUint(number, 10)+".shelf")
}

func openShelf(dir string, number uint64, key []byte) (*shelf, error) {
	file, err := openSealed(shelfPath(dir, number), key)
	if err != nil {
		return nil, err
	}
	s := &shelf{number: number, file: file}
	if err := s.load(); err != nil {
		file.close()
		return nil, err
	}
	return s, nil
}

// load reads the words and the documents.
func (s *shelf) load() error {
	end := s.file.size - footBytes
	foot, err := s.file.read(nil, end, footBytes)
	if err != nil {
		return err
	}
	words, blocks, documents := int64(
		binary.LittleEndian.Uint64(foot),
	), int64(
		binary.LittleEndian.Uint64(foot[8:]),
	), int64(
		binary.LittleEndian.Uint64(foot[16:]),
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
	s.documents, err = decodeDocuments(raw)
	return err
}

// shelfWriter writes one. Its words come in their order.
type shelfWriter struct {
	lexiconWriter
	number uint64
	out    *sealedWriter
}

func createShelf(dir string, number uint64, key []byte) (*shelfWriter, error) {
	out, err := createSealed(shelfPath(dir, number), key)
	return &shelfWriter{number: number, out: out}, err
}

func (w *shelfWriter) add(word string, p postings) error {
	w.lexiconWriter.add(word, len(p.docs), len(p.places))
	if _, err := w.out.Write(p.docs); err != nil {
		return err
	}
	_, err := w.out.Write(p.places)
	return err
}

// finish writes what comes behind the postings. The shelf gets its documents from the caller, who knows which of them have died meanwhile.
func (w *shelfWriter) finish(d *documents) (*shelf, error) {
	words := w.size
	blocks := words + int64(len(w.packed))
	documents := blocks + int64(len(w.blocks)*blockBytes)
	var foot []byte
	for _, place := range []int64{words, blocks, documents} {
		foot = binary.LittleEndian.AppendUint64(foot, uint64(place))
	}
	for _, section := range [][]byte{w.packed, encodeBlocks(w.blocks), d.encode(nil), foot} {
		if _, err := w.out.Write(section); err != nil {
			return nil, err
		}
	}
	file, err := w.out.finish()
	if err != nil {
		return nil, err
	}
	return &shelf{lexicon: lexicon{slices.Clip(w.packed), slices.Clip(w.blocks)}, number: w.number, file: file}, nil
}

// save makes a shelf of a draft that takes nothing any more, but for its documents.
func (t *draft) save(dir string, number uint64, key []byte) (*shelf, error) {
	w, err := createShelf(dir, number, key)
	if err != nil {
		return nil, err
	}
	order := make([]uint32, len(t.words))
	for n := range order {
		order[n] = uint32(n)
	}
	slices.SortFunc(order, func(a, b uint32) int {
		if t.words[a] < t.words[b] {
			return -1
		}
		return 1
	})
	for _, n := range order {
		if err := w.add(t.words[n], t.lists[n].postings); err != nil {
			w.out.drop()
			return nil, err
		}
	}
	s, err := w.finish(&t.documents)
	if err != nil {
		w.out.drop()
	}
	return s, err
}
