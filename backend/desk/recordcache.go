package desk

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// AppliedHistory returns a record's history without parked edits and erasures. Tentative edits come last.
func (d *Desk) AppliedHistory(id record.ID) ([]record.Change, error) {
	rows, err := d.ReadHistory(id)
	return slices.DeleteFunc(slices.Clone(rows), func(row record.Change) bool {
		return row.Result == record.Parked || row.Result == record.Poison || row.Action == string(record.OpRedact)
	}), err
}

// RecordCache reads each record once, for rules that follow references between records. A record that cannot be read counts as missing,
// and Err reports that afterwards. Use one cache for one operation; it is not safe for concurrent use.
type RecordCache struct {
	desk *Desk
	from record.Reader
	read map[record.ID]*record.State
	err  error

	lastID record.ID
	last   *record.State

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
func (c *RecordCache) Err() error { return c.err }

// Fail records a read error, unless there has been one already. It ignores nil.
func (c *RecordCache) Fail(err error) { c.err = cmp.Or(c.err, err) }

// Desk returns the desk that the records are read through.
func (c *RecordCache) Desk() *Desk { return c.desk }

// Reader returns the source of the records: committed state, or the views with their tentative edits.
func (c *RecordCache) Reader() record.Reader { return c.from }

// Memoise returns the value that a record cache holds under key, calling compute and storing its result on first use. To avoid collisions
// between packages, callers should use a key of an unexported type, as with context.WithValue.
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

// Get returns a record, even an archived one, or nil if this device does not have it. It caches the result and keeps a read error for Err.
func (c *RecordCache) Get(id record.ID) *record.State {
	if id == c.lastID { // Guards ask for the record of each mutation, which is mostly the same.
		return c.last
	}
	state, known := c.read[id]
	if !known {
		var err error
		state, err = c.from.Committed(id)
		c.read[id], c.err = state, cmp.Or(c.err, err)
	}
	c.lastID, c.last = id, state
	return state
}

// Committed makes the cache a reader, which also keeps a read error for Err.
func (c *RecordCache) Committed(id record.ID) (*record.State, error) { return c.Get(id), nil }

// NamingAsTarget implements lineage.Index.
func (c *RecordCache) NamingAsTarget(state *record.State) []record.ID {
	field := c.desk.RulesOf(state.Kind).MergeField
	if field == "" {
		return nil
	}
	return c.desk.Having(state.Kind, map[string][]string{field: {state.ID.String()}})
}

// Find returns the records of a kind that have, in each field of wanted, one of the listed values, oldest first and without archived ones.
// It searches the query tables, which may lag behind the store.
func (c *RecordCache) Find(kind string, wanted map[string][]string) []*record.State {
	return c.OfKind(kind, c.desk.Having(kind, wanted))
}

// Referring returns the records of a kind whose field refers to the record id, oldest first and without archived ones.
func (c *RecordCache) Referring(kind, field string, id record.ID) []*record.State {
	return c.Find(kind, map[string][]string{field: {id.String()}})
}

// Linked returns the records of a kind that have a link of any type to or from the given record, oldest first and without archived ones.
func (c *RecordCache) Linked(kind string, with *record.State) []*record.State {
	return slices.Compact(c.OfKind(kind, c.LinkedAs("", with.ID)))
}

// LinkedAs returns the ids of the records that one is linked with by a type of link, or by any type if linkType is "". It loads the
// record into the cache, and keeps a read error for Err.
func (c *RecordCache) LinkedAs(linkType string, id record.ID) (ids []record.ID) {
	if c.Get(id) == nil {
		return nil
	}
	links, err := c.desk.Links(c.Get(id))
	c.err = cmp.Or(c.err, err)
	for _, linked := range links {
		if linkType == "" || linked.As == linkType {
			ids = append(ids, linked.To)
		}
	}
	return ids
}

// OfKind returns those of the given records that are of a kind and not archived, oldest first.
func (c *RecordCache) OfKind(kind string, ids []record.ID) (states []*record.State) {
	for _, id := range ids {
		if state := c.Get(id); state != nil && state.Kind == kind && !state.Archived {
			states = append(states, state)
		}
	}
	slices.SortFunc(states, CompareCreations)
	return states
}

// AppliesToSite reports whether a field of a record refers to the site with a code, or to no site.
func (c *RecordCache) AppliesToSite(state *record.State, field, code string) bool {
	site := c.Get(state.Shown(field).AsRef())
	return site == nil || site.Shown(identity.FieldCode).AsText() == code
}

// ZoneOf returns the time zone of a space's site, or UTC if it has none, and caches it.
func (c *RecordCache) ZoneOf(space record.Space) *time.Location {
	if c.zones[space] == nil {
		c.zones[space] = c.Desk().ZoneOf(space)
	}
	return c.zones[space]
}

// SiteOf returns the code of the site that a person's record names. If there is no such site, it returns the site of the record's
// space, or else fallback. A closed site gives way to its successor.
func (c *RecordCache) SiteOf(person *record.State, fallback string) string {
	return c.OpenSite(cmp.Or(c.SiteNamed(person.Text(identity.FieldSite)), person.Space.Site(), fallback))
}

// FirstSite returns the site that was set up first, or nil. It ignores the earlier creation dates that sample data and imports claim.
func (c *RecordCache) FirstSite() (first *record.State) {
	for _, site := range c.Find(identity.Site, nil) {
		if first == nil || site.Created.At < first.Created.At {
			first = site
		}
	}
	return first
}
