package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/contract/licence"
)

// questionSeats is the question whether the rows that differ only in their user are the seats of one licence.
const (
	questionSeats = "seats"
	seatsTogether = "together"
	seatsApart    = "apart"
)

// seatGroup holds the rows of one licence in a list that has a row for each seat.
type seatGroup struct {
	position int      // of the first row
	users    []string // one for each row; empty for a free seat
}

// seatKey returns what the rows of one licence have in common and the column of their users, or -1 if the table cannot list seats.
func (t *Table) seatKey(cells []string) (key string, users int) {
	users = slices.Index(t.targets, licence.FieldUsers)
	if t.kind.Name != licence.Licence || users < 0 || t.snipe != nil || t.keyColumn >= 0 || t.headingOf(licence.FieldSeats) != "" {
		return "", -1
	}
	shared := slices.Clone(cells)
	for i, target := range t.targets {
		if target == "" || target == licence.FieldUsers {
			shared[i] = ""
		}
	}
	return normaliseRow(shared), users
}

// collectSeat adds a row to the group of its licence, if the question may be asked.
func (s *surveyor) collectSeat(row tabular.Row) {
	t := s.table
	key, users := t.seatKey(row.Cells)
	if users < 0 || !t.options.Proposes && t.Mapping.Seats == "" {
		return
	}
	group, isKnown := t.seatGroups[key]
	if isKnown {
		s.seats = cmp.Or(s.seats, t.cellOf(row.Cells, t.kind.Title))
	}
	t.seatGroups[key] = seatGroup{cmp.Or(group.position, t.position), append(group.users, t.userOfSeat(row.Cells))}
}

// userOfSeat returns the user of a row, whose name and email address may be in two columns.
func (t *Table) userOfSeat(cells []string) string {
	return t.combinePersonColumns(cells, licence.FieldUsers, t.cellOf(cells, licence.FieldUsers))
}

func (s *surveyor) askAboutSeats() {
	if t := s.table; s.seats != "" {
		t.Mapping.Seats = cmp.Or(t.Mapping.Seats, seatsTogether)
		t.addQuestion(
			questionSeats, t.Mapping.Seats,
			QuestionChoice{seatsTogether, i18n.Verbatim(truncateSample(s.seats))}, QuestionChoice{Key: seatsApart},
		)
	}
}

// gatherSeats gives the first row of a licence the users of all its rows. It queues any later one as skipped, and reports whether it did.
func (t *Table) gatherSeats(row tabular.Row) (isSkipped bool) {
	if t.seats = 0; t.Mapping.Seats != seatsTogether {
		return false
	}
	key, users := t.seatKey(row.Cells)
	group, isKnown := t.seatGroups[key]
	switch {
	case users < 0 || !isKnown:
	case group.position == t.position, t.isRead: // Only a first row can have been postponed.
		for i, target := range t.targets {
			if target == licence.FieldUsers {
				row.Cells[i] = ""
			}
		}
		row.Cells[users], t.seats = strings.Join(slices.DeleteFunc(slices.Clone(group.users), isBlank), ";"), len(group.users)
	default:
		t.queue = append(t.queue, Item{Line: row.Line, Skip: furtherSeat()})
		return true
	}
	return false
}

// reportKeptSeats reports that somebody has entered another number of seats than the file has rows for.
func (t *Table) reportKeptSeats(item *Item, existing *record.State, correctable []string) {
	stored, counted := existing.Shown(licence.FieldSeats), record.Integer(int64(t.seats))
	if t.seats > 0 && len(stored) > 0 && !stored.Equal(counted) && !slices.Contains(correctable, licence.FieldSeats) {
		item.addKept(t.labelOf(licence.FieldSeats))
		item.addDifference(licence.FieldSeats, stored, counted, true)
	}
}

// splitSeats lets the users of a large licence continue in further edits. They go last, because only the first edit is checked for the
// required fields.
func splitSeats(item Item) []Item {
	if item.Kind != licence.Licence || len(item.Mutations) <= editMutationsMax {
		return []Item{item}
	}
	isUser := func(m record.Mutation) bool { return m.Field == licence.FieldUsers }
	users := slices.DeleteFunc(slices.Clone(item.Mutations), func(m record.Mutation) bool { return !isUser(m) })
	item.Mutations = append(slices.DeleteFunc(item.Mutations, isUser), users...)
	return item.Split()
}

func furtherSeat() i18n.Text {
	return i18n.T("exchange.furtherSeat", "The line checks out another seat of a licence that appears earlier in the file.")
}
