// Package exchange imports and exports records. It reads incident logs of other systems, tables (CSV and XLSX) and Holdfast's own JSON
// Lines export, each as a Source of items. Plan counts what an import would do, and Run stores it.
package exchange

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Action is the action of every edit that an import makes. It needs its own permission and bypasses workflows, because the history from
// another system has already happened.
const Action = record.ActionImport

// Item is one record to import, or one part of the file that cannot be read.
type Item struct {
	Line          int // first line in the file, counted from 1
	Title         string
	Kind          string
	Space         record.Space // empty means the import's target space
	Record        record.ID
	Mutations     []record.Mutation
	Steps         int        // number of rows that become steps of its history
	IsNew         bool       // the record does not exist yet
	Referenced    bool       // the record has no line of its own; another record's line refers to it
	Continuation  bool       // the overflow of the previous item, which did not fit one edit; counted and validated with it
	Number        string     // the number that a new record had in the exporting site
	Skip          i18n.Text  // why there is nothing to do; empty if there is
	Problem       i18n.Text  // why the line cannot be imported; nothing of the item is then stored
	Chunk         *FileChunk // a chunk of an attachment; the item then has no mutations
	Matches       []Match
	MissingFields []string // labels of the required fields that a new record lacks
	Kept          []string // labels of the fields that differ in the source but were edited locally
	LeftOut       []string // labels of the source's values for which the new record's kind has no field

	FollowUps      [][]record.Mutation // further edits that complete a new record; they are stored together with it
	MissingNumbers int                 // how many numbers to reserve first, so that the record gets its exported one
	LostConflicts  int                 // how many losing values of sync conflicts are not imported

	RestrictedTo string // the name of the team to which a default restriction will restrict the record; set in a dry run

	Warnings    []Warning
	Differences []Difference
	currency    string // that the source names for an existing record, or ""
	isShown     bool   // a preview may show its values
	FactsOnly   bool   // the item counts as skipped, and its mutations only store the source's facts
}

// addLeftOut notes, once for each label, a source value that is not imported because the record's kind has no field for it.
func (i *Item) addLeftOut(label string) {
	if !slices.Contains(i.LeftOut, label) {
		i.LeftOut = append(i.LeftOut, label)
	}
}

// recordBytesMax leaves room in an edit for the encoding around the values.
const recordBytesMax = limit.EditBytesMax - limit.MutationsMax*64

// edits returns the mutations of each edit that the item needs.
func (i *Item) edits() [][]record.Mutation {
	return append([][]record.Mutation{i.Mutations}, i.FollowUps...)
}

// valueBytes returns the size of the mutations' values.
func valueBytes(mutations []record.Mutation) (bytes int) {
	for n := range mutations {
		bytes += len(mutations[n].Value)
	}
	return bytes
}

// checkSize sets Problem if one of the item's edits is too large.
func (i *Item) checkSize() {
	bytes := valueBytes(i.Mutations)
	for _, mutations := range i.FollowUps {
		bytes = max(bytes, valueBytes(mutations))
	}
	switch {
	case !i.Problem.IsZero() || !i.Skip.IsZero():
	case len(i.Mutations) > limit.MutationsMax:
		i.Problem = i18n.T("exchange.tooManySteps", "The record has too many history entries to be imported.")
	case bytes > recordBytesMax:
		i.Problem = i18n.T(
			"exchange.recordTooLarge", "The record is too large to be imported. Shorten its texts, and add long content as attachments.",
		)
	}
}

// Match is a name in the file that was resolved to an existing record.
type Match struct {
	Line       int
	Kind, Name string
	DirectoryEntry
}

// Source reads a file item by item and returns io.EOF at the end. A part that cannot be read is returned as an Item with a Problem and
// does not stop the import.
type Source interface {
	Next() (Item, error)
}

// SourceFrom returns the source of items that are planned already.
func SourceFrom(items []Item) Source { return &plannedItems{items} }

type plannedItems struct{ rest []Item }

// Next returns the next item, or io.EOF.
func (p *plannedItems) Next() (Item, error) {
	if len(p.rest) == 0 {
		return Item{}, io.EOF
	}
	item := p.rest[0]
	p.rest = p.rest[1:]
	return item, nil
}

// LineProblem is a line that could not be read.
type LineProblem struct {
	Line   int
	Reason i18n.Text
}

// problemsMax bounds how many problems a summary lists; all are counted.
const problemsMax = 200

// samplesMax is how many titles a summary shows.
const samplesMax = 5

