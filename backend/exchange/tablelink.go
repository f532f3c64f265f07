package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
)

// linksElsewhere is what is left out of a record that is linked with one that nobody here knows.
const linksElsewhere = "links to what is not here"

// numbered is a record that a number stands for.
type numbered struct {
	id   record.ID
	kind string
}

// links says what the records that a cell numbers are to the one of the row. Who is not here is left out and told: it may come with another list, and the link
// with this one again.
func (b *rowBuilder) links(column int, cell string) error {
	t := b.table
	if isCount(cell) && vocabulary.MayCount(t.Headings[column]) {
		return nil
	}
	for _, word := range strings.FieldsFunc(cell, func(r rune) bool { return r == ';' || r == ',' || r == '\n' }) {
		as, number := linkIn(strings.TrimSpace(word))
		if _, is := vocabulary.IsTrue(number); is && !isCount(number) {
			continue // it says whether there are links, and not which
		}
		other, err := t.numbered(number)
		if err != nil {
			return err
		}
		if other.id == (record.ID{}) || !t.kinds.Has(other.kind, trait.Linked) {
			if !isNothing(number) {
				b.item.leaveOut(linksElsewhere)
			}
			continue
		}
		said, err := b.link(other, cmp.Or(as, t.meaningOf(column, other)))
		if err != nil {
			return err
		}
		if said != nil {
			b.add(record.Mutation{Op: record.OpAdd, Field: record.FieldLinks, Value: said})
		}
	}
	return nil
}

// link gives the member that says what another record is to that of the row; nil where it says so itself already.
func (b *rowBuilder) link(other numbered, as string) (record.Value, error) {
	if other.id == b.item.Record {
		return nil, nil
	}
	there, err := b.table.views.View(other.id)
	if err != nil {
		return nil, err
	}
	meaning, _ := link.Of(as)
	if there != nil && slices.Contains(record.LinksOf(there), record.Link{As: meaning.Inverse, To: b.item.Record}) {
		return nil, nil
	}
	return record.Link{As: as, To: other.id}.Value(), nil
}

// linkIn takes a link apart as a list of Holdfast writes it: "is caused by PRB-LYO-00042". Other tools write the number alone.
func linkIn(word string) (as, number string) {
	for _, meaning := range link.Meanings() {
		if len(word) > len(meaning.Label) && strings.EqualFold(word[:len(meaning.Label)+1], meaning.Label+" ") {
			return meaning.Key, strings.TrimSpace(word[len(meaning.Label):])
		}
	}
	return "", word
}

// meaningOf gives what the heading of a column says that another record is to that of the row, or what records of their kinds usually are to each other.
func (t *Table) meaningOf(column int, other numbered) string {
	as, _ := vocabulary.LinkOf(t.Headings[column])
	if kind, known := t.kinds.Kind(other.kind); as == "" && known {
		return link.Usual(t.kind, kind)
	}
	return cmp.Or(as, link.RelatesTo)
}

// numbered gives the record that has a number: one of this table, or one that is here. Where several have it, none is meant.
func (t *Table) numbered(number string) (numbered, error) {
	number = plainName(plainNumber(number))
	if row, is := t.ownRow(number); is {
		return row, nil
	}
	if err := t.around.Here.learnNumbers(); err != nil {
		return numbered{}, err
	}
	found := t.around.Here.numbers[number]
	if len(found) != 1 {
		return numbered{}, nil
	}
	return found[0], nil
}

func (t *Table) ownRow(number string) (numbered, bool) {
	id := t.own[number]
	return numbered{id, t.ownKinds[id]}, id != (record.ID{})
}

// learnNumbers reads the numbers of all records once: their own, former ones, and those of other tools.
func (d *Directory) learnNumbers() error {
	if d.numbers != nil {
		return nil
	}
	d.numbers = map[string][]numbered{}
	return d.each(func(state *record.State) error {
		for _, number := range numbersOf(state, record.FieldNumber) {
			of := numbered{state.ID, state.Kind}
			if name := plainName(number); name != "" && !slices.Contains(d.numbers[name], of) {
				d.numbers[name] = append(d.numbers[name], of)
			}
		}
		return nil
	})
}
