package exchange

import (
	"bufio"
	"bytes"
	"cmp"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/core/priority"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
)

// ExportReader is the Source for a file that Write produced. It is not safe for concurrent use. It parses ahead on all cores.
type ExportReader struct {
	Currencies money.Currencies // of the importing organisation
	Priority   *priority.Gate

	scanner *bufio.Scanner
	line    int
	kinds   record.Catalogue
	views   Views
	seen    map[record.ID]bool // new records earlier in the file
	idMap   idMap
	ahead   []bufferedLine
	text    []byte // the lines in ahead, until they are parsed
	endErr  error  // io.EOF, or the error that follows the buffered lines

	importer  Importer
	survey    exportSurvey
	keptSites []string // the sites whose records do not go to the importing site
}

// bufferedLine is a line that was read ahead, with its parsed item.
type bufferedLine struct {
	number int
	raw    []byte
	item   Item
	err    error // from looking up the existing record
}

// The reader buffers at most this many lines, or stops once it has this many bytes.
const (
	aheadLines = 256
	aheadBytes = 1 << 20
)

// ReadLines returns a reader for an export. Records that already exist are skipped.
func ReadLines(from io.Reader, kinds record.Catalogue, views Views) *ExportReader {
	scanner := bufio.NewScanner(from)
	scanner.Buffer(make([]byte, 64<<10), lineBytesMax)
	return &ExportReader{Priority: &priority.Gate{}, scanner: scanner, kinds: kinds, views: views, seen: map[record.ID]bool{}}
}

// Next returns the item for the next line, or io.EOF. It reads and parses a batch of lines when its buffer is empty, and skips a record
// that appeared earlier in the file. It rejects a record that is restricted to an unknown team.
func (r *ExportReader) Next() (Item, error) {
	if len(r.ahead) == 0 && r.endErr == nil {
		r.fillBuffer()
		r.parseBuffer()
	}
	if len(r.ahead) == 0 {
		return Item{}, r.endErr
	}
	next := r.ahead[0]
	r.ahead = r.ahead[1:]
	if next.err == nil {
		next.err = r.rejectUnknownTeam(&next.item)
	}
	return r.skipDuplicate(next.item), next.err
}

// skipDuplicate remembers a new record as seen and returns the item, with Skip set if the record appeared earlier in the file. The store
// cannot detect such a duplicate, because the first may not be stored yet.
func (r *ExportReader) skipDuplicate(item Item) Item {
	if !item.Problem.IsZero() || !item.Skip.IsZero() || !item.IsNew || item.Chunk != nil {
		return item
	}
	if r.seen[item.Record] {
		item.Skip = i18n.T("exchange.duplicateRecord", "The record appears earlier in the file.")
	}
	r.seen[item.Record] = true
	return item
}

// fillBuffer reads the next lines from the file.
func (r *ExportReader) fillBuffer() {
	r.ahead, r.text = make([]bufferedLine, 0, aheadLines), r.text[:0]
	for len(r.ahead) < aheadLines && len(r.text) < aheadBytes {
		if !r.scanner.Scan() {
			if r.endErr = io.EOF; r.scanner.Err() != nil {
				r.endErr = invalidFileError(
					i18n.T("exchange.lineTooLong", "The file contains a line that is too long to be an exported record."), r.scanner.Err(),
				)
			}
			return
		}
		r.line++
		if raw := bytes.TrimSpace(r.scanner.Bytes()); len(raw) > 0 {
			r.text = append(r.text, raw...) // the scanner reuses its buffer
			r.ahead = append(r.ahead, bufferedLine{number: r.line, raw: r.text[len(r.text)-len(raw):]})
		}
	}
}

// parseBuffer parses the buffered lines in parallel.
func (r *ExportReader) parseBuffer() {
	var taken atomic.Int64
	work := func() {
		for i := int(taken.Add(1)) - 1; i < len(r.ahead); i = int(taken.Add(1)) - 1 {
			<-r.Priority.Open()
			line := &r.ahead[i]
			line.item, line.err = r.lineToItem(line.number, line.raw)
			line.raw = nil
		}
	}
	var others sync.WaitGroup
	for range runtime.GOMAXPROCS(0) - 1 {
		others.Go(work)
	}
	work()
	others.Wait()
}

var lineOptions = json.JoinOptions(
	jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true), json.WithUnmarshalers(json.UnmarshalFromFunc(unmarshalScalar)),
)

