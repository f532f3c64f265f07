package exchange

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/contract"
)

// maintainedFields lists, by kind, the fields that the leader's jobs rewrite from other records, which a dry run cannot foresee.
var maintainedFields = map[string][]string{
	"access": {trait.FieldStatus, trait.FieldHeldUntil, "access_ending"}, "inspection": {trait.FieldStatus, trait.FieldHeldUntil},
	"control": {"noted_result"}, "mail": {"mail_outcome"},
}

// listAssumptions says what the import supplies or decides for the whole table, which no warning about a cell would show.
func (t *Table) listAssumptions() (texts []i18n.Text) {
	if t.snipe != nil {
		return nil
	}
	texts = slices.Concat(
		t.rows.Remarks, t.rows.DescribeOmissions(), t.describeGuessedValues(), t.describeOtherStates(),
		t.describeTimes(), t.strays.describe(), t.describeUnsignedComments(), t.describeCommaNames(), t.describeImpliedClass(),
		t.describeIDColumns(), t.describeGuards(), t.describeAssumedCurrency(), t.describeBlocks(),
	)
	if len(t.emptyWords) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedPlaceholders", "These values count as empty: {{.values}}.", "values", strings.Join(t.emptyWords, ", "),
		))
	}
	for _, name := range maintainedFields[t.kind.Name] {
		if heading := t.headingOf(name); heading != "" {
			texts = append(texts, i18n.T(
				"exchange.assumedMaintained",
				"Holdfast updates the field of the column “{{.column}}” automatically, so the imported values may change soon afterwards.",
				"column", heading,
			))
		}
	}
	if heading := t.headingOf(contract.FieldPrice); t.kind.Name == contract.Contract && heading != "" && t.pricePeriod() == "" &&
		t.headingOf(contract.FieldPeriod) == "" {
		texts = append(texts, i18n.T(
			"exchange.assumedWholeTerm",
			"A price under “{{.column}}” is for the whole term unless it names a period. For yearly prices, map the column to “Annual cost”.",
			"column", heading,
		))
	}
	if t.termlessRenewals > 0 && t.renewalMonths() == 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedNoRenewalTerm",
			"Some contracts renew automatically but have no renewal term ({{.count}}). They expire on their end date unless you add the term in months.",
			"count", t.termlessRenewals,
		))
	}
	if t.Mapping.NamesByValues {
		texts = append(texts, i18n.T(
			"exchange.assumedNames", "No column is mapped to “{{.field}}”, so new records are named after their first values.",
			"field", titleLabel(t.kind),
		))
	} else if t.generatedTitle != "" {
		texts = append(texts, i18n.T(
			"exchange.assumedGeneratedTitles",
			"No column is mapped to “{{.field}}”, so new records are named after their other values, such as “{{.example}}”.",
			"field", titleLabel(t.kind), "example", truncateSample(t.generatedTitle),
		))
	}
	for _, name := range []string{t.stateField(), trait.FieldPriority} {
		field, has := t.kind.Field(name)
		if has && !slices.Contains(t.targets, name) && name == t.stateField() && t.defaultStatus() != "" {
			texts = append(texts, i18n.T(
				"exchange.assumedState",
				"No column is mapped to “{{.field}}”, so new records get the status “{{.status}}” unless their other values imply another.",
				"field", i18n.Term(field.Label), "status", i18n.Term(t.choiceLabel(t.kind.Name, name, t.defaultStatus())),
			))
		} else if has && !slices.Contains(t.targets, name) {
			texts = append(texts, i18n.T(
				"exchange.assumedDefault",
				"No column is mapped to “{{.field}}”, so new records get the default value unless their other values imply one.",
				"field", i18n.Term(field.Label),
			))
		} else if empty := t.rowsWithout(name); has && empty > 0 {
			texts = append(texts, i18n.T(
				"exchange.assumedEmpty",
				"The column “{{.column}}” is empty in some rows ({{.count}}). New records get the default value there unless their other values imply one.",
				"column", t.headingOf(name), "count", empty,
			))
		}
	}
	isWork := t.hasField(trait.FieldCaller) || t.kind.Name == change.Change || t.kind.Name == "problem"
	if isWork && !slices.ContainsFunc(t.targets, isLifecycleTime) {
		texts = append(texts, i18n.T(
			"exchange.assumedToday", "No column is mapped to the creation time, so new records are dated today.",
		))
	}
	if t.hasResolvedTickets() {
		texts = append(texts, i18n.T(
			"exchange.assumedClosing",
			"New tickets that are resolved in the file are imported as closed if their workflow’s time until automatic closure has passed.",
		))
	}
	if types := t.unknownTicketTypes(); len(types) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedType", "Rows of these types become records of the type “{{.kind}}” unless you map them: {{.types}}.",
			"kind", i18n.Term(t.kind.Label), "types", strings.Join(types, ", "),
		))
	}
	if heading, empty := t.headingOf(vocabulary.TicketKind), t.rowsWithout(vocabulary.TicketKind); heading != "" && empty > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedEmptyType",
			"The column “{{.column}}” is empty in some rows ({{.count}}). These rows become records of the type “{{.kind}}”.",
			"column", heading, "count", empty, "kind", i18n.Term(t.kind.Label),
		))
	}
	if len(t.laterRows) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedRepeatedPeople",
			"Some people have several rows ({{.count}}). The later rows fill empty texts of the first, and their other values are kept in the additional details.",
			"count", len(t.laterRows),
		))
	}
	if key := t.keyColumn; key >= 0 && t.targets[key] == "" && !t.kind.Has(trait.Imported) && !t.isHomelessKey(key) &&
		t.isFreeForm(t.kind) {
		texts = append(texts, i18n.T(
			"exchange.assumedKey",
			"The column “{{.column}}” only identifies the rows for later imports. The records do not show its values.",
			"column", t.Headings[key],
		))
	}
	var details []string
	for i, heading := range t.Headings {
		switch target := t.targets[i]; {
		case len(t.sample.columns[i]) == 0 && (i >= len(t.filledRows) || t.filledRows[i] == 0):
		case t.subject.isEmployeeNumber && i == t.subject.identifier && target == trait.FieldOtherDetails:
			texts = append(texts, i18n.T(
				"exchange.assumedEmployeeNumbers",
				"The column “{{.column}}” is read as the employee number of the person in the column “{{.person}}”.",
				"column", heading, "person", t.Headings[t.subject.name],
			))
		case target == trait.FieldOtherDetails && t.listsDetails:
			details = append(details, heading)
		case t.decidesReaders(i):
			texts = append(texts, i18n.T(
				"exchange.assumedMarks", "Comments become replies only where the column “{{.column}}” says that they are public, and otherwise internal notes.",
				"column", heading,
			))
		case target == trait.FieldNotes && slices.Index(t.Headings, heading) == i && t.hasUnknownReaders(heading) &&
			fieldForHeading(t.kind, heading) == trait.FieldReplies:
			texts = append(texts, i18n.T(
				"exchange.assumedNotes",
				"The comments in the column “{{.column}}” become internal notes. If requesters may read them all, map it to the replies.",
				"column", heading,
			))
		}
	}
	if len(details) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedDetails", "These columns are kept only in the additional details or in a note: {{.columns}}.",
			"columns", strings.Join(details, ", "),
		))
	}
	if unused := t.unreportedColumns(); len(unused) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedUnused", "These columns have values and are not imported: {{.columns}}. To keep one, map it to a field.",
			"columns", strings.Join(unused, ", "),
		))
	}
	return texts
}

