package desk

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/integration/connection"
)

// Shelf reads records as people see them, each once, for rules that go from one to the next. What cannot be read is not there, and Err says so afterwards. It
// serves one question, and is not safe for concurrent use.
type Shelf struct {
	desk *Desk
	from record.Reader
	read map[record.ID]*record.State
	err  error

	zones      map[record.Space]*time.Location
	objectives map[record.ID]bia.Objective
}

// Shelf gives an empty one.
func (d *Desk) Shelf() *Shelf { return d.shelfOn(views{d.store}) }

// AgreedShelf gives one that reads what is committed.
func (d *Desk) AgreedShelf() *Shelf { return d.shelfOn(d.store) }

func (d *Desk) shelfOn(from record.Reader) *Shelf {
	return &Shelf{desk: d, from: from, read: map[record.ID]*record.State{{}: nil}, zones: map[record.Space]*time.Location{}}
}

// Err gives the first failure to read.
func (s *Shelf) Err() error { return s.err }

// One gives a record, also an archived one; nil: it is not here.
func (s *Shelf) One(id record.ID) *record.State {
	state, known := s.read[id]
	if !known {
		var err error
		state, err = s.from.Committed(id)
		s.read[id], s.err = state, cmp.Or(s.err, err)
	}
	return state
}

// All gives the records of a kind that have one of some keys in each field named, oldest first, without archived ones.
func (s *Shelf) All(kind string, wanted map[string][]string) []*record.State {
	return s.among(kind, s.desk.having(kind, wanted))
}

// Naming is All for those that have a record in a field.
func (s *Shelf) Naming(kind, field string, id record.ID) []*record.State {
	return s.All(kind, map[string][]string{field: {id.String()}})
}

// Linked is All for those that are linked with a record.
func (s *Shelf) Linked(kind string, with *record.State) []*record.State {
	return slices.Compact(s.among(kind, s.LinkedAs("", with.ID)))
}

// LinkedAs gives the records that one is linked with by a meaning; by any where that is "".
func (s *Shelf) LinkedAs(meaning string, id record.ID) (ids []record.ID) {
	if s.One(id) == nil {
		return nil
	}
	links, err := s.desk.Links(s.One(id))
	s.err = cmp.Or(s.err, err)
	for _, one := range links {
		if meaning == "" || one.As == meaning {
			ids = append(ids, one.To)
		}
	}
	return ids
}

func (s *Shelf) among(kind string, ids []record.ID) (states []*record.State) {
	for _, id := range ids {
		if state := s.One(id); state != nil && state.Kind == kind && !state.Archived {
			states = append(states, state)
		}
	}
	slices.SortFunc(states, func(a, b *record.State) int {
		return cmp.Or(cmp.Compare(a.Created.When(), b.Created.When()), bytes.Compare(a.ID[:], b.ID[:]))
	})
	return states
}

// IsFor reports whether a field of a record names the site with a code, or no site.
func (s *Shelf) IsFor(state *record.State, field, code string) bool {
	site := s.One(state.Shown(field).AsRef())
	return site == nil || site.Shown(identity.FieldCode).AsText() == code
}

// Connections gives all that nodes work for.
func (s *Shelf) Connections() (all []*record.State) {
	for _, kind := range connection.Served() {
		all = append(all, s.All(kind, nil)...)
	}
	return all
}
