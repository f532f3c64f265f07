package pdf

import "strconv"

// pageOf stands for the page of a chapter until it is known.
func pageOf(chapter int) string { return "{chapter " + strconv.Itoa(chapter) + "}" }

// Contents lists the chapters that are to come, each with its page.
func (p *Paper) Contents(titles []string) {
	const numberWidth = 12
	height := p.textSize * pointMM * lineFactor
	for i, title := range titles {
		p.need(height)
		p.draw(p.left, p.pdf.GetY(), height, []run{{text: pageOf(i)}})
		p.draw(p.left+numberWidth, p.pdf.GetY(), height, []run{{text: p.fitting(run{text: title}, p.room()-numberWidth)}})
		p.gap(height + 1)
	}
}

// Chapter begins a new page, so that its sheets can be handed to somebody.
func (p *Paper) Chapter(what, title string) {
	p.pdf.AddPage()
	p.pdf.SetY(margin)
	p.pdf.RegisterAlias(pageOf(p.chapters), strconv.Itoa(p.pdf.PageNo()))
	p.chapters++
	p.Title(what, title)
}
