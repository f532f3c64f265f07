package exchange

import (
	"crypto/sha256"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
)

// questionEqualRows is the question whether equal rows without a number or another identifying value describe one record or several.
const (
	questionEqualRows = "equal"
	equalRowsAreOne   = "one"
	equalRowsAreEach  = "each"
)

// rowCounts counts rows by a hash of their cells.
type rowCounts map[[sha256.Size]byte]int

// countEqualRows adds a row to counts, and returns how many equal ones came before it. It ignores a row that something identifies.
func (t *Table) countEqualRows(counts rowCounts, cells []string) int {
	if t.snipe != nil || isKnownByName(t.kind) || t.sourceNumber(cells) != "" || t.identityKey(cells) != "" {
		return 0
	}
	hash := sha256.Sum256([]byte(strings.Join(cells, "\x1f")))
	counts[hash]++
	return counts[hash] - 1
}

// findEqualRow notes the first row that repeats another.
func (s *surveyor) findEqualRow(row tabular.Row) {
	t, cells := s.table, row.Cells
	if s.equal == "" && t.countEqualRows(s.rowCounts, cells) > 0 {
		if title, _ := t.titleOf(cells); !t.isPreparedRow(row, title) {
			s.equal, s.equalKey = t.rowSample(cells), t.contentKey(cells)
		}
	}
}

func (t *Table) rowSample(cells []string) string {
	shown := make([]string, len(cells))
	for i, cell := range cells {
		shown[i] = t.sampleOf(i, cell)
	}
	return truncateSample(strings.Join(slices.DeleteFunc(shown, isBlank), " · "))
}

// askAboutEqualRows suggests a record for each row, as for the cables in a stock list. Only an equal creation time shows a duplicate.
// If the rows have been imported before, it suggests what was done then.
func (s *surveyor) askAboutEqualRows() error {
	t := s.table
	if s.equal == "" {
		return nil
	}
	likely := equalRowsAreEach
	if t.kind.Name != asset.Asset && slices.Contains(t.targets, vocabulary.CreatedAt) {
		likely = equalRowsAreOne
	}
	first, err := t.lookUp(&Item{}, s.equalKey)
	if first != nil {
		var second *record.State
		if second, err = t.lookUp(&Item{}, s.equalKey+"\x1e1"); second == nil {
			likely = equalRowsAreOne
		} else {
			likely = equalRowsAreEach
		}
	}
	t.ask(
		questionEqualRows, likely,
		QuestionChoice{equalRowsAreEach, i18n.Verbatim(s.equal)}, QuestionChoice{Key: equalRowsAreOne},
	)
	return err
}

// copyNumber returns how many equal rows precede one, if each is a record of its own, and otherwise 0. It is called once for each row.
func (t *Table) copyNumber(cells []string) int {
	if t.Mapping.Equal != equalRowsAreEach || t.isRead {
		return 0
	}
	return t.countEqualRows(t.rowCounts, cells)
}
