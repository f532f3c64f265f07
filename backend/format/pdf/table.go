package pdf

// Table is the text of a table.
type Table struct {
	Headings []string
	Rows     [][]string
}

const (
	cellGap      = 3.0
	cellLinesMax = 12 // per row, so that one row cannot fill the page
	columnMin    = 9.0
	measuredMax  = 500 // rows that are measured to set the column widths
)

// Table writes a table and repeats its headings on every page.
func (p *Document) Table(table Table) {
	widths := p.columnWidths(table)
	height := p.smallSize*pointMM*lineFactor + 0.2
	p.ensureSpace(4 * height)
	heading := func() {
		p.drawRow(table.Headings, widths, run{style: bold, size: p.smallSize, colour: muted}, height)
	}
	heading()
	for _, cells := range table.Rows {
		lines := 1
		for i, cell := range cells {
			if i < len(widths) {
				lines = max(lines, min(len(p.wrap([]run{{text: cell, size: p.smallSize}}, widths[i])), cellLinesMax))
			}
		}
		if p.pdf.GetY()+float64(lines)*height+1.6 > p.bottom() {
			p.pdf.AddPage()
			p.pdf.SetY(margin)
			heading()
		}
		p.drawRow(cells, widths, run{size: p.smallSize}, height)
	}
	p.advance(blockGap)
}

// drawRow draws one row with a rule below it and moves past it. Cells wrap and are cut off at cellLinesMax lines.
func (p *Document) drawRow(cells []string, widths []float64, style run, height float64) {
	top, lines, x := p.pdf.GetY()+0.8, 1, p.left
	for i, width := range widths {
		if i >= len(cells) {
			break
		}
		style.text = cells[i]
		wrapped := p.wrap([]run{style}, width)
		if len(wrapped) > cellLinesMax {
			wrapped = append(wrapped[:cellLinesMax-1:cellLinesMax-1], []run{{text: "…", size: style.size}})
		}
		for n, line := range wrapped {
			p.draw(x, top+float64(n)*height, height, line)
		}
		lines = max(lines, len(wrapped))
		x += width + cellGap
	}
	p.pdf.SetY(top + float64(lines)*height + 0.8)
	p.drawRule()
}

// columnWidths divides the page width among the columns. Each gets what its cells need; if that is too much, the widest shrink first.
func (p *Document) columnWidths(table Table) []float64 {
	widths := make([]float64, len(table.Headings))
	measure := func(cells []string, style face) {
		for i, cell := range cells {
			if i < len(widths) {
				for _, line := range p.wrap([]run{{text: cell, style: style, size: p.smallSize}}, 1e6) {
					widths[i] = max(widths[i], columnMin, p.width(run{text: plainText(line), style: style, size: p.smallSize})+0.2)
				}
			}
		}
	}
	measure(table.Headings, bold)
	for _, cells := range table.Rows[:min(len(table.Rows), measuredMax)] {
		measure(cells, plain)
	}
	room := p.availableWidth() - cellGap*float64(max(len(widths)-1, 0))
	return fitWidths(widths, room)
}

// fitWidths caps the largest widths so that the sum fits into room, and spreads any remainder evenly.
func fitWidths(widths []float64, room float64) []float64 {
	low, high := 0.0, room
	for range 40 {
		most, sum := (low+high)/2, 0.0
		for _, width := range widths {
			sum += min(width, most)
		}
		if sum > room {
			high = most
		} else {
			low = most
		}
	}
	fitted := make([]float64, len(widths))
	for i, width := range widths {
		fitted[i] = min(width, low)
		room -= fitted[i]
	}
	for i := range fitted {
		fitted[i] += room / float64(len(fitted))
	}
	return fitted
}
