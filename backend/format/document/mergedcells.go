package document

import (
	"strings"

	"golang.org/x/net/html"

	"holdfast/backend/format/markdown"
)

// continueMergedCells fills the places below a table's header that a merged cell covers, because an empty cell would say that its text
// does not apply there. Further rows repeat a short text. Otherwise an arrow points to it.
func continueMergedCells(rows [][]*html.Node, texts [][]string) {
	const shortBytesMax = 60
	repeatable := 64 << 10 // bytes
	for y := 1; y < len(rows); y++ {
		for x, cell := range rows[y] {
			text := texts[y][x]
			if cell == nil || text == "" {
				continue
			}
			isShort := len(text) <= shortBytesMax && !strings.Contains(text, markdown.CellBreak) && find(cell, "img") == nil
			end := min(x+min(number(attribute(cell, "colspan"), 1), columnsMax), len(texts[y]))
			isSectionTitle := x == 0 && end == len(texts[y]) && find(cell, "pre") == nil && !strings.Contains(text, markdown.CellBreak) &&
				readsAsTitle(oneLine(textOf(cell)))
			for right := x + 1; right < end && !isSectionTitle; right++ {
				if texts[0][right] != "" { // Word also merges cells merely to give rows different widths.
					texts[y][right] = "←"
				}
			}
			for below := y + 1; below < len(rows) && below-y < number(attribute(cell, "rowspan"), 1); below++ {
				if x < len(rows[below]) && rows[below][x] != nil {
					break // The source's spans overlap.
				}
				if texts[below][x] = "↑"; isShort && repeatable > 0 {
					texts[below][x], repeatable = text, repeatable-len(text)
				}
			}
		}
	}
}