// Summary counts what an import would do or has done.
type Summary struct {
	Create        map[string]int // new records by kind
	Change, Skip  int
	Steps         int
	Reasons       map[string]int       // skipped records by reason, in English
	ReasonTexts   map[string]i18n.Text // the translatable form of each key of Reasons
	ReasonLines   map[string][]int     // the first lines for each key of Reasons
	Problems      []LineProblem        // the first ones
	ProblemCount  int
	ProblemLines  []int // of all problems
	Samples       []string
	Matches       []Match                   // the first ones, each name once
	MissingFields map[string]int            // number of new records, by the required field that they lack
	Kept          map[string]int            // number of records that keep a local edit, by field label
	LeftOut       map[string]map[string]int // number of new records with an omitted value, by kind and field label
	Restricted    map[string]int            // number of records that get a default restriction, by team name
	Records       []record.ID               // after Run: the records that were imported or already existed

	Preview         []Item       // the first new records of a table
	Warnings        []Warning    // one for each cause and column
	Differences     []Difference // the first ones
	DifferenceCount int
	NewTitles       map[record.ID]string                  // titles of new referenced records, because differences may refer to them
	NewValues       map[record.ID]map[string]record.Value // their fields, which tell them from namesakes
}

// matchesMax bounds how many matches a summary lists.
const matchesMax = 200

// NewSummary returns an empty summary.
func NewSummary() Summary {
	return Summary{
		Create: map[string]int{}, Reasons: map[string]int{}, MissingFields: map[string]int{}, Kept: map[string]int{},
		LeftOut: map[string]map[string]int{}, Restricted: map[string]int{}, NewValues: map[record.ID]map[string]record.Value{},
		NewTitles: map[record.ID]string{}, ReasonTexts: map[string]i18n.Text{}, ReasonLines: map[string][]int{},
	}
}

// ReasonCodes returns the number of skipped records by the id of the reason's message, without its prefix. Scripts match these codes, so
// the ids must not change.
func (s *Summary) ReasonCodes() map[string]int {
	codes := map[string]int{}
	for reason, count := range s.Reasons {
		_, code, _ := strings.Cut(s.ReasonTexts[reason].ID(), ".")
		codes[code] += count
	}
	return codes
}

// count adds an item to the summary as rejected, skipped, created or updated, with its warnings, differences and matches. An attachment
// counts once, at its last chunk, and a valid continuation item does not count.
func (s *Summary) count(item *Item) {
	if item.Chunk != nil && !item.Chunk.IsLast() || item.Continuation && item.Problem.IsZero() {
		return
	}
	s.countDifferences(item)
	for _, kept := range item.Kept {
		s.Kept[kept]++
	}
	if item.Problem.IsZero() {
		s.countWarnings(item)
	}
	switch {
	case !item.Problem.IsZero():
		s.ProblemCount++
		s.ProblemLines = append(s.ProblemLines, item.Line)
		if len(s.Problems) < problemsMax {
			s.Problems = append(s.Problems, LineProblem{item.Line, item.Problem})
		}
		return
	case !item.Skip.IsZero():
		s.countSkipped(item.Line, item.Skip)
		return
	case item.IsNew:
		s.Create[item.Kind]++
	default:
		s.Change++
	}
	for range item.LostConflicts {
		s.countSkipped(item.Line, i18n.T(
			"exchange.conflictNotImported", "A field has an unresolved sync conflict. Only its displayed value is imported.",
		))
	}
	if item.RestrictedTo != "" {
		s.Restricted[item.RestrictedTo]++
	}
	for _, label := range item.MissingFields {
		s.MissingFields[label]++
	}
	for _, label := range item.LeftOut {
		if s.LeftOut[item.Kind] == nil {
			s.LeftOut[item.Kind] = map[string]int{}
		}
		s.LeftOut[item.Kind][label]++
	}
	s.Matches = append(s.Matches, item.Matches[:min(len(item.Matches), matchesMax-len(s.Matches))]...)
	s.Steps += item.Steps
	if item.isShown && item.IsNew && len(s.Preview) < samplesMax {
		s.Preview = append(s.Preview, *item)
	}
	if item.Steps > 0 && len(s.Samples) < samplesMax {
		s.Samples = append(s.Samples, item.Title)
	}
}

// countSkipped counts something that is not imported, with its reason and its line, which is 0 if the source has none.
func (s *Summary) countSkipped(line int, reason i18n.Text) {
	english := reason.String()
	s.Skip++
	s.Reasons[english]++
	s.ReasonTexts[english] = reason
	if lines := s.ReasonLines[english]; line > 0 && len(lines) < problemsMax {
		s.ReasonLines[english] = append(lines, line)
	}
}

