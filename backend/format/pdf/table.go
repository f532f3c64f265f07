package pdf

// Table is what stands in rows and columns.
type Table struct {
	Headings []string
	Rows     [][]string
}

const (
	cellGap      = 3.0
	cellLinesMax = 12 // of one row; more would leave no room for others
	columnMin    = 9.0
	measuredMax  = 500 // rows that say how wide the columns are
)

// Table writes a table whose headings stand on every page.
func (p *Paper) Table(table Table) {
	widths := p.columns(table)
	height := p.smallSize*pointMM*lineFactor + 0.2
	p.need(4 * height)
	heading := func() {
		p.row(table.Headings, widths, run{style: bold, size: p.smallSize, colour: quiet}, height)
	}
	heading()
	for _, cells := range table.Rows {
		lines := 1
		for i, cell := range cells {
			if i < len(widths) {
				lines = max(lines, min(len(p.broken([]run{{text: cell, size: p.smallSize}}, widths[i])), cellLinesMax))
			}
		}
		if p.pdf.GetY()+float64(lines)*height+1.6 > p.bottom() {
			p.pdf.AddPage()
			p.pdf.SetY(margin)
			heading()
		}
		p.row(cells, widths, run{size: p.smallSize}, height)
	}
	p.gap(blockGap)
}

func (p *Paper) row(cells []string, widths []float64, as run, height float64) {
	top, lines, x := p.pdf.GetY()+0.8, 1, p.left
	for i, width := range widths {
		if i >= len(cells) {
			break
		}
		as.text = cells[i]
		broken := p.broken([]run{as}, width)
		if len(broken) > cellLinesMax {
			broken = append(broken[:cellLinesMax-1:cellLinesMax-1], []run{{text: "…", size: as.size}})
		}
		for n, line := range broken {
			p.draw(x, top+float64(n)*height, height, line)
		}
		lines = max(lines, len(broken))
		x += width + cellGap
	}
	p.pdf.SetY(top + float64(lines)*height + 0.8)
	p.ruler()
}

// columns shares the width of the page: a column gets what its cells need, and where that is too much, the wide ones give way first.
func (p *Paper) columns(table Table) []float64 {
	widths := make([]float64, len(table.Headings))
	measure := func(cells []string, style face) {
		for i, cell := range cells {
			if i < len(widths) {
				for _, line := range p.broken([]run{{text: cell, style: style, size: p.smallSize}}, 1e6) {
					widths[i] = max(widths[i], columnMin, p.width(run{text: plainText(line), style: style, size: p.smallSize})+0.2)
				}
			}
		}
	}
	measure(table.Headings, bold)
	for _, cells := range table.Rows[:min(len(table.Rows), measuredMax)] {
		measure(cells, plain)
	}
	room := p.room() - cellGap*float64(max(len(widths)-1, 0))
	return shared(widths, room)
}

// shared lowers the largest widths to one that all of them together fit into room with, and shares out what is left.
func shared(widths []float64, room float64) []float64 {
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
	given := make([]float64, len(widths))
	for i, width := range widths {
		given[i] = min(width, low)
		room -= given[i]
	}
	for i := range given {
		given[i] += room / float64(len(given))
	}
	return given
}
