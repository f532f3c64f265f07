package exchange

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/itsm/asset/assetmodel"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/contract/licence"
)

// snipeEntry is one record of a Snipe-IT file.
type snipeEntry struct {
	snipeRow
	title    string
	id       record.ID
	existing *record.State // nil for a new record
	seats    [][]string    // further rows of a licence, each of which checks out a seat

	isDuplicate bool // the row describes a record that was merged into existing
}

// distinguishingFields lists, by kind, the fields that tell records of one name apart.
var distinguishingFields = map[string][]string{
	assetmodel.Model: {assetmodel.FieldModelNumber},
	licence.Licence:  {licence.FieldOrderNumber},
	supply.Supply:    {supply.FieldLocation, supply.FieldCategory, supply.FieldOrderNumber, supply.FieldModelNumber},
}

// distinguishingDetails are the canonical headings that do the same for these kinds, but have no field.
var distinguishingDetails = []string{"id", "company", "serial"}

// planRecords decides which record each row describes. Certain matches come first, so that a namesake cannot take their record.
func (s *snipeImport) planRecords(rows []snipeRow) error {
	if err := s.options.Directory.IndexKind(s.kind); err != nil {
		return err
	}
	entries := s.groupRows(rows)
	for _, find := range []func(*snipeEntry) error{s.matchByIdentity, s.matchByName} {
		for _, e := range entries {
			if e.existing != nil {
				continue
			}
			if err := find(e); err != nil {
				return err
			}
			if e.existing != nil {
				e.id, s.seen[e.existing.ID] = e.existing.ID, true
			}
		}
	}
	if err := s.followMerges(entries); err != nil {
		return err
	}
	s.entries = map[string][]*snipeEntry{}
	for _, e := range entries {
		s.completed[e.id] = true // a person's own row has the details
		s.pending = append(s.pending, func() error { return s.queueEntry(e) })
		for _, name := range slices.Compact([]string{normaliseName(e.title), normaliseName(s.cellOf(e.Cells, identity.FieldLogin))}) {
			if name != "" && e.Problem.IsZero() {
				s.entries[name] = append(s.entries[name], e)
			}
		}
	}
	if s.kind.Name == assetmodel.Model {
		s.pending = append(s.pending, s.queueAssetUpdates)
	}
	return nil
}

// groupRows returns an entry for each record, and queues the rows that have no name or repeat an earlier one.
func (s *snipeImport) groupRows(rows []snipeRow) (entries []*snipeEntry) {
	byContent, counts := map[string]*snipeEntry{}, map[string]int{}
	for _, row := range rows {
		title, _ := s.titleOf(row.Cells)
		if title == "" {
			s.reject(row.Line, s.missingTitleMessage(row.Cells))
			continue
		}
		key := s.identityOf(title, row.Cells)
		content := key + s.contentOf(row.Cells)
		if first := byContent[content]; first != nil {
			s.queueRepetition(first, row)
			continue
		}
		if counts[key]++; counts[key] > 1 && s.kind.Name == identity.Location {
			s.warnings = row.warnings
			s.warn(WarnDuplicateName, slices.Index(s.targets, s.kind.Title), title)
			row.warnings = s.warnings
		}
		byContent[content] = &snipeEntry{
			snipeRow: row, title: title, id: s.deriveID("snipe-it:"+s.kind.Name, key+"\x1f"+strconv.Itoa(counts[key])),
		}
		entries = append(entries, byContent[content])
	}
	return entries
}

// identityOf returns the values by which a row's record is recognised in the next export.
func (s *snipeImport) identityOf(title string, cells []string) string {
	if s.kind.Name == identity.Person {
		return normaliseName(cmp.Or(s.cellOf(cells, identity.FieldLogin), title+s.cellOf(cells, identity.FieldEmail)))
	}
	if id := s.file.Cell(cells, "id"); id != "" {
		return normaliseRow([]string{title, normaliseNumber(id)})
	}
	parts := []string{title, s.file.Cell(cells, "company"), s.keyFingerprint(cells), s.cellOf(cells, identity.FieldParentLocation)}
	if s.kind.Name == supply.Supply {
		parts = append(parts, s.file.Cell(cells, "serial"))
	}
	for _, field := range distinguishingFields[s.kind.Name] {
		parts = append(parts, s.cellOf(cells, field))
	}
	return normaliseRow(parts)
}

