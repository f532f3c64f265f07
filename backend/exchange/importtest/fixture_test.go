package importtest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/testinput"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/exchange"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/catalog"
)

// tableFixture holds what reading a table needs: the kinds, the starter configuration and the existing records.
type tableFixture struct {
	kinds  record.Catalogue
	around exchange.TableOptions
}

// starterFixture is a site with the starter configuration, which the tests share.
var starterFixture = sync.OnceValues(func() (tableFixture, error) {
	tree, err := config.Starter()
	if err != nil {
		return tableFixture{}, err
	}
	made, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		return tableFixture{}, fmt.Errorf("the starter configuration has problems: %v", problems)
	}
	for _, definition := range itsm.Workflows() {
		if made.Workflows[definition.Kind] == nil {
			if made.Workflows[definition.Kind], err = workflow.New(definition); err != nil {
				return tableFixture{}, err
			}
		}
	}
	choicesOf := func(kind, field string) []config.Choice {
		if field == catalog.FieldStage { // The configuration lists the states of every workflow under this name.
			field = trait.FieldStatus
		}
		return made.Choices(kind, field)
	}
	options := exchange.TableOptions{Space: space, Zone: time.UTC, SetsAnyStatus: true}
	options.Choice = func(kind, field, word string) string {
		return exchange.MatchChoice(choicesOf(kind, field), field, word)
	}
	options.Choices = func(kind, field string) (choices []record.Choice) {
		for _, choice := range choicesOf(kind, field) {
			choices = append(choices, record.Choice{Key: choice.Key, Label: choice.Label})
		}
		return choices
	}
	options.Initial = func(kind string) string {
		if flow := made.Workflows[kind]; flow != nil {
			return flow.Initial()
		}
		return ""
	}
	options.Phase = func(kind, state string) string {
		for _, known := range made.Workflows[kind].States() {
			if known.Key == state {
				return string(known.Phase)
			}
		}
		return ""
	}
	return tableFixture{made.Kinds(), options}, nil
})

func newTableFixture(t testing.TB, here existingRecords) *tableFixture {
	t.Helper()
	fixture, err := starterFixture()
	if err != nil {
		t.Fatal(err)
	}
	fixture.around.Views, fixture.around.Directory = here, here.directory(t)
	return &fixture
}

// read returns the layout of a table and its items, which follow the suggested answers. It also checks that the completed mapping, once
// it has been saved, leaves no question open and gives the same items.
func (f *tableFixture) read(t testing.TB, table string, mapping exchange.TableMapping) ([]exchange.Item, *exchange.Layout) {
	t.Helper()
	items, layout := f.readOnce(t, table, mapping)
	if !layout.CanReadRows() {
		return nil, layout
	}
	var saved exchange.TableMapping
	file, err := json.Marshal(layout.Mapping)
	if err = cmp.Or(err, json.Unmarshal(file, &saved)); err != nil {
		t.Fatal(err)
	}
	again, completed := f.readOnce(t, table, saved)
	if open := openQuestions(completed); len(open) > 0 {
		t.Errorf("%.300q with the completed mapping %s still asks %q", table, file, open)
	}
	if !reflect.DeepEqual(storedParts(items), storedParts(again)) {
		t.Errorf("%.300q became\n%sbut with the completed mapping %s\n%s", table, formatItems(items), file, formatItems(again))
	}
	return items, layout
}

// storedParts returns what an import does with each item, without its warnings.
func storedParts(items []exchange.Item) (parts []exchange.Item) {
	for _, item := range items {
		parts = append(parts, exchange.Item{
			Line: item.Line, Record: item.Record, Mutations: item.Mutations, Problem: item.Problem, Skip: item.Skip,
		})
	}
	return parts
}

func (f *tableFixture) readOnce(t testing.TB, table string, mapping exchange.TableMapping) (items []exchange.Item, _ *exchange.Layout) {
	t.Helper()
	source, err := exchange.ReadTable(strings.NewReader(table), mapping, f.kinds, f.around)
	for err == nil && source.CanReadRows() {
		var item exchange.Item
		if item, err = source.Next(); err == nil {
			items = append(items, item)
		}
	}
	if err != nil && !errors.Is(err, io.EOF) {
		t.Fatalf("%.300q: %v", table, err)
	}
	return items, &source.Layout
}

// nameOf returns the name by which a question is answered.
func nameOf(question exchange.Question) string {
	return strings.TrimSuffix(question.About+":"+question.Column, ":")
}

// openQuestions returns the questions without an answer, each with its suggestion.
func openQuestions(layout *exchange.Layout) (open []string) {
	for _, question := range layout.Questions {
		if question.Answer == "" {
			open = append(open, fmt.Sprintf("%s (%s)", nameOf(question), question.Suggested))
		}
	}
	return open
}

// describe returns the records, questions and warnings of a table, or of a file in testdata/values. It "asks" the open questions, and
// "offers" those that have an answer.
func (f *tableFixture) describe(t *testing.T, table string, mapping exchange.TableMapping) string {
	t.Helper()
	if strings.HasSuffix(table, ".csv") {
		table = testinput.Read(t, "values/"+table)
	}
	items, layout := f.read(t, table, mapping)
	text := formatItems(items) + f.formatNumbers(items)
	for _, question := range openQuestions(layout) {
		text += "asks " + question + "\n"
	}
	for _, question := range layout.Questions {
		if question.Answer != "" {
			text += fmt.Sprintf("offers %s (%s)\n", nameOf(question), question.Answer)
		}
	}
	for _, heading := range layout.Headings {
		if reason := layout.Doubts[heading]; reason != "" {
			text += fmt.Sprintf("doubts %s (%s)\n", heading, reason)
		}
	}
	for _, assumption := range layout.Assumptions {
		text += fmt.Sprintf("assumes %s\n", assumption)
	}
	for _, item := range items {
		for _, warning := range item.Warnings {
			text += fmt.Sprintf("warns %s %s\n", warning.Cause, strings.TrimSpace(warning.Column+" "+warning.Detail.String()))
		}
	}
	return text
}

