package exchange

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/ticket"
)

// assignID sets the item's record id, and returns the record if an import has created it already: from this row, from the row that this
// one corrects, or from the same ticket in another kind of source.
func (t *Table) assignID(item *Item, cells []string) (existing *record.State, err error) {
	existing, err = t.deriveRowID(item, cells)
	if err != nil {
		return nil, err
	}
	if existing == nil && t.sourceNumber(cells) != "" && t.comparesRows() && len(t.directory.imported.unnumbered[t.defaultKind.Name]) > 0 {
		unkeyed := *item // The same row may have been imported without a key.
		if existing, err = t.lookUp(&unkeyed, t.contentKey(cells)); existing != nil || err != nil {
			*item = unkeyed
			return existing, err
		}
	}
	if id, _ := t.earlierRecordOf(item.Title, cells); id != (record.ID{}) {
		return t.adoptID(item, cells, id)
	}
	if shared, isSettled, err := t.assignShareID(item, cells); isSettled {
		return shared, err
	}
	switch id, number := t.hiddenIDs[item.Record], t.sourceNumber(cells); {
	case existing != nil:
		return existing, nil
	case id != record.ID{}:
		existing, err = t.views.View(id)
	case ticket.IsTicket(t.kind.Name) && len(t.directory.imported.byNumber[number]) > 0:
		existing, err = t.matchTicket(t.ticketOfRow(cells))
	}
	if existing != nil && err == nil {
		existing, err = t.viewReplaced(existing.ID)
	}
	if existing != nil {
		item.Record = existing.ID
	}
	return existing, err
}

// adoptID gives an item the id of an earlier record, and returns that unless it is undone.
func (t *Table) adoptID(item *Item, cells []string, id record.ID) (*record.State, error) {
	isDerived := stemOf(id) == stemOf(item.Record)
	existing, err := t.viewReplaced(id)
	if item.Record = id; existing == nil {
		return nil, err
	}
	t.repeatSharedKeyWarning(cells, existing)
	if created, _ := t.creationOfRow(cells); !isDerived && created != "" && created != creationKey(existing) {
		t.warnOfPart(partCreatedOnce, max(0, slices.Index(t.targets, vocabulary.CreatedAt)), t.creationCell(cells))
	}
	return existing, err
}

// contentKey returns what a row without a number or a unique value derives its id from.
func (t *Table) contentKey(cells []string) string {
	if t.copy > 0 {
		return strings.Join(cells, "\x1f") + "\x1e" + strconv.Itoa(t.copy)
	}
	return strings.Join(cells, "\x1f")
}

func (t *Table) ticketOfRow(cells []string) ticketMention {
	created, _ := t.parseAnyDate(t.creationCell(cells))
	return ticketMention{source: fromTable, tool: t.Tool, number: t.sourceNumber(cells), title: t.explicitTitle(cells), created: created}
}

// deriveRowID sets the item's record id, derived from the row's identifying value, its source number or else all its cells, and returns
// the record if it already exists. A plain number such as 17 is unique within one list only, so it is combined with the row's creation
// time, or else its title.
func (t *Table) deriveRowID(item *Item, cells []string) (existing *record.State, err error) {
	if key := t.identityKey(cells); key != "" {
		return t.lookUp(item, key)
	}
	number := t.sourceNumber(cells)
	if number == "" {
		return t.lookUp(item, t.contentKey(cells))
	}
	existing, err = t.lookUp(item, number)
	if existing != nil && !isDigits(number) && existing.Text(t.kind.Title) != item.Title {
		if wanted := t.ticketOfRow(cells); wanted.isUnrelatedTo(existing) {
			return t.lookUp(item, wanted.datedKey())
		}
	}
	if err != nil || !isDigits(number) {
		return existing, err
	}
	if existing != nil && existing.Shown(t.kind.Title).AsText() == item.Title {
		return existing, nil // an earlier release derived the id from the number alone
	}
	created, isDay := t.cellOf(cells, vocabulary.CreatedAt), false
	if created == "" {
		created = item.Title
	} else if at, ok := t.parseAnyDate(created); ok {
		created, isDay = minuteKey(at), at.Equal(startOfDay(at))
	}
	existing, err = t.lookUp(item, number+"\x1f"+created)
	if err != nil || existing == nil || !isDay || existing.Text(t.kind.Title) == item.Title {
		return existing, err
	}
	other := *item // Two different lists may have been started on the same day.
	found, err := t.lookUp(&other, number+"\x1f"+created+"\x1f"+item.Title)
	isOthers := found != nil || t.belongsToNoRow(existing.ID)
	if !isOthers && err == nil && !t.comparesRows() && !existing.IsPlaceholder() {
		var titles []string
		titles, err = t.importedTitles(existing)
		isOthers = !slices.Contains(titles, normaliseName(item.Title))
	}
	if isOthers {
		*item, existing = other, found
	}
	return existing, err
}

