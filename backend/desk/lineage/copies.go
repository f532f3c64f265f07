package lineage

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Place is where some content is: a field of a record, or one entry of a list.
type Place struct {
	Holder *record.State
	Field  string
	Item   record.ID // zero for a field
}

// HasContent reports whether the holder has the entry or a value of the field, and that is not erased.
func (p Place) HasContent() bool {
	field := p.Holder.Fields[p.Field]
	return len(field.Elements) > 0 || len(field.Values) > 0 && !field.Values[0].Value.IsErased() ||
		slices.ContainsFunc(field.Items, func(item record.Item) bool { return item.ID == p.Item && !item.Value.IsErased() })
}

func (p Place) equals(other Place) bool {
	return p.Holder.ID == other.Holder.ID && p.Field == other.Field && p.Item == other.Item
}

// Copy is a place that one step connects with another.
type Copy struct {
	Place
	Step Step
	// IsOriginal says that the other place got its content from this one.
	IsOriginal bool
}

// CopiesOf returns the places from which or to which the content of one was copied directly. They need not have it any more.
func CopiesOf(r record.Reader, p Place) (copies []Copy) {
	add := func(holder *record.State, step Step, isOriginal bool) {
		if holder != nil && holder.ID != p.Holder.ID && !holder.IsPlaceholder() {
			copies = append(copies, Copy{Place{holder, p.Field, p.Item}, step, isOriginal})
		}
	}
	if p.Item == (record.ID{}) {
		for _, step := range []Step{Conversion, Move, RecordMerge} {
			for _, earlier := range before(r, p.Holder, step) {
				add(earlier, step, true)
			}
			next, _ := Next(r, p.Holder, step)
			add(next, step, false)
		}
	} else { // a move takes along the entries of former records and duplicates
		earlier := Family(r, p.Holder, Same|RecordMerge)
		for _, holder := range sharingEntries(r, p.Holder) {
			add(holder, Entry, contains(earlier, holder))
		}
	}
	for _, shared := range sharedByRecord(r, p.Holder) {
		if shared.Own.equals(p) {
			copies = append(copies, shared.Other)
		}
	}
	return copies
}

// Reach returns the other places that some steps connect with one, directly or through others.
func Reach(r record.Reader, p Place, steps Step) []Place {
	places := []Place{p}
	for i := 0; i < len(places); i++ {
		for _, c := range CopiesOf(r, places[i]) {
			if c.Step&steps != 0 && !slices.ContainsFunc(places, c.equals) {
				places = append(places, c.Place)
			}
		}
	}
	return places[1:]
}

// Sources returns a record, followed by those whose erasures can concern it.
func Sources(r record.Reader, state *record.State) []*record.State {
	sources := []*record.State{state}
	for _, other := range slices.Concat(sharingEntries(r, state), WithFormer(r, read(r, state.Ref(trait.FieldSplitFrom)))) {
		if other != nil && !other.IsPlaceholder() && !contains(sources, other) {
			sources = append(sources, other)
		}
	}
	return sources
}

// sharingEntries returns the records that may have entries with the same ids as those of one, including itself.
func sharingEntries(r record.Reader, state *record.State) []*record.State {
	const steps = Same | RecordMerge
	holders := Family(r, Current(r, state, steps), steps)
	for _, reply := range state.Fields[trait.FieldReplies].Items {
		if other := read(r, trait.ReturnedWith(reply.Value)); other != nil && !contains(holders, other) {
			holders = append(holders, other)
		}
	}
	return holders
}
