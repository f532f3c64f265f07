// Package exchange brings records in from files and writes them out: logs of other systems, tables, and Holdfast's own JSON Lines.
package exchange

import (
	"context"
	"errors"
	"io"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Action is the action of every edit that an import makes. It needs its own permission, and life cycles do not bind it: what another system let happen,
// happened.
const Action = "import"

// Item is one record to bring in, or one part of the file that cannot be read.
type Item struct {
	Line      int // where it begins in the file, from 1
	Title     string
	Kind      string
	Space     record.Space // where it belongs; empty: the space that the import goes to
	Record    record.ID
	Mutations []record.Mutation
	Steps     int    // rows of the file that become steps of its history
	Fresh     bool   // the record does not exist yet
	Along     bool   // a line names it that is of another record
	Rest      bool   // what one edit could not hold of the item before it, with which it is counted and judged
	Number    string // that a new record had where the export was written
	Skip      string // why there is nothing to do; empty: something is
	Problem   string // why the line cannot be read; the rest is empty then
	Piece     *Piece // of an attached file; there is nothing to write then
	Matches   []Match
	Lacks     []string // what a new record is asked for and this one does not have, as people call it
	Kept      []string // what the source says otherwise and was changed here, as people call it
	LeftOut   []string // what the source says of a new record and its kind has no place for, as people call it

	Warnings    []Warning
	Differences []Difference
	Remembers   bool // it is skipped, and its mutations only keep what the source said
}

func (i *Item) leaveOut(what string) {
	if !slices.Contains(i.LeftOut, what) {
		i.LeftOut = append(i.LeftOut, what)
	}
}

// recordBytesMax leaves room in an edit for what stands around the values.
const recordBytesMax = limit.EditBytesMax - limit.MutationsMax*64

// bound refuses a record that no edit can hold.
func (i *Item) bound() {
	bytes := 0
	for n := range i.Mutations {
		bytes += len(i.Mutations[n].Value)
	}
	switch {
	case i.Problem != "" || i.Skip != "":
	case len(i.Mutations) > limit.MutationsMax:
		i.Problem = "The record has more steps than one import takes."
	case bytes > recordBytesMax:
		i.Problem = "The record is larger than an import takes. Shorten its texts, and attach what is long."
	}
}

// Match is a name in the file that stands for a record that is here.
type Match struct {
	Line       int
	Kind, Name string
	Known
}

// Source reads a file item by item; io.EOF ends it. A part that cannot be read comes as an Item with a Problem and stops nothing else.
type Source interface {
	Next() (Item, error)
}

// LineProblem is a line that could not be read.
type LineProblem struct {
	Line   int
	Reason string
}

// problemsMax bounds how many problems a summary names; all are counted.
const problemsMax = 200

// samplesMax is how many titles a summary shows.
const samplesMax = 5

// Summary counts what an import would do or has done.
type Summary struct {
	Create       map[string]int // new records by kind
	Change, Skip int
	Steps        int
	Reasons      map[string]int // skipped records by reason
	Problems     []LineProblem  // the first ones
	ProblemCount int
	Samples      []string
	Matches      []Match                   // the first ones, each name once
	Lacks        map[string]int            // new records that lack something, by what they lack
	Kept         map[string]int            // records in which something was changed here and stays, by what that is
	LeftOut      map[string]map[string]int // new records of which something is left out, by kind and what that is
	Records      []record.ID               // of a run: what it brought, and what it found here already

	Warnings        []Warning    // one for each cause and column
	Differences     []Difference // the first ones
	DifferenceCount int
	Newcomers       map[record.ID]string // the names of who and what comes along, as differences may refer to them
}

// matchesMax bounds how many matches a summary names.
const matchesMax = 200

// NewSummary counts nothing yet.
func NewSummary() Summary {
	return Summary{
		Create: map[string]int{}, Reasons: map[string]int{}, Lacks: map[string]int{}, Kept: map[string]int{}, LeftOut: map[string]map[string]int{},
		Newcomers: map[record.ID]string{},
	}
}

func (s *Summary) count(item *Item) {
	if item.Piece != nil && !item.Piece.Last() || item.Rest && item.Problem == "" {
		return
	}
	s.countDifferences(item)
	for _, kept := range item.Kept {
		s.Kept[kept]++
	}
	if item.Problem == "" {
		s.countWarnings(item)
	}
	switch {
	case item.Problem != "":
		s.ProblemCount++
		if len(s.Problems) < problemsMax {
			s.Problems = append(s.Problems, LineProblem{item.Line, item.Problem})
		}
		return
	case item.Skip != "":
		s.Skip++
		s.Reasons[item.Skip]++
		return
	case item.Fresh:
		s.Create[item.Kind]++
	default:
		s.Change++
	}
	for _, lacking := range item.Lacks {
		s.Lacks[lacking]++
	}
	for _, what := range item.LeftOut {
		if s.LeftOut[item.Kind] == nil {
			s.LeftOut[item.Kind] = map[string]int{}
		}
		s.LeftOut[item.Kind][what]++
	}
	s.Matches = append(s.Matches, item.Matches[:min(len(item.Matches), matchesMax-len(s.Matches))]...)
	s.Steps += item.Steps
	if item.Steps > 0 && len(s.Samples) < samplesMax {
		s.Samples = append(s.Samples, item.Title)
	}
}

// Plan reads the whole source and counts, changing nothing. progress hears how many lines of it are done, without who and what came along with them.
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
		item.bound()
		summary.count(&item)
		if !item.Along {
			done++
		}
		progress(done)
	}
}