// markSeen remembers the row and reports whether an earlier row described the same record.
func (t *Table) markSeen(item *Item, cells []string) bool {
	repeated := t.seen[item.Record]
	t.seen[item.Record] = true
	if isKnownByName(t.kind) { // rows that differ in spelling only
		row := nameKey{t.kind.Name, normaliseRow(cells)}
		repeated = repeated || t.taken[row]
		t.taken[row] = true
	}
	if t.isListedByName() {
		repeated = t.repeatsName(item.Title, cells) || repeated
	}
	if t.kind.Name != identity.Person {
		return repeated
	}
	if number := t.cellOf(cells, identity.FieldEmployeeNumber); number != "" {
		person := nameKey{identity.FieldEmployeeNumber, number + "\x1f" + normaliseName(item.Title)}
		if t.taken[person] && t.cellOf(cells, identity.FieldLogin)+t.cellOf(cells, identity.FieldEmail) == "" {
			repeated = true
			t.warn(WarnRepeatedKey, slices.Index(t.targets, identity.FieldEmployeeNumber), number)
		}
		t.taken[person], t.taken[nameKey{identity.FieldEmployeeNumber, number}] = true, true
	}
	for _, field := range []string{identity.FieldLogin, identity.FieldEmail} {
		if name := (nameKey{field, normaliseName(t.cellOf(cells, field))}); name.name != "" {
			if t.taken[name] {
				repeated = true
				t.warn(WarnRepeatedKey, slices.Index(t.targets, field), t.cellOf(cells, field))
			}
			t.taken[name] = true
		}
	}
	return repeated
}

// isListedByName reports whether other records refer to those of the table by name alone, so that two of one name are ambiguous.
func (t *Table) isListedByName() bool {
	return t.kind.Name != identity.Person && nameFields[t.kind.Name] != nil || t.kind.Name == supplier.Supplier
}

// repeatsName remembers the row, and adds a warning if an earlier row has the same name. It reports whether an earlier row also agrees
// in all other cells that are imported.
func (t *Table) repeatsName(title string, cells []string) (duplicate bool) {
	column := slices.Index(t.targets, t.kind.Title)
	if column < 0 || title == "" {
		return false
	}
	name, row := nameKey{"name", normaliseName(title)}, nameKey{"imported cells", normaliseRow(t.mappedCells(cells))}
	if t.taken[name] {
		t.warn(WarnDuplicateName, column, title)
	}
	duplicate = t.taken[row]
	t.taken[name], t.taken[row] = true, true
	return duplicate
}

// mappedCells returns a copy of a row in which the cells without a field are empty.
func (t *Table) mappedCells(cells []string) []string {
	mapped := slices.Clone(cells)
	for i, target := range t.targets {
		if target == "" {
			mapped[i] = ""
		}
	}
	return mapped
}

// normaliseRow joins the normalised cells into a key that is equal for rows that differ only in letter case and spacing.
func normaliseRow(cells []string) string {
	plain := make([]string, len(cells))
	for i, cell := range cells {
		plain[i] = normaliseName(cell)
	}
	return strings.Join(plain, "\x1f")
}

