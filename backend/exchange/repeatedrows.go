package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
)

var (
	// personKeys are the fields that should tell people apart.
	personKeys = []string{identity.FieldLogin, identity.FieldEmail, identity.FieldEmployeeNumber}
	// assetTraits are the fields in which two rows for one asset agree, besides the name.
	assetTraits = []string{
		asset.FieldTag, asset.FieldSerial, asset.FieldModel, asset.FieldLocation, asset.FieldUser, trait.FieldOwner, trait.FieldStatus,
	}
)

// standInCountMin is how often a tag or serial number without digits occurs before it is taken for a remark such as "leased".
const standInCountMin = 3

// countStandIn counts a cell of an identifying field if it has no digit.
func (t *Table) countStandIn(field record.Definition, cell string) {
	if t.kind.Name == asset.Asset && !shape.HasDigit(cell) && !t.isPlaceholder(field, cell) && len(t.standIns) < choiceCacheMax {
		t.standIns[nameKey{field.Name, normaliseName(cell)}]++
	}
}

// withdrawSharedKeys empties the tags, serial numbers, logins and addresses that would make a row the repetition of an earlier one,
// although it describes another asset or person. It reports whether that leaves a person without a key, and repeats such a row.
func (t *Table) withdrawSharedKeys(cells []string) (isRepetition bool) {
	var fields []string
	if t.kind.Name == identity.Person {
		fields = personKeys
	}
	for _, field := range t.identifying {
		fields = append(fields, field.Name)
	}
	if len(fields) == 0 || t.snipe != nil || t.isUpdateList() && !t.namesByLabel {
		return false
	}
	traits := t.distinguishingCells(cells)
	for _, name := range fields {
		field, _ := t.kind.Field(name)
		key := nameKey{name, normaliseName(t.identifierIn(field, cells))}
		first, isRepeated := t.traitsByKey[key]
		switch {
		case key.name == "":
		case (t.standIns[key] >= standInCountMin || isRepeated && t.describeOthers(first, traits)) && t.isFreeForm(t.kind):
			if withdrawn := (nameKey{name, key.name + "\x1e" + traits}); t.kind.Name == identity.Person {
				isRepetition = isRepetition || t.traitsByKey[withdrawn] != ""
				t.traitsByKey[withdrawn] = traits
			}
			for i, target := range t.targets {
				if target == name && !isBlank(cells[i]) {
					t.warn(WarnSharedKey, i, cells[i])
					cells[i] = ""
				}
			}
		case !isRepeated:
			t.traitsByKey[key] = traits
		}
	}
	return isRepetition && !slices.ContainsFunc(fields, func(name string) bool { return t.cellOf(cells, name) != "" })
}

// warnOfRepeatedName warns if a new asset or consumable has the name of an earlier row and nothing tells the two apart, as in a list
// with one row for each installed program or each delivery.
func (t *Table) warnOfRepeatedName(cells []string) {
	if t.kind.Name != asset.Asset && t.kind.Name != supply.Supply || t.snipe != nil || t.copy > 0 || t.identityKey(cells) != "" ||
		t.sourceNumber(cells) != "" {
		return
	}
	name := t.cellOf(cells, t.kind.Title)
	key, traits := nameKey{t.kind.Title, normaliseName(name)}, t.distinguishingCells(cells)
	if first, isRepeated := t.traitsByKey[key]; !isRepeated {
		t.traitsByKey[key] = traits
	} else if name != "" && !t.describeOthers(first, traits) {
		t.warn(WarnDuplicateName, slices.Index(t.targets, t.kind.Title), name)
	}
}

// warnOfRepeatedNumber warns if a new ticket has the plain number of an earlier row, from which only its date or title sets it apart.
func (t *Table) warnOfRepeatedNumber(cells []string, existing *record.State) {
	number := t.sourceNumber(cells)
	if !t.kind.Has(trait.HasWorkflow) || !t.kind.Has(trait.Imported) || !isDigits(number) {
		return
	}
	if key := (nameKey{trait.FieldSourceNumber, number}); t.taken[key] && existing == nil {
		t.warn(WarnSharedKey, t.keyColumn, cells[t.keyColumn])
	} else {
		t.taken[key] = true
	}
}

// distinguishingCells joins the values by which describeOthers compares rows.
func (t *Table) distinguishingCells(cells []string) string {
	if t.kind.Name == identity.Person {
		return t.explicitTitle(cells) + "\x1f" + strings.TrimLeft(normaliseNumber(t.personOfRow(cells).employeeNumber), "0")
	}
	host, _, _ := strings.Cut(t.cellOf(cells, t.kind.Title), ".")
	values := append(make([]string, 0, 8), host)
	for _, field := range assetTraits {
		values = append(values, t.cellOf(cells, field))
	}
	for _, column := range t.labelColumns {
		values = append(values, cells[column])
	}
	return strings.Join(values, "\x1f")
}

// findLabelColumns notes the columns without a field that seem to identify assets too, such as an inventory number with an unknown heading.
func (t *Table) findLabelColumns() {
	t.labelColumns = nil
	for i, target := range t.targets {
		isLabel := target == trait.FieldOtherDetails || target == trait.FieldSourceNumber || target == "" && i == t.keyColumn
		if values := t.sample.columns[i]; t.kind.Name == asset.Asset && isLabel && len(values) > fewRows &&
			values.IsUnique() && values.Most(shape.HasDigit) && !values.CountsRows() && !values.Many(shape.IsDate) {
			t.labelColumns = append(t.labelColumns, i)
		}
	}
}

// describeOthers reports whether the distinguishing cells of two rows contradict each other.
func (t *Table) describeOthers(a, b string) bool {
	if t.kind.Name == identity.Person {
		a, numberA, _ := strings.Cut(a, "\x1f")
		b, numberB, _ := strings.Cut(b, "\x1f")
		return differ(numberA, numberB) ||
			areUnlike(a, b) && !identity.SimilarNames(givenNameFirst(a), givenNameFirst(b)) && !strings.Contains(a+b, "@")
	}
	return !slices.EqualFunc(strings.Split(a, "\x1f"), strings.Split(b, "\x1f"), func(a, b string) bool {
		return isBlank(a) || isBlank(b) || IsSameName(a, b)
	})
}

// areUnlike reports whether two names or titles differ by more than missing or abbreviated words, as "A. Lima" and "Ana Lima" do.
func areUnlike(a, b string) bool {
	abbreviates := func(short, long []string) bool {
		return !slices.ContainsFunc(short, func(part string) bool {
			return !slices.ContainsFunc(long, func(word string) bool {
				return word == part || !isDigits(part) && strings.HasPrefix(word, part)
			})
		})
	}
	x, y := strings.Fields(vocabulary.Normalise(a)), strings.Fields(vocabulary.Normalise(b))
	return !abbreviates(x, y) && !abbreviates(y, x)
}

// warnOfRepeatedKey names the values for which a row is skipped as the repetition of an earlier one.
func (t *Table) warnOfRepeatedKey(cells []string) {
	column := t.keyColumn
	if field, value := t.identifyingCell(cells); value != "" {
		column = slices.Index(t.targets, field)
	}
	if column >= 0 && !isBlank(cells[column]) && t.kind.Name != identity.Person && !t.isListedByName() {
		t.warn(WarnRepeatedKey, column, cells[column])
	}
}
