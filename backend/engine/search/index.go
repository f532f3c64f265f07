// Package search answers full-text queries: numbers, provisional numbers, MAC and IP addresses, serials, phrases, beginnings of words, and words with one
// typing error. The index is derived and disposable: it holds ids and words only. What is put is found at once, and reaches the disk a little later.
package search

import (
	"context"
	"errors"
	"log/slog"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// Document is what is searched of one record.
type Document struct {
	ID      record.ID
	Kind    string
	Title   string
	Names   []string // numbers, provisional numbers, logins: a hit in them comes before all others
	Text    string
	Changed time.Time // of equally good hits the newest comes first
	Done    bool      // settled, closed or retired: of hits that are about as good, others come first
	Gone    bool      // archived: leaves the index
}

// Config says where the index lies and how it is fed.
type Config struct {
	Dir string // disposable; made anew when unreadable
	Key []byte // of an encrypted data folder: the index is encrypted as well; nil keeps it in the clear
	Log *slog.Logger
	// SaveDelay is how long changes gather before they go to the disk; zero means 10 s. Many go sooner.
	SaveDelay time.Duration
}

// Index is safe for concurrent use.
type Index struct {
	config  Config
	mu      sync.RWMutex
	change  *sync.Cond // on mu: something reached the disk, or cannot
	draft   *draft     // takes what is put
	saving  *draft     // is on its way to the disk
	older   []*shelf   // the oldest first
	mark    string     // the newest that was set
	filling bool       // Refill runs: no mark holds yet
	stuck   bool       // the disk takes nothing
	closed  bool

	kept      atomic.Pointer[contents] // what the disk says
	fresh     atomic.Bool
	anew      chan struct{}
	wake      chan struct{} // there is something to save
	hurry     chan struct{} // it does not wait for more
	grown     chan struct{} // there is a shelf more
	stop      context.CancelFunc
	work      sync.WaitGroup
	number    uint64     // of the newest shelf
	filing    sync.Mutex // held while the contents change on disk; taken before mu
	refilling sync.Mutex // held by Refill; taken before the others
	joining   sync.Mutex // held while shelves are joined; taken before filing
}

// Open opens the index, or makes an empty one: Fresh tells, and then every record has to be put in again. It is read in the background; who searches before
// that waits.
func Open(c Config) (*Index, error) {
	if c.SaveDelay == 0 {
		c.SaveDelay = 10 * time.Second
	}
	kept, err := openContents(&c)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(context.Background())
	x := &Index{
		config: c, draft: newDraft(), mark: string(kept.Mark), stop: stop,
		anew: make(chan struct{}, 1), wake: make(chan struct{}, 1), hurry: make(chan struct{}, 1), grown: make(chan struct{}, 1),
	}
	x.change = sync.NewCond(&x.mu)
	x.kept.Store(kept)
	x.fresh.Store(len(kept.Shelves) == 0 && len(kept.Mark) == 0)
	x.mu.Lock()
	x.work.Go(func() {
		x.load(kept)
		x.work.Go(func() { x.saveAll(ctx) })
		x.work.Go(func() { x.joinAll(ctx) })
		x.checkLater(ctx)
	})
	return x, nil
}

// Fresh reports whether the index was made empty by Open, or since.
func (x *Index) Fresh() bool { return x.fresh.Load() }

// Anew tells each time that the index was found damaged after Open and begun anew, empty: every record has to be put in again.
func (x *Index) Anew() <-chan struct{} { return x.anew }

// Mark gives the last mark that reached the disk: all that was put before it was set is there. It holds after a crash too.
func (x *Index) Mark() string { return string(x.kept.Load().Mark) }

// SetMark notes how far the index has come with what was put so far. It waits for nothing: Mark gives the mark once all of that is on disk.
func (x *Index) SetMark(mark string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if len(x.anew) == 0 { // otherwise the caller does not know yet that all has to be put again
		x.mark = mark
		signal(x.wake)
	}
}

// together is how many documents are taken in while searches wait.
const together = 32

// Put makes documents findable. It waits only while more come than the disk takes.
func (x *Index) Put(documents ...Document) {
	for len(documents) > 0 {
		n := min(len(documents), together)
		x.put(documents[:n])
		documents = documents[n:]
	}
	signal(x.wake)
}

func (x *Index) put(documents []Document) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.makeRoom()
	older := x.parts()[1:]
	for i := range documents {
		for _, p := range older {
			p.all().forget(documents[i].ID)
		}
		x.draft.put(&documents[i])
	}
}

// makeRoom has a full draft saved, and waits while the disk is far behind. mu is held.
func (x *Index) makeRoom() {
	for x.draft.size >= draftWords && !x.closed {
		signal(x.wake)
		signal(x.hurry)
		if x.saving == nil {
			x.turnOver()
		}
		if x.draft.size < draftsBehind*draftWords || x.stuck {
			return
		}
		x.change.Wait()
	}
}

