package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/ticket"
)

// impliedTitleRunesMax bounds a title that is taken from a description.
const impliedTitleRunesMax = 80

// titleOf returns the title of a row, and whether it was derived from other columns because the row has none.
func (t *Table) titleOf(cells []string) (title string, implied bool) {
	if title = t.explicitTitle(cells); title == "" {
		title, implied = t.impliedTitle(cells), true
	}
	return strings.Join(strings.Fields(title), " "), implied
}

// explicitTitle returns the title that the row states. A person's name may be spread over two columns.
func (t *Table) explicitTitle(cells []string) string {
	if t.hasNullTitle(cells) {
		return ""
	}
	if t.kind.Name != identity.Person {
		return t.cellOf(cells, t.kind.Title)
	}
	parts := map[vocabulary.Part]string{}
	for _, i := range t.order {
		if t.targets[i] == identity.FieldTitle {
			if part := t.parts[i]; parts[part] == "" {
				parts[part] = strings.TrimSpace(cells[i])
			}
		}
	}
	surname := strings.TrimSpace(parts[vocabulary.SurnamePrefix] + " " + parts[vocabulary.Surname] + " " + parts[vocabulary.SecondSurname])
	joined := joinName(parts[vocabulary.Whole], parts[vocabulary.Given], surname)
	return cmp.Or(joined, t.cellOf(cells, identity.FieldTitle))
}

// hasNullTitle reports whether the source says that a record has no title. An empty cell may be a mistake instead, and Null is a surname.
func (t *Table) hasNullTitle(cells []string) bool {
	isNone := func(cell string) bool { return isNull(cell) || cell == "Null" }
	return t.kind.Name != identity.Person && slices.ContainsFunc(cells, isNone) && isNone(t.cellOf(cells, t.kind.Title))
}

// impliedTitle derives a title from the other columns, or returns "". Asset names are optional in Snipe-IT.
func (t *Table) impliedTitle(cells []string) string {
	switch {
	case t.kind.Name == governance.KindGrant:
		return governance.GrantTitle(t.cellOf(cells, governance.FieldRight), t.cellOf(cells, governance.FieldHolder))
	case t.kind.Name == asset.Asset:
		model := t.namingValue(cells, asset.FieldModel)
		if _, label := t.identifyingCell(cells); label != "" && model != "" {
			return model + " " + label
		}
	case t.kind.Name == identity.Person && (t.Mapping.NamesByValues || slices.Contains(t.targets, t.kind.Title)):
		if account := cmp.Or(t.cellOf(cells, identity.FieldEmail), t.cellOf(cells, identity.FieldLogin)); account != "" {
			return account
		}
	case t.titlesFromText():
		if text := t.cellOf(cells, trait.FieldDescription); !isBlank(text) && !vocabulary.IsEmptyName(text) {
			text = markdown.Unescape(t.toMarkdown(text))
			return cmp.Or(firstLine(vocabulary.AfterGreeting(text)), firstLine(text))
		} else if title := t.substituteTitle(cells); title != "" && t.keyColumn < 0 {
			return title
		}
	}
	_, label := t.identifyingCell(cells)
	if slices.Contains(t.targets, t.kind.Title) && t.kind.Name != contract.Contract && !t.hasNullTitle(cells) {
		return cmp.Or(label, t.substituteTitle(cells))
	}
	label = cmp.Or(label, t.sourceNumber(cells))
	if name := t.namingValue(cells, namingFields(t.kind.Name, t.keyColumn >= 0)...); name != "" {
		return name + " " + label
	}
	shared := slices.IndexFunc(t.warnings, func(w Warning) bool { return w.Cause == WarnSharedKey })
	switch {
	case t.namesByLabel && t.identityKey(cells) != "":
		return label
	case t.namesByLabel && shared >= 0: // An earlier row has taken its tag or serial number.
		return t.warnings[shared].Sample
	case t.kind.Name == identity.Person && !t.Mapping.NamesByValues:
		return t.cellOf(cells, identity.FieldEmail)
	case t.Mapping.NamesByValues, t.kind.Name == contract.Contract && !isNamedByNumber(t.kind.Name, t.Mapping.Key):
		return t.firstValues(cells)
	case !isNamedByNumber(t.kind.Name, t.Mapping.Key) && !t.hasForeignNumbers() && !t.hasNullTitle(cells) &&
		!slices.ContainsFunc(namingFields(t.kind.Name, t.keyColumn >= 0), t.namesOtherTickets):
		return ""
	case isDigits(label):
		return strings.ReplaceAll(t.Mapping.Key, "_", " ") + " " + label
	}
	return label
}

