package exchange

import (
	"cmp"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
)

// Survey holds what a first pass over all rows found out.
type Survey struct {
	Rows         int // number of rows in the table
	fileOptions  tabular.Options
	layout       Layout // samples, words and questions; no mapping
	people       peopleIndex
	subjects     subjectIndex
	dateOrders   []dates.Order    // the date order of each column
	zone         *time.Location   // of the table
	zones        []*time.Location // of each column
	units        []string         // of the bare numbers in each column
	hasParents   bool             // some assets are checked out to others
	rowsByNumber map[string]int   // see countNumber
	standIns     map[nameKey]int  // see countStandIn
	otherStates  []choiceWord     // the statuses in rows of other kinds than the table's

	ratings map[string]*ratingColumn // by field; see findRatingScales

	filledRows    []int  // by column, the rows that have a value
	recordRows    int    // the rows that are neither unreadable nor notes
	hasUnusedText []bool // by column; its short cells are then reported too, so that the count is that of the rows which lose a value

	guardedColumns []int                 // see tabular.Table.Apostrophes
	plainAmounts   int                   // the rows whose amounts name no currency
	namedCurrency  string                // the first that a row names, apart from the base currency
	laterRows      map[string][][]string // see collectRepetition

	termlessRenewals int    // see lacksRenewalTerm
	generatedTitle   string // the first one, if no column has titles

	decimalMarks map[int]int // by column; see countDecimalMark

	commaNames    commaNames
	seatGroups    map[string]seatGroup
	installed     map[string]installations // by device
	listsPrograms bool                     // some device has several rows in installed
	outdated      map[int]bool             // by position; see findOutdatedRows

	strays     strayRows
	blockLines []int // the first line of each merged block
	gaps       timeGaps

	categories map[string]string // see followStatusCategories
	emptyWords []string          // see collectEmptyWords
}

// surveyor scans all rows before the first is imported, because a whole column reveals more than one cell.
type surveyor struct {
	table    *Table
	evidence []dates.Evidence
	words    map[FoundWord]int // index in Layout.Words
	names    map[string]bool   // of the people so far
	partners map[string]string // the first address of each requester's name, and the first name of each address
	zone     string
	comma    string // a sample tag cell that contains a comma

	unreadable string // see findUnreadable
	equal      string // see findEqualRow
	equalKey   string // the contentKey of that row
	seats      string // the title of the first licence that has several rows
	rowCounts  rowCounts

	versions  map[string][]rowVersion // by ticket
	firstRows map[nameKey]tabular.Row // by login and address; see collectRepetition

	categoryColumn int
	categories     map[string]string // see collectCategory
}

// ensureSurvey fills in the table's samples, questions and date orders: from known, the result of an earlier scan, if that has the same
// number of columns, and otherwise by scanning all rows.
func (t *Table) ensureSurvey(known *Survey) error {
	if known == nil || len(known.dateOrders) != len(t.Headings) {
		return t.scanRows()
	}
	t.Survey = *known
	clear(t.choiceCache) // The survey may give words another meaning.
	t.Samples, t.Words, t.Questions = known.layout.Samples, known.layout.Words, known.layout.Questions
	return nil
}