// formatNumbers renders the numbers, amounts and flags of the items, each after the title of its record.
func (f *tableFixture) formatNumbers(items []exchange.Item) (text string) {
	for _, item := range items {
		for _, m := range item.Mutations {
			kind, _ := f.kinds.Kind(item.Kind)
			switch field, _ := kind.Field(m.Field); field.Type {
			case record.TypeInteger, record.TypeMoney:
				text += fmt.Sprintf("%s %s: %d\n", item.Title, m.Field, m.Value.AsInteger())
			case record.TypeFlag:
				text += fmt.Sprintf("%s %s: %t\n", item.Title, m.Field, m.Value.AsFlag())
			}
		}
	}
	return text
}

// answered returns a mapping with answers such as "unit:RAM=mb".
func answered(t *testing.T, answers ...string) (mapping exchange.TableMapping) {
	t.Helper()
	for _, answer := range answers {
		if name, value, _ := strings.Cut(answer, "="); name == exchange.QuestionKind {
			mapping.Kind = value
		} else if !mapping.SetAnswer(name, value) {
			t.Fatalf("there is no question %q", name)
		}
	}
	return mapping
}

// wantProposals checks cases that consist of a file's name, its content, and parts of its description as wantOnly takes them.
func wantProposals(t *testing.T, cases [][3]string) {
	t.Helper()
	for _, c := range cases {
		s := newTableFixture(t, nil)
		s.around.FileName = c[0]
		s.want(t, c[1], exchange.TableMapping{}, c[2])
	}
}

// want checks parts of a table's description, as wantOnly takes them.
func (f *tableFixture) want(t *testing.T, table string, mapping exchange.TableMapping, parts string) {
	t.Helper()
	got := f.describe(t, table, mapping)
	if unmet := unmetParts(got, parts); unmet != nil {
		t.Errorf("%q does not hold for %.300q, which became\n%s", unmet, table, got)
	}
}

// wantOnly checks for texts that bars separate. An exclamation mark stands before one that must be absent.
func wantOnly(t *testing.T, got, parts string) {
	t.Helper()
	if unmet := unmetParts(got, parts); unmet != nil {
		t.Errorf("%q does not hold for\n%s", unmet, got)
	}
}

func unmetParts(got, parts string) (unmet []string) {
	for part := range strings.SplitSeq(parts, "|") {
		if text, isAbsent := strings.CutPrefix(part, "!"); strings.Contains(got, text) == isAbsent {
			unmet = append(unmet, part)
		}
	}
	return unmet
}

// formatItems renders the items as text: one line for each record, and one for each of its mutations.
func formatItems(items []exchange.Item) string {
	names := map[record.ID]string{}
	for _, item := range items {
		names[item.Record] = item.Title
	}
	var out strings.Builder
	for _, item := range items {
		if !item.Problem.IsZero() || !item.Skip.IsZero() {
			fmt.Fprintf(&out, "line %d: %s%s\n", item.Line, item.Problem, item.Skip)
			continue
		}
		fmt.Fprintf(&out, "%s %s\n", item.Kind, item.Title)
		for _, m := range item.Mutations {
			if m.Op == record.OpCreate || m.Field == trait.FieldTitle || m.Field == trait.FieldSource || m.Field == identity.FieldSite {
				continue
			}
			fmt.Fprintf(&out, "  %s: %s", m.Field, formatValue(m.Field, m.Value, names))
			if by := names[m.By]; by != "" {
				fmt.Fprintf(&out, " by %s", by)
			}
			if m.On != 0 {
				fmt.Fprintf(&out, " @%s", m.On.Time().Format("2006-01-02 15:04"))
			}
			out.WriteByte('\n')
		}
	}
	return out.String()
}

func formatValue(field string, value record.Value, names map[record.ID]string) string {
	switch {
	case names[value.AsRef()] != "":
		return names[value.AsRef()]
	case strings.HasSuffix(field, "_at"):
		return clock.Stamp(value.AsInstant()).Time().Format("2006-01-02 15:04")
	case value.AsText() == "" && value.AsNamed() != nil:
		return fmt.Sprintf("%q", value.AsNamed()[trait.ItemText].AsText())
	}
	return fmt.Sprintf("%q", value.AsText())
}

func wantParts(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(got, part) {
			t.Errorf("%q is missing from\n%s", part, got)
		}
	}
}

// mappingOf returns a mapping for a kind from pairs of heading and field.
func mappingOf(kind string, pairs ...string) exchange.TableMapping {
	mapping := exchange.TableMapping{Kind: kind, Fields: map[string]string{}}
	for i := 0; i < len(pairs); i += 2 {
		mapping.Fields[pairs[i]] = pairs[i+1]
	}
	return mapping
}

// workbookOf returns a workbook with one sheet of comma-separated rows.
func workbookOf(t *testing.T, rows ...string) string {
	sheet := tabular.Sheet{Name: "List", Headings: strings.Split(rows[0], ",")}
	for _, row := range rows[1:] {
		sheet.Rows = append(sheet.Rows, tabular.TextCells(strings.Split(row, ",")...))
	}
	var book strings.Builder
	if err := tabular.WriteSheets(&book, []tabular.Sheet{sheet}); err != nil {
		t.Fatal(err)
	}
	return book.String()
}
