package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/ticket"
)

// rowKind returns the kind of record that a row becomes. Some tools list incidents, requests, problems and changes together, with a
// column for the type. An unknown type means the table's default kind, and an existing record keeps its kind.
func (t *Table) rowKind(cells []string, existing *record.State) *record.Kind {
	if existing != nil {
		if kind, known := t.kinds.Kind(existing.Kind); known {
			return kind
		}
	}
	if kind := t.kindFromNumber(cells); kind != t.defaultKind {
		return kind
	}
	name, _ := t.choiceKeyForKind(t.defaultKind, vocabulary.TicketKind, t.cellOf(cells, vocabulary.TicketKind))
	if kind, known := t.kinds.Kind(name); known {
		return kind
	}
	if t.mixesNumbers {
		if kind, known := t.kinds.Kind(vocabulary.KindOfNumber(t.sourceNumber(cells))); known && kind.Has(trait.Imported) {
			return kind
		}
	}
	return t.defaultKind
}

// isNumberedByKind reports whether most keys are another tool's numbers for the table's kind of ticket, such as INC0010023, so that
// those with other prefixes show other kinds.
func (t *Table) isNumberedByKind() bool {
	return ticket.IsTicket(t.kind.Name) && t.keyColumn >= 0 && !slices.Contains(t.targets, vocabulary.TicketKind) &&
		t.sample.columns[t.keyColumn].Most(func(number string) bool { return vocabulary.KindOfNumber(number) == t.kind.Name })
}

// kindFromNumber returns the ticket kind that the row's number indicates, or the default kind. Ticket lists exported by Holdfast mix
// incidents and requests.
func (t *Table) kindFromNumber(cells []string) *record.Kind {
	number := t.sourceNumber(cells)
	if !ticket.IsTicket(t.defaultKind.Name) || !strings.Contains(number, "-") || isHoldfastNumber(t.defaultKind, number) {
		return t.defaultKind
	}
	for i := range t.kinds {
		if kind := &t.kinds[i]; ticket.IsTicket(kind.Name) && isHoldfastNumber(kind, number) {
			return kind
		}
	}
	return t.defaultKind
}

// switchKind makes the following rows import as records of kind, in a table that mixes kinds such as incidents and problems. It maps each
// column to that kind's equivalent field.
func (t *Table) switchKind(kind *record.Kind) {
	if kind == t.kind {
		return
	}
	targets, known := t.targetsByKind[kind.Name]
	if !known {
		for _, target := range t.targetsByKind[t.defaultKind.Name] {
			targets = append(targets, equivalentField(kind, target))
		}
		t.targetsByKind[kind.Name] = targets
	}
	t.kind, t.targets = kind, targets
}

// fallbackFields lists the fields that take a value in kinds without the original field, in order of preference.
var fallbackFields = map[string][]string{
	trait.FieldCaller:         {trait.FieldWatchers}, // the requester stays informed
	ticket.FieldCategory:      {trait.FieldTags},
	ticket.FieldLocation:      {trait.FieldTags},
	trait.FieldService:        {change.FieldServices},
	trait.FieldAssignee:       {change.FieldImplementer, trait.FieldOwner},
	trait.FieldResolutionText: {change.FieldResult},
}

// equivalentField returns the field of a kind that takes the values meant for target, or "" if there is none.
func equivalentField(kind *record.Kind, target string) string {
	if target == "" || target == vocabulary.TicketKind || canImportField(kind, target) {
		return target
	}
	for _, other := range fallbackFields[target] {
		if canImportField(kind, other) {
			return other
		}
	}
	return ""
}

// noteLeftOut records on item the fields that the row has a value for but its kind lacks, so that they are reported. A note keeps them.
func (t *Table) noteLeftOut(item *Item, cells []string) {
	for i, target := range t.targetsByKind[t.defaultKind.Name] {
		if t.lacksField(i) && !isBlank(cells[i]) {
			field, _ := t.defaultKind.Field(target)
			item.addLeftOut(strings.ToLower(field.Label))
		}
	}
}

// lacksField reports whether a column has a field in the table's kind, but none in that of the current row.
func (t *Table) lacksField(column int) bool {
	if t.kind == t.defaultKind || t.targets[column] != "" {
		return false
	}
	_, has := t.defaultKind.Field(t.targetsByKind[t.defaultKind.Name][column])
	return has
}

// equivalentState translates a state that the user chose for the default kind into the current kind's workflow, or returns "" if that
// has no similar state. Keys of other fields are returned unchanged.
func (t *Table) equivalentState(field, key, word string) string {
	if key == "" || field != t.stateField() || t.options.Choice(t.kind.Name, field, key) != "" {
		return key
	}
	similar := vocabulary.SimilarStates(key)
	if own := vocabulary.StateOfChange(word); own != "" && t.kind.Name == change.Change && key == "on_hold" {
		similar = append([]string{own}, similar...) // The word says what the change is waiting for.
	}
	for _, other := range similar {
		if found := t.options.Choice(t.kind.Name, field, other); found != "" {
			return found
		}
	}
	return ""
}
