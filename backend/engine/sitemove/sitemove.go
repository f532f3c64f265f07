// Package sitemove defines the fields that a record carries when it moves to another site, and the id that it gets there.
package sitemove

import (
	"cmp"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// The fields of a move between sites. The record left at the old site points to the new one with FieldMovedTo, and with FieldMovedAs
// once that has a number. The new record points back with FieldMovedFrom.
const (
	FieldMovedTo   = "moved_to"
	FieldMovedAs   = record.FieldMovedAs
	FieldMovedFrom = record.FieldMovedFrom
)

// FieldManualEntries lists which of an asset's values people had entered when it arrived.
const FieldManualEntries = "manual_entries"

// Keys in the values of FieldMovedTo and FieldMovedFrom.
const (
	itemSite   = "site"
	itemRecord = "record"
	itemFirst  = "first" // only after a second move
)

// Fields returns the definitions of the fields that connect a record that was moved to another site with its copy there.
func Fields() []record.Definition {
	return []record.Definition{
		{Name: FieldMovedTo, Label: "Moved to", Rule: record.RuleRegister, Type: record.TypeEntry},
		{Name: FieldMovedAs, Label: "Number at the new site", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{Name: FieldMovedFrom, Label: "Moved from", Rule: record.RuleRegister, Type: record.TypeEntry},
	}
}

// IsMoveField reports whether a field is one of Fields.
func IsMoveField(field string) bool {
	return field == FieldMovedTo || field == FieldMovedAs || field == FieldMovedFrom
}

// MovedToValue returns the value of FieldMovedTo for a destination site.
func MovedToValue(site string) record.Value {
	return record.Named(map[string]record.Value{itemSite: record.Text(site)})
}

// SiteIn returns the site in a value of FieldMovedTo or FieldMovedFrom, or "".
func SiteIn(value record.Value) string { return value.AsNamed()[itemSite].AsText() }

// RecordIn returns the old record in a value of FieldMovedFrom, or zero.
func RecordIn(value record.Value) record.ID { return value.AsNamed()[itemRecord].AsRef() }

// WasImported reports whether a record had been moved away already when an import created it.
func WasImported(old *record.State) bool {
	return len(old.Shown(FieldMovedAs)) > 0 && old.Origin(FieldMovedAs).Edit == old.Created.Edit
}

// MovedTo returns the code of the site that a record was moved to, or "" if it was not moved away.
func MovedTo(state *record.State) string { return SiteIn(state.Shown(FieldMovedTo)) }

// MovedFromValue returns the value of FieldMovedFrom that points to the old record.
func MovedFromValue(old *record.State) record.Value {
	items := map[string]record.Value{itemSite: record.Text(old.Space.Site()), itemRecord: record.Ref(old.ID)}
	if first := FirstID(old); first != old.ID {
		items[itemFirst] = record.Ref(first)
	}
	return record.Named(items)
}

// FirstID returns the id that a record had before its first move, or its own if it never moved.
func FirstID(state *record.State) record.ID {
	items := state.Shown(FieldMovedFrom).AsNamed()
	return cmp.Or(items[itemFirst].AsRef(), items[itemRecord].AsRef(), state.ID)
}

// MovedFrom returns the id and site of the record that this one was moved from, or the zero id if it was created here.
func MovedFrom(state *record.State) (old record.ID, site string) {
	value := state.Shown(FieldMovedFrom)
	return RecordIn(value), SiteIn(value)
}

// idAttemptsMax bounds the ids tried for a moved record. More than one is needed only if someone took the first on purpose.
const idAttemptsMax = 8

// Destination returns the id of a moved record at its new site, and its state if it has arrived. The id is derived from the old record
// alone, so every device that carries out the move creates the same record. The id is zero if other records have taken all candidates.
func Destination(r record.Reader, old *record.State) (record.ID, *record.State, error) {
	name := []byte("moved to " + MovedTo(old) + " ")
	for n := range byte(idAttemptsMax) {
		id := uuid.NewSHA1(old.ID, append(name, n))
		state, err := r.Committed(id)
		if err != nil {
			return record.ID{}, nil, err
		}
		if state == nil {
			return id, nil, nil
		}
		// An import may have put the new record into the importing site.
		if from, _ := MovedFrom(state); from == old.ID && (state.Space.Site() == MovedTo(old) || WasImported(old)) {
			return id, state, nil
		}
	}
	return record.ID{}, nil, nil
}

// ReaderFunc adapts a function to record.Reader.
type ReaderFunc func(record.ID) (*record.State, error)

// Committed implements record.Reader.
func (f ReaderFunc) Committed(id record.ID) (*record.State, error) { return f(id) }