// rowsWithout returns how many rows leave the fullest column of a field empty. It needs the survey.
func (t *Table) rowsWithout(field string) int {
	empty := t.recordRows
	for i, filled := range t.filledRows {
		if t.targets[i] == field {
			empty = min(empty, t.recordRows-filled)
		}
	}
	return empty
}

// unreportedColumns returns the columns that have a value in any row, and neither a field nor a warning, whatever the reason. It needs
// the survey.
func (t *Table) unreportedColumns() (headings []string) {
	for i, filled := range t.filledRows {
		heading := cmp.Or(t.Headings[i], "#"+strconv.Itoa(i+1))
		if filled > 0 && t.targets[i] == "" && i != t.keyColumn && t.misfits[i] == "" && !t.hasUnusedText[i] && !t.isInName(i) &&
			!t.isClockColumn(i) && !t.decidesReaders(i) && !slices.Contains(headings, heading) {
			headings = append(headings, heading)
		}
	}
	return headings
}

// describeOtherStates names the statuses that rows of other kinds get instead of the listed ones. It needs the survey.
func (t *Table) describeOtherStates() (texts []i18n.Text) {
	for _, of := range t.otherStates {
		listed, _ := t.choiceKey(of.field, of.word)
		if stored, _ := t.choiceKeyForKind(of.kind, of.field, of.word); listed != "" && stored != "" && stored != listed {
			texts = append(texts, i18n.T(
				"exchange.assumedStatus", "In records of the type “{{.kind}}”, the status “{{.value}}” becomes “{{.status}}”.",
				"kind", i18n.Term(of.kind.Label), "value", of.word, "status", i18n.Term(t.choiceLabel(of.kind.Name, of.field, stored)),
			))
		}
	}
	return texts
}

