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

// RecordCache reads each record once, for rules that follow references between records. A record that cannot be read counts as missing,
// and Err reports that afterwards. Use one cache for one operation; it is not safe for concurrent use.
type RecordCache struct {
	desk *Desk
	from record.Reader
	read map[record.ID]*record.State
	err  error

	zones map[record.Space]*time.Location
	memos map[any]any
}

// Records returns an empty cache of records with their tentative edits applied.
func (d *Desk) Records() *RecordCache { return d.RecordsFrom(d.Views()) }

// CommittedRecords returns an empty cache of committed records.
func (d *Desk) CommittedRecords() *RecordCache { return d.RecordsFrom(d.store) }

// RecordsFrom returns an empty cache of the records of a reader.
func (d *Desk) RecordsFrom(from record.Reader) *RecordCache {
	return &RecordCache{desk: d, from: from, read: map[record.ID]*record.State{{}: nil}, zones: map[record.Space]*time.Location{}}
}

// Err returns the first read error.
func (s *RecordCache) Err() error { return s.err }

// Fail records a read error, unless there has been one already. It ignores nil.
func (s *RecordCache) Fail(err error) { s.err = cmp.Or(s.err, err) }

// Desk returns the desk that the records are read through.
func (s *RecordCache) Desk() *Desk { return s.desk }

// Reader returns the source of the records: committed state, or the views with their tentative edits.
func (s *RecordCache) Reader() record.Reader { return s.from }

// Memoise calls compute once for each key and cache, and returns its result. As with context values, the key is a private type.
func Memoise[T any](s *RecordCache, key any, compute func() T) T {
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

// Get returns a record, even an archived one, or nil if this device does not have it.
func (s *RecordCache) Get(id record.ID) *record.State {
	state, known := s.read[id]
	if !known {
		var err error
		state, err = s.from.Committed(id)
		s.read[id], s.err = state, cmp.Or(s.err, err)
	}
	return state
}

// Find returns the records of a kind that have, in each field named, one of the given keys. They are sorted oldest first, without
// archived ones.
func (s *RecordCache) Find(kind string, wanted map[string][]string) []*record.State {
	return s.OfKind(kind, s.desk.Having(kind, wanted))
}

// Referring is like Find for the records whose field refers to id.
func (s *RecordCache) Referring(kind, field string, id record.ID) []*record.State {
	return s.Find(kind, map[string][]string{field: {id.String()}})
}

// Linked is like Find for the records that are linked with a record.
func (s *RecordCache) Linked(kind string, with *record.State) []*record.State {
	return slices.Compact(s.OfKind(kind, s.LinkedAs("", with.ID)))
}

// LinkedAs returns the ids of the records that one is linked with by a type of link, or by any type if linkType is "".
func (s *RecordCache) LinkedAs(linkType string, id record.ID) (ids []record.ID) {
	if s.Get(id) == nil {
		return nil
	}
	links, err := s.desk.Links(s.Get(id))
	s.err = cmp.Or(s.err, err)
	for _, linked := range links {
		if linkType == "" || linked.As == linkType {
			ids = append(ids, linked.To)
		}
	}
	return ids
}

// OfKind returns those of the given records that are of a kind and not archived, oldest first.
func (s *RecordCache) OfKind(kind string, ids []record.ID) (states []*record.State) {
	for _, id := range ids {
		if state := s.Get(id); state != nil && state.Kind == kind && !state.Archived {
			states = append(states, state)
		}
	}
	slices.SortFunc(states, func(a, b *record.State) int {
		return cmp.Or(cmp.Compare(a.Created.When(), b.Created.When()), bytes.Compare(a.ID[:], b.ID[:]))
	})
	return states
}

// AppliesToSite reports whether a field of a record refers to the site with a code, or to no site.
func (s *RecordCache) AppliesToSite(state *record.State, field, code string) bool {
	site := s.Get(state.Shown(field).AsRef())
	return site == nil || site.Shown(identity.FieldCode).AsText() == code
}

// ZoneOf is Desk.ZoneOf with a cache.
func (s *RecordCache) ZoneOf(space record.Space) *time.Location {
	if s.zones[space] == nil {
		s.zones[space] = s.Desk().ZoneOf(space)
	}
	return s.zones[space]
}

// SiteOf returns the code of a person's site. If the organisation has no such site, it returns that of the record's space, or else
// otherwise.
func (s *RecordCache) SiteOf(person *record.State, otherwise string) string {
	return cmp.Or(s.SiteNamed(person.Text(identity.FieldSite)), person.Space.Site(), otherwise)
}

// SiteNamed returns the code of the site with a name or code, ignoring case, or "".
func (s *RecordCache) SiteNamed(name string) string {
	for _, site := range s.Find(identity.Site, nil) {
		if strings.EqualFold(name, site.Text(identity.FieldCode)) || strings.EqualFold(name, site.Text(identity.FieldTitle)) {
			return site.Text(identity.FieldCode)
		}
	}
	return ""
}