// namingValue returns the row's first value for one of the fields that is no placeholder, or "".
func (t *Table) namingValue(cells []string, fields ...string) string {
	for _, field := range fields {
		if name := t.cellOf(cells, field); !isBlank(name) && !vocabulary.IsPlaceholder(field, name) && !vocabulary.IsEmptyName(name) {
			if field == asset.FieldModel && isDigits(name) && t.snipe == nil { // "5440" alone names nothing.
				return strings.TrimSpace(t.namingValue(cells, asset.FieldManufacturer) + " " + name)
			}
			return name
		}
	}
	return ""
}

// namesOtherTickets reports whether a naming field has a column, so that a ticket which leaves it empty should not be rejected.
func (t *Table) namesOtherTickets(field string) bool {
	return ticket.IsTicket(t.kind.Name) && slices.Contains(t.targets, field)
}

// firstValues joins a row's first two imported values that are neither dates nor plain numbers.
func (t *Table) firstValues(cells []string) string {
	var values []string
	for i, cell := range cells {
		if len(values) < 2 && !isBlank(cell) && !vocabulary.IsEmptyName(cell) && !t.secret[i] &&
			(i == t.keyColumn || t.targets[i] != "" && t.targets[i] != trait.FieldStatus && shape.IsWords(cell)) {
			values = append(values, cell)
		}
	}
	return firstLine(strings.Join(values, ", "))
}

// isNamedByNumber reports whether the key column may name records that nothing else names. Its heading must say what they are, as
// "Contract No." does.
func isNamedByNumber(kind, key string) bool {
	return kind != asset.Asset && kind != identity.Person && vocabulary.IsIdentifier(kind, key)
}

// hasForeignNumbers reports whether the keys are another tool's numbers for the table's kind, which may name records too.
func (t *Table) hasForeignNumbers() bool {
	return t.holdsNumbersOf(t.defaultKind.Name, t.keyColumn) && t.isFreeForm(t.defaultKind)
}

// namingFields returns the fields after which the records of a table without titles are named, in order of preference.
func namingFields(kind string, hasNumbers bool) []string {
	switch {
	case kind == contract.Contract:
		return []string{contract.FieldSupplier}
	case kind == licence.Licence:
		return []string{licence.FieldProgram}
	case kind == asset.Asset:
		return []string{asset.FieldModel, asset.FieldClass, "own_ip_address"}
	case ticket.IsTicket(kind) && hasNumbers:
		return []string{ticket.FieldSubcategory, ticket.FieldCategory}
	}
	return nil
}

// titlesFromText reports whether a row without a title takes the beginning of its description, as tickets and other work do.
func (t *Table) titlesFromText() bool {
	return !isKnownByName(t.kind) && slices.Contains(t.targets, trait.FieldDescription)
}

// firstLine returns the first line of a Markdown text that has words in it, cut at a word if it is long.
func firstLine(text string) string {
	for line := range strings.Lines(text) {
		if !strings.ContainsFunc(line, isContentRune) {
			continue
		}
		runes := []rune(strings.Join(strings.Fields(line), " "))
		if len(runes) <= impliedTitleRunesMax {
			return string(runes)
		}
		start := string(runes[:impliedTitleRunesMax])
		if space := strings.LastIndexByte(start, ' '); space > len(start)/2 {
			start = start[:space]
		}
		return start + "…"
	}
	return ""
}

