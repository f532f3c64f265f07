package exchange

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/exchange/dates"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/ticket"
)

// versionedRowsMax bounds the tickets whose rows are compared, and so the memory for that.
const versionedRowsMax = 200_000

// rowVersion is one of the rows of a ticket, as in a file that was joined from several exports.
type rowVersion struct {
	position int
	changed  string // the cell with the time of the last update
}

// collectVersion notes a row under its ticket's number. In an unknown layout, rows with other titles are other tickets.
func (s *surveyor) collectVersion(row tabular.Row) {
	t := s.table
	column, key := slices.Index(t.targets, vocabulary.ChangedAt), t.sourceNumber(row.Cells)
	if column < 0 || key == "" || !ticket.IsTicket(t.kind.Name) || len(s.versions) >= versionedRowsMax {
		return
	}
	if t.Tool == "" {
		key += "\x1f" + t.explicitTitle(row.Cells)
	}
	key = strings.Clone(key)
	s.versions[key] = append(s.versions[key], rowVersion{t.position, strings.Clone(t.momentIn(row.Cells, column))})
}

// findOutdatedRows notes the rows that come before a ticket's most recently updated one. Those after it are skipped as repetitions.
func (s *surveyor) findOutdatedRows() {
	t := s.table
	t.outdated = map[int]bool{}
	for _, versions := range s.versions {
		newest, latest := 0, time.Time{}
		for n := 0; n < len(versions) && len(versions) > 1; n++ {
			order := t.dateOrders[slices.Index(t.targets, vocabulary.ChangedAt)]
			if at, ok := dates.Read(versions[n].changed, order, t.zone); ok && at.After(latest) {
				newest, latest = n, at
			}
		}
		for _, version := range versions[:newest] {
			t.outdated[version.position] = true
		}
	}
}