// unmarshalScalar keeps the digits of a number, which a float would round. It also reads strings, which saves reflection for most values.
func unmarshalScalar(decoder *jsontext.Decoder, value *any) error {
	kind := decoder.PeekKind()
	if kind != jsontext.KindNumber && kind != jsontext.KindString {
		return errors.ErrUnsupported
	}
	token, err := decoder.ReadToken()
	if kind == jsontext.KindNumber {
		*value = jsonv1.Number(token.String())
	} else {
		*value = token.String()
	}
	return err
}

func parseLine(raw []byte) (line exportLine, err error) {
	err = json.Unmarshal(raw, &line, lineOptions)
	return line, err
}

// lineToItem turns one line into an item that creates its record, completes an equivalent existing one, or carries an attachment chunk;
// existing records and clusterKinds are skipped. A line that is unreadable, of a newer format or an unknown kind becomes an item with a
// Problem. Errors come from the store.
func (r *ExportReader) lineToItem(number int, raw []byte) (Item, error) {
	item := Item{Line: number}
	read, err := parseLine(raw)
	if err != nil {
		item.Problem = i18n.T("exchange.invalidLine", "The line is not a record from a Holdfast export.")
		return item, nil
	}
	if read.Format > lineFormat {
		item.Problem = i18n.T("exchange.newerLine", "The line was written by a newer version of Holdfast. Update Holdfast first.")
		return item, nil
	}
	if read.Kind == KindFile {
		return parseFileLine(number, raw), nil
	}
	if slices.Contains(clusterKinds, read.Kind) {
		item.Skip = i18n.T("exchange.clusterRecord", "The record only applies to the cluster that it was exported from.")
		return item, nil
	}
	kind, known := r.kinds.Kind(read.Kind)
	if !known || read.ID == (record.ID{}) {
		item.Problem = i18n.T(
			"exchange.unknownLineKind", "The line has a record type that this version of Holdfast does not support: {{.kind}}.", "kind",
			read.Kind,
		)
		return item, nil
	}
	if item.Problem = r.survey.books.refusal(read.Kind); !item.Problem.IsZero() {
		return item, nil
	}
	read.ID = cmp.Or(r.survey.books.renamed[read.ID], read.ID)
	item.Kind, item.Record, item.Steps, item.IsNew = read.Kind, read.ID, 1, true
	if space := read.Space.Unrestricted(); space == record.Organisation && kind.Shared || slices.Contains(r.keptSites, space.Site()) {
		item.Space = space // the store's router chooses the restricted space
	}
	existing, err := r.views.View(read.ID)
	if err != nil {
		return item, err
	}
	if existing != nil {
		item.Skip = recordExists()
		return item, nil
	}
	read.nameCurrency(kind, r.Currencies)
	if equivalent, mapped := r.idMap[read.ID]; mapped {
		return item, r.fillMissingFields(&item, kind, &read, equivalent)
	}
	if err := r.restore(&item, kind, &read); err != nil {
		return Item{
			Line:    number,
			Problem: i18n.T("exchange.unreadableValue", "The line has a value that cannot be read: {{.detail}}.", "detail", err.Error()),
		}, nil
	}
	return item, nil
}

// restore gives an item the edits that create a line's record. It fails if a value cannot be read.
func (r *ExportReader) restore(item *Item, kind *record.Kind, line *exportLine) (err error) {
	r.survey.settleMove(line)
	r.survey.settleRestriction(line, kind)
	if kind.Name == change.Change && len(line.value(change.FieldRisk)) == 0 {
		line.set(change.FieldRisk, nil) // otherwise the leader would assess it by today's services and rules
	}
	if item.Mutations, err = line.mutations(kind); err != nil {
		return err
	}
	item.Title, item.Number = line.value(kind.Title).AsText(), line.value(record.FieldNumber).AsText()
	item.restoreConflicts(line, kind)
	if r.importer.IsAdministrator { // anybody else's line would be rejected for an earlier status that needs an approval
		if err := item.restoreHistory(line); err != nil {
			return err
		}
	}
	item.splitConversation()
	for _, mutations := range item.edits() {
		r.idMap.translate(mutations)
		for i := range mutations {
			if mutations[i].By == record.BySystem && !r.importer.IsAdministrator {
				mutations[i].By = record.ID{}
			}
		}
	}
	return nil
}
