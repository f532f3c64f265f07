package exchange

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// Surroundings are what a table is brought into.
type Surroundings struct {
	Space record.Space
	Views Views
	Here  *Directory
	// Choice gives the key that a word stands for in a field that takes one of several, or "".
	Choice func(kind, field, word string) string
	// Phase gives the phase of a state in the life cycle of a kind: open, paused, resolved or closed.
	Phase func(kind, state string) string
	// Initial gives the state that a new record of a kind starts in; nil: none does.
	Initial  func(kind string) string
	Zone     *time.Location // of times that name none; nil: UTC
	Columns  []string       // the headings, where the table was opened before
	Kept     bool           // the mapping is one of an earlier table with the same headings
	Outdated bool           // that mapping was saved by a release that did not ask for the kind
	Now      time.Time
	Agent    bool // the rows are what devices tell of themselves
	// Corrected are the fields that people named for some columns, where those of the others are still to be proposed.
	Corrected map[string]string
	// Surveyed is what was found out when the same file was read with the same mapping; nil: all rows are looked at once before the first becomes a record.
	Surveyed *Survey
	Looked   func(rows int) // hears how many rows were looked at; nil: nobody does
}

// Table reads a table whose rows become records.
type Table struct {
	namer
	Layout
	rows    *tabular.Table
	kind    *record.Kind // of the row that is read
	most    *record.Kind // of the list
	kinds   record.Catalogue
	around  Surroundings
	targets []string            // what each column goes into in records of kind; "": nothing
	places  map[string][]string // the same for each kind that rows have become
	order   []int               // the columns: of several that go into one field the first with a value counts
	keys    int                 // the column of the key, or -1
	// identifying are the fields that tell a record from all others, such as an asset's tag, in the order in which they count; none: its number does, or its name.
	identifying []record.Definition
	lines       map[alias]int      // of the values in these fields
	matched     map[alias]bool     // names that a match was told of
	seen        map[record.ID]bool // records of rows further up
	taken       map[alias]bool     // names further up that only one may have
	meanings    map[choiceWord]keyOfWord
	own         map[string]record.ID // rows by name and number, where rows refer to each other
	ownKinds    map[record.ID]string // what these rows become
	spelt       map[alias]string     // names of what is not here, as the table writes them first
	dated       map[alias]byDate     // what is here under the names of dated rows

	checkout checkout
	warnings []Warning // of the row that is read

	completed map[record.ID]bool // people who are here and got what they lacked
	Survey
}

// Survey is what all rows of a table tell together.
type Survey struct {
	Rows       int // that the table has
	opened     tabular.Options
	shown      Layout // without its mapping
	acquainted acquaintances
	orders     []dates.Order // of the dates in each column
	zone       *time.Location
}

// ReadTable opens a table whose rows become records of the mapping's kind. A name in it stands for the one record of the directory that has it. Where the
// layout has open questions there are no rows.
func ReadTable(from io.ReadSeeker, mapping TableMapping, kinds record.Catalogue, around Surroundings) (*Table, error) {
	if around.Zone == nil {
		around.Zone = time.UTC
	}
	t := &Table{
		namer:     newNamer(around.Space, around.Views),
		around:    around,
		matched:   map[alias]bool{},
		seen:      map[record.ID]bool{},
		taken:     map[alias]bool{},
		completed: map[record.ID]bool{}, dated: map[alias]byDate{},
		lines:    map[alias]int{},
		spelt:    map[alias]string{},
		meanings: map[choiceWord]keyOfWord{},
	}
	t.Mapping, t.kinds, t.Headings = mapping, kinds, around.Columns
	if around.Surveyed != nil {
		t.opened = around.Surveyed.opened
	}
	if err := t.open(from); err != nil || t.Open() {
		return t, err
	}
	if around.Outdated {
		t.upgradeMapping()
	}
	if t.Mapping.Kind == "" || around.Kept {
		if err := t.tellKind(from); err != nil || t.Open() {
			return t, err
		}
	}
	if err := t.arrange(kinds); err != nil {
		return t, err
	}
	if err := t.lookThrough(around.Surveyed); err != nil || t.Open() {
		return t, err
	}
	if t.namesItself() {
		if err := t.meetRows(from); err != nil {
			return t, err
		}
	}
	return t, t.open(from)
}

