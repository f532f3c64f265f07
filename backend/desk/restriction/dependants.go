package restriction

import (
	"context"
	"slices"
	"sync"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
)

// dependants indexes each record's children and each file's users. The lists cannot answer that, because they leave out archived records.
// It reads all records when it is first used, and later only those that have changed, as long as the store remembers them.
type dependants struct {
	mu       sync.Mutex
	revision uint64
	byRecord map[record.ID]recordTies // only those that have any; nil until all records have been read
	children map[record.ID][]record.ID
	users    map[record.Hash][]record.ID
}

// recordTies is what one record adds to dependants.
type recordTies struct {
	parents []record.ID
	former  record.ID // the copy at its former site, which counts as its child
	files   []record.Hash
	space   record.Space // its destination
}

// childrenOf returns the sorted ids of the records that belong to a record.
func (x *dependants) childrenOf(d *desk.Desk, id record.ID) (children []record.ID, err error) {
	err = x.whenCurrent(d, func() {
		children = slices.Clone(x.children[id])
		if former := x.byRecord[id].former; former != (record.ID{}) {
			children = append(children, former)
		}
	})
	slices.SortFunc(children, func(a, b record.ID) int { return slices.Compare(a[:], b[:]) })
	return children, err
}

// isFileShared reports whether another record in the space of a copy has a file attached.
func (x *dependants) isFileShared(d *desk.Desk, file record.Hash, with *record.State) (isShared bool, err error) {
	err = x.whenCurrent(d, func() {
		isOtherUser := func(id record.ID) bool { return id != with.ID && x.byRecord[id].space == with.Space }
		isShared = slices.ContainsFunc(x.users[file], isOtherUser)
	})
	return isShared, err
}

// whenCurrent brings the index up to date, and calls use unless that fails.
func (x *dependants) whenCurrent(d *desk.Desk, use func()) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	revision := d.Spaces().Revision()
	if err := x.update(d); err != nil {
		x.byRecord = nil
		return err
	}
	x.revision = revision
	use()
	return nil
}

// update reads the records that have changed after the index's revision. The caller holds its lock.
func (x *dependants) update(d *desk.Desk) error {
	changed, isKnown := d.Spaces().ChangedAfter(x.revision)
	if x.byRecord == nil || !isKnown {
		x.byRecord, x.children, x.users = map[record.ID]recordTies{}, map[record.ID][]record.ID{}, map[record.Hash][]record.ID{}
		return d.Spaces().EachView(context.Background(), func(state *record.State) error {
			x.add(state.ID, tiesOf(d, state))
			return nil
		})
	}
	for _, id := range changed {
		state, err := d.Spaces().View(id)
		if err != nil {
			return err
		}
		if x.remove(id); state != nil && !state.IsPlaceholder() {
			x.add(id, tiesOf(d, state))
		}
	}
	return nil
}

func tiesOf(d *desk.Desk, state *record.State) recordTies {
	former, _ := sitemove.MovedFrom(state)
	return recordTies{d.RestrictionParents(state.Kind, state.Shown), former, state.Files(""), state.Destination()}
}

func (x *dependants) add(id record.ID, ties recordTies) {
	if len(ties.parents)+len(ties.files) == 0 && ties.former == (record.ID{}) {
		return
	}
	x.byRecord[id] = ties
	for _, parent := range ties.parents {
		x.children[parent] = append(x.children[parent], id)
	}
	for _, file := range ties.files {
		x.users[file] = append(x.users[file], id)
	}
}

func (x *dependants) remove(id record.ID) {
	isRemoved := func(other record.ID) bool { return other == id }
	for _, parent := range x.byRecord[id].parents {
		x.children[parent] = slices.DeleteFunc(x.children[parent], isRemoved)
	}
	for _, file := range x.byRecord[id].files {
		x.users[file] = slices.DeleteFunc(x.users[file], isRemoved)
	}
	delete(x.byRecord, id)
}
