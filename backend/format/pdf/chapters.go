package pdf

import "strconv"

// pageAlias returns the placeholder for a chapter's page number, which is not known yet.
func pageAlias(chapter int) string { return "{chapter " + strconv.Itoa(chapter) + "}" }

// Contents lists the chapters that follow, each with its page number.
func (d *Document) Contents(titles []string) {
	const numberWidth = 12
	height := d.textSize * pointMM * lineFactor
	for i, title := range titles {
		d.ensureSpace(height)
		d.draw(d.left, d.pdf.GetY(), height, []run{{text: pageAlias(i)}})
		d.draw(d.left+numberWidth, d.pdf.GetY(), height, []run{{text: d.truncate(run{text: title}, d.availableWidth()-numberWidth)}})
		d.advance(height + 1)
	}
}

// Chapter starts a chapter on a new page, so that its pages can be handed out separately.
func (d *Document) Chapter(docType, title string) {
	d.pdf.AddPage()
	d.pdf.SetY(margin)
	d.pdf.RegisterAlias(pageAlias(d.chapters), strconv.Itoa(d.pdf.PageNo()))
	d.chapters++
	d.Title(docType, title)
}
