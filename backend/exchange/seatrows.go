package exchange

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/contract"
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
	// cells holds the first value of each column in any of the rows, and isMixed says that they disagree in a descriptive column.
	cells   []string
	isMixed bool
}

// describesProduct reports whether a field says the same for every seat, so that people fill it in for only some of them.
func describesProduct(field string) bool {
	return slices.Contains([]string{trait.FieldOtherDetails, trait.FieldNotes, trait.FieldDescription, contract.FieldSupplier}, field)
}

// seatKeys returns what the rows of one licence have in common, without and then with the descriptive columns, and the column of their
// users. That is -1 if the table cannot list seats.
func (t *Table) seatKeys(cells []string) (keys [2]string, users int) {
	users = slices.Index(t.targets, licence.FieldUsers)
	if t.kind.Name != licence.Licence || users < 0 || t.snipe != nil || t.keyColumn >= 0 || t.headingOf(licence.FieldSeats) != "" {
		return keys, -1
	}
	shared := slices.Clone(cells)
	for i, target := range t.targets {
		if target == "" || target == licence.FieldUsers {
			shared[i] = ""
		}
	}
	keys[1] = "described " + normaliseRow(shared)
	for i, target := range t.targets {
		if describesProduct(target) {
			shared[i] = ""
		}
	}
	keys[0] = "product " + normaliseRow(shared)
	return keys, users
}

// collectSeat adds a row to the group of its licence.
func (s *surveyor) collectSeat(row tabular.Row) {
	t := s.table
	keys, users := t.seatKeys(row.Cells)
	if users < 0 {
		return
	}
	user := t.userOfSeat(row.Cells)
	for _, key := range keys {
		group, isKnown := t.seatGroups[key]
		if !isKnown {
			group = seatGroup{position: t.position, cells: slices.Clone(row.Cells)}
		}
		for i, cell := range row.Cells {
			if isBlank(group.cells[i]) {
				group.cells[i] = cell
			} else if describesProduct(t.targets[i]) && !isBlank(cell) && !IsSameName(cell, group.cells[i]) {
				group.isMixed = true
			}
		}
		if isKnown && !group.isMixed {
			s.seats = cmp.Or(s.seats, t.cellOf(row.Cells, t.kind.Title))
		}
		group.users = append(group.users, user)
		t.seatGroups[key] = group
	}
}

// userOfSeat returns the user of a row, whose name and email address may be in two columns.
func (t *Table) userOfSeat(cells []string) string {
	return t.combinePersonColumns(cells, licence.FieldUsers, t.cellOf(cells, licence.FieldUsers))
}

func (s *surveyor) askAboutSeats() {
	if t := s.table; s.seats != "" {
		t.ask(
			questionSeats, seatsTogether,
			QuestionChoice{seatsTogether, i18n.Verbatim(truncateSample(s.seats))}, QuestionChoice{Key: seatsApart},
		)
	}
}

// gatherSeats gives the first row of a licence the users of all its rows. It queues any later one as skipped, and reports whether it did.
func (t *Table) gatherSeats(row tabular.Row) (isSkipped bool) {
	if t.seats = 0; t.Mapping.Seats != seatsTogether {
		return false
	}
	keys, users := t.seatKeys(row.Cells)
	group, isKnown := t.seatGroups[keys[0]]
	if group.isMixed {
		group, isKnown = t.seatGroups[keys[1]]
	}
	switch {
	case users < 0 || !isKnown:
	case group.position == t.position, t.isRead: // Only a first row can have been postponed.
		for i, target := range t.targets {
			if target == licence.FieldUsers {
				row.Cells[i] = ""
			} else if describesProduct(target) {
				row.Cells[i] = group.cells[i]
			}
		}
		row.Cells[users], t.seats = strings.Join(slices.DeleteFunc(slices.Clone(group.users), isBlank), ";"), len(group.users)
		t.warnOfSplitLicence(row.Cells)
	default:
		t.queue = append(t.queue, Item{Line: row.Line, Skip: furtherSeat()})
		return true
	}
	return false
}

// warnOfSplitLicence warns if the seats of an earlier licence have the same title, but differ in another column than the user.
func (t *Table) warnOfSplitLicence(cells []string) {
	title := t.cellOf(cells, t.kind.Title)
	key := nameKey{licence.FieldSeats, normaliseName(title)}
	if _, isRepeated := t.traitsByKey[key]; isRepeated && title != "" && !t.isRead {
		t.warn(WarnDuplicateName, slices.Index(t.targets, t.kind.Title), title)
	}
	t.traitsByKey[key] = ""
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
