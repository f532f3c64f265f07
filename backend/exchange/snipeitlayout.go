package exchange

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/contract/licence"
)

// snipeImport holds the state of importing one of Snipe-IT's files.
type snipeImport struct {
	*Table
	file      *snipeit.File
	pending   []func() error           // each queues the items of one record; nil until the file has been read
	entries   map[string][]*snipeEntry // the file's records by normalised name and login
	parentTag string                   // of the asset to which the current row's asset is checked out
}

// detectSnipeIT sets the kind if the table is one of Snipe-IT's, unless the user chose another. It fails for a list that has no
// counterpart in Holdfast.
func (t *Table) detectSnipeIT() error {
	file := snipeit.Detect(t.Headings)
	t.secret = make([]bool, len(t.Headings))
	for i, heading := range t.Headings {
		t.secret[i] = vocabulary.IsSecret(heading) && !t.sample.columns[i].All(isYesOrNo) || file != nil && file.IsSecret(i) ||
			t.Mapping.Headings == HeadingsAbsent && t.sample.columns[i].Most(shape.MayBePassword) &&
				t.Mapping.Fields[heading]+t.options.Chosen[heading] == ""
	}
	if file == nil || cmp.Or(t.Mapping.Kind, file.Kind) != file.Kind {
		return nil
	}
	if file.Content == snipeit.Unsupported {
		return invalidFileError(i18n.T(
			"exchange.snipeUnsupported",
			"Snipe-IT's lists of categories, manufacturers and companies need no import, because their names arrive with the other files. Continue with the next file.",
		), nil)
	}
	t.Mapping.Kind, t.snipe = file.Kind, &snipeImport{Table: t, file: file}
	t.matching = snipeITMatching
	return nil
}

// adjustSuggestion returns general, the mapping that any table with these headings gets, corrected by what the columns mean in Snipe-IT.
// A custom field of the column's name takes precedence over the additional details.
func (s *snipeImport) adjustSuggestion(general TableMapping) TableMapping {
	english := SuggestTable(s.file.Headings, s.kind)
	mapping := TableMapping{Fields: map[string]string{}}
	if s.file.Content == snipeit.Assets {
		mapping.Key = general.Key
	}
	for i, heading := range s.Headings {
		field, known := s.file.Field(i)
		isCustom := strings.HasPrefix(general.Fields[heading], record.CustomFieldPrefix)
		switch {
		case isCustom && field == trait.FieldOtherDetails && s.file.Headings[i] != "url":
			field = general.Fields[heading]
		case !known && !s.listsCheckouts():
			field = cmp.Or(english.Fields[s.file.Headings[i]], general.Fields[heading])
		}
		if field != "" {
			mapping.Fields[heading] = field
		}
	}
	return mapping
}

// listsCheckouts reports whether the rows are checkouts of existing records. s may be nil.
func (s *snipeImport) listsCheckouts() bool {
	return s != nil && (s.file.Content == snipeit.Checkouts || s.file.Content == snipeit.Activity)
}

// addQuestions asks what the file does not say.
func (s *snipeImport) addQuestions() error {
	switch {
	case s.file.Content == snipeit.Checkouts:
		return s.askForItem()
	case s.kind.Name == licence.Licence:
		return s.askAboutLicences()
	}
	return nil
}

// warnOfLostValues reports the values of a row that a spreadsheet rounded, and those that go into no field, unless Snipe-IT derives them
// from others.
func (s *snipeImport) warnOfLostValues(cells []string) {
	for i, target := range s.targets {
		if target != "" && isRounded(cells[i]) {
			s.warn(WarnRounded, i, cells[i])
		}
		if target != "" || i == s.keyColumn || i == s.file.KeyColumn() || isBlank(cells[i]) {
			continue
		}
		if s.secret[i] {
			s.warn(WarnSecret, i, cells[i])
		} else if field, known := s.file.Field(i); field != "" || !known {
			s.warn(WarnUnusedColumn, i, cells[i])
		}
	}
}

// queueNext queues the items of the next record of a file other than that of assets, or returns io.EOF. Its rows depend on each other, so
// the first call reads them all.
func (s *snipeImport) queueNext() error {
	if s.pending == nil {
		s.pending = []func() error{}
		rows, err := s.readRows()
		switch {
		case err != nil:
			return err
		case s.listsCheckouts():
			return s.planCheckouts(rows)
		}
		return s.planRecords(rows)
	}
	if len(s.pending) == 0 {
		return io.EOF
	}
	queue := s.pending[0]
	s.pending = s.pending[1:]
	return queue()
}

// snipeRow is a row with the warnings that reading it caused.
type snipeRow struct {
	tabular.Row
	warnings []Warning
}

// snipeRowsMax bounds the rows that are held in memory.
const snipeRowsMax = 200_000

// readRows returns the data rows, and queues the others as skipped or rejected.
func (s *snipeImport) readRows() (rows []snipeRow, err error) {
	if s.Rows > snipeRowsMax {
		return nil, invalidFileError(i18n.T(
			"exchange.snipeTooLong", "This Snipe-IT file has more than 200,000 rows. Remove the rows that you do not need, or split it.",
		), nil)
	}
	for {
		row, err := s.nextRow()
		switch {
		case errors.Is(err, io.EOF):
			return rows, nil
		case err != nil:
			return nil, err
		case !row.Problem.IsZero():
			s.reject(row.Line, row.Problem)
		case !s.skipUnlessData(row):
			rows = append(rows, snipeRow{row, slices.Clip(s.warnings)})
		}
	}
}
