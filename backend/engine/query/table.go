// Package query answers lists, filters, sorts and counts from a compact in-memory table of a replica's records: a column for each facet with
// a bitmap for each of its values, and a sorted order for each sort key. The table is derived: it is rebuilt at start and kept current by change sets.
package query

import (
	"slices"
	"sync"

	"github.com/RoaringBitmap/roaring/v2"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Source is what a row is made from.
type Source struct {
	State       *record.State
	Provisional string
	Conflicts   int
	Parked      int
	Due         clock.Stamp // when the record's next clock runs out; zero: none does
}

// Facet is a column that lists filter by and count.
type Facet struct {
	Name string
	// Values gives the row's keys in this facet: none, one, or several for a set.
	Values func(*Source) []string
	// Quiet facets have too many keys to choose from: only those that a request filters by are counted.
	Quiet bool
	// Set says that a row without a value has no key, so that it is not counted. A filter finds it under None all the same.
	Set bool
}

// Key is a sort key: Number first, then Text.
type Key struct {
	Number int64
	Text   string
}

// Order is a sort order by name.
type Order struct {
	Name string
	Key  func(*Row) Key
	// Date, without a Key: by this date, which is never for rows without one. Such an order can be cut into ranges.
	Date func(*Row) clock.Stamp
	// Figure says of Date that it is a number, as the function of this name gives it; zero: there is none.
	Figure bool
	Facet  string // without either: by the first key of this facet, rows without one first
	// Counted, instead of all these: by how many records of another table are linked with a row.
	Counted *record.Counted
}

// Moment is a date that records have in a field of their own.
type Moment struct {
	Name  string
	Value func(*Source) clock.Stamp
}

// Spec says which records a table holds and how they can be filtered and sorted.
type Spec struct {
	Kinds   []string
	Facets  []Facet
	Moments []Moment
	Orders  []Order
}

// Row is one record in a list.
type Row struct {
	ID          record.ID
	Kind        string
	Space       record.Space
	Number      string
	Provisional string
	Title       string
	Created     clock.Stamp
	Changed     clock.Stamp // as people see it: of what was imported, in the tool that it comes from
	Edited      clock.Stamp // when the newest edit took effect
	Due         clock.Stamp
	Pending     bool
	Conflicts   int
	Parked      int
	moments     string // the packed dates of its own fields
	facets      string // the packed codes of its facet keys
}

// Table is safe for concurrent use; readers do not wait for each other.
type Table struct {
	spec     Spec
	titles   map[string]string // kind -> title field
	mu       sync.RWMutex
	rows     pages[packed]
	index    map[record.ID]uint32
	free     []uint32
	live     *roaring.Bitmap
	kinds    dictionary
	spaces   dictionary
	facets   []column
	orders   []order
	revision uint64
	others   func(kind string) *Table // the table that holds a kind; nil: there are no others
}

// dictionary gives strings that many rows share a code each. Codes are never taken back.
type dictionary struct {
	codes map[string]uint32
	keys  []string
}

func (d *dictionary) code(key string) uint32 {
	if code, ok := d.codes[key]; ok {
		return code
	}
	if d.codes == nil {
		d.codes = map[string]uint32{}
	}
	code := uint32(len(d.keys))
	d.codes[key] = code
	d.keys = append(d.keys, key)
	return code
}

// column is one facet: its keys, and the rows that have each.
type column struct {
	dictionary
	bitmaps []*roaring.Bitmap
}

func (c *column) code(key string) uint32 {
	code := c.dictionary.code(key)
	if int(code) == len(c.bitmaps) {
		c.bitmaps = append(c.bitmaps, roaring.New())
	}
	return code
}

// NewTable makes an empty table. kinds tells how records are titled.
func NewTable(spec Spec, kinds record.Catalogue) *Table {
	t := &Table{spec: spec, titles: map[string]string{}, orders: make([]order, len(spec.Orders))}
	for _, kind := range kinds {
		t.titles[kind.Name] = kind.Title
	}
	for i := range t.orders {
		t.orders[i].key, t.orders[i].loose = t.keyOf(i), spec.Orders[i].Counted != nil
	}
	t.clear()
	return t
}

// clear takes all rows out.
func (t *Table) clear() {
	t.rows, t.index, t.free, t.live = pages[packed]{}, map[record.ID]uint32{}, nil, roaring.New()
	t.kinds, t.spaces, t.facets = dictionary{}, dictionary{}, make([]column, len(t.spec.Facets))
	for i := range t.orders {
		t.orders[i].forget()
	}
}

// Kinds names the kinds whose records the table holds.
func (t *Table) Kinds() []string { return t.spec.Kinds }

// Holds reports whether records of the kind belong into the table.
func (t *Table) Holds(kind string) bool { return slices.Contains(t.spec.Kinds, kind) }

// Facets names what the table can be filtered by, Orders what it can be sorted by.
func (t *Table) Facets() []string {
	names := make([]string, 0, len(t.spec.Facets))
	for _, facet := range t.spec.Facets {
		names = append(names, facet.Name)
	}
	return names
}

// Orders is described at Facets.
func (t *Table) Orders() []string {
	names := make([]string, 0, len(t.spec.Orders))
	for _, order := range t.spec.Orders {
		names = append(names, order.Name)
	}
	return names
}

// Dates names the dates that the table can be cut into ranges by.
func (t *Table) Dates() []string {
	return t.cutBy(false)
}

// Figures names the numbers that the table can be cut into ranges by.
func (t *Table) Figures() []string {
	return t.cutBy(true)
}

func (t *Table) cutBy(figure bool) []string {
	var names []string
	for _, order := range t.spec.Orders {
		if order.Date != nil && order.Figure == figure {
			names = append(names, order.Name)
		}
	}
	return names
}

// Date gives a row's date by its name; zero: it has none.
func (t *Table) Date(row *Row, name string) clock.Stamp {
	if i := t.order(name); i >= 0 && t.spec.Orders[i].Date != nil {
		if date := t.spec.Orders[i].Date(row); date != never {
			return date
		}
	}
	return 0
}

// Put brings rows up to date with their records, archived ones leave the table. Sources of other kinds are passed over.
func (t *Table) Put(sources ...Source) {
	var own []*Source
	for i := range sources {
		if t.Holds(sources[i].State.Kind) {
			own = append(own, &sources[i])
		}
	}
	if len(own) == 0 {
		return
	}
	prepared := make([]prepared, len(own))
	if len(own) > bulkRows {
		onAllCores(len(own), func(i int) { prepared[i] = t.prepare(own[i]) })
	} else {
		for i := range own {
			prepared[i] = t.prepare(own[i])
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.revision++
	bulk := len(prepared) > bulkRows
	for i := range prepared {
		t.replace(&prepared[i], bulk)
	}
}

// bulkRows is from how many changed rows on an order takes them in together, at its next use.
const bulkRows = 64

// prepared is a row with its facet keys, made outside the table's lock.
type prepared struct {
	row      Row
	archived bool
	moments  []clock.Stamp
	values   [][]string
}

func (t *Table) prepare(source *Source) prepared {
	state := source.State
	p := prepared{
		archived: state.Archived,
		row: Row{
			ID: state.ID, Kind: state.Kind, Space: state.Space, Provisional: source.Provisional,
			Number: state.Shown("number").AsText(), Title: state.Shown(t.titles[state.Kind]).AsText(),
			Created: state.Created.When(), Changed: state.LastChange(trait.SLALogFields...), Edited: state.Changed.At,
			Due: source.Due, Pending: state.Pending > 0, Conflicts: source.Conflicts, Parked: source.Parked,
		},
		values: make([][]string, len(t.spec.Facets)),
	}
	for _, moment := range t.spec.Moments {
		p.moments = append(p.moments, moment.Value(source))
	}
	for i, facet := range t.spec.Facets {
		p.values[i] = facet.Values(source)
	}
	return p
}

func (t *Table) replace(p *prepared, bulk bool) {
	at, known := t.index[p.row.ID]
	if p.archived {
		if known {
			t.drop(at, bulk)
		}
		return
	}
	row := t.pack(p)
	switch {
	case known && *t.rows.at(at) == row:
		return // it shows what it showed
	case known:
		t.remove(at, bulk)
	default:
		at = t.slot()
		t.index[p.row.ID] = at
	}
	t.insert(at, row, bulk)
}

func (t *Table) pack(p *prepared) packed {
	facets := make([][]uint32, len(t.facets))
	for i, values := range p.values {
		for _, value := range values {
			facets[i] = append(facets[i], t.facets[i].code(value))
		}
	}
	room := make([]byte, 0, headBytes+len(p.row.Number)+len(p.row.Provisional)+len(p.row.Title)+4*len(facets))
	return packed(pack(room, &p.row, t.kinds.code(p.row.Kind), t.spaces.code(string(p.row.Space)), p.moments, facets))
}

// Forget takes out the rows of records that are no more; ids without a row are passed over. It gives the kinds of those it took out.
func (t *Table) Forget(ids ...record.ID) []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	var kinds []string
	for _, id := range ids {
		at, known := t.index[id]
		if !known {
			continue
		}
		kinds = append(kinds, t.row(*t.rows.at(at)).Kind)
		t.drop(at, len(ids) > bulkRows)
	}
	if len(kinds) > 0 {
		t.revision++
	}
	return kinds
}

// drop takes a row out for good.
func (t *Table) drop(at uint32, bulk bool) {
	t.remove(at, bulk)
	delete(t.index, t.rows.at(at).id())
	*t.rows.at(at) = ""
	t.free = append(t.free, at)
}

func (t *Table) slot() uint32 {
	if last := len(t.free) - 1; last >= 0 {
		at := t.free[last]
		t.free = t.free[:last]
		return at
	}
	return t.rows.grow()
}

func (t *Table) remove(at uint32, bulk bool) {
	t.live.Remove(at)
	for i := range t.orders {
		t.orders[i].remove(at, bulk)
	}
	eachCode(t.row(*t.rows.at(at)).facets, func(facet int, code uint32) { t.facets[facet].bitmaps[code].Remove(at) })
}

func (t *Table) insert(at uint32, row packed, bulk bool) {
	*t.rows.at(at) = row
	t.enter(at, bulk)
}

// enter has facets and orders know of a row that is in its place.
func (t *Table) enter(at uint32, bulk bool) {
	t.live.Add(at)
	eachCode(t.row(*t.rows.at(at)).facets, func(facet int, code uint32) { t.facets[facet].bitmaps[code].Add(at) })
	for i := range t.orders {
		t.orders[i].insert(at, bulk)
	}
}

// Values gives a row's keys in a facet.
func (t *Table) Values(row *Row, facet string) []string {
	i := t.facet(facet)
	if i < 0 {
		return nil
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	codes := codesOf(row.facets, i)
	keys := make([]string, 0, len(codes))
	for _, code := range codes {
		keys = append(keys, t.facets[i].keys[code])
	}
	return keys
}

// Has reports whether any row has a key in a facet, or had it since the start.
func (t *Table) Has(facet, key string) bool {
	i := t.facet(facet)
	if i < 0 {
		return false
	}
	t.mu.RLock()
	defer t.mu.RUnlock()
	_, known := t.facets[i].codes[key]
	return known
}

func (t *Table) facet(name string) int {
	return slices.IndexFunc(t.spec.Facets, func(f Facet) bool { return f.Name == name })
}

// Row gives the row of a record.
func (t *Table) Row(id record.ID) (Row, bool) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	at, ok := t.index[id]
	if !ok {
		return Row{}, false
	}
	return t.row(*t.rows.at(at)), true
}

// Len gives the number of rows.
func (t *Table) Len() int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return len(t.index)
}

// counted counts the rows of each kind.
func (t *Table) counted() map[string]int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	column := &t.facets[t.facet(FacetKind)]
	counts := make(map[string]int, len(column.keys))
	for code, key := range column.keys {
		counts[key] = int(column.bitmaps[code].GetCardinality())
	}
	return counts
}

// Revision grows with every change of the table.
func (t *Table) Revision() uint64 {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.revision
}

// Edition is equal to an earlier one for as long as a list has not changed. It names its table too, because lists are made anew when the configuration brings
// other fields.
type Edition struct {
	table    *Table
	revision uint64
}

// Edition gives the present one.
func (t *Table) Edition() Edition { return Edition{t, t.Revision()} }
