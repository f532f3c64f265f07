package exchange

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/match"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// questionChanged is the question whether the rows that only may correct imported records update those, or are added beside them.
const (
	questionChanged = "changed"
	changedUpdate   = "update"
	changedAdd      = "add"
)

// trialsMax bounds the pairs of rows and records in a group whose values are compared.
const trialsMax = 10_000

// comparedRow is a row whose derived id does not settle which record it is.
type comparedRow struct {
	postponedRow
	key            string // see comparisonKey
	share          share
	id, shareID    idStem // that it derives as the first row with its number, and as a later one
	title, created string // like those of an earlierRecord
	hasTimeOfDay   bool
}

func hasSameTitle(r *comparedRow, e *earlierRecord) bool { return slices.Contains(e.titles, r.title) }
func hasSameTime(r *comparedRow, e *earlierRecord) bool {
	return r.created != "" && r.created == e.created
}
func hasOtherTime(r *comparedRow, e *earlierRecord) bool {
	return r.created != "" && e.created != "" && r.created != e.created
}

// rowGroup holds the rows and the earlier records that have one number or, without a number, one title.
type rowGroup struct {
	match.Pairs[*comparedRow, *earlierRecord]
	number  string
	isLabel bool // unrelated records may have the same title, or the same word for a number
}

func (g *rowGroup) mayCorrect(r *comparedRow, e *earlierRecord) bool {
	return !g.isLabel || !hasOtherTime(r, e)
}

// comparison is one pass over a table that finds the records of earlier imports.
type comparison struct {
	*Table
	groups  []*rowGroup
	byName  map[nameKey]*rowGroup // by number and title, one of which is empty
	copies  rowCounts
	byTitle map[string][]*earlierRecord // for the rows without a number; nil until one needs it
	isTaken map[idStem]bool             // the records that have a row
	newRows int                         // without a number
	// hasKnownRows says that some row has certainly been imported, and hasOtherList that another list has used the same numbers.
	hasKnownRows, hasOtherList bool
}

// comparesRows reports whether a key column or a row's cells identify the table's records, and no tag or serial number does.
func (t *Table) comparesRows() bool {
	hasKeys := !isKnownByName(t.kind) || t.keyColumn >= 0 && t.kind.Has(trait.Imported)
	return hasKeys && len(t.identifying) == 0 && t.snipe == nil && t.directory != nil
}

// countNumber counts a row under its number, which may be empty, unless no earlier import can have had that.
func (t *Table) countNumber(cells []string) {
	number := t.sourceNumber(cells)
	if !t.comparesRows() || number == "" && isKnownByName(t.kind) {
		return
	}
	if t.rowsByNumber[number] > 0 || number == "" || len(t.importedUnder(number)) > 0 ||
		isSharedByParts(t.kind.Name) && len(t.directory.imported.unnumbered[t.kind.Name]) > 0 {
		t.rowsByNumber[strings.Clone(number)]++
	}
}

// comparisonKey is equal for rows that describe the same record.
func (t *Table) comparisonKey(title string, cells []string) string {
	if t.sourceNumber(cells) == "" {
		return t.contentKey(cells)
	}
	return t.shareKey(title, cells) + "\x1f" + t.creationCell(cells)
}

// findEarlierRecords fills t.recordsByRow for the rows that earlier imports have brought in another form, and asks where that is in doubt.
func (t *Table) findEarlierRecords(from io.ReadSeeker) error {
	if len(t.rowsByNumber) == 0 || len(t.rowsByNumber) == 1 && t.rowsByNumber[""] > 0 && len(t.importedUnder("")) == 0 {
		return nil
	}
	c := &comparison{Table: t, byName: map[nameKey]*rowGroup{}, copies: rowCounts{}, isTaken: map[idStem]bool{}}
	t.recordsByRow = map[string]record.ID{}
	err := t.eachDataRow(from, c.collect)
	t.copy = 0
	for i := 0; i < len(c.groups) && err == nil; i++ {
		err = c.pairCertain(c.groups[i])
	}
	if err != nil {
		return err
	}
	c.ask()
	for _, g := range c.groups {
		c.settle(g)
	}
	return c.announceNewRows()
}