// open reads up to the headings.
func (t *Table) open(from io.ReadSeeker) error {
	rows, err := tabular.Open(from, tabular.Options{
		Encoding:  cmp.Or(t.Mapping.Encoding, t.opened.Encoding),
		Separator: cmp.Or(t.Mapping.Separator, t.opened.Separator),
		Sheet:     cmp.Or(t.Mapping.Sheet, t.opened.Sheet),
		Columns:   t.Headings,
	})
	if err != nil {
		return err
	}
	t.rows, t.Headings, t.opened = rows, rows.Headings, rows.Options
	if rows.Question != nil {
		question := Question{About: rows.Question.About}
		for _, choice := range rows.Question.Choices {
			question.Choices = append(question.Choices, QuestionChoice(choice))
		}
		t.Questions = append(t.Questions, question)
	}
	return nil
}

// arrange settles which column goes where.
func (t *Table) arrange(kinds record.Catalogue) error {
	t.Tool = vocabulary.Tool(t.Headings)
	kind, known := kinds.Kind(t.Mapping.Kind)
	if !known {
		return unreadable(fmt.Sprintf("There is no kind of record called %q.", t.Mapping.Kind), nil)
	}
	if !IsImported(kind) {
		return unreadable("Records of kind "+kind.Label+" are made by Holdfast itself. Choose another kind.", nil)
	}
	t.kind, t.most, t.identifying = kind, kind, identifying(kind)
	if t.Mapping.Fields == nil {
		suggested := SuggestTable(t.Headings, kind)
		suggested.correct(t.around.Corrected)
		t.Mapping.Fields = suggested.Fields
		if t.Mapping.Key == "" {
			t.Mapping.Key = suggested.Key
		}
	}
	if t.Mapping.State == "" && t.around.Initial != nil {
		t.Mapping.State = t.around.Initial(kind.Name)
	}
	for column, field := range t.Mapping.Fields {
		if !takes(kind, field) {
			return unreadable(fmt.Sprintf("The column %s is mapped to %s, which %s does not have.", column, field, kind.Label), nil)
		}
	}
	t.keys, t.order = -1, nil
	t.targets = make([]string, len(t.Headings))
	for i, heading := range t.Headings {
		t.targets[i] = t.FieldOf(heading)
		t.order = append(t.order, i)
		if t.keys < 0 && heading != "" && vocabulary.Plain(heading) == vocabulary.Plain(t.Mapping.Key) {
			t.keys = i
		}
	}
	t.places = map[string][]string{kind.Name: t.targets}
	t.checkout.holder, t.checkout.holderType, t.checkout.found = vocabulary.CheckoutColumns(t.Headings)
	slices.SortStableFunc(t.order, func(a, b int) int { return t.lead(b) - t.lead(a) })
	if !t.namesRecords() {
		return unreadable(fmt.Sprintf("No column holds the %s. There are: %s. Say which one does.", kind.Title, strings.Join(t.Headings, ", ")), nil)
	}
	return nil
}

// Next gives the next record, or a record that the next one names.
func (t *Table) Next() (Item, error) {
	for len(t.queue) == 0 {
		row, err := t.next()
		if errors.Is(err, io.EOF) {
			return Item{}, io.EOF
		}
		if err != nil {
			return Item{}, err
		}
		if row.Problem != "" {
			t.refuse(row.Line, row.Problem)
			continue
		}
		if err := t.row(row); err != nil {
			return Item{}, err
		}
	}
	item := t.queue[0]
	t.queue = t.queue[1:]
	return item, nil
}

// cell gives what a row says for a field: of several columns the first that says anything.
func (t *Table) cellOf(cells []string, target string) string {
	for _, i := range t.order {
		if cell := strings.TrimSpace(cells[i]); t.targets[i] == target && cell != "" {
			return cell
		}
	}
	return ""
}

// lead is 1 for a column that counts before others that go into the same field, and -1 for one that counts after them.
func (t *Table) lead(column int) int {
	if vocabulary.Leads(t.Headings[column]) || t.checkout.found && column == t.checkout.holderType {
		return 1
	}
	if vocabulary.IsFallback(t.Headings[column]) {
		return -1
	}
	return 0
}

func (t *Table) columnOf(field string) string {
	if at := slices.Index(t.targets, field); at >= 0 {
		return t.Headings[at]
	}
	return ""
}

