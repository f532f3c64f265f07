package exchange

import (
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// spelled gives a name as the table writes it first, so that its other spellings stand for the same new record.
func (t *Table) spelled(kind, name string) string {
	of := alias{kind, plainName(name)}
	if _, met := t.spelt[of]; !met {
		t.spelt[of] = name
	}
	return t.spelt[of]
}

// ownCategory gives the category that a site has beside those of the configuration, and queues it where there is none by that name.
func (t *Table) ownCategory(item *Item, word string) (category record.Value, problem string, err error) {
	switch found := t.around.Here.Match(ticket.Category, word); {
	case len(found) > 0 && found[0].Title != word:
		t.tell(item, ticket.Category, word, found[0])
		return record.Text(found[0].Title), "", nil
	case len(found) > 0:
		return record.Text(word), "", nil
	}
	word = t.spelled(ticket.Category, word)
	_, err = t.named(ticket.Category, word, item.Line)
	return record.Text(word), "", err
}