// collect adds a row to its group, unless it is plainly new or plainly the record whose id it derives.
func (c *comparison) collect(cells []string) error {
	defer c.switchKind(c.defaultKind)
	c.switchKind(c.kindFromNumber(cells))
	var item Item
	item.Title, _ = c.titleOf(cells)
	number := c.sourceNumber(cells)
	if c.rowsByNumber[number] == 0 || c.outdated[c.position] || item.Title == "" {
		return nil
	}
	if isHoldfastNumber(c.kind, number) { // See ownerOfNumber.
		if owner, err := c.ownerOf(record.FieldNumber, number); err != nil || owner != (record.ID{}) {
			return err
		}
	}
	if c.Mapping.Equal == equalRowsAreEach {
		c.copy = c.countEqualRows(c.copies, cells)
	}
	existing, err := c.deriveRowID(&item, cells)
	_, isUndone := c.directory.undone.byID[item.Record]
	switch {
	case err != nil:
		return err
	case number == "" && (existing != nil || isUndone):
		c.isTaken[stemOf(item.Record)], c.hasKnownRows = true, true
		return nil
	case number == "":
		c.newRows++
		if err := c.indexTitles(); err != nil || c.byTitle[normaliseName(item.Title)] == nil {
			return err
		}
	case existing != nil && existing.Text(c.kind.Title) == item.Title && c.rowsByNumber[number] == 1 &&
		slices.Equal(c.importedUnder(number), []record.ID{existing.ID}) && !c.hasWordForNumber(cells):
		c.hasKnownRows = true
		return nil
	}
	return c.addToGroup(&item, number, cells)
}

func (c *comparison) indexTitles() error {
	if c.byTitle != nil {
		return nil
	}
	c.byTitle = map[string][]*earlierRecord{}
	for _, id := range c.importedUnder("") {
		e, err := c.viewEarlier(id, false)
		if err != nil {
			return err
		}
		if e != nil {
			for _, title := range slices.Compact(slices.Sorted(slices.Values(e.titles))) {
				c.byTitle[title] = append(c.byTitle[title], e)
			}
		}
	}
	return nil
}

func (c *comparison) addToGroup(item *Item, number string, cells []string) error {
	row := &comparedRow{
		postponedRow: postponedRow{tabular.Row{Cells: cells}, c.displayed, c.warnings}.clone(), key: c.comparisonKey(item.Title, cells),
		share: share{item.Title, c.shareKey(item.Title, cells)}, id: stemOf(item.Record), title: normaliseName(item.Title),
	}
	row.created, row.hasTimeOfDay = c.creationOfRow(cells)
	shareID := c.deriveID("row:"+c.defaultKind.Name, row.share.key)
	row.shareID = stemOf(shareID)
	name, ids := nameKey{"", row.title}, []record.ID(nil)
	if number != "" {
		name, ids = nameKey{number, ""}, []record.ID{item.Record, shareID}
	}
	g, derived := c.byName[name], len(ids)
	if g == nil {
		g = &rowGroup{number: number, isLabel: number == "" || c.hasWordForNumber(cells)}
		if c.byName[name], c.groups = g, append(c.groups, g); number != "" {
			ids = append(ids, c.importedUnder(number)...)
		}
	}
	if _, isRepeated := c.recordsByRow[row.key]; isRepeated {
		return nil
	}
	c.recordsByRow[row.key], g.Rows = record.ID{}, append(g.Rows, row)
	for i, id := range ids {
		e, err := c.viewEarlier(id, i < derived)
		if err != nil {
			return err
		}
		g.add(e)
	}
	return nil
}

func (g *rowGroup) add(e *earlierRecord) {
	if e != nil && !slices.ContainsFunc(g.Records, func(other *earlierRecord) bool { return other.id == e.id }) {
		g.Records = append(g.Records, e)
	}
}

// creationOfRow returns a row's creation time as a minuteKey, or "".
func (t *Table) creationOfRow(cells []string) (created string, hasTimeOfDay bool) {
	at, isDated := t.parseDate(max(0, slices.Index(t.targets, vocabulary.CreatedAt)), t.creationCell(cells))
	if !isDated {
		return "", false
	}
	return minuteKey(at), !at.Equal(startOfDay(at))
}

