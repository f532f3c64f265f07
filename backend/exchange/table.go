package exchange

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract"
)

// TableOptions describes the site that a table is imported into, and what earlier passes over the file found.
type TableOptions struct {
	// History tells imported values from manual edits where their dates do not. It may be nil.
	History func(record.ID) ([]record.Change, error)
	// Hidden returns the restricted records that rows of a kind could stand for, and that the importing person cannot read. It may be nil.
	Hidden func(*record.Kind) ([]HiddenRecord, error)

	Space     record.Space
	Views     Views
	Directory *Directory
	// Choice returns the key that a word stands for in a choice field, or "".
	Choice func(kind, field, word string) string
	// Phase returns the phase of a workflow state: open, paused, resolved or closed.
	Phase func(kind, state string) string
	// Choices returns the configured choices of a field, such as the statuses or asset classes. It may be nil.
	Choices func(kind, field string) []record.Choice
	// Initial returns the initial state of a kind. It may be nil.
	Initial       func(kind string) string
	Zone          *time.Location // for times without a zone; nil means UTC
	Columns       []string       // the headings, if the table was opened before
	Now           time.Time
	Currencies    money.Currencies
	FileName      string
	SetsAnyStatus bool        // the importing person needs no approval for the status of a new record
	Locale        i18n.Locale // of the notes that the import writes

	IsSaved  bool // the mapping was saved for an earlier table with the same headings
	HasKind  bool // the user has named the kind for this table
	HasNoKey bool // the user has said that no column identifies the rows
	// Chosen holds the fields that the user has chosen for some columns. They outrank the mapping and the suggestions.
	Chosen      map[string]string
	TitleColumn string // the answer to QuestionTitle
	// Survey is the result of an earlier read of the same file with the same mapping. If it is nil, ReadTable scans all rows first.
	Survey    *Survey
	OnScanned func(rows int) // receives the number of rows scanned so far; may be nil
}

// Table is the Source that turns the rows of a table into records.
type Table struct {
	resolver
	Layout
	rows          *tabular.Table
	displayed     map[int]string // see tabular.Row.Displayed; of the current row
	isPublic      map[int]bool   // see markReplies; of the current row
	kind          *record.Kind   // the kind of the current row
	defaultKind   *record.Kind   // the kind that the mapping names
	kinds         record.Catalogue
	options       TableOptions
	targets       []string            // the field of each column for the current kind; "" if the column is not imported
	targetsByKind map[string][]string // targets for each kind seen so far
	order         []int               // column indexes by precedence: of several columns for one field, the first with a value wins
	keyColumn     int                 // index of the key column, or -1
	// identifying lists the unique fields that identify a record, such as an asset's tag, by precedence. If it is empty, records are
	// identified by number or name.
	identifying     []record.Definition
	identifierLines map[nameKey]int    // the line of each value seen in those fields
	seen            map[record.ID]bool // records of earlier rows
	taken           map[nameKey]bool   // unique names used by earlier rows
	choiceCache     map[choiceWord]choiceResult
	parsedNames     map[string]personRef // cache of parsePerson
	rowIDs          map[string]record.ID // the table's own rows by name and number, if rows refer to each other
	rowKinds        map[record.ID]string // the kinds of those rows
	dated           map[nameKey]byDate   // cache of existing dated records by name

	models map[string]modelValues // cache of asset models by normalised name
	snipe  *snipeImport           // nil unless the table is one of Snipe-IT's files

	contacts map[record.ID]bool // cache of isSuppliersContact

	recordsByRow map[string]record.ID    // by comparisonKey, with the zero id for a rejected row; see findEarlierRecords
	hiddenIDs    map[record.ID]record.ID // see findHiddenRows
	mayBeHidden  map[record.ID]bool      // see findHiddenRows
	traitsByKey  map[nameKey]string      // see withdrawSharedKeys
	labelColumns []int                   // see findLabelColumns

	sharesNumbers bool             // see mayShareNumbers
	shares        map[idStem]share // see assignShareID

	referenced   map[int]int // for each column that cites other rows, the column of their keys
	rowsByKey    map[rowKey]record.ID
	clocks       map[int]int    // for each column of dates, the one with their times of day
	clockColumns []int          // the values of clocks
	timeColumns  []int          // see findTimeColumns
	numbered     map[int]string // see numberRepeatedHeadings
	places       []place

	postponed []postponedRow // rows of merged duplicates
	isRead    bool           // only postponed rows are left

	sample  tableSample
	marks   map[int]tabular.Mark // see findMarks
	misfits []string             // for each column, the warning that applies to all its cells, or ""
	parts   []vocabulary.Part    // the part of a person that each column would hold

	amountHeadings map[int]string             // cache of amountHeading by column
	periods        map[string]contract.Period // cache of pricePeriod by heading
	accountColumns []accountColumn

	subject       subjectColumns
	rowSubject    personRef // see identifiedSubject; of the current row
	rowIdentifier string
	idColumns     []int // see findIDColumns

	above            map[record.ID]record.ID // the manager or parent that a row has given its record
	headingsChecksum string                  // cache of checksumFactName

	objectColumn       int  // see isOtherObject; or -1
	loginsAreAddresses bool // see lacksAddresses
	mixesNumbers       bool // see isNumberedByKind

	lacksNames   bool   // the suggested columns alone did not name the records
	checksPeople []bool // by column; see isStrayUnit
	namesByLabel bool   // see listsNewAssets
	listsDetails bool   // the additional details are composed of columns, and are not a text of their own

	lastKey struct{ cell, number string } // cache of sourceNumber, which each row needs many times

	numbering   vocabulary.Numbering
	preset      vocabulary.Preset
	isSuggested bool // the fields were neither supplied nor saved

	rowCounts rowCounts
	copy      int // see copyNumber; of the current row
	seats     int // see gatherSeats; of the current row
	position  int // of the current row, from 1; all rows of a JSON file may be in one line

	checkout checkout
	warnings []Warning      // for the current row
	teams    map[int]string // by column, the cells of the current row that named several teams

	laterDetails []string         // see withLaterValues; of the current row
	blocks       map[int][]string // by first line, the details that the other rows of a merged block add; see readBlock

	Survey
}

