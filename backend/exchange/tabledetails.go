package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/ticket"
)

// addDetails lists the cells that are mapped to the additional details under their headings. A kind without that field gets a note.
func (b *rowBuilder) addDetails() (problem i18n.Text, err error) {
	t := b.table
	b.noteOriginalWords()
	if !t.listsDetails {
		return i18n.Text{}, nil
	}
	lines := slices.Clone(t.laterDetails)
	for i, cell := range b.cells {
		if p := t.placeOf(i); p != nil && p.field == trait.FieldOtherDetails {
			if cell = t.joinPlace(p, b.cells); i != p.columns[0] {
				continue
			}
		}
		cell = cmp.Or(t.teams[i], cell)
		if (t.targets[i] == trait.FieldOtherDetails || t.teams[i] != "" || b.isDisplaced(i) || t.isHomelessKey(i) || t.lacksField(i)) &&
			!isBlank(cell) {
			if t.snipe != nil {
				lines = append(lines, formatDetail(t.Headings[i], cell))
				continue
			}
			if !sentenceBreak.MatchString(strings.TrimSpace(cell)) {
				cell = strings.Join(countLines(strings.ReplaceAll(cell, "<br>", "\n")), "\n")
				if !strings.HasSuffix(cell, ".0") || isKeyHeading(t.Headings[i]) { // Elsewhere, 2.0 may be a version.
					cell = plainIdentifier(cell)
				}
			}
			lines = append(lines, formatLongDetail(t.Headings[i], withoutMidnight(cell)))
			t.markKept(i)
		}
	}
	for _, w := range t.warnings {
		if w.Cause == WarnSharedKey {
			lines = append(lines, formatDetail(w.Column, w.Sample))
		}
	}
	slices.SortFunc(lines, func(a, b string) int { return strings.Compare(strings.ToLower(a), strings.ToLower(b)) })
	if text := strings.Join(slices.Compact(lines), "\n"); t.hasField(trait.FieldOtherDetails) {
		b.setDefault(trait.FieldOtherDetails, textOrNil(text), nil)
	} else if t.kind.Has(trait.HasComments) {
		b.addNote(text)
	}
	return i18n.Text{}, nil
}

// isHomelessKey reports whether a column is the key of an unknown list, and the kind has no field for former numbers. A key that only
// counts the rows means nothing outside the file.
func (t *Table) isHomelessKey(column int) bool {
	if column != t.keyColumn || t.targets[column] != "" || t.kind.Has(trait.Imported) || !t.isFreeForm(t.kind) {
		return false
	}
	keys := t.sample.columns[column]
	return len(keys) > 0 && !isHoldfastNumber(t.kind, keys[0]) && !shape.IsGUID(keys[0]) && !keys.CountsRows()
}

// markKept notes in the current row's warnings that a cell which its field refused is not lost.
func (t *Table) markKept(column int) {
	for i, w := range t.warnings {
		switch {
		case w.Column != t.Headings[column] || !canImportField(t.kind, trait.FieldOtherDetails):
		case w.isOutranked():
			t.warnings[i].Detail = partOutrankedKept
		case w.Cause == WarnUnreadable, w.Cause == WarnUnresolved, w.Cause == WarnPartial && t.teams[column] != "":
			t.warnings[i].Kept = true
		}
	}
}

// isDetailsHeading reports whether a column holds the additional details as Holdfast exports them.
func (t *Table) isDetailsHeading(heading string) bool {
	return t.hasField(trait.FieldOtherDetails) && fieldForHeading(t.kind, heading) == trait.FieldOtherDetails
}

