package exchange

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Lines reads what Write wrote. It is used from one goroutine at a time, and reads ahead on all cores: most of an import's time goes into reading.
type Lines struct {
	scanner *bufio.Scanner
	line    int
	kinds   record.Catalogue
	views   Views
	seen    map[record.ID]bool // new records further up
	twins   twins
	ahead   []aheadLine
	ended   error // io.EOF, or why the file cannot be read on behind ahead
	readers []*plainReader
}

// aheadLine is a line with what it says.
type aheadLine struct {
	number int
	raw    []byte
	item   Item
	err    error // of the views
}

// What is read ahead: so many lines, or so many bytes of long ones.
const (
	aheadLines = 256
	aheadBytes = 1 << 20
)

// ReadLines reads an export. Records that are here already are skipped.
func ReadLines(from io.Reader, kinds record.Catalogue, views Views) *Lines {
	scanner := bufio.NewScanner(from)
	scanner.Buffer(make([]byte, 64<<10), lineBytesMax)
	return &Lines{scanner: scanner, kinds: kinds, views: views, seen: map[record.ID]bool{}}
}

// KnowingWhoIsHere has records of the file that are here under other ids brought together with them. It reads the file from its beginning, and leaves it there.
func (l *Lines) KnowingWhoIsHere(from io.ReadSeeker, here *Directory) error {
	l.twins = twins{}
	scanner := bufio.NewScanner(from)
	scanner.Buffer(make([]byte, 64<<10), lineBytesMax)
	plain := newPlainReader()
	for scanner.Scan() {
		raw := scanner.Bytes()
		if !mayTwin(raw) {
			continue
		}
		read, err := parse(plain, raw)
		if err != nil {
			continue // it is refused when its turn comes
		}
		if existing, err := l.views.View(read.ID); err != nil {
			return err
		} else if existing == nil {
			l.twins.find(here, &read)
		}
	}
	_, err := from.Seek(0, io.SeekStart)
	return err // a line that is too long is told when its turn comes
}

// Next gives the next record.
func (l *Lines) Next() (Item, error) {
	if len(l.ahead) == 0 && l.ended == nil {
		l.gather()
		l.readAhead()
	}
	if len(l.ahead) == 0 {
		return Item{}, l.ended
	}
	next := l.ahead[0]
	l.ahead = l.ahead[1:]
	return l.once(next.item), next.err
}

// once has a record that the file has twice skipped the second time: the first one may not be stored yet.
func (l *Lines) once(item Item) Item {
	if item.Problem != "" || item.Skip != "" || !item.Fresh || item.Piece != nil {
		return item
	}
	if l.seen[item.Record] {
		item.Skip = "The record stands further up in the file."
	}
	l.seen[item.Record] = true
	return item
}

// gather takes the next lines out of the file.
func (l *Lines) gather() {
	l.ahead = make([]aheadLine, 0, aheadLines)
	for size := 0; len(l.ahead) < aheadLines && size < aheadBytes; {
		if !l.scanner.Scan() {
			if l.ended = io.EOF; l.scanner.Err() != nil {
				l.ended = unreadable("The file has a line that is too long to be a record of an export.", l.scanner.Err())
			}
			return
		}
		l.line++
		if raw := bytes.TrimSpace(l.scanner.Bytes()); len(raw) > 0 {
			l.ahead = append(l.ahead, aheadLine{number: l.line, raw: bytes.Clone(raw)}) // the scanner goes on using its own
			size += len(raw)
		}
	}
}

// readAhead reads the lines that were gathered.
func (l *Lines) readAhead() {
	var taken atomic.Int64
	work := func(plain *plainReader) {
		for i := int(taken.Add(1)) - 1; i < len(l.ahead); i = int(taken.Add(1)) - 1 {
			line := &l.ahead[i]
			line.item, line.err = l.read(plain, line.number, line.raw)
			line.raw = nil
		}
	}
	var others sync.WaitGroup
	for len(l.readers) < runtime.GOMAXPROCS(0) {
		l.readers = append(l.readers, newPlainReader())
	}
	for _, reader := range l.readers[1:] {
		others.Go(func() { work(reader) })
	}
	work(l.readers[0])
	others.Wait()
}

// parse reads a line of JSON.
func parse(plain *plainReader, raw []byte) (line, error) {
	if read, sure := plain.read(raw); sure {
		return read, nil
	}
	var read line
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	err := decoder.Decode(&read)
	return read, err
}

func (l *Lines) read(plain *plainReader, number int, raw []byte) (Item, error) {
	item := Item{Line: number}
	read, err := parse(plain, raw)
	if err != nil {
		item.Problem = "The line is no record of an export of Holdfast."
		return item, nil
	}
	if read.Format > lineFormat {
		item.Problem = "The line was written by a newer Holdfast. Update this one first."
		return item, nil
	}
	if read.Kind == kindFile {
		return readFile(number, raw), nil
	}
	if slices.Contains(hidden, read.Kind) {
		item.Skip = "The record belongs to the cluster that it comes from."
		return item, nil
	}
	kind, known := l.kinds.Kind(read.Kind)
	if !known || read.ID == (record.ID{}) {
		item.Problem = "The line is of a kind that this Holdfast does not know: " + read.Kind + "."
		return item, nil
	}
	item.Kind, item.Record, item.Steps, item.Fresh = read.Kind, read.ID, 1, true
	if read.Space == record.Organisation && kind.Shared {
		item.Space = record.Organisation
	}
	existing, err := l.views.View(read.ID)
	if err != nil {
		return item, err
	}
	if existing != nil {
		item.Skip = "The record is here already."
		return item, nil
	}
	if twin, here := l.twins[read.ID]; here {
		return item, l.complete(&item, kind, &read, twin)
	}
	if item.Mutations, err = read.mutations(kind); err != nil {
		return Item{Line: number, Problem: "The line has a value that cannot be read: " + err.Error() + "."}, nil
	}
	l.twins.translate(item.Mutations)
	for _, value := range read.Values {
		if title, ok := value.Value.(string); ok && value.Field == kind.Title {
			item.Title = title
		}
		if number, ok := value.Value.(string); ok && value.Field == record.FieldNumber {
			item.Number = number
		}
	}
	if len(item.Mutations) > limit.MutationsMax {
		item.Problem = "The record has more entries than one import takes."
	}
	return item, nil
}
