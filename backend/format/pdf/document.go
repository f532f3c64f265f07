// Package pdf lays documents out on pages and writes them as PDF. Its fonts are built in, so it needs no network and no installed
// software.
package pdf

import (
	"cmp"
	"io"
	"strings"
	"time"

	"codeberg.org/go-pdf/fpdf"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/branding"
	"holdfast/backend/format/budget"
)

// Options holds a document's letterhead, title, language and page setup.
type Options struct {
	Organisation string
	Address      []string         // the lines below the organisation's name
	Logo         *branding.Logo   // nil if there is none
	Colour       *branding.Colour // nil for the default
	Title        string           // for the footer and the viewer's title bar
	Marking      string           // a confidentiality marking for the top of every page
	Locale       i18n.Locale
	Printed      time.Time
	Landscape    bool
	// Large is for reading in poor light: no type below 11 points, and all of it black.
	Large bool
	// Fonts lists font files for scripts that the built-in fonts lack. If it is nil, system fonts are used.
	Fonts []string
}

// fontFiles returns the configured fallback font files, or those of the operating system if none are configured.
func (o *Options) fontFiles() []string {
	if o.Fonts != nil {
		return o.Fonts
	}
	return systemFontPaths()
}

// Lengths are in millimetres, and type sizes in points.
const (
	defaultTextSize  = 9.5
	defaultSmallSize = 8.0
	margin           = 18.0
	footerHeight     = 14.0
	lineFactor       = 1.45
	pointMM          = 25.4 / 72
	blockGap         = 2.6
)

type colour struct{ r, g, b int }

var (
	ink           = colour{28, 32, 36}
	muted         = colour{98, 106, 114}
	defaultAccent = colour{15, 103, 104}
	shade         = colour{243, 245, 246}
	rule          = colour{205, 210, 214}
)

// Document is a PDF that is written from top to bottom.
type Document struct {
	pdf               *fpdf.Fpdf
	options           Options
	accent            colour
	pendingHeading    string             // see Section
	left              float64            // the current left edge of text, which lists and quotes indent
	widths            map[string]float64 // cached text widths by face, at a size of one point
	links             *budget.Allowance  // for the addresses in the Markdown being written, which each line of a link repeats
	pictures          int
	missingScripts    map[int]bool // indexes in scripts of the characters that no font has
	glyphs            map[[2]rune]glyphChoice
	systemFontsLoaded bool // whether systemFonts has been loaded
	systemFonts       []systemFont
	chapters, posters int
	chapterName       string // for the running header; empty before the first chapter
	chapterPage       int    // the page on which the current chapter begins

	textSize, smallSize float64 // in points
}

// New starts a document with its letterhead.
func New(options Options) *Document {
	orientation := "P"
	if options.Landscape {
		orientation = "L"
	}
	pdf := fpdf.New(orientation, "mm", "A4", "")
	p := &Document{
		pdf: pdf, options: options, left: margin, widths: map[string]float64{}, missingScripts: map[int]bool{},
		glyphs: map[[2]rune]glyphChoice{}, accent: accentOf(options.Colour),
	}
	p.textSize, p.smallSize = defaultTextSize, defaultSmallSize
	if options.Large {
		p.textSize, p.smallSize = 12, 11
	}
	pdf.SetMargins(margin, margin, margin)
	pdf.SetAutoPageBreak(false, 0)
	pdf.SetCellMargin(0)
	pdf.SetCreationDate(options.Printed)
	pdf.SetModificationDate(options.Printed)
	pdf.SetTitle(options.Title, true)
	pdf.SetAuthor(options.Organisation, true)
	pdf.SetLang(options.Locale.Tag())
	pdf.AliasNbPages(pageCountAlias)
	pdf.SetFooterFunc(func() {
		p.drawMarking()
		p.drawRunningHeader()
		p.drawFooter()
	})
	p.addFonts()
	pdf.AddPage()
	p.drawLetterhead()
	return p
}

