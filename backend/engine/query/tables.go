package query

import (
	"cmp"
	"context"
	"maps"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Store is what the tables read from.
type Store interface {
	// EachView calls yield for every record, one at a time.
	EachView(ctx context.Context, yield func(*record.State) error) error
}

// Tables are the tables of all kinds, one for each group of kinds that share lists.
type Tables struct {
	config  TablesConfig
	defined atomic.Pointer[defined]
	former  formerNumbers
	related related
}

// defined are the tables as the definitions of the kinds make them.
type defined struct {
	kinds  record.Catalogue
	tables []*Table
}

func (t *Tables) tables() []*Table { return t.defined.Load().tables }

// TablesConfig says what the tables are made of.
type TablesConfig struct {
	Store  Store
	Kinds  record.Catalogue
	Groups [][]string // kinds that share one table; every other kind has its own
	Phase  Phase
	// Provisional gives the provisional number of a record, Parked how many parked edits wait on it.
	Provisional func(*record.State) string
	Parked      func(record.ID) int
	// Due gives when a record's next clock runs out, zero for none; nil: there are no clocks.
	Due func(*record.State) clock.Stamp
}

// NewTables makes empty tables: call Load, then Refresh with every change set.
func NewTables(c TablesConfig) *Tables {
	t := &Tables{config: c}
	t.defined.Store(define(c, c.Kinds))
	return t
}

// Redefine makes the lists anew where kinds have other fields now than before, and reports whether that was so. Until they are whole, readers see those of
// before. No change may be handed in meanwhile.
func (t *Tables) Redefine(ctx context.Context, kinds record.Catalogue) (bool, error) {
	next := &Tables{config: t.config}
	next.defined.Store(define(t.config, kinds))
	if next.shape() == t.shape() {
		t.defined.Store(&defined{kinds, t.tables()}) // labels and the like may differ
		return false, nil
	}
	if _, err := next.Load(ctx); err != nil {
		return false, err
	}
	t.defined.Store(next.defined.Load())
	return true, nil
}

func define(c TablesConfig, kinds record.Catalogue) *defined {
	t := &defined{kinds: kinds}
	grouped := map[string]bool{}
	add := func(names []string) {
		var members []record.Kind
		for _, name := range names {
			if kind, ok := kinds.Kind(name); ok {
				members = append(members, *kind)
				grouped[name] = true
			}
		}
		if len(members) > 0 {
			t.tables = append(t.tables, NewTable(SpecFor(members, c.Phase), kinds))
		}
	}
	for _, group := range c.Groups {
		add(group)
	}
	for _, kind := range kinds {
		if !grouped[kind.Name] {
			add([]string{kind.Name})
		}
	}
	for _, table := range t.tables {
		table.others = t.holding
	}
	return t
}

// holding gives the table that holds a kind, or nil.
func (d *defined) holding(kind string) *Table {
	for _, table := range d.tables {
		if table.Holds(kind) {
			return table
		}
	}
	return nil
}

// All gives every table once.
func (t *Tables) All() []*Table { return slices.Clone(t.tables()) }

// For gives the table that holds a kind, or nil.
func (t *Tables) For(kind string) *Table { return t.defined.Load().holding(kind) }

// loadBatch is how many records Load hands to the tables at once.
const loadBatch = 4096

// Load makes the tables hold every record of the replica and nothing else. It gives the records that it took out.
func (t *Tables) Load(ctx context.Context) ([]record.ID, error) {
	known := t.known()
	batch := make([]*record.State, 0, loadBatch)
	err := t.config.Store.EachView(ctx, func(state *record.State) error {
		delete(known, state.ID)
		if batch = append(batch, state); len(batch) == loadBatch {
			t.put(t.sources(batch))
			batch = batch[:0]
		}
		return nil
	})
	t.put(t.sources(batch))
	if err != nil {
		return nil, err
	}
	gone := slices.Collect(maps.Keys(known))
	t.Forget(gone...)
	return gone, nil
}

// known gives the records that have a row.
func (t *Tables) known() map[record.ID]bool {
	known := map[record.ID]bool{}
	for _, table := range t.tables() {
		for _, id := range table.Having(nil) {
			known[id] = true
		}
	}
	return known
}

// Forget takes records out that are no more, and gives the kinds of those that had a row.
func (t *Tables) Forget(ids ...record.ID) []string {
	var kinds []string
	for _, table := range t.tables() {
		kinds = append(kinds, table.Forget(ids...)...)
	}
	for _, id := range ids {
		t.former.set(id, nil)
		t.related.forget(id)
	}
	return kinds
}

// sources works states out on all cores: reckoning when a ticket is due costs more than reading it.
func (t *Tables) sources(states []*record.State) []Source {
	sources := make([]Source, len(states))
	onAllCores(len(states), func(i int) { sources[i] = t.source(states[i]) })
	return sources
}

// onAllCores does n things that do not touch each other, and returns when all are done.
func onAllCores(n int, do func(i int)) {
	cores := min(runtime.GOMAXPROCS(0), max(n, 1))
	var all sync.WaitGroup
	for core := range cores {
		all.Go(func() {
			for i := core; i < n; i += cores {
				do(i)
			}
		})
	}
	all.Wait()
}

// Refresh brings the rows of records up to date.
func (t *Tables) Refresh(states ...*record.State) {
	sources := make([]Source, 0, len(states))
	for _, state := range states {
		sources = append(sources, t.source(state))
	}
	t.put(sources)
}

func (t *Tables) put(sources []Source) {
	for _, table := range t.tables() {
		table.Put(sources...)
	}
	t.former.put(sources)
	t.related.put(t.defined.Load().kinds, sources)
}

func (t *Tables) source(state *record.State) Source {
	conflicts := 0
	if kind, known := t.defined.Load().kinds.Kind(state.Kind); known {
		for _, definition := range kind.Contested(state) {
			field := state.Fields[definition.Name]
			conflicts += len(field.Conflicts())
		}
	}
	source := Source{State: state, Provisional: t.config.Provisional(state), Conflicts: conflicts, Parked: t.config.Parked(state.ID)}
	if t.config.Due != nil {
		source.Due = t.config.Due(state)
	}
	return source
}

// Row gives the row of a record by id, whichever table holds it.
func (t *Tables) Row(id record.ID) (Row, bool) {
	for _, table := range t.tables() {
		if row, ok := table.Row(id); ok {
			return row, true
		}
	}
	return Row{}, false
}

// Newest gives the records that changed last, over all tables but those of some kinds, newest first.
func (t *Tables) Newest(count int, without ...string) []Row {
	var rows []Row
	for _, table := range t.tables() {
		if slices.ContainsFunc(without, table.Holds) {
			continue
		}
		page, err := table.List(Request{Order: OrderChanged, Descending: true, Limit: min(count, limit.PageRowsMax)})
		if err == nil {
			rows = append(rows, page.Rows...)
		}
	}
	slices.SortFunc(rows, func(a, b Row) int { return cmp.Compare(b.Changed, a.Changed) })
	return rows[:min(count, len(rows))]
}

// Len counts the rows of all tables.
func (t *Tables) Len() int {
	all := 0
	for _, table := range t.tables() {
		all += table.Len()
	}
	return all
}

// Having gives the records of all kinds that have at least one of the keys in a facet that every table has.
func (t *Tables) Having(facet string, keys ...string) []record.ID {
	var ids []record.ID
	for _, table := range t.tables() {
		ids = append(ids, table.Having(map[string][]string{facet: keys})...)
	}
	return ids
}

// Pointing gives the records of all kinds that hold a link to one.
func (t *Tables) Pointing(id record.ID) []record.ID { return t.Naming(record.FieldLinks, id) }

// Naming gives the records of all kinds that have another one in a field that lists can be filtered by.
func (t *Tables) Naming(field string, id record.ID) []record.ID {
	var ids []record.ID
	for _, table := range t.tables() {
		if slices.Contains(table.Facets(), field) {
			ids = append(ids, table.Having(map[string][]string{field: {id.String()}})...)
		}
	}
	return ids
}

// Counts gives how many records there are of each kind.
func (t *Tables) Counts() map[string]int {
	counts := map[string]int{}
	for _, table := range t.tables() {
		for kind, count := range table.counted() {
			counts[kind] = count
		}
	}
	return counts
}
