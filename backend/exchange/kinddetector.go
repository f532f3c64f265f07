package exchange

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset/assetmodel"
	"holdfast/backend/itsm/asset/supply"
)

// kindDetector works out which kind of record a table lists when its mapping does not say, or may be for another kind.
type kindDetector struct{ *Table }

// kindDetector returns the table's operations that detect which kind of record it lists.
func (t *Table) kindDetector() kindDetector { return kindDetector{t} }

// peekRows is how many rows are read to detect the kind.
const peekRows = 50

// detect sets the mapping's kind, or asks for it, and reopens the file. A list exported by Holdfast is recognised by its numbers, a kind
// column, its sheet name or the names of existing records, and a saved mapping for another kind is then discarded except for its answers.
// The headings are only a fallback when no kind is set.
func (d kindDetector) detect(from io.ReadSeeker) error {
	var rows []tabular.Row
	for len(rows) < peekRows {
		row, err := d.rows.Next()
		if err != nil {
			break // the end of the file, or an error that the full read reports again
		}
		if row.Problem.IsZero() {
			rows = append(rows, row)
		}
	}
	detected := ""
	for _, detector := range []func([]tabular.Row) string{d.kindByNumbers, d.kindByColumn, d.kindBySheet, d.kindByNames} {
		if detected == "" && len(rows) > 0 {
			detected = detector(rows)
		}
	}
	switch {
	case d.Mapping.Kind == "":
		d.Mapping.Kind = cmp.Or(detected, d.kindByFields())
	case detected != "" && detected != d.Mapping.Kind:
		d.Mapping = TableMapping{Kind: detected, Answers: d.Mapping.Answers} // the saved mapping is for another kind
	}
	if d.Mapping.Kind == "" {
		d.chooseOrAsk()
	}
	if d.HasOpenQuestions() { // the user needs some values to answer
		d.Samples = make([][]string, len(d.Headings))
		for _, row := range rows {
			for i := range d.Headings {
				d.addSample(i, row.Cells[i])
			}
		}
	}
	return d.open(from)
}

// kindByNumbers returns the kind that the first row's number indicates: PRB-LYO-00042 is a problem.
func (d kindDetector) kindByNumbers(rows []tabular.Row) string {
	for i, heading := range d.Headings {
		if vocabulary.Normalise(heading) != record.FieldNumber && !slices.Contains(vocabulary.Headings("", heading), record.FieldNumber) {
			continue
		}
		for _, kind := range d.kinds {
			if isHoldfastNumber(&kind, strings.TrimSpace(rows[0].Cells[i])) {
				return kind.Name
			}
		}
	}
	return ""
}

// isHoldfastNumber reports whether a number has the form that Holdfast assigns to records of the kind.
func isHoldfastNumber(kind *record.Kind, number string) bool {
	prefix, place, found := strings.Cut(number, "-")
	return found && prefix != "" && prefix == kind.Prefix && isDigits(place[strings.LastIndexByte(place, '-')+1:])
}

// kindByColumn returns the kind that a column names in every row, as exports without numbers do. All other columns must fit that kind
// too, because other tools write "service" for a request.
func (d kindDetector) kindByColumn(rows []tabular.Row) string {
	for i, heading := range d.Headings {
		if !slices.Contains(vocabulary.Headings("incident", heading), vocabulary.TicketKind) {
			continue
		}
		named := d.kindByLabel(rows[0].Cells[i])
		kind, known := d.kinds.Kind(named)
		if known && d.allColumnsFit(kind) &&
			!slices.ContainsFunc(rows, func(row tabular.Row) bool { return d.kindByLabel(row.Cells[i]) != named }) {
			return named
		}
	}
	return ""
}

// kindBySheet returns the kind that the sheet is named after, if all columns fit that kind.
func (d kindDetector) kindBySheet([]tabular.Row) string {
	if kind, known := d.kinds.Kind(d.kindByLabel(d.rows.Sheet)); known && d.allColumnsFit(kind) {
		return kind.Name
	}
	return ""
}

// kindByLabel returns the kind with the given name or label, in any language or release, or "".
func (d kindDetector) kindByLabel(word string) string {
	word = strings.TrimSpace(word)
	for _, kind := range d.kinds {
		if word == kind.Name || slices.Contains(i18n.Translations(kind.Label), word) ||
			slices.Contains(formerlabel.OfKind(kind.Name), word) {
			return kind.Name
		}
	}
	return ""
}

// allColumnsFit reports whether the table has the kind's title and only columns that an exported list of the kind can have.
func (d kindDetector) allColumnsFit(kind *record.Kind) bool {
	titled := false
	for _, heading := range d.Headings {
		name := fieldForHeading(kind, heading, "")
		titled = titled || name == kind.Title
		if name == "" && !isFieldOf(kind, heading) && !vocabulary.IsCommonListHeading(heading) {
			return false
		}
	}
	return titled
}

// isFieldOf reports whether a heading names any field of the kind, including fields that cannot be imported.
func isFieldOf(kind *record.Kind, heading string) bool {
	plain := vocabulary.Normalise(heading)
	return slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		return plain == vocabulary.Normalise(field.Name) || plain == vocabulary.Normalise(field.Label) ||
			hasOtherLabel(kind, field, plain)
	})
}

// kindByNames returns the kind whose existing records more than half of the rows name, or "". It has the directory index the candidate
// kinds. It is meant for people, teams and locations, which have no numbers to go by.
func (d kindDetector) kindByNames(rows []tabular.Row) string {
	best, most := "", len(rows)/2
	for i := range d.kinds {
		kind := &d.kinds[i]
		if kind.Prefix != "" || !IsImportable(kind) || !d.allColumnsFit(kind) {
			continue
		}
		if nameFields[kind.Name] == nil && d.options.Directory.IndexKind(kind) != nil {
			continue // reading the rows reports the error later
		}
		title := slices.IndexFunc(d.Headings, func(heading string) bool { return fieldForHeading(kind, heading, "") == kind.Title })
		matches := 0
		for _, row := range rows {
			if len(d.options.Directory.Match(kind.Name, strings.TrimSpace(row.Cells[title]))) > 0 {
				matches++
			}
		}
		if matches > most {
			best, most = kind.Name, matches
		}
	}
	return best
}

// yieldsToAssets reports whether the table fits a kind by the product data that the kind shares with assets. A list of names and
// manufacturers is nearly always one of assets.
func (d kindDetector) yieldsToAssets(kind *record.Kind) bool {
	shared := []string{supply.FieldCategory, supply.FieldManufacturer, supply.FieldPurchasedAt}
	return kind.Name == assetmodel.Model || kind.Name == supply.Supply && slices.ContainsFunc(d.Headings, func(heading string) bool {
		return slices.Contains(shared, fieldForHeading(kind, heading, ""))
	})
}

// kindByFields returns the only kind that has a field for each column, or "". Two columns are too little evidence for the kinds that
// configure the organisation: a name and an address fit only a site, and a title and a colour only a portal, but seldom mean one.
func (d kindDetector) kindByFields() string {
	only := ""
	for i := range d.kinds {
		kind := &d.kinds[i]
		takesAll := !slices.ContainsFunc(d.Headings, func(heading string) bool {
			return fieldForHeading(kind, heading, "") == "" && !vocabulary.IsCommonListHeading(heading)
		})
		if takesAll && IsImportable(kind) && !d.yieldsToAssets(kind) && d.allColumnsFit(kind) {
			if only != "" {
				return ""
			}
			only = kind.Name
		}
	}
	if kind, found := d.kinds.Kind(only); found && kind.Shared && len(d.Headings) <= 2 {
		return ""
	}
	return only
}