// ReadTable opens a table whose rows become records, and completes the mapping with suggestions. It scans all rows in advance, unless
// options supplies a survey. The items may be read if CanReadRows, but must not be stored while a question is open.
func ReadTable(from io.ReadSeeker, mapping TableMapping, kinds record.Catalogue, options TableOptions) (*Table, error) {
	mapping.Ratings, mapping.AssumedRatings, mapping.Unconfirmed = cmp.Or(mapping.Ratings, mapping.AssumedRatings), "", false
	if err := mapping.checkAnswers(); err != nil {
		return nil, err
	}
	if options.Zone == nil {
		options.Zone = time.UTC
	}
	t := &Table{
		resolver:        newResolver(options.Space, options.Views, options.Directory, matchOptions{}),
		options:         options,
		rowCounts:       rowCounts{},
		seen:            map[record.ID]bool{},
		taken:           map[nameKey]bool{},
		dated:           map[nameKey]byDate{},
		identifierLines: map[nameKey]int{},
		traitsByKey:     map[nameKey]string{},
		shares:          map[idStem]share{},
		models:          map[string]modelValues{},
		amountHeadings:  map[int]string{},
		periods:         map[string]contract.Period{},
		choiceCache:     map[choiceWord]choiceResult{},
		parsedNames:     map[string]personRef{},
	}
	t.Mapping, t.kinds, t.Headings = mapping, kinds, options.Columns
	if options.Survey != nil {
		t.fileOptions = options.Survey.fileOptions
	}
	if err := t.openFirst(from); err != nil {
		return t, err
	}
	t.Tool, t.preset = vocabulary.Tool(t.Headings), vocabulary.PresetOf(t.Headings)
	t.matching.maySwapNames = t.Tool == vocabulary.GLPI
	t.numbering = vocabulary.NumberingOf(t.Tool, t.Headings)
	t.peek()
	t.marks = t.findMarks()
	if err := t.detectSnipeIT(); err != nil {
		return t, err
	}
	if t.snipe == nil && (t.Mapping.Kind == "" || options.IsSaved && !options.HasKind) {
		t.chooseKind()
	}
	if err := t.mapColumns(kinds); err != nil {
		t.sampleFirstRows()
		return t, err
	}
	var err error
	if t.namesByLabel, err = t.listsNewAssets(); err != nil {
		return t, err
	}
	if err := t.ensureSurvey(options.Survey); err != nil {
		return t, err
	}
	if t.Assumptions = t.listAssumptions(); !t.CanReadRows() {
		return t, nil
	}
	if err := t.findEarlierRecords(from); err != nil {
		return t, err
	}
	if err := t.findHiddenRows(from); err != nil {
		return t, err
	}
	if t.hasSelfReferences() {
		if err := t.indexRows(from); err != nil {
			return t, err
		}
	}
	return t, t.open(from)
}

