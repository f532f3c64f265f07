package desk

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Shelf reads records as people see them, each once, for rules that go from one to the next. What cannot be read is not there, and Err says so afterwards. It
// serves one question, and is not safe for concurrent use.
type Shelf struct {
	desk *Desk
	from record.Reader
	read map[record.ID]*record.State
	err  error

	zones map[record.Space]*time.Location
	memos map[any]any
}

// Shelf gives an empty one.
func (d *Desk) Shelf() *Shelf { return d.ShelfOn(d.Views()) }

// AgreedShelf gives one that reads what is committed.
func (d *Desk) AgreedShelf() *Shelf { return d.ShelfOn(d.store) }

func (d *Desk) ShelfOn(from record.Reader) *Shelf {
	return &Shelf{desk: d, from: from, read: map[record.ID]*record.State{{}: nil}, zones: map[record.Space]*time.Location{}}
}

// Err gives the first failure to read.
func (s *Shelf) Err() error { return s.err }

// Fail records a failure to read, unless there has been one already. It ignores nil.
func (s *Shelf) Fail(err error) { s.err = cmp.Or(s.err, err) }

// Desk returns the desk that the records are read through.
func (s *Shelf) Desk() *Desk { return s.desk }

// Reader returns the source of the records: committed state, or the views with their tentative edits.
func (s *Shelf) Reader() record.Reader { return s.from }

// Memoise calls compute once for each key and shelf, and returns its result. As with context values, the key is a private type.
func Memoise[T any](s *Shelf, key any, compute func() T) T {
	if value, known := s.memos[key]; known {
		return value.(T)
	}
	if s.memos == nil {
		s.memos = map[any]any{}
	}
	value := compute()
	s.memos[key] = value
	return value
}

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
	return s.Among(kind, s.desk.Having(kind, wanted))
}

// Naming is All for those that have a record in a field.
func (s *Shelf) Naming(kind, field string, id record.ID) []*record.State {
	return s.All(kind, map[string][]string{field: {id.String()}})
}

// Linked is All for those that are linked with a record.
func (s *Shelf) Linked(kind string, with *record.State) []*record.State {
	return slices.Compact(s.Among(kind, s.LinkedAs("", with.ID)))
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

func (s *Shelf) Among(kind string, ids []record.ID) (states []*record.State) {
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

func (s *Shelf) ZoneOf(space record.Space) *time.Location {
	if s.zones[space] == nil {
		s.zones[space] = s.Desk().ZoneOf(space)
	}
	return s.zones[space]
}

// SiteOf gives the code of a person's site, or another where the organisation knows no such site.
func (s *Shelf) SiteOf(person *record.State, otherwise string) string {
	return cmp.Or(s.SiteCalled(person.Text(identity.FieldSite)), person.Space.Site(), otherwise)
}

// SiteCalled gives the code of the site with a name or a code; "": there is none.
func (s *Shelf) SiteCalled(name string) string {
	for _, site := range s.All(identity.Site, nil) {
		if strings.EqualFold(name, site.Text(identity.FieldCode)) || strings.EqualFold(name, site.Text(identity.FieldTitle)) {
			return site.Text(identity.FieldCode)
		}
	}
	return ""
}
