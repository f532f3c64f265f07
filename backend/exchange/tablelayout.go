package exchange

import (
	"cmp"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
)

// Layout is what was found out about a table, for people to look at and correct.
type Layout struct {
	Mapping   TableMapping // complete
	Tool      string       // that wrote the table, where it is known by its headings
	Headings  []string
	Samples   [][]string // some values of each column
	Words     []FoundWord
	Questions []Question
}

// Question is something that the file leaves open. One with an answer was answered, or has a usual one.
type Question struct {
	About   string
	Answer  string
	Choices []QuestionChoice
}

// QuestionChoice is one answer, with what the file would say then.
type QuestionChoice struct {
	Key    string
	Sample string
}

// FoundWord is a word of the table in a field that takes one of several.
type FoundWord struct {
	Field, Word string
	Key         string // what it becomes; "": nothing
	Known       bool   // false: it has no counterpart
	Count       int
}

// Open reports whether a question has no answer yet.
func (l *Layout) Open() bool {
	return slices.ContainsFunc(l.Questions, func(q Question) bool { return q.Answer == "" })
}

// FieldOf gives what a column goes into; "": nothing. Capitals and signs in a heading make no difference.
func (l *Layout) FieldOf(heading string) string {
	if field, mapped := l.Mapping.Fields[heading]; mapped {
		return field
	}
	for column, field := range l.Mapping.Fields {
		if plain := vocabulary.Plain(column); plain != "" && plain == vocabulary.Plain(heading) {
			return field
		}
	}
	return ""
}

const (
	samplesOfColumn = 3
	sampleRunesMax  = 80
	wordsMaxShown   = 500
)

// surveyor looks at all rows once, before the first becomes a record: a column tells more than a cell.
type surveyor struct {
	table    *Table
	evidence []dates.Evidence
	words    map[FoundWord]int // place in Layout.Words
	zone     string
	comma    string // a tag with a comma in it
}

// lookThrough takes what is known of the rows, or looks at them.
func (t *Table) lookThrough(known *Survey) error {
	if known == nil || len(known.orders) != len(t.Headings) {
		return t.survey()
	}
	t.Survey = *known
	t.Samples, t.Words, t.Questions = known.shown.Samples, known.shown.Words, known.shown.Questions
	return nil
}

func (t *Table) survey() error {
	t.acquainted = newAcquaintances()
	t.Samples = make([][]string, len(t.Headings))
	s := &surveyor{table: t, evidence: make([]dates.Evidence, len(t.Headings)), words: map[FoundWord]int{}}
	for _, above := range t.rows.Above {
		s.findZone(above)
	}
	for {
		row, err := t.next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		if row.Problem == "" {
			s.look(row.Cells)
		}
		if t.Rows++; t.around.Looked != nil {
			t.around.Looked(t.Rows)
		}
	}
	slices.SortStableFunc(t.Words, func(a, b FoundWord) int { return slices.Index(t.targets, a.Field) - slices.Index(t.targets, b.Field) })
	s.settleDates()
	s.settleZone()
	if s.comma != "" {
		t.ask(
			"commas",
			cmp.Or(t.Mapping.Commas, "separate"),
			QuestionChoice{"separate", strings.Join(tagsIn(s.comma, true), " | ")},
			QuestionChoice{"belong", s.comma},
		)
	}
	if t.kind.Name == identity.Person && slices.Contains(t.targets, identity.FieldActive) {
		t.ask("inactive", cmp.Or(t.Mapping.Inactive, "stay"), QuestionChoice{"stay", ""}, QuestionChoice{"leave", ""})
	}
	if t.isUpdateList() {
		t.ask("edited", cmp.Or(t.Mapping.Edited, "keep"), QuestionChoice{"keep", ""}, QuestionChoice{"replace", ""})
	}
	t.shown = Layout{Samples: t.Samples, Words: t.Words, Questions: t.Questions}
	return nil
}

func (t *Table) ask(about, answer string, choices ...QuestionChoice) {
	t.Questions = append(t.Questions, Question{About: about, Answer: answer, Choices: choices})
}

func (s *surveyor) look(cells []string) {
	t := s.table
	if t.isNote(cells) {
		s.findZone(strings.Join(cells, " "))
		return
	}
	t.as(t.kindOf(cells, nil))
	for i, cell := range cells {
		cell = strings.TrimSpace(cell)
		if cell == "" {
			continue
		}
		t.sample(i, cell)
		s.weigh(i, cell)
	}
	t.as(t.most)
	s.meet(cells)
}