// mapColumns stores in t which field each column goes into and which is the key column, suggesting a mapping if there is none. It returns
// an error for an unknown or non-importable kind, field or choice.
func (t *Table) mapColumns(kinds record.Catalogue) error {
	english := t.Headings
	if t.snipe != nil {
		t.Tool, english = snipeit.Tool, t.snipe.file.Headings
	}
	kind, known := kinds.Kind(t.Mapping.Kind)
	if !known {
		return invalidFileError(i18n.T("exchange.unknownKind", "There is no record type “{{.kind}}”.", "kind", t.Mapping.Kind), nil)
	}
	if !IsImportable(kind) {
		return invalidFileError(
			i18n.T(
				"exchange.systemKind",
				"Records of the type “{{.kind}}” are created by Holdfast and cannot be imported. Choose another record type.", "kind",
				i18n.Term(kind.Label),
			),
			nil,
		)
	}
	t.kind, t.defaultKind, t.identifying = kind, kind, identifyingFields(kind)
	t.numberRepeatedHeadings(kind)
	t.preset = t.preset.For(kind.Name)
	if err := t.checkWords(); err != nil {
		return err
	}
	t.settleColumns()
	t.askAboutTitle()
	if t.Mapping.State == "" && t.preset.ListsDevices {
		t.Mapping.State, _ = t.choiceKey(asset.FieldStatus, asset.InUse)
	}
	if t.Mapping.State == "" && t.options.Initial != nil {
		t.Mapping.State = t.options.Initial(kind.Name)
	}
	for column, field := range t.Mapping.Fields {
		if !canImportField(kind, field) {
			return invalidFileError(
				i18n.T(
					"exchange.unknownField",
					"The column {{.column}} is mapped to the field {{.field}}, which the record type “{{.kind}}” does not have.", "column",
					column, "field", field, "kind", i18n.Term(kind.Label),
				),
				nil,
			)
		}
	}
	t.Mapping.mapAddressToRequester()
	t.findTargets()
	for i := range t.Headings {
		t.order, t.parts = append(t.order, i), append(t.parts, t.partInMapping(i))
	}
	t.mapClockColumns()
	t.priceByAnnualCost()
	t.noteUnusedColumns()
	t.notePeopleColumns()
	t.listsDetails = t.snipe != nil || !slices.ContainsFunc(t.Headings, t.isDetailsHeading)
	t.targetsByKind = map[string][]string{kind.Name: t.targets}
	t.checkout.holder, t.checkout.holderType, t.checkout.found = vocabulary.CheckoutColumns(english)
	slices.SortStableFunc(t.order, func(a, b int) int { return t.columnPrecedence(english, b) - t.columnPrecedence(english, a) })
	t.findPlaces()
	t.findTimeColumns()
	t.findLabelColumns()
	t.objectColumn = slices.IndexFunc(t.Headings, objectTypeHeading.MatchString)
	t.loginsAreAddresses, t.mixesNumbers = t.lacksAddresses(), t.isNumberedByKind()
	t.accountColumns, t.idColumns = t.findAccountColumns(), t.findIDColumns()
	t.subject, t.sharesNumbers = t.findSubjectColumns(), t.mayShareNumbers()
	if t.subject.isEmployeeNumber { // The column has no field, but its values are stored with the people.
		t.misfits[t.subject.identifier] = ""
	}
	return nil
}

// findTargets notes the field of each column, and which one is the key.
func (t *Table) findTargets() {
	t.keyColumn, t.targets = -1, make([]string, len(t.Headings))
	for i, heading := range t.Headings {
		t.targets[i] = t.FieldOf(heading)
		if t.keyColumn < 0 && heading != "" && vocabulary.Normalise(heading) == vocabulary.Normalise(t.Mapping.Key) {
			t.keyColumn = i
		}
	}
}

// Next returns the next item, or io.EOF. Records that a row refers to are returned before the row's own record.
func (t *Table) Next() (Item, error) {
	for len(t.queue) == 0 {
		if t.snipe != nil && t.snipe.file.Content != snipeit.Assets {
			if err := t.snipe.queueNext(); err != nil {
				return Item{}, err
			}
			continue
		}
		row, err := t.nextOrPostponedRow()
		if errors.Is(err, io.EOF) {
			return Item{}, io.EOF
		}
		if err != nil {
			return Item{}, err
		}
		if !row.Problem.IsZero() {
			t.reject(row.Line, row.Problem)
			continue
		}
		if err := t.queueRow(row); err != nil {
			return Item{}, err
		}
	}
	item := t.queue[0]
	t.queue = t.queue[1:]
	err := t.shareStaff(&item)
	return item, err
}

