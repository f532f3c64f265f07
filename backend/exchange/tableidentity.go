package exchange

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/contract/supplier"
)

// identify gives the record its id, which follows from what names its row, and the record if it is here already. A number such as 17 names a row of one list
// only: it takes when the row was made, or else its title, to tell it from the 17 of another.
func (t *Table) identify(item *Item, cells []string) (here *record.State, err error) {
	if key := t.identifier(cells); key != "" {
		return t.lookUp(item, key)
	}
	key := strings.Join(cells, "\x1f")
	number := t.number(cells)
	if number != "" {
		key = number
	}
	here, err = t.lookUp(item, key)
	if err != nil || !isCount(number) {
		return here, err
	}
	if here != nil && here.Shown(t.kind.Title).AsText() == item.Title {
		return here, nil // an earlier version named it by its number alone
	}
	begun, isDay := t.cellOf(cells, vocabulary.CreatedAt), false
	if begun == "" {
		begun = item.Title
	} else if at, ok := t.instant(begun); ok {
		begun, isDay = at.UTC().Format("2006-01-02T15:04"), at.Equal(dayOf(at))
	}
	here, err = t.lookUp(item, number+"\x1f"+begun)
	if err != nil || here == nil || !isDay || shareWord(here.Shown(t.kind.Title).AsText(), item.Title) {
		return here, err
	}
	return t.lookUp(item, number+"\x1f"+begun+"\x1f"+item.Title) // two lists were begun on one day
}

// again reports whether a row further up was of the same record, and notes this one.
func (t *Table) again(item *Item, cells []string) bool {
	again := t.seen[item.Record]
	t.seen[item.Record] = true
	if isKnownByName(t.kind) { // rows that differ in spelling only
		row := alias{t.kind.Name, plainRow(cells)}
		again = again || t.taken[row]
		t.taken[row] = true
	}
	if t.isListedByName() {
		again = t.repeatsName(item.Title, cells) || again
	}
	if t.kind.Name != identity.Person {
		return again
	}
	for _, field := range []string{identity.FieldLogin, identity.FieldEmail} {
		if name := (alias{field, plainName(t.cellOf(cells, field))}); name.name != "" {
			again = again || t.taken[name]
			t.taken[name] = true
		}
	}
	return again
}

// isListedByName reports whether other records refer to those of the table by name alone, so that two of one name are ambiguous.
func (t *Table) isListedByName() bool {
	return t.kind.Name != identity.Person && aliases[t.kind.Name] != nil || t.kind.Name == supplier.Supplier
}

// repeatsName warns of a name that an earlier row has. It reports whether the two rows also agree in all other cells that are imported.
func (t *Table) repeatsName(title string, cells []string) (duplicate bool) {
	column := slices.Index(t.targets, t.kind.Title)
	if column < 0 || title == "" {
		return false
	}
	imported := slices.Clone(cells)
	for i, target := range t.targets {
		if target == "" {
			imported[i] = ""
		}
	}
	name, row := alias{"name", plainName(title)}, alias{"imported cells", plainRow(imported)}
	if t.taken[name] {
		t.warn(WarnDuplicateName, column, title)
	}
	duplicate = t.taken[row]
	t.taken[name], t.taken[row] = true, true
	return duplicate
}

func plainRow(cells []string) string {
	plain := make([]string, len(cells))
	for i, cell := range cells {
		plain[i] = plainName(cell)
	}
	return strings.Join(plain, "\x1f")
}

// lookUp gives the record the id that belongs to a key, and what is here under it.
func (t *Table) lookUp(item *Item, key string) (*record.State, error) {
	item.Record = t.id("row:"+t.most.Name, key)
	return t.views.View(item.Record)
}

func dayOf(at time.Time) time.Time {
	return time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, at.Location())
}

// shareWord reports whether two titles may be one that was changed.
func shareWord(a, b string) bool {
	words := strings.Fields(vocabulary.Plain(a))
	return len(words) == 0 || slices.ContainsFunc(strings.Fields(vocabulary.Plain(b)), func(word string) bool { return slices.Contains(words, word) })
}

// double gives the record that is here already of a kind whose records people know by name, or says that the name of a row stands for several. Who has a login
// or an e-mail address of their own is somebody else than a namesake.
func (t *Table) double(row tabular.Row) (here *record.State, problem string, err error) {
	cells := row.Cells
	if len(t.identifying) > 0 {
		return t.twin(row)
	}
	if holder, err := t.holder(cells); err != nil || holder != (record.ID{}) {
		here, err = t.views.View(holder)
		return here, "", err
	}
	if aliases[t.kind.Name] == nil && isKnownByName(t.kind) {
		if err := t.around.Here.Learn(t.kind); err != nil {
			return nil, "", err
		}
	}
	if t.kind.Name == supply.Supply {
		return t.sameSupply(cells)
	}
	if date := datedBy(t.kind.Name); date != "" && t.cellOf(cells, date) != "" {
		here, err = t.sameDated(cells)
		return here, "", err
	}
	found, column, cell := t.namesakes(cells)
	switch len(found) {
	case 0:
		return nil, "", nil
	case 1:
		here, err = t.views.View(found[0].ID)
		return here, "", err
	}
	return nil, t.ambiguous(column, cell, t.kind.Name, len(found)), nil
}

