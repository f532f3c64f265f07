// Package lineage knows which records are one thing, which of them is current, and which content was copied where. It only reads, so
// nobody learns through it of a record that their reader lacks.
package lineage

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
)

// Step is a set of the ways in which a record or its content continues in another place.
type Step uint8

// The steps. The last three copy content, but end no record.
const (
	Conversion Step = 1 << iota
	Move
	TicketMerge // the duplicate keeps its values and its requester
	RecordMerge // the duplicate is archived, and passes on its values and references
	Split
	Draft
	Entry // a list entry keeps its id wherever it is copied

	// Same holds the steps after which a record has only another id.
	Same = Conversion | Move
	// Any holds the steps that end a record.
	Any = Same | TicketMerge | RecordMerge
)

// hopsMax limits the steps that are followed, because an import or tentative merges can bring a cycle.
const hopsMax = 100

// Next returns the record in which one continues directly by one of the steps, or nil if there is none that r has. state may be nil.
func Next(r record.Reader, state *record.State, steps Step) (*record.State, error) {
	var id record.ID
	var err error
	switch {
	case state == nil:
	case steps&Move != 0 && sitemove.MovedTo(state) != "":
		_, moved, err := sitemove.Destination(r, state)
		return moved, err
	case steps&TicketMerge != 0 && len(state.Shown(conversion.FieldMergedInto)) > 0: // a conversion is stored as a merge
		id, err = MergedInto(r, state)
	case steps&Conversion != 0 && conversion.IsFormer(state):
		next, err := r.Committed(state.Ref(conversion.FieldMergedInto))
		if next == nil || next.Ref(conversion.FieldFrom) != state.ID {
			return nil, err
		}
		return next, nil
	case steps&RecordMerge != 0:
		id = succession.MergedInto(state)
	}
	if err != nil || id == (record.ID{}) {
		return nil, err
	}
	return r.Committed(id)
}

// Follow returns the newest record that r has of those in which one continues by the steps. That may be state itself, or nil.
func Follow(r record.Reader, state *record.State, steps Step) (*record.State, error) {
	for range hopsMax {
		next, err := Next(r, state, steps)
		if next == nil {
			return state, err
		}
		state = next
	}
	return state, nil
}

// Current is Follow for a reader that keeps its own errors, or for a caller to whom an unreadable record is as good as a missing one.
func Current(r record.Reader, state *record.State, steps Step) *record.State {
	state, _ = Follow(r, state, steps)
	return state
}

// Continues reports whether r has a record in which one continues by the steps.
func Continues(r record.Reader, state *record.State, steps Step) bool {
	next, _ := Next(r, state, steps)
	return next != nil
}

// Kept returns the record that stands for a merged duplicate after all further merges and moves. It returns nil if state is nil or not
// merged, or if r lacks that record.
func Kept(r record.Reader, state *record.State) (*record.State, error) {
	if succession.MergedInto(state) == (record.ID{}) {
		return nil, nil
	}
	kept, err := Follow(r, state, RecordMerge|Move)
	if err != nil || succession.MergedInto(kept) != (record.ID{}) {
		return nil, err
	}
	return kept, nil
}

// Index is a reader that also finds a ticket's duplicates, of which the ticket itself says nothing.
type Index interface {
	record.Reader
	// NamingAsTarget returns the tickets that name one as the target of their merge. It may lag behind the records.
	NamingAsTarget(*record.State) []record.ID
}

// Family returns a record, followed by all that continue in it by the steps, nearest first. Only an Index finds merged tickets. It
// returns none for nil.
func Family(r record.Reader, state *record.State, steps Step) []*record.State {
	if state == nil {
		return nil
	}
	family := []*record.State{state}
	for i := 0; i < len(family); i++ {
		for _, earlier := range before(r, family[i], steps) {
			if !contains(family, earlier) {
				family = append(family, earlier)
			}
		}
	}
	return family
}

// before returns the records that continue directly in one.
func before(r record.Reader, state *record.State, steps Step) (earlier []*record.State) {
	if steps&Conversion != 0 {
		former := read(r, state.Ref(conversion.FieldFrom))
		if conversion.IsFormer(former) && former.Ref(conversion.FieldMergedInto) == state.ID {
			earlier = append(earlier, former)
		}
	}
	if steps&Move != 0 {
		from, _ := sitemove.MovedFrom(state)
		if old := read(r, from); old != nil && !old.IsPlaceholder() {
			earlier = append(earlier, old)
		}
	}
	if index, isIndex := r.(Index); isIndex && steps&TicketMerge != 0 {
		for _, id := range index.NamingAsTarget(state) {
			if duplicate := read(r, id); duplicate != nil && !duplicate.Archived {
				moved, _ := Next(r, duplicate, Move) // somebody who missed the merge may have moved it alone
				if into, _ := MergedInto(r, duplicate); into == state.ID &&
					(moved == nil || moved.Ref(conversion.FieldMergedInto) != into) {
					earlier = append(earlier, duplicate)
				}
			}
		}
	}
	if steps&RecordMerge != 0 {
		for _, text := range state.Texts(succession.FieldDuplicates) {
			id, _ := uuid.Parse(text) // no record has the zero id
			duplicate := read(r, id)
			// A merge that was made offline and applied after a move names the survivor's former record.
			if into := read(r, succession.MergedInto(duplicate)); into != nil && sitemove.FirstID(into) == sitemove.FirstID(state) {
				earlier = append(earlier, duplicate)
			}
		}
	}
	return earlier
}

// read returns a record, or nil if the id is zero or r cannot supply it.
func read(r record.Reader, id record.ID) *record.State {
	if id == (record.ID{}) {
		return nil
	}
	state, _ := r.Committed(id)
	return state
}

func contains(states []*record.State, wanted *record.State) bool {
	return slices.ContainsFunc(states, func(state *record.State) bool { return state.ID == wanted.ID })
}

// SeenAfterCopy translates what the author of m saw of a record to the next one, in which it continues. Its creation stands for the
// values that were copied, so a value that was set there since is not overwritten.
func SeenAfterCopy(old, next *record.State, m *record.Mutation) []record.EditID {
	// An erasure has replaced the origin, and must be recognised in the copy.
	sawLastValue := slices.Contains(m.Seen, old.Origin(m.Field).Edit) || old.Shown(m.Field).IsErased()
	if (m.Op == record.OpSet || m.Op == record.OpText) && sawLastValue {
		return []record.EditID{next.Created.Edit}
	}
	return nil
}