// cellOf returns the row's value for a field: the first non-empty cell among the columns mapped to it, or the place that they describe.
func (t *Table) cellOf(cells []string, target string) string {
	for _, i := range t.order {
		if t.targets[i] != target {
			continue
		}
		cell := strings.TrimSpace(cells[i])
		if p := t.placeOf(i); p != nil {
			cell = t.joinPlace(p, cells)
		}
		if cell != "" && !t.isClockColumn(i) {
			return cell
		}
	}
	return ""
}

// columnPrecedence is positive for a column that outranks others mapped to the same field, and negative for a fallback column.
func (t *Table) columnPrecedence(headings []string, column int) int {
	if t.targets[column] == trait.FieldCaller && vocabulary.Joined(headings[column]) == trait.FieldCaller {
		return 2
	}
	if vocabulary.IsPreferred(headings[column]) || t.checkout.found && column == t.checkout.holderType {
		return 1
	}
	if vocabulary.IsFallback(t.kind.Name, headings[column]) || t.snipe != nil && headings[column] == "purchase order" {
		return -1
	}
	return 0
}

// headingOf returns the heading of the first column mapped to a field, or "".
func (t *Table) headingOf(field string) string {
	if at := slices.Index(t.targets, field); at >= 0 {
		return t.Headings[at]
	}
	return ""
}

// queueRow turns one row into an item that creates or updates a record; an existing record of a kind that is known by name only has its
// missing fields filled. It skips annotation rows, repeats of an earlier row and existing records that are not to be updated. It rejects a
// row with a number that the spreadsheet rounded, an ambiguous match, an invalid value, or no title for an unmatched record.
func (t *Table) queueRow(row tabular.Row) error {
	if t.skipUnlessData(row) || t.gatherSeats(row) || t.gatherInstallations(row) {
		return nil
	}
	if number := t.sourceNumber(row.Cells); isRounded(number) {
		t.reject(
			row.Line,
			i18n.T(
				"exchange.digitsLost",
				"The value “{{.value}}” in the column {{.column}} was shortened by the spreadsheet program. Format the column as text or as a whole number, and save the file again.",
				"column", t.Headings[t.keyColumn], "value", number,
			),
		)
		return nil
	}
	t.copy, t.isPublic = t.copyNumber(row.Cells), row.IsPublic
	if t.withdrawSharedKeys(row.Cells) {
		t.queue = append(t.queue, Item{Line: row.Line, Skip: duplicateRecord()})
		return nil
	}
	title, implied := t.titleOf(row.Cells)
	if t.isPreparedRow(row, title) {
		t.queue = append(t.queue, Item{Line: row.Line, Skip: i18n.T("exchange.formulaRow", "The line has only the results of formulas.")})
		return nil
	}
	item := Item{Line: row.Line, Kind: t.kind.Name, Title: title, Steps: 1, IsNew: true}
	defer t.switchKind(t.defaultKind)
	t.switchKind(t.kindFromNumber(row.Cells))
	_, problem, err := t.ownerOfNumber(row.Cells)
	if err != nil {
		return err
	}
	if problem.IsZero() {
		problem = t.describeUnclearRow(title, row.Cells)
	}
	if !problem.IsZero() {
		t.reject(row.Line, problem)
		return nil
	}
	match, problem, err := t.findExisting(row)
	if err != nil {
		return err
	}
	existing, err := t.assignID(&item, row.Cells)
	if err != nil {
		return err
	}
	switch kept, err := t.keptRecord(row.Cells, match, existing); {
	case err != nil:
		return err
	case !t.isRead && (kept != nil || t.sharesOnlyHost(match, row.Cells)):
		t.postponed = append(t.postponed, postponedRow{row, t.displayed, t.warnings}.clone())
		return nil
	case kept != nil:
		match, row.Cells = kept, t.withIdentityOf(kept, row.Cells, match, existing)
	}
	if match != nil && !(t.seen[match.ID] && t.isDistinctPerson(row.Cells)) {
		existing, item.Record, item.Space = match, match.ID, match.Space
	}
	if existing != nil && existing.Space.IsRestricted() {
		item.Space = existing.Space
	}
	t.switchKind(t.rowKind(row.Cells, existing))
	item.Kind, row.Cells = t.kind.Name, t.withLaterValues(row)
	t.laterDetails = append(t.laterDetails, t.blocks[row.Line]...)
	var skip i18n.Text
	if t.markSeen(&item, row.Cells) {
		skip = duplicateRecord()
		t.warnOfRepeatedKey(row.Cells)
	} else if existing != nil {
		skip = t.skipReason(existing)
	} else if t.mayBeHidden[item.Record] {
		skip = mayCorrectHidden()
	}
	if skip.IsZero() {
		t.warnOfRepeatedNumber(row.Cells, existing)
	}
	if isKnownByName(t.kind) && existing != nil || t.isListedByName() && !skip.IsZero() {
		problem = i18n.Text{} // an ambiguous name does not matter, because this row has been imported before
	}
	switch {
	case !skip.IsZero():
		item.Skip, item.IsNew = skip, false
	case !problem.IsZero():
	case title == "" && match == nil:
		problem = t.missingTitleMessage(row.Cells)
	case existing != nil && isKnownByName(t.kind):
		problem, err = t.fillMissingFields(&item, row.Cells, existing)
	default:
		problem, err = t.buildMutations(&item, row.Cells, existing)
	}
	if err != nil {
		return err
	}
	if !problem.IsZero() {
		t.discardRow(&item)
		t.reject(row.Line, problem)
		return nil
	}
	if existing != nil {
		item.describeUpdates(t.kind, existing)
	}
	if item.IsNew && implied {
		item.Mutations = append(item.Mutations, record.Mutation{
			Op: record.OpSet, Record: item.Record, Field: t.kind.Title, Value: record.Text(title),
		})
	}
	if item.IsNew {
		t.noteLeftOut(&item, row.Cells)
		t.warnOfRepeatedName(row.Cells)
	}
	t.warnOfWeakMatch(&item, row.Cells, existing)
	t.noteIdentifiers(row)
	t.warnOfUnusedText(row.Cells)
	item.Warnings, item.isShown = t.warnings, !t.importsSecrets()
	t.queue = append(t.queue, splitSeats(item)...)
	return nil
}