// pairCertain pairs the rows of a group with the records that they are beyond doubt.
func (c *comparison) pairCertain(g *rowGroup) (err error) {
	if g.number == "" {
		for _, e := range c.byTitle[g.Rows[0].title] {
			if c.isTaken[stemOf(e.id)] {
				continue
			}
			if isImported, err := c.wasImported(e); err != nil {
				return err
			} else if isImported {
				g.add(e)
			}
		}
	}
	isAlone := len(g.Rows) == 1 && len(g.Records) == 1
	if g.number == "" || isSharedByParts(c.kind.Name) && !isAlone {
		err = c.pairByValues(g)
	} else {
		c.hasOtherList = c.hasOtherList || !g.isLabel && len(g.Records) > len(g.Rows)
		pairByNumber(g, isAlone)
	}
	g.Only(func(r *comparedRow, e *earlierRecord) bool { return e.state == nil && hasSameTitle(r, e) })
	g.First(func(r *comparedRow, e *earlierRecord) bool {
		isUnreadable := e.state != nil && (e.state.IsPlaceholder() || strings.Contains(e.state.Text(c.kind.Title), record.Removed))
		return isUnreadable && r.id == stemOf(e.id)
	})
	for paired, e := range g.Found {
		c.isTaken[stemOf(e.id)], c.hasKnownRows = true, true
		g.Rows = slices.DeleteFunc(g.Rows, func(r *comparedRow) bool { // assignShareID leaves such a row to be skipped as a repetition.
			repeats := r.id == stemOf(e.id) && !g.isLabel && !isSharedByParts(c.kind.Name) &&
				(!c.sharesNumbers || !areUnlike(r.share.title, paired.share.title))
			if repeats {
				delete(c.recordsByRow, r.key)
			}
			return repeats
		})
	}
	return err
}

// pairByNumber pairs rows and records of one number. Every list counts from 1, so a plain number needs the title or the time of day too.
func pairByNumber(g *rowGroup, isAlone bool) {
	isPlain := isDigits(g.number)
	g.First(func(r *comparedRow, e *earlierRecord) bool { return r.shareID == stemOf(e.id) })
	g.First(func(r *comparedRow, e *earlierRecord) bool {
		return r.id == stemOf(e.id) && g.mayCorrect(r, e) && (hasSameTitle(r, e) || isPlain && r.created == "")
	})
	g.Only(func(r *comparedRow, e *earlierRecord) bool { return hasSameTitle(r, e) && !hasOtherTime(r, e) })
	g.Only(func(r *comparedRow, e *earlierRecord) bool { return hasSameTime(r, e) && r.hasTimeOfDay })
	g.Only(func(r *comparedRow, e *earlierRecord) bool {
		return isAlone && !isPlain && !g.isLabel && (hasSameTitle(r, e) || !hasOtherTime(r, e))
	})
}

// pairByValues pairs the rows that no number tells apart with the records that they have created, or that they would not change.
func (c *comparison) pairByValues(g *rowGroup) (failure error) {
	changesNothing := func(r *comparedRow, e *earlierRecord, mayKeepEdits bool) bool {
		if e.state == nil || !hasSameTitle(r, e) || hasOtherTime(r, e) {
			return false
		}
		item, err := c.tryUpdate(r, e.state)
		failure = cmp.Or(failure, err)
		return !item.Skip.IsZero() && (mayKeepEdits || len(item.Kept) == 0)
	}
	hasCreated := func(r *comparedRow, e *earlierRecord) bool { return r.shareID == stemOf(e.id) }
	g.First(func(r *comparedRow, e *earlierRecord) bool { return hasCreated(r, e) && changesNothing(r, e, false) })
	isSmall := len(g.Rows)*len(g.Records) <= trialsMax
	g.First(func(r *comparedRow, e *earlierRecord) bool { return isSmall && changesNothing(r, e, false) })
	g.First(hasCreated)
	g.Only(func(r *comparedRow, e *earlierRecord) bool { return isSmall && changesNothing(r, e, true) })
	return failure
}

// tryUpdate returns the item by which a row would update a record. The import itself reports a problem with the row.
func (c *comparison) tryUpdate(r *comparedRow, state *record.State) (Item, error) {
	defer c.discardReferences()
	defer c.switchKind(c.defaultKind)
	c.switchKind(c.rowKind(r.row.Cells, state))
	c.displayed, c.warnings, c.teams = r.displayed, slices.Clone(r.warnings), nil
	c.repeatSharedKeyWarning(r.row.Cells, state)
	item := Item{Record: state.ID, Kind: c.kind.Name, Title: r.share.title}
	_, err := c.buildMutations(&item, r.row.Cells, state)
	return item, err
}

