package query

import (
	"strings"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// CountLinked returns how many records of another kind are linked to a record, whichever side stores the link.
func (t *Table) CountLinked(of record.ID, counted *record.Counted) int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	at, known := t.ids.find(of)
	if !known || t.hidesRow(at) {
		return 0
	}
	return t.countLinkedAt(at, counted)
}

// countLinkedAt is CountLinked for a row number. The caller holds the table's lock. The counted records must be in another table.
func (t *Table) countLinkedAt(at uint32, counted *record.Counted) int {
	if t.tableOf == nil || t.Holds(counted.Kind) {
		return 0
	}
	other, links := t.tableOf(counted.Kind), t.facetIndex(record.FieldLinks)
	if other == nil || links < 0 {
		return 0
	}
	row := t.rows.get(at)
	var linked []record.ID
	for _, code := range codesOf(t.unpack(row).facets, links) {
		as, to, hasType := strings.Cut(t.facets[links].keys[code], ":")
		if id, err := uuid.Parse(to); hasType && as == counted.As && err == nil {
			linked = append(linked, id)
		}
	}
	return other.seenBy(t.view).countLinking(linked, linkKey(counted.From, row.id()), counted.Kind)
}

// countLinking counts this table's records of a kind that are linked with one other record, in either direction. linked lists the targets
// of that record's own links, and key is the facet key (see linkKey) of a link that points to it.
func (t *Table) countLinking(linked []record.ID, key, kind string) int {
	t.mu.RLock()
	defer t.mu.RUnlock()
	found := roaring.New()
	if i := t.facetIndex(record.FieldLinks); i >= 0 {
		found.Or(t.facets[i].rowsWith(key))
	}
	if i := t.facetIndex(FacetPhase); i >= 0 {
		found.AndNot(t.facets[i].rowsWith(PhaseMoved)) // its record at the new site has the link too
	}
	for _, id := range linked {
		if at, listed := t.ids.find(id); listed {
			found.Add(at)
		}
	}
	if found.IsEmpty() {
		return 0
	}
	found.And(t.facets[t.facetIndex(FacetKind)].rowsWith(kind))
	count := 0
	for rows := found.Iterator(); rows.HasNext(); {
		if !t.hidesRow(rows.Next()) {
			count++
		}
	}
	return count
}

// readersOrder returns the sort order with the index by. An order by link count would reveal hidden records, so if the counted table has
// any, the matching rows are sorted anew for this reader. The caller holds the table's lock.
func (t *Table) readersOrder(by int, matching *roaring.Bitmap) *sortIndex {
	counted := t.spec.Orders[by].Counted
	if counted == nil || t.view == nil || t.tableOf == nil || t.Holds(counted.Kind) {
		return &t.orders[by]
	}
	if other := t.tableOf(counted.Kind); other == nil || other.seenBy(t.view).Len() == other.Len() {
		return &t.orders[by]
	}
	own := &sortIndex{key: t.sortKeyFunc(by), invalid: true}
	own.refresh(matching)
	return own
}

// invalidateDependentOrders resets those of the given orders that sort by a link count or a reference, if the other table has changed
// since they were sorted.
func (t *Table) invalidateDependentOrders(orders []int) {
	for _, i := range orders {
		t.rankReferences(i)
		counted := t.spec.Orders[i].Counted
		if counted == nil || t.tableOf == nil || t.Holds(counted.Kind) {
			continue
		}
		other := t.tableOf(counted.Kind)
		if other == nil {
			continue
		}
		other.mu.RLock()
		revision := other.revision
		other.mu.RUnlock()
		t.mu.Lock()
		if t.orders[i].externalRevision != revision {
			t.orders[i].invalidate()
			t.orders[i].externalRevision = revision
		}
		t.mu.Unlock()
	}
}
