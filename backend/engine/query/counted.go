package query

import (
	"strings"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// Counted gives how many records of another kind are linked with one, whichever of both says so.
func (t *Table) Counted(of record.ID, counted *record.Counted) int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	at, known := t.index[of]
	if !known {
		return 0
	}
	return t.counting(at, counted)
}

// counting is Counted for a row, whose table is locked. What is counted lies in another table.
func (t *Table) counting(at uint32, counted *record.Counted) int {
	if t.others == nil || t.Holds(counted.Kind) {
		return 0
	}
	other, links := t.others(counted.Kind), t.facet(record.FieldLinks)
	if other == nil || links < 0 {
		return 0
	}
	row := t.rows.at(at)
	var said []record.ID
	for _, code := range codesOf(t.row(*row).facets, links) {
		as, to, meant := strings.Cut(t.facets[links].keys[code], ":")
		if id, err := uuid.Parse(to); meant && as == counted.As && err == nil {
			said = append(said, id)
		}
	}
	return other.linking(said, linkKey(counted.From, row.id()), counted.Kind)
}

// linking counts the rows of a kind that are among some records, or have a key among their links.
func (t *Table) linking(said []record.ID, key, kind string) int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	found := roaring.New()
	if i := t.facet(record.FieldLinks); i >= 0 {
		if code, known := t.facets[i].codes[key]; known {
			found.Or(t.facets[i].bitmaps[code])
		}
	}
	for _, id := range said {
		if at, here := t.index[id]; here {
			found.Add(at)
		}
	}
	if found.IsEmpty() {
		return 0
	}
	kinds := &t.facets[t.facet(FacetKind)]
	code, known := kinds.codes[kind]
	if !known {
		return 0
	}
	return int(found.AndCardinality(kinds.bitmaps[code]))
}

// recount has the orders sorted anew that follow from other tables, where these changed since.
func (t *Table) recount(orders []int) {
	for _, i := range orders {
		counted := t.spec.Orders[i].Counted
		if counted == nil || t.others == nil || t.Holds(counted.Kind) {
			continue
		}
		other := t.others(counted.Kind)
		if other == nil {
			continue
		}
		other.mu.RLock()
		revision := other.revision
		other.mu.RUnlock()
		t.mu.Lock()
		if t.orders[i].counted != revision {
			t.orders[i].forget()
			t.orders[i].counted = revision
		}
		t.mu.Unlock()
	}
}
