package exchange

import (
	"cmp"
	"errors"
	"io"
	"maps"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/exchange/match"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
)

// postponedRow is the row of a merged duplicate, or one that has an asset's name apart from the domain. It waits for the end of the
// table, because the record's own row takes precedence.
type postponedRow struct {
	row       tabular.Row
	displayed map[int]string
	warnings  []Warning
}

func (p postponedRow) clone() postponedRow {
	p.row.Cells, p.displayed, p.warnings = slices.Clone(p.row.Cells), maps.Clone(p.displayed), slices.Clone(p.warnings)
	return p
}

// nextOrPostponedRow returns the table's rows, then the postponed ones, and then io.EOF.
func (t *Table) nextOrPostponedRow() (tabular.Row, error) {
	if !t.isRead {
		row, err := t.nextRow()
		if t.isRead = errors.Is(err, io.EOF); !t.isRead {
			return row, err
		}
	}
	if len(t.postponed) == 0 {
		return tabular.Row{}, io.EOF
	}
	next := t.postponed[0]
	t.postponed, t.displayed, t.warnings = t.postponed[1:], next.displayed, next.warnings
	return next.row, nil
}

// keptRecord returns the record that was kept if a row describes a merged duplicate, or nil. found is what the row's values match, and
// imported what an earlier import made of it; either may be nil.
func (t *Table) keptRecord(cells []string, found, imported *record.State) (*record.State, error) {
	views := sitemove.ReaderFunc(t.views.View)
	if kept, err := lineage.Kept(views, found); kept != nil || err != nil {
		return kept, err
	}
	for _, field := range t.identifying {
		if found != nil && slices.Contains(match.DiscardedKeys(found), match.Key(field.Name, t.cellOf(cells, field.Name))) {
			return found, nil
		}
	}
	kept, err := lineage.Kept(views, imported)
	if kept != nil && found != nil && found.ID != kept.ID {
		return nil, nil
	}
	return kept, err
}

// findByDiscardedIdentifier returns the record in whose merges the row's serial number or tag lost, or nil. A tag that comes with an
// unknown serial number has been put on another device.
func (t *Table) findByDiscardedIdentifier(cells []string) (*record.State, error) {
	for _, field := range t.identifying {
		state, err := t.holderOf(discardedKey(t.kind.Name, field.Name, t.identifierIn(field, cells)))
		if err != nil || state != nil && (field.Name == asset.FieldSerial || !t.isOtherDevice(match.Name, state, cells)) {
			return state, err
		}
	}
	return nil, nil
}

// isMergedByOthers reports whether somebody other than an administrator made a merge in the chain that starts at state, which may be nil.
// A chain that cannot be read counts as such.
func (t *Table) isMergedByOthers(state *record.State) bool {
	for passed := map[record.ID]bool{}; succession.MergedInto(state) != (record.ID{}); {
		choice, _ := succession.Of(state)
		next, err := t.views.View(choice.To)
		if !choice.ByAdministrator || err != nil || passed[choice.To] {
			return true
		}
		state, passed[choice.To] = next, true
	}
	return false
}

// withIdentityOf returns a duplicate's cells with the kept record's name and identifiers, which the merge has decided. A duplicate account
// that was disabled does not deactivate the person. Teams and roles follow only an administrator's merges of the records that the row
// describes; otherwise the row gets a warning.
func (t *Table) withIdentityOf(kept *record.State, cells []string, described ...*record.State) []string {
	cells = slices.Clone(cells)
	for i, target := range t.targets {
		switch field, _ := t.kind.Field(target); {
		case kept.Kind == identity.Person && (target == identity.FieldLogin || target == identity.FieldEmail):
			cells[i] = kept.Text(target)
		case kept.Kind == identity.Person && target == identity.FieldActive:
			cells[i] = ""
		case kept.Kind == identity.Person && (target == identity.FieldTeam || target == identity.FieldRoles):
			if !isBlank(cells[i]) && slices.ContainsFunc(described, t.isMergedByOthers) {
				t.warn(WarnMergedPerson, i, kept.Text(t.kind.Title)+": "+cells[i])
				cells[i] = ""
			}
		case target == t.kind.Title, field.Rule == record.RuleUnique:
			cells[i] = cmp.Or(kept.Text(target), cells[i])
		}
	}
	return cells
}

// followMerges makes the entries of merged duplicates describe the kept records that have no entry of their own.
func (s *snipeImport) followMerges(entries []*snipeEntry) error {
	for _, e := range entries {
		kept, err := s.keptRecord(e.Cells, e.existing, nil)
		if err != nil {
			return err
		}
		if kept != nil && !s.seen[kept.ID] {
			s.warnings = e.warnings
			e.Cells = s.withIdentityOf(kept, e.Cells, e.existing)
			e.warnings = s.warnings
			e.id, e.existing, e.isDuplicate, s.seen[kept.ID] = kept.ID, kept, true, true
		}
	}
	return nil
}
