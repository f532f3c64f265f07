package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
)

// occurrences counts rows, and remembers the line of the first.
type occurrences struct{ count, line int }

func (o *occurrences) addIf(applies bool, row tabular.Row) {
	if applies {
		if o.count++; o.count == 1 {
			o.line = row.Line
		}
	}
}

// htmlSemicolons matches the entities and inline styles of HTML, whose semicolons separate no cells.
var htmlSemicolons = regexp.MustCompile(htmlEntity.String() + `|style="[^"\n]*"`)

// holdsRow reports whether a further line of a cell has a value for each column, as after a quotation mark that is not closed. Prose has
// spaces after its commas.
func (t *Table) holdsRow(cell string) bool {
	separator := t.rows.Separator
	_, rest, _ := strings.Cut(cell, "\n")
	for line := range strings.Lines(htmlSemicolons.ReplaceAllString(rest, "")) {
		if separator != "" && len(t.Headings) > 2 &&
			strings.Count(line, separator) >= len(t.Headings)-1 && 2*strings.Count(line, separator+" ") < len(t.Headings)-1 {
			return true
		}
	}
	return false
}

// beginsOtherTable reports whether a row consists of headings that are not the table's own. Only its first cells are looked at, and a
// digit settles the matter for nearly all rows of data.
func (t *Table) beginsOtherTable(cells []string) bool {
	const cellsMax, knownMin, headingBytesMax = 12, 3, 40
	cells = cells[:min(len(cells), cellsMax)]
	if slices.ContainsFunc(cells, func(cell string) bool { return len(cell) > headingBytesMax || shape.HasDigit(cell) }) {
		return false
	}
	known, unknown, moved := 0, 0, 0
	for i, cell := range cells {
		switch cell = strings.TrimSpace(cell); {
		case cell == "":
		case !vocabulary.IsKnownHeading(cell):
			if unknown++; 3*unknown > len(cells) {
				return false
			}
		default:
			if known++; !strings.EqualFold(cell, t.Headings[i]) {
				moved++
			}
		}
	}
	return known >= knownMin && known >= 2*unknown && moved > 0
}

// strayRows are the rows that can be read, but may not be one record each.
type strayRows struct{ hidden, swallowing, headings, untitled, namesakes, requesters occurrences }

// findStrays counts a row among the strays that it belongs to.
func (s *surveyor) findStrays(row tabular.Row) {
	t := s.table
	if t.kind.Name == identity.Person && t.snipe == nil {
		name := normaliseName(t.explicitTitle(row.Cells))
		t.strays.namesakes.addIf(name != "" && s.names[name], row)
		s.names[name] = true
	}
	if t.hasField(trait.FieldCaller) {
		if who := t.requesterOf(row.Cells); who.name != "" && who.address != "" {
			name, address := normaliseName(who.name), strings.ToLower(who.address)
			s.partners[name], s.partners[address] = cmp.Or(s.partners[name], address), cmp.Or(s.partners[address], name)
			t.strays.requesters.addIf(name != address && (s.partners[name] != address || s.partners[address] != name), row)
		}
	}
	t.strays.hidden.addIf(row.Hidden, row)
	t.strays.swallowing.addIf(slices.ContainsFunc(row.Cells, t.holdsRow), row)
	t.strays.headings.addIf(t.beginsOtherTable(row.Cells), row)
	if t.snipe == nil && t.explicitTitle(row.Cells) == "" && !t.isAnnotationRow(row.Cells) {
		t.strays.untitled.addIf(slices.Contains(t.targets, t.kind.Title) && t.impliedTitle(row.Cells) != "", row)
		if row.Displayed != nil && t.rows.HasOnlyFormulas(row) {
			t.recordRows--
		}
	}
}

func (s strayRows) describe() (texts []i18n.Text) {
	if o := s.hidden; o.count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedHiddenRows",
			"Rows that the workbook hides or filters out are imported too ({{.count}}, the first in line {{.line}}). To leave them out, delete them.",
			"count", o.count, "line", strconv.Itoa(o.line),
		))
	}
	if o := s.swallowing; o.count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedQuotes",
			"Some cells seem to contain further rows, which do not become records ({{.count}}, the first in line {{.line}}). Check that their quotation marks are closed.",
			"count", o.count, "line", strconv.Itoa(o.line),
		))
	}
	if o := s.headings; o.count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedOneTable",
			"Line {{.line}} seems to begin another table, but its rows are read with the first table’s headers. Save each table as a file of its own.",
			"line", strconv.Itoa(o.line),
		))
	}
	if o := s.untitled; o.count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedTitles",
			"Rows without a name or title are named after their other values ({{.count}}, the first in line {{.line}}). If they are not records, delete them.",
			"count", o.count, "line", strconv.Itoa(o.line),
		))
	}
	if o := s.namesakes; o.count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedNamesakes",
			"Some rows repeat the name of an earlier one ({{.count}}, the first in line {{.line}}). If their other values differ, they may become separate people.",
			"count", o.count, "line", strconv.Itoa(o.line),
		))
	}
	if o := s.requesters; o.count > 0 {
		texts = append(texts, i18n.T(
			"exchange.assumedRequesters",
			"Some requesters have several email addresses, or share one ({{.count}}, the first in line {{.line}}). Check the new people for duplicates.",
			"count", o.count, "line", strconv.Itoa(o.line),
		))
	}
	return texts
}
