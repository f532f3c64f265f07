package pdf

import (
	"cmp"
	"slices"
)

// Tile is a figure in large type.
type Tile struct{ Label, Value, Below string }

// Tiles writes figures side by side, three in a row.
func (p *Paper) Tiles(tiles []Tile) {
	const across, height, inset = 3, 21.0, 3.0
	width := (p.room() - (across-1)*blockGap) / across
	for row := range slices.Chunk(tiles, across) {
		p.need(height)
		top := p.pdf.GetY()
		for i, tile := range row {
			x := p.left + float64(i)*(width+blockGap)
			p.fill(shade, x, top, width, height)
			for k, r := range []run{
				{text: tile.Label, size: p.smallSize, colour: quiet}, {text: tile.Value, size: 15, style: bold}, {text: tile.Below, size: p.smallSize, colour: quiet},
			} {
				r.text = p.fitting(r, width-2*inset)
				p.draw(x+inset, top+1.5+6*float64(k), 6, []run{r})
			}
		}
		p.pdf.SetY(top + height + blockGap)
	}
}

// ChartRow is a bar with its words.
type ChartRow struct {
	Label, Text string
	Value       float64
}

// Chart writes bars that begin at zero, each with its value beside it. The scale reaches at least to whole.
func (p *Paper) Chart(rows []ChartRow, whole float64) {
	const height, labelWidth, textWidth = 5.6, 58.0, 34.0
	for _, row := range rows {
		whole = max(whole, row.Value)
	}
	for _, row := range rows {
		p.need(height)
		top, label := p.pdf.GetY(), run{text: row.Label}
		label.text = p.fitting(label, labelWidth-cellGap)
		length := (p.room() - labelWidth - textWidth) * max(row.Value, 0) / cmp.Or(whole, 1)
		p.draw(p.left, top, height, []run{label})
		p.fill(accent, p.left+labelWidth, top+1, max(length, 0.2), height-2)
		p.draw(p.left+labelWidth+length+2, top, height, []run{{text: row.Text}})
		p.pdf.SetY(top + height)
	}
	p.gap(blockGap)
}

func (p *Paper) fill(with colour, x, y, width, height float64) {
	p.pdf.SetFillColor(with.r, with.g, with.b)
	p.pdf.Rect(x, y, width, height, "F")
}