// scanRows reads all rows to collect samples, choice words, people and date formats, and adds the resulting questions.
func (t *Table) scanRows() error {
	t.people, t.standIns, t.seatGroups = newPeopleIndex(), map[nameKey]int{}, map[string]seatGroup{}
	t.installed = map[string]installations{}
	t.Samples, t.hasUnusedText = make([][]string, len(t.Headings)), make([]bool, len(t.Headings))
	t.filledRows, t.gaps.end, t.decimalMarks = make([]int, len(t.Headings)), map[choiceWord]int{}, map[int]int{}
	s := &surveyor{table: t, evidence: make([]dates.Evidence, len(t.Headings)), words: map[FoundWord]int{}, rowCounts: rowCounts{}}
	s.names, s.partners = map[string]bool{}, map[string]string{}
	s.categoryColumn, s.categories = slices.IndexFunc(t.Headings, vocabulary.IsStatusCategory), map[string]string{}
	s.versions, t.rowsByNumber = map[string][]rowVersion{}, map[string]int{}
	s.firstRows, t.laterRows = map[nameKey]tabular.Row{}, map[string][][]string{}
	for _, above := range t.rows.Above {
		s.zone = cmp.Or(zoneIn(above), s.zone)
	}
	for {
		row, err := t.nextRow()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		if row.Problem.IsZero() {
			s.inspectRow(row)
			s.findStrays(row)
			s.collectSeat(row)
			t.collectInstallation(row.Cells)
			s.collectVersion(row)
			t.countNumber(row.Cells)
			s.collectRepetition(row)
		}
		if t.Rows++; t.options.OnScanned != nil {
			t.options.OnScanned(t.Rows)
		}
	}
	slices.SortStableFunc(t.Words, func(a, b FoundWord) int { return slices.Index(t.targets, a.Field) - slices.Index(t.targets, b.Field) })
	t.guardedColumns, t.fileOptions.LiteralApostrophes = t.rows.Apostrophes()
	t.blockLines = slices.Sorted(maps.Keys(t.blocks))
	s.followStatusCategories()
	s.settleDateOrders()
	s.settleZones()
	if err := t.settleUnits(); err != nil {
		return err
	}
	s.findOutdatedRows()
	t.findRatingScales()
	t.askAboutScale()
	t.askAboutValues()
	s.askAboutUnreadable()
	if err := s.askAboutEqualRows(); err != nil {
		return err
	}
	t.askAboutStatus()
	if err := t.askAboutRenewal(); err != nil {
		return err
	}
	s.askAboutSeats()
	if s.comma != "" {
		t.addQuestion(
			"commas",
			cmp.Or(t.Mapping.Commas, "separate"),
			QuestionChoice{"separate", i18n.Verbatim(strings.Join(splitAt(s.comma, ","), " | "))},
			QuestionChoice{"belong", i18n.Verbatim(s.comma)},
		)
	}
	if t.kind.Name == identity.Person && slices.Contains(t.targets, identity.FieldActive) {
		t.addQuestion("inactive", cmp.Or(t.Mapping.Inactive, "stay"), QuestionChoice{Key: "stay"}, QuestionChoice{Key: "leave"})
	}
	if t.isUpdateList() {
		t.addQuestion("edited", cmp.Or(t.Mapping.Edited, "keep"), QuestionChoice{Key: "keep"}, QuestionChoice{Key: "replace"})
	}
	if t.hasSeatPrices() {
		t.ask("cost", "seat", plainChoices("total", "seat")...)
	}
	if t.snipe != nil {
		if err := t.snipe.addQuestions(); err != nil {
			return err
		}
	}
	t.layout = Layout{Samples: t.Samples, Words: t.Words, Questions: t.Questions}
	return nil
}

// inspectRow collects a row's samples, date formats, choice words and people. An annotation row is only searched for a time zone.
func (s *surveyor) inspectRow(row tabular.Row) {
	t, cells := s.table, row.Cells
	if t.isAnnotationRow(cells) {
		s.zone = cmp.Or(zoneIn(strings.Join(cells, " ")), s.zone)
		return
	}
	if t.isOtherObject(cells) {
		return
	}
	t.switchKind(t.rowKind(cells, nil))
	t.recordRows++
	if t.generatedTitle == "" && t.recordRows <= peekRows && !slices.Contains(t.targets, t.kind.Title) && !t.importsSecrets() {
		t.generatedTitle, _ = t.titleOf(cells)
	}
	for i, cell := range cells {
		cell = strings.TrimSpace(cell)
		if cell == "" {
			continue
		}
		t.addSample(i, cell)
		if !isBlank(cell) && (t.targets[i] != trait.FieldPriority || !vocabulary.IsNoValue(cell)) {
			t.filledRows[i]++
		}
		t.hasUnusedText[i] = t.hasUnusedText[i] || t.targets[i] == "" && isLongText(cell)
		if !t.isClockColumn(i) {
			s.inspectCell(i, strings.TrimSpace(t.momentIn(cells, i)), t.repeatsChoice(cells, i))
		}
	}
	s.collectCategory(cells)
	t.countTimeGaps(cells)
	if t.lacksRenewalTerm(cells) {
		t.termlessRenewals++
	}
	currency := t.currencyEvidence(cells)
	t.askAboutCurrency(currency)
	t.countCurrency(currency)
	t.askAboutComma(cells)
	t.switchKind(t.defaultKind)
	s.collectPeople(cells)
	s.findEqualRow(row)
}

