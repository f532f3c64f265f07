package exchange

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/exchange/match"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
)

// identifyingFields returns the unique fields that identify an asset, by precedence. Other kinds have none.
func identifyingFields(kind *record.Kind) (fields []record.Definition) {
	for _, name := range match.Tables.Precedence {
		if field, _ := kind.Field(name); field.Rule == record.RuleUnique {
			fields = append(fields, field)
		}
	}
	return fields
}

// identifierIn returns the row's value for an identifying field, or "" if it is a placeholder.
func (t *Table) identifierIn(field record.Definition, cells []string) string {
	cell := t.cellOf(cells, field.Name)
	if t.isPlaceholder(field, cell) {
		return ""
	}
	return cell
}

// identityKey returns the permanent key of a row's record, made of its first identifying value. If it is "", the row's number or its
// whole content serves instead.
func (t *Table) identityKey(cells []string) string {
	if field, value := t.identifyingCell(cells); value != "" {
		return field + "\x1f" + normaliseName(value)
	}
	return ""
}

// identifyingCell returns the row's first identifying value and its field.
func (t *Table) identifyingCell(cells []string) (field, value string) {
	for _, field := range t.identifying {
		if value := t.identifierIn(field, cells); value != "" {
			return field.Name, value
		}
	}
	return "", ""
}

// noteIdentifiers remembers the line of each identifying value in the row.
func (t *Table) noteIdentifiers(row tabular.Row) {
	for _, field := range t.identifying {
		if value := t.identifierIn(field, row.Cells); value != "" {
			t.identifierLines[nameKey{field.Name, normaliseName(value)}] = row.Line
		}
	}
}

// findByIdentifier returns the existing record for a row of a kind with identifying fields: by its number, by the first identifying
// value that exists, or else by name. problem is set if a value belongs to another record or an earlier row. It first has the
// directory index the kind's records.
func (t *Table) findByIdentifier(row tabular.Row) (existing *record.State, problem i18n.Text, err error) {
	if err := t.options.Directory.IndexKind(t.kind); err != nil {
		return nil, i18n.Text{}, err
	}
	owner, _, err := t.ownerOfNumber(row.Cells)
	if err != nil {
		return nil, i18n.Text{}, err
	}
	if owner != (record.ID{}) {
		existing, err = t.views.View(owner)
		return existing, i18n.Text{}, err
	}
	for _, field := range t.identifying {
		value := t.identifierIn(field, row.Cells)
		if value == "" {
			continue
		}
		if existing, err = t.holderOf(uniqueKey(t.kind.Name, field.Name, value)); existing != nil || err != nil {
			if err == nil && t.isOtherDevice(field.Name, existing, row.Cells) {
				return nil, i18n.T(
					"exchange.identifierInUse",
					"The value “{{.value}}” in the column {{.column}} already belongs to {{.record}}. Correct the line or that record.",
					"column", t.headingOf(field.Name), "value", value, "record", existing.Shown(t.kind.Title).AsText(),
				), nil
			}
			return existing, i18n.Text{}, err
		}
		// A row that also has the first identifying value of that line repeats it, and is skipped.
		first, key := t.identifyingCell(row.Cells)
		if line := t.identifierLines[nameKey{field.Name, normaliseName(value)}]; line > 0 &&
			line != t.identifierLines[nameKey{first, normaliseName(key)}] {
			return nil, i18n.T(
				"exchange.identifierRepeated",
				"The value “{{.value}}” in the column {{.column}} also appears in line {{.line}}, but must be unique. Correct one of the two lines.",
				"column", t.headingOf(field.Name), "value", value, "line", line,
			), nil
		}
	}
	if existing, err = t.findByDiscardedIdentifier(row.Cells); existing != nil || err != nil {
		return existing, i18n.Text{}, err
	}
	return t.findByName(row)
}

// holderOf returns the asset that is indexed under a key, at its new site if it was moved, or nil. It returns a merged one only if there
// is no other.
func (t *Table) holderOf(key nameKey) (state *record.State, err error) {
	for _, entry := range t.options.Directory.byName[key] {
		if state, err = t.views.View(entry.ID); err == nil {
			state, err = lineage.Follow(sitemove.ReaderFunc(t.views.View), state, lineage.Move)
		}
		if err != nil || succession.MergedInto(state) == (record.ID{}) {
			break
		}
	}
	return state, err
}

// findByName returns the one asset that the row does not contradict and that has its name, or else that name with or without the domain.
// It returns nil if the row was imported before. Several matches are a problem, unless the row has a tag or serial number and so is new.
func (t *Table) findByName(row tabular.Row) (existing *record.State, problem i18n.Text, err error) {
	name := t.cellOf(row.Cells, t.kind.Title)
	found, err := t.possibleAssets(match.Name, t.options.Directory.Match(t.kind.Name, name), row.Cells)
	if len(found) == 0 && err == nil {
		found, err = t.possibleAssets(match.Host, t.options.Directory.matchHost(name), row.Cells)
	}
	if len(found) == 0 || err != nil || t.copy > 0 {
		return nil, i18n.Text{}, err
	}
	if known, err := t.assignID(&Item{}, row.Cells); known != nil || err != nil {
		return nil, i18n.Text{}, err
	}
	if len(found) == 1 {
		existing, err = t.views.View(found[0])
	} else if len(found) > 1 && t.identityKey(row.Cells) == "" {
		problem = t.ambiguityMessage(t.headingOf(t.kind.Title), name, t.kind.Name, len(found))
	}
	return existing, problem, err
}