// canIdentifyRecords reports whether the columns suffice to name new records or to find existing ones.
func (t *Table) canIdentifyRecords() bool {
	return slices.Contains(t.targets, t.kind.Title) || t.kind.Name == governance.KindGrant || t.titlesFromText() || t.isUpdateList() ||
		t.kind.Name == contract.Contract || t.hasForeignNumbers() ||
		isNamedByNumber(t.kind.Name, t.Mapping.Key) || t.kind.Name == identity.Person && t.headingOf(identity.FieldEmail) != "" ||
		slices.ContainsFunc(namingFields(t.kind.Name, t.keyColumn >= 0), func(field string) bool { return t.headingOf(field) != "" })
}

// isUpdateList reports whether the table has no names, and finds its assets by tag or serial number alone.
func (t *Table) isUpdateList() bool {
	return t.kind.Name == asset.Asset && !slices.Contains(t.targets, t.kind.Title) &&
		(slices.Contains(t.targets, asset.FieldTag) || slices.Contains(t.targets, asset.FieldSerial))
}

// listsNewAssets reports whether an unknown tag or serial number in a table without names is a new asset, and not a typing error. That
// is so if the table has nothing to update, if it says what its devices are, or if none of its first rows is known.
func (t *Table) listsNewAssets() (bool, error) {
	if !t.isUpdateList() {
		return false, nil
	}
	updates := slices.ContainsFunc(t.targets, func(target string) bool {
		return !slices.Contains([]string{"", asset.FieldTag, asset.FieldSerial, trait.FieldOtherDetails}, target)
	})
	if !updates || t.Mapping.mapsAnyOf(asset.FieldModel, asset.FieldClass, asset.FieldManufacturer) {
		return true, nil
	}
	if err := t.options.Directory.IndexKind(t.kind); err != nil {
		return false, err
	}
	return len(t.sample.ahead) > 1 && !slices.ContainsFunc(t.identifying, func(field record.Definition) bool {
		return slices.ContainsFunc(t.valuesOf(t.Mapping.Fields, field.Name), func(value string) bool {
			return len(t.options.Directory.byName[uniqueKey(t.kind.Name, field.Name, value)]) > 0
		})
	}), nil
}

// missingTitleMessage explains why a row without a title cannot become a new record.
func (t *Table) missingTitleMessage(cells []string) i18n.Text {
	if field, value := t.identifyingCell(cells); value != "" && t.isUpdateList() {
		return i18n.T(
			"exchange.unknownAsset",
			"The value “{{.value}}” in the column {{.column}} matches no asset. Correct it, or add a column Name to create the asset.",
			"column", t.headingOf(field), "value", value,
		)
	}
	return i18n.T("exchange.titleMissing", "The line has no value for “{{.field}}”.", "field", titleLabel(t.kind))
}

// QuestionTitle is the question which column names the records. Its answers are the headings, and TitleFromValues.
const QuestionTitle = "title"

// TitleFromValues names each record after its first values.
const TitleFromValues = "#values"

// askAboutTitle asks for a column if nothing names or identifies the records. It suggests the first unused one that has words. That
// suggestion stays when the user maps a description, from which titles could be taken.
func (t *Table) askAboutTitle() {
	t.findTargets()
	isNeeded := !t.canIdentifyRecords()
	if !isNeeded && (!t.lacksNames || slices.Contains(t.targets, t.kind.Title)) || t.Mapping.NamesByValues || t.snipe.listsCheckouts() {
		return
	}
	question := Question{About: QuestionTitle, Suggested: TitleFromValues}
	for i, heading := range t.Headings {
		values := t.sample.columns[i]
		if len(values) == 0 || t.secret[i] {
			continue
		}
		question.Choices = append(question.Choices, QuestionChoice{heading, i18n.Verbatim(truncateSample(values[0]))})
		if _, isChosen := t.chosenField(heading); question.Suggested == TitleFromValues && !isChosen && values.Most(isName) &&
			(t.targets[i] == "" || t.targets[i] == trait.FieldOtherDetails) && !isSensitive(vocabulary.Normalise(heading)) {
			question.Suggested, t.Mapping.Fields[heading] = heading, t.kind.Title
		}
	}
	if !isNeeded && question.Suggested == TitleFromValues {
		return
	}
	t.Mapping.NamesByValues = question.Suggested == TitleFromValues
	question.Choices = append(question.Choices, QuestionChoice{Key: TitleFromValues})
	t.Questions = append(t.Questions, question)
}