// lookUp sets the item's record id from a key and returns the existing record with that id, if any. It follows a moved asset.
func (t *Table) lookUp(item *Item, key string) (*record.State, error) {
	item.Record = t.deriveID("row:"+t.defaultKind.Name, key)
	existing, err := t.viewReplaced(item.Record)
	if existing != nil {
		item.Record = existing.ID
	}
	if existing != nil && existing.Kind == asset.Asset && existing.Archived {
		existing, err = lineage.Follow(sitemove.ReaderFunc(t.views.View), existing, lineage.Move)
		item.Record, item.Space = existing.ID, existing.Space
	}
	return existing, err
}

// startOfDay returns midnight of a time's date, in that time's own zone.
func startOfDay(at time.Time) time.Time {
	return time.Date(at.Year(), at.Month(), at.Day(), 0, 0, 0, 0, at.Location())
}

// findExisting returns the existing record that a row matches by number, unique value or name, indexing the kind's records if necessary.
// problem is set if the match is ambiguous. A person with a different login or e-mail address does not match a namesake.
func (t *Table) findExisting(row tabular.Row) (existing *record.State, problem i18n.Text, err error) {
	cells := row.Cells
	if len(t.identifying) > 0 {
		return t.findByIdentifier(row)
	}
	if holder, err := t.findByUniqueValue(cells); err != nil || holder != (record.ID{}) {
		existing, err = t.views.View(holder)
		return existing, i18n.Text{}, err
	}
	if nameFields[t.kind.Name] == nil && isKnownByName(t.kind) {
		if err := t.options.Directory.IndexKind(t.kind); err != nil {
			return nil, i18n.Text{}, err
		}
	}
	if t.kind.Name == supply.Supply {
		return t.findSupply(cells)
	}
	if date := seriesDateField(t.kind.Name); date != "" && t.cellOf(cells, date) != "" {
		existing, err = t.findByNameAndDate(cells)
		return existing, i18n.Text{}, err
	}
	found, column, cell := t.nameMatches(cells)
	if found, err = t.withoutOtherNumbers(found, cells); err != nil {
		return nil, i18n.Text{}, err
	}
	switch len(found) {
	case 0:
		return nil, i18n.Text{}, nil
	case 1:
		existing, err = t.views.View(found[0].named())
		return existing, i18n.Text{}, err
	}
	return nil, t.ambiguityMessage(column, cell, t.kind.Name, len(found)), nil
}

// findByUniqueValue returns the id of the existing record that has the row's number or one of its unique values, or the zero id. On
// first use it loads the kind's records into the import's directory index.
func (t *Table) findByUniqueValue(cells []string) (record.ID, error) {
	if found, _, err := t.ownerOfNumber(cells); err != nil || found != (record.ID{}) {
		return found, err
	}
	return t.findByUniqueField(cells)
}

// findByUniqueField returns the id of the existing record that has one of the row's unique values, or the zero id. It never finds a person;
// nameMatches matches people by address and login.
func (t *Table) findByUniqueField(cells []string) (record.ID, error) {
	for _, field := range t.kind.Fields {
		if field.Rule != record.RuleUnique || t.kind.Name == identity.Person {
			continue
		}
		if cell := t.identifierIn(field, cells); cell != "" {
			if found, err := t.ownerOf(field.Name, cell); err != nil || found != (record.ID{}) {
				return found, err
			}
		}
	}
	return record.ID{}, nil
}

// ownerOf returns the id of the existing record with the value in a unique field, or the zero id. On first use it loads the kind's
// records into the import's directory index.
func (t *Table) ownerOf(field, value string) (record.ID, error) {
	if err := t.options.Directory.IndexKind(t.kind); err != nil {
		return record.ID{}, err
	}
	if found := t.options.Directory.byName[uniqueKey(t.kind.Name, field, value)]; len(found) > 0 {
		return found[0].ID, nil
	}
	return record.ID{}, nil
}

// isDistinctPerson reports whether the row describes a person with a login, an address or an employee number, and none belongs to
// an existing person or an earlier row.
func (t *Table) isDistinctPerson(cells []string) bool {
	hasIdentifier := false
	for _, field := range []string{identity.FieldLogin, identity.FieldEmail} {
		cell := t.cellOf(cells, field)
		if t.kind.Name != identity.Person || t.taken[nameKey{field, normaliseName(cell)}] ||
			len(t.directory.matchIdentifiers(mention{name: t.explicitTitle(cells), address: cell})) > 0 {
			return false
		}
		hasIdentifier = hasIdentifier || cell != ""
	}
	who := t.personOfRow(cells)
	return hasIdentifier || who.employeeNumber != "" && !t.taken[nameKey{identity.FieldEmployeeNumber, who.employeeNumber}]
}