// holder gives the record that has the number of a row here, or a value that only one record may have; the zero id is none.
func (t *Table) holder(cells []string) (record.ID, error) {
	number := t.number(cells)
	if isOwnNumber(t.kind, number) {
		if found, err := t.holds(record.FieldNumber, number); err != nil || found != (record.ID{}) {
			return found, err
		}
	}
	for _, field := range t.kind.Fields {
		if field.Rule != record.RuleUnique || t.kind.Name == identity.Person {
			continue
		}
		if cell := t.told(field, cells); cell != "" {
			if found, err := t.holds(field.Name, cell); err != nil || found != (record.ID{}) {
				return found, err
			}
		}
	}
	return record.ID{}, nil
}

func (t *Table) holds(field, value string) (record.ID, error) {
	if err := t.around.Here.Learn(t.kind); err != nil {
		return record.ID{}, err
	}
	if found := t.around.Here.named[holder(t.kind.Name, field, value)]; len(found) > 0 {
		return found[0].ID, nil
	}
	return record.ID{}, nil
}

// isNamesake reports whether a row has a login or an address of its own, which nobody here and no row further up has.
func (t *Table) isNamesake(cells []string) bool {
	own := false
	for _, field := range []string{identity.FieldLogin, identity.FieldEmail} {
		cell := t.cellOf(cells, field)
		if t.kind.Name != identity.Person || t.taken[alias{field, plainName(cell)}] || len(t.around.Here.Match(identity.Person, cell)) > 0 {
			return false
		}
		own = own || cell != ""
	}
	return own
}

// namesakes gives the records of the name of a row, with the cell that it stands in.
func (t *Table) namesakes(cells []string) (found []Known, column, cell string) {
	fields := aliases[t.kind.Name]
	if fields == nil && isKnownByName(t.kind) {
		fields = []string{t.kind.Title}
	}
	if t.kind.Name == identity.Person {
		name, column := t.writtenTitle(cells), t.columnOf(identity.FieldTitle)
		return t.around.Here.Person(inOrder(name), t.cellOf(cells, identity.FieldEmail), t.cellOf(cells, identity.FieldLogin)), column, name
	}
	for i := len(fields) - 1; i >= 0; i-- {
		if cell := t.cellOf(cells, fields[i]); cell != "" {
			return t.around.Here.Match(t.kind.Name, cell), t.columnOf(fields[i]), cell
		}
	}
	return nil, "", ""
}

// complete adds what a record that is here lacks and its row tells. What stands stays, unless the list is said to tell who has left.
func (t *Table) complete(item *Item, cells []string, here *record.State) (problem string, err error) {
	tellsLeaving := func(field string) bool { return field == identity.FieldActive && t.Mapping.Inactive == "leave" }
	lacking := slices.Clone(cells)
	for i, target := range t.targets {
		if len(here.Fields[target].Values) > 0 && !tellsLeaving(target) {
			lacking[i] = ""
		}
	}
	brought := Item{Line: item.Line, Record: here.ID}
	if problem, err := t.fill(&brought, lacking, nil); problem != "" || err != nil {
		return problem, err
	}
	item.Record, item.Space, item.Fresh = here.ID, here.Space, false
	isOwn := t.number(cells) == here.Shown(record.FieldNumber).AsText()
	for _, m := range brought.Mutations {
		if isOwn && (m.Field == trait.FieldSource || m.Field == trait.FieldSourceNumber) {
			continue // the list was written here
		}
		field, _ := t.kind.Field(m.Field)
		taken := field.Rule == record.RuleUnique && len(t.around.Here.Match(t.kind.Name, m.Value.AsText())) > 0
		if m.Op == record.OpCount {
			t.completeStock(item, here, m)
		} else if tellsLeaving(m.Field) && !m.Value.AsFlag() && identity.Works(here) {
			item.Mutations = append(item.Mutations, here.Setting(m.Field, m.Value))
		} else if completes(here, &m) && !taken {
			item.Mutations = append(item.Mutations, m)
		}
	}
	if len(item.Mutations) == 0 {
		item.Skip = "The " + t.kind.Name + " is here already."
	}
	return "", nil
}
