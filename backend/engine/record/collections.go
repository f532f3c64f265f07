package record

import (
	"bytes"
	"cmp"
	"slices"
)

// addElement adds a value to the set field f, unless an edit that removes this addition has already arrived. at names the record and field,
// so that the edit's repeated additions of that value are skipped too.
func (e *editMerger) addElement(f *Field, at fieldKey, value Value) {
	id := e.edit.ID
	at.element = string(value)
	if slices.Contains(e.superseded, at) {
		return
	}
	if i, found := findElement(f.Withdrawn, value); found && slices.Contains(f.Withdrawn[i].Adds, id) {
		f.Withdrawn = withoutAdds(f.Withdrawn, i, func(other EditID) bool { return other == id })
		f.markReplaced(id)
		e.superseded = append(e.superseded, at)
		return
	}
	i, found := findElement(f.Elements, value)
	if found {
		f.Elements = withAdd(f.Elements, value, id)
		return
	}
	if len(f.Elements) == 0 || &f.Elements[0] != e.ownSet {
		f.Elements = slices.Clip(f.Elements) // makes Insert copy it
	}
	f.Elements = slices.Insert(f.Elements, i, Element{Value: value, Adds: []EditID{id}})
	e.ownSet = &f.Elements[0]
}

// removeElement removes a value from a set by undoing the adds that the author saw, so a concurrent add keeps it in the set. Seen adds
// that have not arrived yet are remembered and have no effect when they do.
func (e *editMerger) removeElement(f *Field, value Value, seen []EditID) {
	self := e.edit.ID
	var missing []EditID
	for _, id := range seen {
		if !id.covers(self) && !f.HasArrived(id) {
			missing = append(missing, id)
		}
	}
	f.Withdrawn = withAdds(f.Withdrawn, value, missing)
	i, found := findElement(f.Elements, value)
	if !found {
		return
	}
	saw := newSeenSet(seen)
	gone := func(id EditID) bool { return id == self || saw.has(id) }
	dropped := filterOut(f.Elements[i].Adds, func(id EditID) bool { return !gone(id) })
	f.Elements = withoutAdds(f.Elements, i, gone)
	for _, id := range dropped {
		f.markReplaced(id)
	}
}

// findElement returns the index at which value is, or belongs, in the sorted elements.
func findElement(elements []Element, value Value) (int, bool) {
	return slices.BinarySearchFunc(elements, value, func(e Element, v Value) int { return bytes.Compare(e.Value, v) })
}

// withAdd returns elements with id recorded as an add of value, sorted by value and edit. It does not modify elements.
func withAdd(elements []Element, value Value, id EditID) []Element {
	i, found := findElement(elements, value)
	if !found {
		return slices.Insert(slices.Clip(elements), i, Element{Value: value, Adds: []EditID{id}})
	}
	at, known := slices.BinarySearchFunc(elements[i].Adds, id, EditID.Compare)
	if known {
		return elements
	}
	elements = slices.Clone(elements)
	elements[i].Adds = slices.Insert(slices.Clip(elements[i].Adds), at, id)
	return elements
}

// withAdds returns a set's elements with value added by each of the edits in ids.
func withAdds(elements []Element, value Value, ids []EditID) []Element {
	if len(ids) == 0 {
		return elements
	}
	elements = withAdd(elements, value, ids[0])
	i, _ := findElement(elements, value)
	all := slices.Concat(elements[i].Adds, ids)
	slices.SortFunc(all, EditID.Compare)
	elements = slices.Clone(elements)
	elements[i].Adds = slices.Compact(all)
	return elements
}

// withoutAdds returns elements without the adds of element i for which drop is true. The element is removed if it has no adds left.
func withoutAdds(elements []Element, i int, drop func(EditID) bool) []Element {
	adds := filterOut(elements[i].Adds, drop)
	elements = slices.Clone(elements)
	if len(adds) == 0 {
		return slices.Delete(elements, i, i+1)
	}
	elements[i].Adds = adds
	return elements
}

// insertItem returns items with item inserted in order. Of two items with the same id, the earlier one is kept.
func insertItem(items []Item, item Item) []Item {
	for i := range items {
		if items[i].ID != item.ID {
			continue
		}
		if compareItems(&items[i], &item) <= 0 {
			return items
		}
		items = slices.Delete(slices.Clone(items), i, i+1)
		break
	}
	at := len(items)
	for at > 0 && compareItems(&items[at-1], &item) > 0 {
		at--
	}
	return slices.Insert(slices.Clip(items), at, item)
}

// compareItems orders list items by the time at which they happened, then by edit, item id and value.
func compareItems(a, b *Item) int {
	if c := cmp.Compare(a.When(), b.When()); c != 0 {
		return c
	}
	if c := a.Edit.Compare(b.Edit); c != 0 {
		return c
	}
	if c := bytes.Compare(a.ID[:], b.ID[:]); c != 0 {
		return c
	}
	return bytes.Compare(a.Value, b.Value)
}