// sample keeps the first distinct values of a column.
func (l *Layout) sample(column int, cell string) {
	if len(l.Samples[column]) < samplesOfColumn {
		if sample := shortened(cell); sample != "" && !slices.Contains(l.Samples[column], sample) {
			l.Samples[column] = append(l.Samples[column], sample)
		}
	}
}

func shortened(cell string) string {
	runes := []rune(strings.Join(strings.Fields(cell), " "))
	if len(runes) > sampleRunesMax {
		return string(runes[:sampleRunesMax]) + "…"
	}
	return string(runes)
}

func (s *surveyor) weigh(column int, cell string) {
	t := s.table
	target := t.targets[column]
	field, _ := t.kind.Field(target)
	switch {
	case t.isMoment(target):
		if !isNothing(cell) {
			s.evidence[column].Take(cell)
		}
	case slices.Contains(lists, target):
		if remark := remarkOf(cell); remark.when != "" {
			s.evidence[column].Take(remark.when)
		}
	case field.Type == record.TypeChoice, target == vocabulary.TicketKind:
		s.count(target, cell)
	case target == trait.FieldTags && s.comma == "" && strings.Contains(cell, ", ") && !strings.ContainsAny(cell, `;"`):
		s.comma = cell
	}
}

func (s *surveyor) count(field, cell string) {
	t := s.table
	key, known := t.keyIn(t.most, field, cell)
	if !known { // a row of another kind may know it
		key, known = t.keyFor(field, cell)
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

// meet takes note of who has which address and which account: Jira writes the names in one column and the accounts in the next.
func (s *surveyor) meet(cells []string) {
	t := s.table
	if t.has(trait.FieldCaller) {
		t.acquainted.meet(t.callerOf(cells))
	}
	for i, target := range t.targets {
		if field, _ := t.kind.Field(target); field.Type == record.TypeRef && field.Target == identity.Person {
			for _, name := range severalPeople(cells[i], func(string) bool { return false }) {
				t.acquainted.spell(callingOf(name).name)
			}
		}
	}
	for account, name := range t.accountsIn(cells) {
		if known, seen := t.acquainted.accounts[account]; seen && known != name {
			name = "" // it is not told who that is
		}
		t.acquainted.accounts[account] = name
	}
}

var zoneName = regexp.MustCompile(`\b(?:[A-Z][A-Za-z]+(?:/[A-Z][A-Za-z_+-]+)+|UTC)\b`)

// findZone reads the time zone that a line above or below the table names.
func (s *surveyor) findZone(text string) {
	name := zoneName.FindString(text)
	if _, err := time.LoadLocation(name); name != "" && err == nil {
		s.zone = name
	}
}

// settleDates tells day and month apart by the whole column, then by the other columns of the table, and asks where none of them tells.
func (s *surveyor) settleDates() {
	t := s.table
	open := ""
	t.orders = make([]dates.Order, len(s.evidence))
	common := dates.Order(t.Mapping.Dates)
	for i := range s.evidence {
		t.orders[i] = s.evidence[i].Order()
		if common == dates.Unknown {
			common = t.orders[i]
		}
	}
	for i := range s.evidence {
		if t.orders[i] == dates.Unknown {
			t.orders[i] = common
			open = cmp.Or(open, s.evidence[i].Open)
		}
	}
	if open == "" || common != dates.Unknown && t.Mapping.Dates == "" {
		return
	}
	var choices []QuestionChoice
	for _, order := range []dates.Order{dates.DayFirst, dates.MonthFirst} {
		at, _ := dates.Read(open, order, time.UTC)
		choices = append(choices, QuestionChoice{string(order), open + " = " + at.Format("2 January 2006")})
	}
	t.ask("dates", t.Mapping.Dates, choices...)
}

// settleZone takes the zone that was given, then the file's own, then the site's, and says so.
func (s *surveyor) settleZone() {
	t := s.table
	t.zone = t.around.Zone
	for _, name := range []string{s.zone, t.Mapping.Zone} {
		if zone, err := time.LoadLocation(name); name != "" && err == nil {
			t.zone = zone
		}
	}
	for i := range s.evidence {
		if s.evidence[i].Timed {
			t.ask("zone", t.zone.String())
			return
		}
	}
}

func (t *Table) isMoment(target string) bool {
	field, _ := t.kind.Field(target)
	return field.Type == record.TypeInstant || isOfLife(target)
}

// isOfLife reports whether a column tells when something became of a record.
func isOfLife(target string) bool {
	switch target {
	case vocabulary.CreatedAt, vocabulary.ChangedAt, trait.FieldResolvedAt, trait.FieldClosedAt:
		return true
	}
	return false
}