// doubtOf returns a record that a row without a partner may correct, or nil. An undone one counts only if nothing else is left.
func (g *rowGroup) doubtOf(r *comparedRow) *earlierRecord {
	for _, e := range g.Records {
		if g.mayCorrect(r, e) && (e.state != nil || len(g.Rows)+len(g.Records) == 2) {
			return e
		}
	}
	return nil
}

// ask lists the question if any row is in doubt, with the first one as its sample.
func (c *comparison) ask() {
	suggested := changedAdd
	if c.hasKnownRows && !c.hasOtherList {
		suggested = changedUpdate
	}
	for _, g := range c.groups {
		for _, r := range g.Rows {
			if e := g.doubtOf(r); e != nil {
				sample := i18n.Verbatim(truncateSample(c.shownTitle(e)) + " → " + c.rowSample(r.row.Cells))
				c.Table.ask(questionChanged, suggested, QuestionChoice{changedUpdate, sample}, QuestionChoice{Key: changedAdd})
				return
			}
		}
	}
}

// settle applies the answer to a group, and keeps its records from the rows that are not theirs.
func (c *comparison) settle(g *rowGroup) {
	updates := c.Mapping.Changed == changedUpdate
	g.Records = slices.DeleteFunc(g.Records, func(e *earlierRecord) bool { return c.isTaken[stemOf(e.id)] })
	if updates {
		g.Only(func(r *comparedRow, e *earlierRecord) bool { return g.mayCorrect(r, e) && hasSameTitle(r, e) })
		g.Only(hasSameTime)
		g.Only(func(r *comparedRow, e *earlierRecord) bool { return g.mayCorrect(r, e) && !c.hasOtherList })
	}
	for r, e := range g.Found {
		c.recordsByRow[r.key], c.shares[stemOf(e.id)], c.isTaken[stemOf(e.id)] = e.id, r.share, true
	}
	for _, e := range g.Records {
		c.shares[stemOf(e.id)] = share{}
	}
	added := 0
	for _, r := range g.Rows {
		if e := g.doubtOf(r); !updates || e == nil || e.state == nil {
			delete(c.recordsByRow, r.key)
			added++
		}
	}
	if g.number == "" {
		c.newRows -= len(g.Found) + len(g.Rows) - added
	}
}

// announceNewRows says that rows without a number become new records, if the file lacks an imported record that one may have corrected.
func (c *comparison) announceNewRows() error {
	for _, records := range c.byTitle {
		for _, e := range records {
			if c.newRows == 0 || e.state == nil || c.isTaken[stemOf(e.id)] {
				continue
			}
			if isImported, err := c.wasImported(e); err != nil || isImported {
				c.Assumptions = append(c.Assumptions, i18n.T(
					"exchange.rowsWithoutKey",
					"Rows that have no key and were not imported in this form become new records (rows: {{.rows}}). If they correct imported records, edit those in Holdfast, or undo the earlier import first.",
					"rows", c.newRows,
				))
				return err
			}
		}
	}
	return nil
}

// describeUnclearRow returns why a row is rejected if it corrects a record that cannot be told, and otherwise the zero text.
func (t *Table) describeUnclearRow(title string, cells []string) i18n.Text {
	if id, isListed := t.earlierRecordOf(title, cells); !isListed || id != (record.ID{}) {
		return i18n.Text{}
	}
	return i18n.T(
		"exchange.unclearRow",
		"Several rows, records or lists have “{{.key}}”, so it is unclear which record this row corrects. Make the change in Holdfast or, if the row is new, import it again and choose to add changed rows.",
		"key", cmp.Or(t.sourceNumber(cells), title),
	)
}

// earlierRecordOf returns what findEarlierRecords has decided about a row.
func (t *Table) earlierRecordOf(title string, cells []string) (id record.ID, isListed bool) {
	if len(t.recordsByRow) > 0 {
		id, isListed = t.recordsByRow[t.comparisonKey(title, cells)]
	}
	return id, isListed
}
