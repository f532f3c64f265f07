package pdf

import "strconv"

// pageAlias returns the placeholder for a chapter's page number, which is not known yet.
func pageAlias(chapter int) string { return "{chapter " + strconv.Itoa(chapter) + "}" }

// Contents lists the chapters that follow, each with its page number.
func (p *Document) Contents(titles []string) {
	const numberWidth = 12
	height := p.textSize * pointMM * lineFactor
	for i, title := range titles {
		p.ensureSpace(height)
		p.draw(p.left, p.pdf.GetY(), height, []run{{text: pageAlias(i)}})
		p.draw(p.left+numberWidth, p.pdf.GetY(), height, []run{{text: p.truncate(run{text: title}, p.availableWidth()-numberWidth)}})
		p.advance(height + 1)
	}
}

// Chapter starts a chapter on a new page, so that its pages can be handed out separately.
func (p *Document) Chapter(docType, title string) {
	p.pdf.AddPage()
	p.pdf.SetY(margin)
	p.pdf.RegisterAlias(pageAlias(p.chapters), strconv.Itoa(p.pdf.PageNo()))
	p.chapters++
	p.Title(docType, title)
}