// pageCountAlias is the placeholder for the number of pages. It is as wide as two digits, which keeps the footer aligned.
const pageCountAlias = "{n}"

// drawMarking writes the confidentiality marking, if there is one, at the right of the top margin.
func (d *Document) drawMarking() {
	if d.options.Marking == "" {
		return
	}
	width, _ := d.pdf.GetPageSize()
	marking, line := run{text: d.options.Marking, style: bold, size: d.smallSize}, d.smallSize*pointMM*lineFactor
	marking.text = d.truncate(marking, width-2*margin)
	d.draw(width-margin-d.width(marking), margin-2*line-3, line, []run{marking})
}

// drawFooter writes the print time, time zone and title on the left of the footer, and "Page n of m" on the right.
func (d *Document) drawFooter() {
	width, height := d.pdf.GetPageSize()
	pageLabel := d.options.Locale.Text(i18n.T("pdf.page", "Page {{.page}} of {{.pages}}", "page", d.pdf.PageNo(), "pages", pageCountAlias))
	top, line := height-footerHeight, d.smallSize*pointMM*lineFactor
	number := run{text: strings.Replace(pageLabel, pageCountAlias, "00", 1), size: d.smallSize, colour: muted}
	x := width - margin - d.width(number)
	number.text = pageLabel
	d.draw(x, top, line, []run{number})
	// the zone of all times on the page
	printed := FormatTime(d.options.Printed, d.options.Locale) + " " + d.options.Printed.Location().String()
	title := run{text: printed + "  ·  " + d.options.Title, size: d.smallSize, colour: muted}
	title.text = d.truncate(title, x-margin-10)
	d.draw(margin, top, line, []run{title})
}

// FormatTime formats a date and time for a document, in the time's own zone.
func FormatTime(at time.Time, locale i18n.Locale) string {
	return locale.Text(i18n.T("pdf.dateTime", "{{.date}}, {{.time}}", "date", locale.Date(at), "time", locale.Time(at)))
}

// drawRule draws a thin horizontal line across the text width at the current position.
func (d *Document) drawRule() {
	width, _ := d.pdf.GetPageSize()
	d.pdf.SetDrawColor(rule.r, rule.g, rule.b)
	d.pdf.SetLineWidth(0.25)
	d.pdf.Line(d.left, d.pdf.GetY(), width-margin, d.pdf.GetY())
}

// availableWidth returns the width between the current left edge and the right margin.
func (d *Document) availableWidth() float64 {
	width, _ := d.pdf.GetPageSize()
	return width - margin - d.left
}

// bottom returns the lowest position for text on a page.
func (d *Document) bottom() float64 {
	_, height := d.pdf.GetPageSize()
	return height - footerHeight - 2
}

// ensureSpace starts a new page if less than height is left on this one. It then writes the heading of a section that has just begun.
func (d *Document) ensureSpace(height float64) {
	heading := d.layOut(d.availableWidth(), run{text: d.pendingHeading, style: bold, size: d.headingSize(12), colour: d.accent})
	d.pendingHeading = ""
	headingHeight := heading.height() + 1.5*blockGap
	if len(heading) > 0 {
		height += headingHeight
	}
	if d.pdf.GetY()+height > d.bottom() {
		d.pdf.AddPage()
		d.pdf.SetY(margin)
	}
	if len(heading) > 0 {
		d.drawBox(heading, d.left, d.pdf.GetY()+blockGap, alignLeft)
		d.advance(headingHeight)
	}
}

// Section starts a section whose heading is written together with its first text, table, tiles or chart, on the same page. A section
// without any content has no heading.
func (d *Document) Section(heading string) { d.pendingHeading = heading }

// advance moves the current position down by height millimetres.
func (d *Document) advance(height float64) { d.pdf.SetY(d.pdf.GetY() + height) }

// headingSize scales a heading's size for large print.
func (d *Document) headingSize(size float64) float64 {
	if d.options.Large {
		return size * 1.25
	}
	return size
}