func (t *Table) choiceLabel(kind, field, key string) string {
	if t.options.Choices != nil {
		for _, choice := range t.options.Choices(kind, field) {
			if choice.Key == key {
				return choice.Label
			}
		}
	}
	return key
}

// unknownTicketTypes returns the values in a column of ticket types that name no kind. It needs the survey.
func (t *Table) unknownTicketTypes() (types []string) {
	for _, word := range t.Words {
		if word.Field == vocabulary.TicketKind && !word.Known {
			types = append(types, word.Word)
		}
	}
	return types
}

// hasResolvedTickets reports whether a status, or else a resolution time, says that some rows are resolved. It needs the survey.
func (t *Table) hasResolvedTickets() bool {
	if t.options.Phase == nil || !t.hasField(trait.FieldCaller) {
		return false
	}
	if !slices.Contains(t.targets, trait.FieldStatus) {
		return slices.Contains(t.targets, trait.FieldResolvedAt)
	}
	return slices.ContainsFunc(t.Words, func(word FoundWord) bool {
		return word.Field == trait.FieldStatus && word.Key != "" && t.options.Phase(t.kind.Name, word.Key) == "resolved"
	})
}

// describeGuards names the imported columns whose texts lose an apostrophe. It needs the survey.
func (t *Table) describeGuards() (texts []i18n.Text) {
	for _, i := range t.guardedColumns {
		if i < len(t.targets) && t.targets[i] != "" {
			texts = append(texts, i18n.T(
				"exchange.assumedFormulaGuard",
				"In the column “{{.column}}”, an apostrophe before a leading =, +, - or @ is taken for protection against spreadsheet formulas, and is removed.",
				"column", t.Headings[i],
			))
		}
	}
	return texts
}

// describeAssumedCurrency says which currency the amounts without one get, and how to name another. It needs the survey.
func (t *Table) describeAssumedCurrency() []i18n.Text {
	switch base := t.options.Currencies.Base; {
	case t.plainAmounts == 0 || base == "":
		return nil
	case t.namedCurrency != "":
		return []i18n.Text{i18n.T(
			"exchange.assumedOtherCurrency",
			"Some amounts name no currency ({{.count}}) and are read as {{.currency}} in new records, although others are in {{.named}}. If all are in {{.named}}, add that code to the column’s header.",
			"count", t.plainAmounts, "currency", base, "named", t.namedCurrency,
		)}
	default:
		return []i18n.Text{i18n.T(
			"exchange.assumedCurrency", "The amounts of new records are read as {{.currency}} unless the file names a currency.",
			"currency", base,
		)}
	}
}
