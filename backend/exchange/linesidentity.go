package exchange

import (
	"bytes"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// twins are the records of a file that are here already under other ids: the site and the person that every new site begins with, and who works at both.
type twins map[record.ID]Known

// twinKinds are those that the other records of a file refer to by id, or that nobody wants twice. The lines of a file begin with them.
var twinKinds = []string{identity.Person, identity.Team, identity.Site, identity.Location, ticket.Category}

// mayTwin spares most lines a closer look.
func mayTwin(raw []byte) bool {
	return slices.ContainsFunc(twinKinds, func(kind string) bool { return bytes.Contains(raw, []byte(`"kind":"`+kind+`"`)) })
}

// twinOf gives the one record that a line speaks of too. People are told apart by login and address where both sides have one; a name that several have names
// nobody.
func twinOf(here *Directory, read *line) (Known, bool) {
	text := func(field string) string {
		for _, value := range read.Values {
			if given, ok := value.Value.(string); ok && value.Field == field {
				return given
			}
		}
		return ""
	}
	switch read.Kind {
	case identity.Site:
		return one(here.Match(read.Kind, text(identity.FieldCode)))
	case identity.Person:
		return one(here.Person(text(identity.FieldTitle), text(identity.FieldEmail), text(identity.FieldLogin)))
	}
	return one(here.Match(read.Kind, text(identity.FieldTitle)))
}

// complete has a record that is here under another id get what it lacks and the file has: an address, a login, a telephone number.
func (l *Lines) complete(item *Item, kind *record.Kind, read *line, twin Known) error {
	here, err := l.views.View(twin.ID)
	if err != nil || here == nil {
		return err
	}
	mutations, err := read.mutations(kind)
	if err != nil {
		return nil // there is nothing to learn from it
	}
	item.Record, item.Space, item.Title, item.Fresh = twin.ID, here.Space, twin.Title, false
	for _, m := range mutations {
		if completes(here, &m) {
			item.Mutations = append(item.Mutations, record.Mutation{Op: m.Op, Record: twin.ID, Field: m.Field, Value: l.twins.value(m.Value)})
		}
	}
	if len(item.Mutations) == 0 {
		item.Skip = "The " + read.Kind + " is here already."
	}
	return nil
}

// completes reports whether a mutation gives a record something that it never had. Whoever is not said to have left is here.
func completes(here *record.State, m *record.Mutation) bool {
	return (m.Op == record.OpSet || m.Op == record.OpText) && len(m.Value) > 0 && len(here.Fields[m.Field].Values) == 0 && m.Field != identity.FieldActive
}

func one(known []Known) (Known, bool) {
	if len(known) != 1 {
		return Known{}, false
	}
	return known[0], true
}

// find notes the twins among the lines of a file. Of two lines with one twin it is the first's.
func (t twins) find(here *Directory, read *line) {
	known, found := twinOf(here, read)
	if !found || known.ID == read.ID {
		return
	}
	for _, other := range t {
		if other.ID == known.ID {
			return
		}
	}
	t[read.ID] = known
}

// translate has mutations speak of the records that are here.
func (t twins) translate(mutations []record.Mutation) {
	if len(t) == 0 {
		return
	}
	for i := range mutations {
		m := &mutations[i]
		if known, is := t[m.By]; is {
			m.By = known.ID
		}
		m.Value = t.value(m.Value)
	}
}

func (t twins) value(value record.Value) record.Value {
	if known, is := t[value.AsRef()]; is {
		return record.Ref(known.ID)
	}
	named, changed := value.AsNamed(), false
	for name, part := range named {
		if known, is := t[part.AsRef()]; is {
			named[name], changed = record.Ref(known.ID), true
		}
	}
	if changed {
		return record.Named(named)
	}
	return value
}