// discardRow drops everything queued for a rejected row, so that records only it refers to are not created and a later row may describe
// the same record.
func (t *Table) discardRow(rejected *Item) {
	delete(t.seen, rejected.Record)
	t.discardReferences()
}

// skipReason returns why an existing record must not be updated, or the zero text if it may be.
func (t *Table) skipReason(existing *record.State) i18n.Text {
	switch {
	case existing.IsPlaceholder():
		return recordRestricted()
	case existing.Archived:
		return i18n.T("exchange.recordArchived", "The record already exists and is archived.")
	case t.kind.Has(trait.Movable) && sitemove.MovedTo(existing) != "":
		return i18n.T("exchange.ticketMoved", "The ticket already exists and was moved to another site.")
	}
	return i18n.Text{}
}

// buildMutations adds to item the mutations that create the row's record or, if existing is not nil, update that one. problem says why the
// row must be rejected, such as an invalid date, value or status.
func (t *Table) buildMutations(item *Item, cells []string, existing *record.State) (problem i18n.Text, err error) {
	b := &rowBuilder{table: t, item: item, cells: cells}
	if b.rowTimes, problem = t.parseRowTimes(cells); !problem.IsZero() {
		return problem, nil
	}
	t.warnOfLostClocks(cells)
	t.rowSubject, t.rowIdentifier = t.identifiedSubject(cells)
	b.currency = t.rowCurrency(cells)
	if existing != nil {
		b.update = t.newUpdate(existing, &b.rowTimes)
	}
	b.add(record.Mutation{Op: record.OpCreate, Kind: t.kind.Name})
	steps := []func() (i18n.Text, error){
		b.addFields, b.addAddressOfLogin, b.addImpliedTerms, b.addRenewalTerm, b.addNoticeOfDeadline, b.addCurrency,
		b.addSnipeITReferences, b.addState, b.addComments, b.warnOfUntracedCells, b.addDetails, b.addModelDefaults, b.addImpliedClass,
	}
	for _, step := range steps {
		if problem, err := step(); !problem.IsZero() || err != nil {
			return problem, err
		}
	}
	b.addSource()
	if b.update != nil {
		row := item.Mutations
		b.update.apply(item, cells, func() {
			b.alignStatusAndUser()
			b.alignCurrency(row)
		})
	}
	return i18n.Text{}, nil
}

// stateField returns the name of the current kind's workflow state field, or "" if it has none.
func (t *Table) stateField() string {
	for _, field := range t.kind.Fields {
		if field.Rule == record.RuleState {
			return field.Name
		}
	}
	return ""
}

// hasField reports whether the current kind has the field.
func (t *Table) hasField(name string) bool {
	_, has := t.kind.Field(name)
	return has
}