// Refill has the index made anew of all records, which every hands to put as they were at one instant after the call. Put may be called meanwhile: what it is
// given is newer. The mark, or one that is set meanwhile, holds once every has returned without an error.
func (x *Index) Refill(mark string, every func(put func(documents ...Document)) error) error {
	x.refilling.Lock()
	defer x.refilling.Unlock()
	if err := x.startFilling(mark); err != nil {
		return err
	}
	err := every(func(documents ...Document) {
		for some := range slices.Chunk(documents, together) {
			x.fill(some)
		}
	})
	x.mu.Lock()
	defer x.mu.Unlock()
	x.filling = err != nil
	signal(x.wake)
	return err
}

// fill takes in what was not put since.
func (x *Index) fill(documents []Document) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.makeRoom()
	parts := x.parts()
	for i := range documents {
		if !slices.ContainsFunc(parts, func(p part) bool { return p.all().has(documents[i].ID) }) {
			x.draft.put(&documents[i])
		}
	}
}

// Behind gives how many documents are not on disk yet.
func (x *Index) Behind() int {
	x.mu.RLock()
	defer x.mu.RUnlock()
	behind := len(x.draft.ids)
	if x.saving != nil {
		behind += len(x.saving.ids)
	}
	return behind
}

// fewHits is below how many exact hits typing errors are considered.
const fewHits = 5

// Search finds records that have every word of the text: whole, as the beginning of a word, or, when that finds little, with one typing error.
func (x *Index) Search(ctx context.Context, q Request) ([]Hit, error) {
	if q.Limit < 1 {
		return nil, nil
	}
	all, err := x.search(ctx, q, (*best).sort)
	hits := make([]Hit, len(all))
	for i, f := range all {
		hits[i] = Hit{f.id, float64(f.score)}
	}
	return hits, err
}

// All gives every record that Search finds, however many there are, in no order. The limit of the request does not count.
func (x *Index) All(ctx context.Context, q Request) ([]record.ID, error) {
	q.Limit = math.MaxInt32
	all, err := x.search(ctx, q, func(b *best) []found { return b.kept })
	ids := make([]record.ID, len(all))
	for i := range all {
		ids[i] = all[i].id
	}
	return ids, err
}

// search looks for what was typed, and for what was meant where that finds little. ends gives what was found in the order that is needed.
func (x *Index) search(ctx context.Context, q Request, ends func(*best) []found) ([]found, error) {
	demands := parse(q.Text)
	if len(demands) == 0 {
		return nil, nil
	}
	hits, err := x.find(ctx, demands, q, false, ends)
	if errors.Is(err, errDamaged) { // it is empty now, but for what was put last
		hits, err = x.find(ctx, demands, q, false, ends)
	}
	if err != nil || q.Exact || len(hits) >= min(q.Limit, fewHits) {
		return hits, unable(err)
	}
	loose, err := x.find(ctx, demands, q, true, ends)
	if err != nil {
		return nil, unable(err)
	}
	exact := map[record.ID]bool{}
	for _, hit := range hits {
		exact[hit.id] = true
	}
	for _, hit := range loose {
		if len(hits) < q.Limit && !exact[hit.id] {
			hits = append(hits, hit)
		}
	}
	return hits, nil
}

func unable(err error) error {
	if err == nil {
		return nil
	}
	return fault.Wrap(err, fault.Unavailable, "search.Search", "The search could not be carried out. Try again in a moment; your records are not affected.")
}

// find gives the best hits of all parts. Where one is damaged, the index is begun anew.
func (x *Index) find(ctx context.Context, demands []demand, q Request, typos bool, ends func(*best) []found) ([]found, error) {
	top := best{limit: q.Limit}
	if bad, err := x.matchAll(ctx, demands, q.Kinds, typos, &top); err != nil {
		if errors.Is(err, errDamaged) {
			x.beginAnew(bad, err)
		}
		return nil, err
	}
	return ends(&top), nil
}

// matchAll looks in one part after the other, and gives the one that cannot be read.
func (x *Index) matchAll(ctx context.Context, demands []demand, kinds []string, typos bool, to *best) (part, error) {
	m := matchers.Get().(*matcher)
	defer matchers.Put(m)
	x.mu.RLock()
	defer x.mu.RUnlock()
	parts := x.parts()
	demands = named(parts, demands)
	for _, p := range parts {
		if err := errors.Join(ctx.Err(), m.match(p, demands, kinds, typos, to)); err != nil {
			return p, err
		}
	}
	return nil, nil
}

// parts gives all parts, the newest first.
func (x *Index) parts() []part {
	parts := []part{x.draft}
	if x.saving != nil {
		parts = append(parts, x.saving)
	}
	for i := len(x.older) - 1; i >= 0; i-- {
		parts = append(parts, x.older[i])
	}
	return parts
}

func signal(to chan struct{}) {
	select {
	case to <- struct{}{}:
	default:
	}
}