// inspectCell collects what a cell reveals about date formats, decimal marks, choice words and tag separators.
func (s *surveyor) inspectCell(column int, cell string, isRepeated bool) {
	t := s.table
	target := t.targets[column]
	field, _ := t.kind.Field(target)
	t.collectEmptyWords(field, column, cell)
	switch {
	case t.isTimeField(target), t.snipe.listsCheckouts() && column == t.snipe.dateColumn():
		if !isBlank(cell) && !s.evidence[column].Add(cell) && (target != asset.FieldWarrantyUntil || !isQuantity(cell, field)) {
			s.noteUnreadable(column, cell)
		}
	case slices.Contains(commentFields, target):
		for _, parsed := range parseComments(cell) {
			if parsed.when != "" {
				s.evidence[column].Add(parsed.when)
			}
		}
	case field.Type == record.TypeMoney, field.Type == record.TypeInteger:
		if t.countDecimalMark(column, cell); !isDigits(cell) && s.unreadable == "" &&
			target != contract.FieldNotice && !t.canRead(field, column, cell) {
			s.noteUnreadable(column, cell)
		}
	case isRepeated:
	case isMappable(field, target):
		s.countWord(target, cell)
	case field.Rule == record.RuleUnique:
		t.countStandIn(field, cell)
	case target == trait.FieldTags && s.comma == "" && strings.Contains(cell, ", ") && !strings.ContainsAny(cell, `;"`):
		s.comma = cell
	}
}

// repeatsChoice reports whether a cell must not count for its choice field, because another column has the same word or decides the status.
func (t *Table) repeatsChoice(cells []string, column int) bool {
	target, word := t.targets[column], strings.TrimSpace(cells[column])
	if field, _ := t.kind.Field(target); field.Type != record.TypeChoice {
		return false
	} else if field.Rule == record.RuleState && word != t.cellOf(cells, target) {
		return true
	}
	for i := range column {
		if t.targets[i] == target && strings.TrimSpace(cells[i]) == word {
			return true
		}
	}
	return false
}

// countWord counts an occurrence of a word in a choice field in Layout.Words, with the key that it maps to. New words beyond
// wordsMaxShown are ignored.
func (s *surveyor) countWord(field, cell string) {
	t := s.table
	key, known := t.choiceKeyForKind(t.defaultKind, field, cell)
	if !known { // a row of another kind may know it
		key, known = t.choiceKey(field, cell)
	}
	if of := (choiceWord{t.kind, field, cell}); t.kind != t.defaultKind && field == t.stateField() &&
		len(t.otherStates) < wordsMaxShown && !slices.Contains(t.otherStates, of) {
		t.otherStates = append(t.otherStates, of)
	}
	word := FoundWord{Field: field, Word: cell, Key: key, Known: known}
	at, seen := s.words[word]
	if !seen {
		if len(t.Words) >= wordsMaxShown {
			return
		}
		at = len(t.Words)
		s.words[word] = at
		t.Words = append(t.Words, word)
	}
	t.Words[at].Count++
}

// collectPeople notes which names go with which addresses and accounts. Jira writes names in one column and accounts in the next.
func (s *surveyor) collectPeople(cells []string) {
	t := s.table
	if t.hasField(trait.FieldCaller) {
		t.people.add(t.requesterOf(cells))
	}
	t.subjects.add(t.identifiedSubject(cells))
	for i, target := range t.targets {
		if field, _ := t.kind.Field(target); field.Type == record.TypeRef && field.Target == identity.Person {
			t.commaNames.collect(field, strings.TrimSpace(cells[i]))
			// Somebody may be created for an earlier row or column that has only the name.
			if part := t.parts[i]; (part == vocabulary.Address || part == vocabulary.Login) && field.Rule == record.RuleRegister &&
				target != trait.FieldCaller && t.snipe == nil {
				t.people.add(parsePerson(t.combinePersonColumns(cells, target, strings.TrimSpace(cells[i]))))
			}
			for _, name := range splitPeople(cells[i], func(string) bool { return false }) {
				person := parsePerson(name)
				t.people.addSpelling(person.name)
				t.people.add(person)
			}
			if field.Rule == record.RuleRegister && i+1 < len(cells) && cells[i] != "" {
				if _, seen := t.people.accounts[cells[i+1]]; !seen && jiraAccountID.MatchString(cells[i+1]) {
					t.people.accounts[cells[i+1]] = strings.TrimSpace(cells[i]) // This holds whatever the language of the headings.
				}
			}
		}
	}
	for account, name := range t.accountsIn(cells) {
		if known, seen := t.people.accounts[account]; seen && known != name {
			name = "" // the account is ambiguous
		}
		t.people.accounts[account] = name
	}
}
