package exchange

import (
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/ticket"
)

// kindOf gives the kind of record that a row becomes: some tools list incidents, requests, problems and changes together, and say in a column which is which. A
// word that says none of these leaves it with the kind of the list. A record that is here stays what it is.
func (t *Table) kindOf(cells []string, here *record.State) *record.Kind {
	if here != nil {
		if kind, known := t.kinds.Kind(here.Kind); known {
			return kind
		}
	}
	if kind := t.kindNumbered(cells); kind != t.most {
		return kind
	}
	name, _ := t.keyIn(t.most, vocabulary.TicketKind, t.cellOf(cells, vocabulary.TicketKind))
	if kind, known := t.kinds.Kind(name); known {
		return kind
	}
	return t.most
}

// kindNumbered gives the kind that the number of a row tells in a list that Holdfast wrote: its tickets are incidents and requests.
func (t *Table) kindNumbered(cells []string) *record.Kind {
	number := t.number(cells)
	if !ticket.Is(t.most.Name) || !strings.Contains(number, "-") || isOwnNumber(t.most, number) {
		return t.most
	}
	for i := range t.kinds {
		if kind := &t.kinds[i]; ticket.Is(kind.Name) && isOwnNumber(kind, number) {
			return kind
		}
	}
	return t.most
}

// as has the table speak of a row that becomes a record of a kind.
func (t *Table) as(kind *record.Kind) {
	if kind == t.kind {
		return
	}
	targets, known := t.places[kind.Name]
	if !known {
		for _, target := range t.places[t.most.Name] {
			targets = append(targets, placeIn(kind, target))
		}
		t.places[kind.Name] = targets
	}
	t.kind, t.targets = kind, targets
}

// counterparts are the fields that take what one says in kinds without it, the likeliest first.
var counterparts = map[string][]string{
	trait.FieldCaller:         {trait.FieldWatchers}, // who asked hears of it
	ticket.FieldCategory:      {trait.FieldTags},
	ticket.FieldLocation:      {trait.FieldTags},
	trait.FieldService:        {change.FieldServices},
	trait.FieldAssignee:       {change.FieldImplementer, trait.FieldOwner},
	trait.FieldResolutionText: {change.FieldResult},
}

// placeIn gives the field of a kind for what goes into target in another one; "": it has no place for it.
func placeIn(kind *record.Kind, target string) string {
	if target == "" || target == vocabulary.TicketKind || takes(kind, target) {
		return target
	}
	for _, other := range counterparts[target] {
		if takes(kind, other) {
			return other
		}
	}
	return ""
}

// leaveOut notes what a row says in columns for which its kind has no place.
func (t *Table) leaveOut(item *Item, cells []string) {
	for i, target := range t.places[t.most.Name] {
		field, has := t.most.Field(target)
		if has && t.targets[i] == "" && !isNothing(cells[i]) {
			item.leaveOut(strings.ToLower(field.Label))
		}
	}
}

// keyInKind gives what a key that people chose for most rows is in the life cycle of this row's kind; "": nothing there is like it.
func (t *Table) keyInKind(field, key string) string {
	if key == "" || field != t.stateField() || t.around.Choice(t.kind.Name, field, key) != "" {
		return key
	}
	for _, other := range vocabulary.Alike(key) {
		if t.around.Choice(t.kind.Name, field, other) != "" {
			return other
		}
	}
	return ""
}