// Appender makes edits durable.
type Appender interface {
	Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error)
}

// Run brings in everything of the source as edits of author in space, batch by batch; while one is being stored, the next is read. progress hears how many
// lines are stored or need not be. When ctx ends, what is in stays in, and the summary tells how much that is.
func Run(ctx context.Context, source Source, to Appender, space record.Space, author record.ID, progress func(done int)) (Summary, error) {
	r := runner{to: to, space: space, author: author, summary: NewSummary(), progress: progress}
	err := r.all(ctx, source)
	if late := r.landed(); err == nil {
		err = late
	}
	return r.summary, err
}

// What one step stores: so many records, or so many bytes of large ones. What a person saves meanwhile waits for one step at most.
const (
	stepDrafts = limit.BatchEdits / 2
	stepBytes  = 2 << 20
)

type runner struct {
	to      Appender
	space   record.Space
	author  record.ID
	summary Summary

	progress func(done int)
	done     int

	drafts  []record.Draft
	waiting []Item // of drafts
	bytes   int    // of drafts

	storing chan error // gives what became of stored; nil: nothing is being stored
	stored  []Item
}

func (r *runner) all(ctx context.Context, source Source) error {
	for {
		item, err := source.Next()
		if errors.Is(err, io.EOF) {
			return r.store(ctx)
		}
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return err
		}
		item.bound()
		if err := r.add(ctx, &item); err != nil {
			return err
		}
	}
}

// count takes note of items that are done with.
func (r *runner) count(items ...Item) {
	for i := range items {
		r.summary.count(&items[i])
		if !items[i].Along {
			r.done++
		}
		if items[i].Problem == "" && items[i].Record != (record.ID{}) && items[i].Kind != kindFile {
			r.summary.Records = append(r.summary.Records, items[i].Record)
		}
	}
	r.progress(r.done)
}

func (r *runner) add(ctx context.Context, item *Item) error {
	if item.Problem != "" || item.Skip != "" && !item.Remembers || item.Piece != nil {
		r.count(*item)
		return nil
	}
	if r.space == "" {
		return fault.New(fault.Invalid, "exchange.Run", "The import needs a site to put the records into.")
	}
	r.drafts = append(r.drafts, item.Draft(r.space, r.author))
	r.waiting = append(r.waiting, *item)
	for i := range item.Mutations {
		r.bytes += len(item.Mutations[i].Value)
	}
	if len(r.drafts) < stepDrafts && r.bytes < stepBytes {
		return nil
	}
	return r.store(ctx)
}

// store begins to store what is waiting, once what is being stored has landed.
func (r *runner) store(ctx context.Context) error {
	if err := r.landed(); err != nil || len(r.drafts) == 0 {
		return err
	}
	storing, drafts := make(chan error, 1), r.drafts
	go func() {
		_, err := r.to.Append(ctx, drafts...)
		storing <- err
	}()
	r.storing, r.stored = storing, r.waiting
	r.drafts, r.waiting, r.bytes = nil, nil, 0
	return nil
}

// landed waits for what is being stored, and counts it.
func (r *runner) landed() error {
	if r.storing == nil {
		return nil
	}
	err := <-r.storing
	r.storing = nil
	if err != nil {
		return err
	}
	r.count(r.stored...)
	return nil
}

func unreadable(sentence string, err error) error {
	return &fault.Fault{Code: fault.Invalid, Op: "exchange.Read", Sentence: sentence, Err: err}
}