// Plan reads the whole source and counts what Run would do, without changing anything. progress receives the number of items done, not
// counting referenced records.
func Plan(ctx context.Context, source Source, progress func(done int)) (Summary, error) {
	summary := NewSummary()
	for done := 0; ; {
		item, err := source.Next()
		if errors.Is(err, io.EOF) {
			return summary, nil
		}
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return summary, err
		}
		item.checkSize()
		summary.count(&item)
		if !item.Referenced {
			done++
		}
		progress(done)
	}
}

// Appender stores edits durably.
type Appender interface {
	Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error)
}

// Run imports the source as edits of author, in space unless an item names its own. It reads the next batch while the previous one is
// being stored. progress receives the number of items stored or skipped. If ctx is cancelled, stored batches remain, and the summary
// counts them.
func Run(ctx context.Context, source Source, to Appender, space record.Space, author record.ID, progress func(done int)) (Summary, error) {
	r := runner{to: to, space: space, author: author, summary: NewSummary(), progress: progress}
	err := r.run(ctx, source)
	if storeErr := r.awaitBatch(); err == nil {
		err = storeErr
	}
	return r.summary, err
}

// A batch ends at this many records or this many bytes. An edit that a person saves during an import waits for at most one batch.
const (
	batchDrafts = limit.BatchEdits / 4
	batchBytes  = 2 << 20
)

// runner holds the state of one Run.
type runner struct {
	to      Appender
	space   record.Space
	author  record.ID
	summary Summary

	progress func(done int)
	done     int

	drafts  []record.Draft
	pending []Item // the items of drafts
	bytes   int    // the size of drafts

	storing  chan error // receives the result of storing inFlight; nil if no batch is being stored
	inFlight []Item
}

// run adds every item of the source to a batch and starts storing the last batch. The caller must then call awaitBatch.
func (r *runner) run(ctx context.Context, source Source) error {
	for {
		item, err := source.Next()
		if errors.Is(err, io.EOF) {
			return r.flush(ctx)
		}
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return err
		}
		item.checkSize()
		if err := r.add(ctx, &item); err != nil {
			return err
		}
	}
}

// count adds finished items to the summary and reports progress.
func (r *runner) count(items ...Item) {
	for i := range items {
		r.summary.count(&items[i])
		if !items[i].Referenced {
			r.done++
		}
		if items[i].Problem.IsZero() && items[i].Record != (record.ID{}) && items[i].Kind != KindFile {
			r.summary.Records = append(r.summary.Records, items[i].Record)
		}
	}
	r.progress(r.done)
}

// add puts an item's edit into the pending batch and flushes the batch when it is full. Items with nothing to store are only counted.
func (r *runner) add(ctx context.Context, item *Item) error {
	if !item.Problem.IsZero() || !item.Skip.IsZero() && !item.FactsOnly || item.Chunk != nil {
		r.count(*item)
		return nil
	}
	if r.space == "" {
		return fault.New(fault.Invalid, "exchange.Run", i18n.T("exchange.siteMissing", "The import needs a site to store the records in."))
	}
	if item.MissingNumbers > 0 {
		if err := r.flush(ctx); err != nil { // the store puts reservations at the start of their batch
			return err
		}
		r.drafts = item.reservations(r.space, r.author)
	}
	for _, mutations := range item.edits() {
		part := Item{Space: item.Space, Mutations: mutations}
		r.drafts = append(r.drafts, part.Draft(r.space, r.author))
		r.bytes += valueBytes(mutations)
	}
	r.pending = append(r.pending, *item)
	if len(r.drafts) < batchDrafts && r.bytes < batchBytes {
		return nil
	}
	return r.flush(ctx)
}

// flush waits for the previous batch and starts storing the pending one.
func (r *runner) flush(ctx context.Context) error {
	if err := r.awaitBatch(); err != nil || len(r.drafts) == 0 {
		return err
	}
	storing, drafts := make(chan error, 1), r.drafts
	go func() {
		_, err := r.to.Append(ctx, drafts...)
		storing <- err
	}()
	r.storing, r.inFlight = storing, r.pending
	r.drafts, r.pending, r.bytes = nil, nil, 0
	return nil
}

// awaitBatch waits for the import batch that is being stored, if any. It returns the batch's error, or adds it to the import's totals.
func (r *runner) awaitBatch() error {
	if r.storing == nil {
		return nil
	}
	err := <-r.storing
	r.storing = nil
	if err != nil {
		return err
	}
	r.count(r.inFlight...)
	return nil
}

// invalidFileError returns the fault.Invalid error for a file that cannot be imported. message is shown to the user, and the cause err
// may be nil.
func invalidFileError(message i18n.Text, err error) error {
	return &fault.Fault{Code: fault.Invalid, Op: "exchange.Read", Message: message, Err: err}
}