func (t *Table) row(row tabular.Row) error {
	if t.isNote(row.Cells) {
		t.queue = append(t.queue, Item{Line: row.Line, Skip: "The line says something about the table, and is no row of it."})
		return nil
	}
	if number := t.number(row.Cells); isRounded(number) {
		t.refuse(
			row.Line,
			fmt.Sprintf("The column %s says %q: the spreadsheet left out digits. Format the column as text or as a whole number, and save the file again.",
				t.Headings[t.keys], number),
		)
		return nil
	}
	if err := t.dropSharedTag(row.Cells); err != nil {
		return err
	}
	title, implied := t.titleOf(row.Cells)
	item := Item{Line: row.Line, Kind: t.kind.Name, Title: title, Steps: 1, Fresh: true}
	defer t.as(t.most)
	t.as(t.kindNumbered(row.Cells))
	double, problem, err := t.double(row)
	if err != nil {
		return err
	}
	here, err := t.identify(&item, row.Cells)
	if err != nil {
		return err
	}
	if double != nil && !(t.seen[double.ID] && t.isNamesake(row.Cells)) {
		here, item.Record, item.Space = double, double.ID, double.Space
	}
	t.as(t.kindOf(row.Cells, here))
	item.Kind = t.kind.Name
	skip := ""
	if t.again(&item, row.Cells) {
		skip = "A line further up is of the same record."
	} else if here != nil {
		skip = t.standing(here)
	}
	if isKnownByName(t.kind) && here != nil || t.isListedByName() && skip != "" {
		problem = "" // it does not matter that several records have the name: this row has been imported before
	}
	switch {
	case skip != "":
		item.Skip, item.Fresh = skip, false
	case problem != "":
	case title == "" && double == nil:
		problem = t.untitled(row.Cells)
	case here != nil && isKnownByName(t.kind):
		problem, err = t.complete(&item, row.Cells, here)
	default:
		problem, err = t.fill(&item, row.Cells, here)
	}
	if err != nil {
		return err
	}
	if problem != "" {
		t.takeBack(&item)
		t.refuse(row.Line, problem)
		return nil
	}
	if here != nil {
		item.tellChanges(t.kind, here)
	}
	if item.Fresh && implied {
		item.Mutations = append(item.Mutations, record.Mutation{Op: record.OpSet, Record: item.Record, Field: t.kind.Title, Value: record.Text(title)})
	}
	if item.Fresh {
		t.leaveOut(&item, row.Cells)
	}
	t.note(row)
	t.warnOfUnusedText(row.Cells)
	item.Warnings = t.warnings
	t.queue = append(t.queue, item)
	return nil
}

// takeBack forgets what a row brought along that is refused: who is named there alone is not made, and a better line further down may be of the same record.
func (t *Table) takeBack(refused *Item) {
	delete(t.seen, refused.Record)
	for i := range t.queue {
		delete(t.known, t.queue[i].Record)
		delete(t.completed, t.queue[i].Record)
	}
	t.queue = nil
}

// standing tells why a record that is here already is left as it is; "": it is brought up to date.
func (t *Table) standing(here *record.State) string {
	switch {
	case here.Archived:
		return "The record is here already, and is archived."
	case t.kind.Has(trait.Movable) && sitemove.MovedTo(here) != "":
		return "The ticket is here already, and was moved to another site."
	}
	return ""
}

// fill adds the mutations that make the record, or bring the one that is here up to date.
func (t *Table) fill(item *Item, cells []string, here *record.State) (problem string, err error) {
	b := &rowBuilder{table: t, item: item, cells: cells}
	if b.moments, problem = t.momentsOf(cells); problem != "" {
		return problem, nil
	}
	if here != nil {
		b.renewal = t.renewing(here, &b.moments)
	}
	b.add(record.Mutation{Op: record.OpCreate, Kind: t.kind.Name})
	for _, step := range []func() (string, error){b.fields, b.state, b.said} {
		if problem, err := step(); problem != "" || err != nil {
			return problem, err
		}
	}
	b.source()
	if b.renewal != nil {
		b.renewal.renew(item, cells, b.alignStatusAndUser)
	}
	return "", nil
}

func (t *Table) stateField() string {
	for _, field := range t.kind.Fields {
		if field.Rule == record.RuleState {
			return field.Name
		}
	}
	return ""
}

// has reports whether the table's records have a field.
func (t *Table) has(name string) bool {
	_, has := t.kind.Field(name)
	return has
}