// personOfRow returns what a row in a list of people says about its person.
func (t *Table) personOfRow(cells []string) mention {
	who := mention{name: t.explicitTitle(cells), address: t.cellOf(cells, identity.FieldEmail), login: t.cellOf(cells, identity.FieldLogin)}
	if number := t.cellOf(cells, identity.FieldEmployeeNumber); !isBlank(number) && !vocabulary.IsNoValue(number) {
		who.employeeNumber = number
	}
	return who
}

// nameMatches returns the existing records with the row's name, and the heading and cell that hold the name. People are matched by email
// address or login before their name.
func (t *Table) nameMatches(cells []string) (found []DirectoryEntry, column, cell string) {
	fields := nameFields[t.kind.Name]
	if fields == nil && isKnownByName(t.kind) {
		fields = []string{t.kind.Title}
	}
	if t.kind.Name == identity.Person {
		who := t.personOfRow(cells)
		return t.matchPeople(who, ownRowMatching), t.headingOf(identity.FieldTitle), who.name
	}
	for i := len(fields) - 1; i >= 0; i-- {
		if cell := t.cellOf(cells, fields[i]); cell != "" {
			return t.options.Directory.Match(t.kind.Name, cell), t.headingOf(fields[i]), cell
		}
	}
	return nil, "", ""
}

// fillMissingFields adds the row's values for the fields that the existing record lacks, except unique values that are already taken, and
// marks the item as skipped if there are none. Existing values stay unless an import wrote them, and a person is deactivated if the
// user chose that for inactive people. Stock counts are left to completeStock.
func (t *Table) fillMissingFields(item *Item, cells []string, existing *record.State) (problem i18n.Text, err error) {
	deactivates := func(field string) bool { return field == identity.FieldActive && t.Mapping.Inactive == "leave" }
	missing, correctable := slices.Clone(cells), t.correctableFields(existing, item.Title, cells)
	for i, target := range t.targets {
		isOpen := isUnset(existing.Fields[target]) || slices.Contains(correctable, target)
		if !isOpen && !deactivates(target) && target != t.kind.CurrencyField() {
			t.reportKeptCell(item, i, cells[i], existing)
			missing[i] = ""
		}
	}
	imported := Item{Line: item.Line, Record: existing.ID}
	if problem, err := t.buildMutations(&imported, missing, nil); !problem.IsZero() || err != nil {
		return problem, err
	}
	item.Record, item.Space, item.IsNew = existing.ID, existing.Space, false
	isOwn := t.sourceNumber(cells) == existing.Shown(record.FieldNumber).AsText()
	for _, m := range imported.Mutations {
		if isOwn && (m.Field == trait.FieldSource || m.Field == trait.FieldSourceNumber) {
			continue // the list was exported from this site
		}
		field, _ := t.kind.Field(m.Field)
		taken := field.Rule == record.RuleUnique && len(t.options.Directory.Match(t.kind.Name, m.Value.AsText())) > 0
		if m.Op == record.OpCount {
			t.completeStock(item, existing, m)
		} else if deactivates(m.Field) && !m.Value.AsFlag() && identity.IsActive(existing) {
			item.Mutations = append(item.Mutations, existing.SetMutation(m.Field, m.Value))
		} else if !taken && (fillsUnsetField(existing, &m) || slices.Contains(correctable, m.Field) && asCorrection(existing, &m)) {
			item.Mutations = append(item.Mutations, m)
		}
	}
	t.reportKeptSeats(item, existing, correctable)
	t.correctSets(item, imported.Mutations, existing)
	currencyUpdate{kind: t.kind, currencies: t.options.Currencies, existing: existing}.apply(item, t.rowCurrency(missing), nil)
	if len(item.Mutations) == 0 {
		item.Skip = item.unchangedReason()
	}
	return i18n.Text{}, nil
}
