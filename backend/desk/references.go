package desk

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/reference"
	"holdfast/backend/engine/succession"
)

// NumberOrTitle names a record in a message. A record has no number until it is committed.
func (d *Desk) NumberOrTitle(state *record.State) string {
	kind, known := d.Kinds().Kind(state.Kind)
	if number := state.Text(record.FieldNumber); number != "" || !known {
		return number
	}
	return state.Text(kind.Title)
}

// NameHistory knows the current and former names of records. It is safe for concurrent use.
type NameHistory interface {
	// OfRecord lists the names of one record.
	OfRecord(state *record.State) []reference.Tenure
	// OfName lists the records of a kind that have or had a name, without archived ones.
	OfName(kind, name string) []reference.Tenure
	// Published returns the time since which a configuration file has contained a name.
	Published(name reference.Name) clock.Stamp
}

// NameFields lists the fields by which the configuration may name a record of a kind.
func (d *Desk) NameFields(kind string) []string {
	definition, known := d.kinds.Kind(kind)
	switch {
	case !known:
		return nil
	case kind == identity.Person:
		return []string{definition.Title, identity.FieldLogin, identity.FieldEmail}
	case kind == identity.Site:
		return []string{definition.Title, identity.FieldCode}
	}
	return append([]string{definition.Title}, d.RulesOf(kind).NameFields...)
}

// currentNames is the default NameHistory. It knows only the current names of a given record.
type currentNames struct{ desk *Desk }

// OfRecord returns the current names of a record.
func (c currentNames) OfRecord(state *record.State) []reference.Tenure {
	return reference.Tenures(state, c.desk.NameFields(state.Kind), nil)
}

// OfName returns nil, because without a name history there is no index from names to records.
func (currentNames) OfName(string, string) []reference.Tenure { return nil }

// Published returns zero, because without a name history it is unknown since when the configuration has contained a name.
func (currentNames) Published(reference.Name) clock.Stamp { return 0 }

// Refers reports whether one of names, as written in the configuration file at the path file, means the record state; it is false for nil.
// A name may be the record's id, a current or former name, or that of a predecessor. The file matters only for a name that has passed
// between records.
func (d *Desk) Refers(state *record.State, file string, names ...string) bool {
	return d.refers(state, file, succession.OpenWork, names)
}

// Identifies is like Refers for a name that says who or what is meant, and not who is responsible. Only a merge passes it on.
func (d *Desk) Identifies(state *record.State, file string, names ...string) bool {
	return d.refers(state, file, succession.Everything, names)
}

func (d *Desk) refers(state *record.State, file string, scope succession.Scope, names []string) bool {
	if state == nil || len(names) == 0 {
		return false
	}
	own := d.names.OfRecord(state)
	return slices.ContainsFunc(names, func(name string) bool {
		if id, err := uuid.Parse(name); err == nil && id == state.ID || d.inherits(state, file, name, scope) {
			return true
		}
		key := reference.Key(name)
		tenures := slices.DeleteFunc(slices.Clone(own), func(t reference.Tenure) bool { return t.Key != key })
		if len(tenures) == 0 {
			return false
		}
		for _, other := range d.names.OfName(state.Kind, name) {
			if other.Record != state.ID { // the lists may lag behind the state at hand
				tenures = append(tenures, other)
			}
		}
		return slices.Contains(resolveName(d, tenures, reference.Name{File: file, Text: name}), state.ID)
	})
}

// resolveName returns the records that a name in the configuration refers to. tenures lists who had the name when; if it passed between
// records, the time at which the configuration began to use it decides.
func resolveName(d *Desk, tenures []reference.Tenure, name reference.Name) []record.ID {
	return reference.Resolve(tenures, func() clock.Stamp { return d.names.Published(name) })
}

// RefersByID returns a function that reports whether a name in a configuration file refers to the record with an id. The conditions of
// automation rules use it. A record that cannot be read does not match.
func (d *Desk) RefersByID(r record.Reader, file string) func(id record.ID, name string) bool {
	return func(id record.ID, name string) bool {
		state, err := r.Committed(id)
		if state != nil && state.Kind == identity.Person {
			return d.Identifies(state, file, name)
		}
		return err == nil && d.Refers(state, file, name)
	}
}

// EverNamed returns the records of a kind that have or had a name. A person's login and email address count as names.
func (c *RecordCache) EverNamed(kind, name string) (ids []record.ID) {
	for _, tenure := range c.desk.names.OfName(kind, name) {
		ids = append(ids, tenure.Record)
	}
	return ids
}
