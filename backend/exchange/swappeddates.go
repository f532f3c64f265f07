package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/dates"
)

// swappedDates is what the survey found in columns where a spreadsheet program may have exchanged only some days and months.
type swappedDates struct {
	columnsAt map[int][]int // by position, the columns whose date is exchanged back
	doubtful  []string      // the headings
}

func (t *Table) isWorksheet() bool { return t.rows.Sheet != "" && t.rows.Head != nil }

func (s *surveyor) addDate(column int, cell string) {
	if s.table.isWorksheet() {
		s.evidence[column].AddRow(cell, s.table.position)
	} else {
		s.evidence[column].Add(cell)
	}
}

// findSwappedDates returns a date to ask about if the spreadsheet program seems to have exchanged days and months, and otherwise "". It
// marks the columns and cells for which the answer confirms that. A column that is swapped throughout speaks for the others, because
// the program read them all alike.
func (s *surveyor) findSwappedDates() (sample string) {
	t := s.table
	if !t.isWorksheet() {
		return ""
	}
	answer := dates.Order(t.Mapping.Dates)
	at := slices.IndexFunc(s.evidence, func(e dates.Evidence) bool { return e.SwappedSample() != "" })
	if at >= 0 {
		sample = s.evidence[at].SwappedSample()
	}
	t.swapped = swappedDates{columnsAt: map[int][]int{}}
	for i := range s.evidence {
		evidence := &s.evidence[i]
		if at >= 0 && evidence.MayBeSwapped() && answer == s.evidence[at].Order() {
			t.dateOrders[i] = dates.Swapped
		}
		if evidence.MayBePartlySwapped() {
			t.swapped.doubtful = append(t.swapped.doubtful, t.Headings[i])
		}
		positions, typed := evidence.SwappedRows()
		if sample = cmp.Or(sample, typed); answer == evidence.Order() {
			for _, position := range positions {
				t.swapped.columnsAt[position] = append(t.swapped.columnsAt[position], i)
			}
		}
	}
	return sample
}

// unswapDates corrects the current row's dates that findSwappedDates has marked.
func (t *Table) unswapDates(cells []string) {
	for _, column := range t.swapped.columnsAt[t.position] {
		cells[column] = dates.Swap(strings.TrimSpace(cells[column]))
	}
}

func (t *Table) describeSwappedDates() (texts []i18n.Text) {
	if slices.Contains(t.dateOrders, dates.Swapped) || len(t.swapped.columnsAt) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedSwapped", "The spreadsheet program seems to have exchanged day and month in some dates. They are exchanged back.",
		))
	}
	if len(t.swapped.doubtful) > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedPartlySwapped",
			"These columns mix dates with dates stored as text: {{.columns}}. An exchanged day and month can be recognised there only from the neighbouring rows, so check the dates up to the 12th of a month.",
			"columns", strings.Join(t.swapped.doubtful, ", "),
		))
	}
	return texts
}