// possibleAssets returns the namesakes that a row may describe. One that an earlier row describes counts only if this row repeats that.
func (t *Table) possibleAssets(shared string, namesakes []DirectoryEntry, cells []string) (found []record.ID, err error) {
	for _, known := range namesakes {
		state, err := t.views.View(known.ID)
		if err != nil {
			return nil, err
		}
		field, value := t.identifyingCell(cells)
		repeats := value == "" && shared == match.Name || t.identifierLines[nameKey{field, normaliseName(value)}] > 0
		if state != nil && !t.isOtherDevice(shared, state, cells) && (repeats || !t.seen[known.named()]) {
			found = append(found, known.named())
		}
	}
	return found, nil
}

// isOtherDevice reports whether a row does not describe an asset, although they share a key of a type.
func (t *Table) isOtherDevice(shared string, state *record.State, cells []string) bool {
	cell := func(field string) string { return t.cellOf(cells, field) }
	if shared != match.Host && cell(match.Tag) == state.Text(match.Tag) && cell(match.Serial) == state.Text(match.Serial) {
		return false // most rows of a repeated import, which need no keys
	}
	held := append(match.AssetKeys(state.Text), match.DiscardedKeys(state)...)
	return match.Tables.IsOtherDevice(shared, cell(asset.FieldName), match.AssetKeys(cell), held)
}

// sharesOnlyHost reports whether only adding or dropping a domain leads a row to a record, which may be nil.
func (t *Table) sharesOnlyHost(state *record.State, cells []string) bool {
	return state != nil && state.Kind == asset.Asset && differ(state.Text(t.kind.Title), t.cellOf(cells, t.kind.Title)) &&
		!t.isIdentified(cells, state)
}

// combinePersonColumns merges the columns mapped to the person field target into one cell's text, and stores the person's login in the
// table's people index. Snipe-IT has separate columns for login, first name, last name and address. cell, the field's value so far, is
// returned unchanged if it means nobody or there is nothing to merge.
func (t *Table) combinePersonColumns(cells []string, target, cell string) string {
	parts := map[vocabulary.Part]string{}
	for _, i := range t.order {
		if part := t.parts[i]; t.targets[i] == target && parts[part] == "" {
			parts[part] = strings.TrimSpace(cells[i])
		}
	}
	login := parts[vocabulary.Login]
	if principal := parts[vocabulary.Principal]; !isAddress(parts[vocabulary.Address]) && principal != "" {
		parts[vocabulary.Address] = principal
	} else if !IsSameName(principal, parts[vocabulary.Address]) {
		login = cmp.Or(login, principal)
	}
	if len(parts) == 1 && login == "" || vocabulary.IsNobody(cell) {
		return cell
	}
	name := parts[vocabulary.Whole]
	// Beside only a first name, a capitalised word is the last name, as under the French "Nom".
	if name == "" || parts[vocabulary.Surname] == "" && !strings.ContainsAny(name, " @") && name != strings.ToLower(name) {
		name = joinName(name, parts[vocabulary.Given], parts[vocabulary.Surname])
	}
	person := parsePerson(cmp.Or(name, login))
	if address := parsePerson(parts[vocabulary.Address]).address; person.address == "" {
		person.address = address
	}
	if login != "" && !strings.Contains(login, " ") { // "front desk" is not a login
		t.people.logins[person] = login
	}
	return person.cellText()
}

// warrantyMonthsMax distinguishes a number of months from a year.
const warrantyMonthsMax = 600

// warrantyEnd converts a warranty given in months from the purchase into its end date, and returns any other cell unchanged. It returns
// "-" for zero months, and also, with an import warning, if there is no purchase date.
func (t *Table) warrantyEnd(cells []string, column int, cell string) string {
	months, counted := t.readQuantity(record.Definition{Name: asset.FieldWarrantyUntil}, column, cell)
	if !counted || months < 0 || months > warrantyMonthsMax {
		return cell
	}
	for i, target := range t.targets {
		if target != asset.FieldPurchasedAt || months == 0 {
			continue
		}
		if bought, ok := t.parseDate(i, strings.TrimSpace(cells[i])); ok {
			return monthsAfter(bought, int(months)).Format(time.DateOnly)
		}
	}
	if months > 0 { // there is no purchase date to count from
		t.warn(WarnUnreadable, column, cell)
	}
	return "-"
}

// monthsAfter returns the same day some months later, or the last day of a month that is too short.
func monthsAfter(day time.Time, months int) time.Time {
	first := time.Date(day.Year(), day.Month()+time.Month(months), 1, 0, 0, 0, 0, day.Location())
	last := first.AddDate(0, 1, -1).Day()
	return first.AddDate(0, 0, min(day.Day(), last)-1)
}

// refinesClass lets a further column supply the class if the first says only "other", and reports whether it did.
func (b *rowBuilder) refinesClass(target, cell string) bool {
	if target != asset.FieldClass || !b.filled[target] || b.table.kind.Name != asset.Asset || b.table.snipe != nil {
		return false
	}
	at := b.indexOf(target)
	key, _ := b.table.choiceKey(target, cell)
	if at < 0 || b.item.Mutations[at].Value.AsText() != "other" || key == "" || key == "other" {
		return false
	}
	b.item.Mutations[at].Value = record.Text(key)
	return true
}