// Title writes the document's title, with its type (docType) above it.
func (d *Document) Title(docType, title string) {
	if docType != "" {
		d.writeLine(run{text: docType, size: d.textSize, colour: muted})
	}
	d.writeParagraph([]run{{text: title, style: bold, size: d.headingSize(16)}})
	d.advance(blockGap)
}

// Heading starts a section. It is never left alone at the end of a page.
func (d *Document) Heading(text string) { d.writeHeading(text, 12) }

// writeHeading writes a bold heading of the given size in points, on a new page unless four lines of text fit below it.
func (d *Document) writeHeading(text string, size float64) {
	size = d.headingSize(size)
	d.ensureSpace(size*pointMM*lineFactor + 4*d.textSize*pointMM*lineFactor)
	d.advance(blockGap)
	d.writeParagraph([]run{{text: text, style: bold, size: size}})
	d.advance(blockGap / 2)
}

// Text writes a paragraph of plain text.
func (d *Document) Text(text string) {
	d.writeParagraph([]run{{text: text}})
	d.advance(blockGap)
}

// Note writes an explanatory line in small type.
func (d *Document) Note(text string) {
	d.writeParagraph([]run{{text: text, size: d.smallSize, colour: muted}})
	d.advance(blockGap / 2)
}

// Byline writes the author and time above a comment.
func (d *Document) Byline(author, when string) {
	d.ensureSpace(4 * d.textSize * pointMM * lineFactor)
	d.advance(blockGap / 2)
	d.writeParagraph([]run{{text: author, style: bold}, {text: "   " + when, size: d.smallSize, colour: muted}})
}

// Field is a labelled value.
type Field struct{ Name, Value string }

// Fields writes labelled values in two columns. A pair that does not fit on the page is written as paragraphs.
func (d *Document) Fields(fields []Field) {
	half := (d.availableWidth() - 6) / 2
	nameWidth := 0.0
	for _, field := range fields {
		nameWidth = max(nameWidth, d.width(run{text: field.Name, size: d.smallSize}))
	}
	nameWidth = min(nameWidth+4, half*0.45)
	for i := 0; i < len(fields); i += 2 {
		pair := fields[i:min(i+2, len(fields))]
		var columns [2][][]run
		lines := 1
		for at, field := range pair {
			columns[at] = d.wrap([]run{{text: field.Value}}, half-nameWidth)
			lines = max(lines, len(columns[at]))
		}
		d.ensureSpace(float64(min(lines, 10)) * d.textSize * pointMM * lineFactor)
		top := d.pdf.GetY()
		height := d.textSize * pointMM * lineFactor
		if top+float64(lines)*height > d.bottom() { // too long for the page; paragraphs can continue on the next
			for _, field := range pair {
				d.writeParagraph([]run{{text: field.Name + "  ", size: d.smallSize, colour: muted}, {text: field.Value}})
			}
			continue
		}
		for at, field := range pair {
			x := d.left + float64(at)*(half+6)
			d.draw(x, top, height, []run{{
				text: d.truncate(run{text: field.Name, size: d.smallSize}, nameWidth-1), size: d.smallSize, colour: muted,
			}})
			for n, line := range columns[at] {
				d.draw(x+nameWidth, top+float64(n)*height, height, line)
			}
		}
		d.pdf.SetY(top + float64(lines)*height + 0.6)
	}
	d.advance(blockGap)
}

// Write finishes the document and writes it as a PDF. If some characters had no font, it first appends a note that names their scripts.
func (d *Document) Write(to io.Writer) error {
	d.pendingHeading = ""
	d.noteMissingScripts()
	return d.pdf.Output(to)
}

// writeLine writes one line, truncated if it is too long.
func (d *Document) writeLine(r run) {
	height := cmp.Or(r.size, d.textSize) * pointMM * lineFactor
	d.ensureSpace(height)
	r.text = d.truncate(r, d.availableWidth())
	d.draw(d.left, d.pdf.GetY(), height, []run{r})
	d.advance(height)
}