// contentOf returns what two rows of one identity must also share to be the same record. Snipe-IT keeps logins unique, locations of one
// name may have different addresses, and a licence's rows may differ in their holders.
func (s *snipeImport) contentOf(cells []string) string {
	if s.kind.Name == identity.Location {
		return normaliseName(s.cellOf(cells, identity.FieldAddress))
	}
	if distinguishingFields[s.kind.Name] == nil {
		return ""
	}
	content := slices.Clone(cells)
	for i, target := range s.targets {
		if target == licence.FieldUsers || target == licence.FieldDevices {
			content[i] = ""
		}
	}
	return normaliseRow(content)
}

// queueRepetition skips a row that describes the same record as an earlier one, and keeps the seat that it checks out.
func (s *snipeImport) queueRepetition(first *snipeEntry, row snipeRow) {
	item := Item{Line: row.Line, Kind: s.kind.Name, Title: first.title, Skip: duplicateRecord()}
	if s.kind.Name == licence.Licence && !slices.Equal(first.Cells, row.Cells) {
		first.seats = append(first.seats, row.Cells)
		item.Skip = furtherSeat()
	} else {
		s.warnings = nil
		s.warn(WarnDuplicateName, slices.Index(s.targets, s.kind.Title), first.title)
		item.Warnings = s.warnings
	}
	s.queue = append(s.queue, item)
}

// matchByIdentity finds the person with the entry's login, or the record that an earlier import made of the entry.
func (s *snipeImport) matchByIdentity(e *snipeEntry) (err error) {
	id := e.id
	if found := s.findPeople(snipeit.Holder{Login: s.cellOf(e.Cells, identity.FieldLogin)}); len(found) == 1 {
		id = found[0].ID
	}
	e.existing, err = s.views.View(id)
	return err
}

// matchByName finds the record of the entry's name that no other row describes and that the entry does not contradict. Several are a
// problem.
func (s *snipeImport) matchByName(e *snipeEntry) error {
	candidates := s.options.Directory.byName[nameKey{s.kind.Name, normaliseName(e.title)}]
	if s.kind.Name == identity.Person {
		who := s.personOfRow(e.Cells)
		who.name = e.title
		candidates = s.matchPeople(who, s.matching)
	}
	var found []*record.State
	for _, candidate := range candidates {
		if s.seen[candidate.named()] {
			continue
		}
		state, err := s.views.View(candidate.named())
		if err != nil {
			return err
		}
		if state != nil && !s.isOtherRecord(e.Cells, state) {
			found = append(found, state)
		}
	}
	if len(found) == 1 {
		e.existing = found[0]
	} else if len(found) > 1 {
		e.Problem = i18n.T(
			"exchange.snipeAmbiguous",
			"{{.matches}} existing records are named “{{.name}}”. Export the list from Snipe-IT with all columns, or give the records different names.",
			"matches", len(found), "name", e.title,
		)
	}
	return nil
}

// warnOfNamesake reports a new entry that may be an existing record whose location or other distinguishing value has changed.
func (s *snipeImport) warnOfNamesake(e *snipeEntry) {
	if e.existing != nil || distinguishingFields[s.kind.Name] == nil {
		return
	}
	namesakes := s.options.Directory.byName[nameKey{s.kind.Name, normaliseName(e.title)}]
	column := slices.Index(s.targets, s.kind.Title)
	if column >= 0 && slices.ContainsFunc(namesakes, func(other DirectoryEntry) bool { return !s.seen[other.ID] }) {
		s.warn(WarnNamesake, column, e.title)
	}
}

// isOtherRecord reports whether a row and a record of its name differ in a distinguishing value that both have.
func (s *snipeImport) isOtherRecord(cells []string, state *record.State) bool {
	differ := func(a, b string) bool {
		return differ(a, b) && !snipeit.IsSpreadsheetCopy(a, b) && !snipeit.IsSpreadsheetCopy(b, a)
	}
	fields := distinguishingFields[s.kind.Name]
	if fields == nil {
		return false
	}
	details := strings.Split(state.Text(trait.FieldOtherDetails), "\n")
	return differ(s.keyFingerprint(cells), storedKeyFingerprint(state)) ||
		slices.ContainsFunc(fields, func(field string) bool { return differ(s.cellOf(cells, field), state.Text(field)) }) ||
		slices.ContainsFunc(details, func(line string) bool {
			heading, value := parseDetail(line)
			return slices.Contains(distinguishingDetails, heading) && differ(s.file.Cell(cells, heading), value)
		})
}