// isDisplaced reports whether a cell is to be kept although its field does not take it, as when another column takes precedence or no
// choice has its name.
func (b *rowBuilder) isDisplaced(column int) bool {
	if t := b.table; t.snipe == nil {
		target, word := t.targets[column], strings.TrimSpace(b.cells[column])
		if !ticket.IsTicket(t.kind.Name) && (target == asset.FieldClass || target == asset.FieldStatus) &&
			t.isLoose(target, word) || t.isRescaled(target, word) {
			return true
		}
		if (target == asset.FieldClass || target == change.FieldType) && t.Mapping.Words[target][word] != "" && t.keepsRest() {
			return true // The word says more than the nearest choice.
		}
		isTicketEnd := (target == trait.FieldResolvedAt || target == trait.FieldClosedAt) && t.hasField(trait.FieldCaller)
		field, _ := t.kind.Field(target)
		return slices.ContainsFunc(t.warnings, func(w Warning) bool {
			return w.Column == t.Headings[column] && !t.secret[column] && (w.Cause == WarnUnresolved || w.Cause == WarnUnknownClass ||
				w.Cause == WarnPlaceholder && t.keepsRest() && strings.ContainsAny(word, "123456789") || // It may be real after all.
				w.Cause == WarnPartial && isTicketEnd || w.isOutranked() ||
				w.Cause == WarnUnreadable && (t.keepsUnreadable() || field.Type == record.TypeChoice) ||
				(w.Cause == WarnUnreadable || w.Cause == WarnPartial) && t.keepsRest())
		})
	}
	switch target := b.table.targets[column]; target {
	case asset.FieldClass:
		_, known := b.table.choiceKey(target, b.cells[column])
		return !known
	case asset.FieldLocation, asset.FieldOrderNumber, supply.FieldQuantity:
		return b.cells[column] != b.table.cellOf(b.cells, target)
	}
	return false
}

// addNote adds a note, unless its text is empty.
func (b *rowBuilder) addNote(text string) {
	if text != "" {
		b.add(record.Mutation{
			Op: record.OpAppend, Field: trait.FieldNotes, Item: b.table.deriveID("details", b.item.Record.String()+text),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
		})
	}
}

// formatDetail returns a heading and its value as one item of a Markdown list.
func formatDetail(heading, value string) string {
	return "- " + markdown.Escape(heading+": "+strings.Join(strings.Fields(value), " "))
}

// sentenceBreak matches where a line of prose ends, unlike one in a list of things.
var sentenceBreak = regexp.MustCompile(`[.,:!?\n]\s*\n`)

// formatLongDetail is like formatDetail, but keeps the lines of the value.
func formatLongDetail(heading, value string) string {
	var lines []string
	for line := range strings.Lines(heading + ": " + strings.TrimSpace(value)) {
		if line = strings.Join(strings.Fields(line), " "); line != "" {
			lines = append(lines, markdown.Escape(line))
		}
	}
	return "- " + strings.Join(lines, "  \n  ")
}

// withoutMidnight removes the time of day with which a workbook's dates are read.
func withoutMidnight(cell string) string {
	if day, is := strings.CutSuffix(cell, " 00:00:00"); is && len(day) == len(time.DateOnly) && shape.IsDate(day) {
		return day
	}
	return cell
}

// sameDetails reports whether two lists of details differ only as those of earlier releases do, which have commas for line breaks and
// dates with a time.
func sameDetails(a, b record.Value) bool {
	plain := func(list record.Value) string {
		text := strings.Join(strings.Fields(markdown.Unescape(list.AsText())), " ")
		return formerDetailForms.Replace(text)
	}
	return strings.HasPrefix(a.AsText(), "- ") && plain(a) == plain(b)
}

var formerDetailForms = strings.NewReplacer(", ", " ", " 00:00:00", "")

// parseDetail returns the canonical heading and the value of a line that formatDetail wrote.
func parseDetail(line string) (heading, value string) {
	heading, value, _ = strings.Cut(markdown.Unescape(strings.TrimPrefix(line, "- ")), ": ")
	return snipeit.Canonical(heading), value
}

// mergeDetails returns the stored details with the imported ones, which replace those of the same heading. Files have different columns, so
// the other lines stay.
func mergeDetails(stored, imported string) string {
	lines, incoming := strings.Split(stored, "\n"), strings.Split(imported, "\n")
	for _, line := range incoming {
		if slices.Contains(lines, line) {
			continue
		}
		heading, value := parseDetail(line)
		at := slices.IndexFunc(lines, func(other string) bool {
			otherHeading, _ := parseDetail(other)
			return otherHeading == heading && !slices.Contains(incoming, other)
		})
		if at < 0 {
			lines = append(lines, line)
		} else if _, previous := parseDetail(lines[at]); previous != value && !snipeit.IsSpreadsheetCopy(value, previous) {
			lines[at] = line
		}
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}
