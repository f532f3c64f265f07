package pdf

import (
	"cmp"
	"slices"
)

// Tile is a metric shown in large type, with a label above it and a note below.
type Tile struct{ Label, Value, Below string }

// Tiles writes tiles three to a row.
func (p *Document) Tiles(tiles []Tile) {
	const across, height, inset = 3, 21.0, 3.0
	width := (p.availableWidth() - (across-1)*blockGap) / across
	for row := range slices.Chunk(tiles, across) {
		p.ensureSpace(height)
		top := p.pdf.GetY()
		for i, tile := range row {
			x := p.left + float64(i)*(width+blockGap)
			p.fillRect(shade, x, top, width, height)
			for k, r := range []run{
				{text: tile.Label, size: p.smallSize, colour: muted}, {text: tile.Value, size: 15, style: bold},
				{text: tile.Below, size: p.smallSize, colour: muted},
			} {
				r.text = p.truncate(r, width-2*inset)
				p.draw(x+inset, top+1.5+6*float64(k), 6, []run{r})
			}
		}
		p.pdf.SetY(top + height + blockGap)
	}
}

// ChartRow is one bar, with its label and its value as text.
type ChartRow struct {
	Label, Text string
	Value       float64
}

// Chart writes a horizontal bar chart that starts at zero, with each value beside its bar. The scale reaches at least scaleMax.
func (p *Document) Chart(rows []ChartRow, scaleMax float64) {
	const height, labelWidth, textWidth = 5.6, 58.0, 34.0
	for _, row := range rows {
		scaleMax = max(scaleMax, row.Value)
	}
	for _, row := range rows {
		p.ensureSpace(height)
		top, label := p.pdf.GetY(), run{text: row.Label}
		label.text = p.truncate(label, labelWidth-cellGap)
		length := (p.availableWidth() - labelWidth - textWidth) * max(row.Value, 0) / cmp.Or(scaleMax, 1)
		p.draw(p.left, top, height, []run{label})
		p.fillRect(accent, p.left+labelWidth, top+1, max(length, 0.2), height-2)
		p.draw(p.left+labelWidth+length+2, top, height, []run{{text: row.Text}})
		p.pdf.SetY(top + height)
	}
	p.advance(blockGap)
}

func (p *Document) fillRect(with colour, x, y, width, height float64) {
	p.pdf.SetFillColor(with.r, with.g, with.b)
	p.pdf.Rect(x, y, width, height, "F")
}
