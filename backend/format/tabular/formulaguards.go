package tabular

import (
	"maps"
	"slices"
	"strings"
	"unicode"
)

// formulaGuards reverses EscapeFormula, and notes by column whether the file's writer seems to have applied it.
type formulaGuards struct {
	literal []int // see Options.LiteralApostrophes
	guarded map[int]bool
	bare    map[int]bool // a text begins like a formula and has no apostrophe
}

func newFormulaGuards() *formulaGuards {
	return &formulaGuards{guarded: map[int]bool{}, bare: map[int]bool{}}
}

func startsLikeFormula(cell string) bool {
	return cell != "" && strings.IndexByte(formulaSigns, cell[0]) >= 0
}

// remove returns a cell without the apostrophe that guards it. Writers leave numbers and dashes alone, so only words count as bare.
func (g *formulaGuards) remove(column int, cell string) string {
	if rest, isQuoted := strings.CutPrefix(cell, "'"); isQuoted && startsLikeFormula(rest) && !isQuotation(rest) &&
		!slices.Contains(g.literal, column) {
		g.guarded[column] = true
		return rest
	}
	if startsLikeFormula(cell) && cell[0] > ' ' && !g.bare[column] && strings.ContainsFunc(cell, unicode.IsLetter) {
		g.bare[column] = true
	}
	return cell
}

// isQuotation reports whether the text after an apostrophe closes it, as in “'-f' is ignored”.
func isQuotation(rest string) bool {
	quoted, after, _ := strings.Cut(rest, "'")
	return strings.Count(rest, "'")%2 == 1 && !strings.Contains(quoted, " ") && (after == "" || after[0] == ' ')
}

// Apostrophes returns the columns in which the rows so far began with an apostrophe before a formula sign. In the guarded ones it protects
// every such text from spreadsheets. In the literal ones other texts lack it, so it belongs to the text; see Options.LiteralApostrophes.
func (t *Table) Apostrophes() (guarded, literal []int) {
	if t.guards == nil {
		return nil, nil
	}
	for _, column := range slices.Sorted(maps.Keys(t.guards.guarded)) {
		if t.guards.bare[column] {
			literal = append(literal, column)
		} else {
			guarded = append(guarded, column)
		}
	}
	return guarded, literal
}
