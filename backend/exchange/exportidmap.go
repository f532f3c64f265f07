package exchange

import (
	"bytes"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// idMap maps ids in an export to records that already exist under other ids, such as the site and the person that every new site starts
// with, or people who work at both sites.
type idMap map[record.ID]DirectoryEntry

// mappedKinds are the kinds that other records refer to by id or that must not be duplicated. An export begins with them.
var mappedKinds = []string{identity.Person, identity.Team, identity.Site, identity.Location, ticket.Category}

// mayBeMapped reports, without parsing it, whether a line of an export may be a person, team, site, location or category. Only those
// can match an existing record under another id.
func mayBeMapped(raw []byte) bool {
	for {
		// The name's opening quote is checked separately, because searching JSON for a text that starts with a quote is slow.
		before, rest, found := bytes.Cut(raw, []byte(`kind":"`))
		if !found {
			return false
		}
		kind, _, _ := bytes.Cut(rest, []byte(`"`))
		if bytes.HasSuffix(before, []byte(`"`)) && slices.Contains(mappedKinds, string(kind)) {
			return true
		}
		raw = rest
	}
}

// findEquivalent returns the one existing record that a line also describes: a site by its code, a person by address, login or name,
// and any other record by its title. An ambiguous name matches nothing.
func findEquivalent(directory *Directory, read *exportLine) (DirectoryEntry, bool) {
	text := func(field string) string {
		for _, value := range read.Values {
			if stored, ok := value.Value.(string); ok && value.Field == field {
				return stored
			}
		}
		return ""
	}
	switch read.Kind {
	case identity.Site:
		return onlyMatch(directory.Match(read.Kind, text(identity.FieldCode)))
	case identity.Person:
		return onlyMatch(directory.Person(text(identity.FieldTitle), text(identity.FieldEmail), text(identity.FieldLogin)))
	}
	return onlyMatch(directory.Match(read.Kind, text(identity.FieldTitle)))
}

// fillMissingFields turns the item into an update that gives the equivalent existing record the values it lacks, such as an address, a
// login or a telephone number. It marks the item as skipped if there are none.
func (r *ExportReader) fillMissingFields(item *Item, kind *record.Kind, line *exportLine, equivalent DirectoryEntry) error {
	existing, err := r.views.View(equivalent.ID)
	if err != nil || existing == nil {
		return err
	}
	mutations, err := line.mutations(kind)
	if err != nil {
		return nil // an unreadable line adds nothing
	}
	item.Record, item.Space, item.Title, item.IsNew = equivalent.ID, existing.Space, equivalent.Title, false
	for _, m := range mutations {
		if fillsUnsetField(existing, &m) {
			item.Mutations = append(item.Mutations, record.Mutation{
				Op: m.Op, Record: equivalent.ID, Field: m.Field, Value: r.idMap.translateValue(m.Value),
			})
		}
	}
	if len(item.Mutations) == 0 {
		item.Skip = recordExists()
	}
	return nil
}

// fillsUnsetField reports whether a mutation sets a field that the record never had. The active flag is excluded, because a person
// without it counts as active.
func fillsUnsetField(existing *record.State, m *record.Mutation) bool {
	return (m.Op == record.OpSet || m.Op == record.OpText) && len(m.Value) > 0 && len(existing.Fields[m.Field].Values) == 0 &&
		m.Field != identity.FieldActive
}

// onlyMatch returns the single entry of a list, or false if there are none or several.
func onlyMatch(known []DirectoryEntry) (DirectoryEntry, bool) {
	if len(known) != 1 {
		return DirectoryEntry{}, false
	}
	return known[0], true
}

// add maps the line's id to its equivalent existing record, if any. If two lines match the same record, the first wins.
func (im idMap) add(directory *Directory, read *exportLine) {
	known, found := findEquivalent(directory, read)
	if !found || known.ID == read.ID {
		return
	}
	for _, other := range im {
		if other.ID == known.ID {
			return
		}
	}
	im[read.ID] = known
}

// translate replaces the export's ids in the mutations with those of the existing records.
func (im idMap) translate(mutations []record.Mutation) {
	if len(im) == 0 {
		return
	}
	for i := range mutations {
		m := &mutations[i]
		if known, is := im[m.By]; is {
			m.By = known.ID
		}
		m.Value = im.translateValue(m.Value)
	}
}

// translateValue replaces a mapped id in a reference, or in the named parts of a value, with that of the existing record.
func (im idMap) translateValue(value record.Value) record.Value {
	if known, is := im[value.AsRef()]; is {
		return record.Ref(known.ID)
	}
	named, changed := value.AsNamed(), false
	for name, part := range named {
		if known, is := im[part.AsRef()]; is {
			named[name], changed = record.Ref(known.ID), true
		}
	}
	if changed {
		return record.Named(named)
	}
	return value
}
