package exchange

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// numberRepeatedHeadings renames a column such as a second "E-mail" to "E-mail (2)", so that it is listed and mapped by itself. Columns
// keep one heading if they form a list, as Jira's comments do, or if their first rows never disagree.
func (t *Table) numberRepeatedHeadings(kind *record.Kind) {
	if t.snipe != nil || t.Tool == vocabulary.Jira {
		return
	}
	t.numbered = map[int]string{}
	seen := map[string]int{}
	for i, heading := range t.Headings {
		if seen[heading]++; seen[heading] == 1 || heading == "" || t.holdsTimesOfDay(i) {
			continue
		}
		first, numbered := slices.Index(t.Headings, heading), fmt.Sprintf("%s (%d)", heading, seen[heading])
		disagrees := func(row tabular.Row) bool {
			return row.Problem.IsZero() && !isBlank(row.Cells[first]) && !isBlank(row.Cells[i]) &&
				!IsSameName(row.Cells[first], row.Cells[i])
		}
		_, isChosen := t.options.Chosen[numbered]
		if !slices.Contains(t.Headings, numbered) && (isChosen || t.Mapping.Fields[numbered] != "" ||
			!t.formsList(kind, heading) && slices.ContainsFunc(t.sample.ahead, disagrees)) {
			t.numbered[i] = numbered
		}
	}
	t.applyNumberedHeadings()
}

// applyNumberedHeadings renames the columns in a copy of the headings, which the reader of the file shares.
func (t *Table) applyNumberedHeadings() {
	t.Headings = slices.Clone(t.Headings)
	for i, heading := range t.numbered {
		t.Headings[i] = heading
	}
}

// formsList reports whether the field of a heading takes the values of several columns, or the columns are the accounts for such a list.
func (t *Table) formsList(kind *record.Kind, heading string) bool {
	if of, isAccount := strings.CutSuffix(heading, " Id"); isAccount && slices.Contains(t.Headings, of) {
		heading = of
	}
	name := t.FieldOf(heading)
	if t.Mapping.Fields == nil {
		name = fieldForHeading(kind, heading)
	}
	field, _ := kind.Field(name)
	return field.Rule == record.RuleSet || field.Rule == record.RuleList || name == trait.FieldOtherDetails
}

// FileHeadings returns the headings without those numbers, by which a later file finds the saved mapping.
func (t *Table) FileHeadings() []string {
	if t.rows == nil {
		return slices.Clone(t.Headings)
	}
	return slices.Clone(t.rows.Headings)
}
