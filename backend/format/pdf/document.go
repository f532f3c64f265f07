// Package pdf lays documents out on pages and writes them as PDF. Its fonts are built in, so it needs no network and no installed
// software.
package pdf

import (
	"cmp"
	"io"
	"strconv"
	"strings"
	"time"

	"codeberg.org/go-pdf/fpdf"
)

// Options holds a document's letterhead, title, language and page setup.
type Options struct {
	Organisation string
	Address      []string // the lines below the organisation's name
	Title        string   // for the footer and the viewer's title bar
	German       bool     // else English
	Printed      time.Time
	Landscape    bool
	// Large is for reading in poor light: no type below 11 points, and all of it black.
	Large bool
	// Fonts lists font files for scripts that the built-in fonts lack. If it is nil, system fonts are used.
	Fonts []string
}

// fontFiles returns the configured fallback font files, or those of the operating system if none are configured.
func (l *Options) fontFiles() []string {
	if l.Fonts != nil {
		return l.Fonts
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
	ink    = colour{28, 32, 36}
	muted  = colour{98, 106, 114}
	accent = colour{15, 103, 104}
	shade  = colour{243, 245, 246}
	rule   = colour{205, 210, 214}
)

// Document is a PDF that is written from top to bottom.
type Document struct {
	pdf               *fpdf.Fpdf
	options           Options
	left              float64            // the current left edge of text, which lists and quotes indent
	widths            map[string]float64 // cached text widths by face, at a size of one point
	pictures          int
	missingScripts    map[int]bool // indexes in scripts of the characters that no font has
	glyphs            map[[2]rune]glyphChoice
	systemFontsLoaded bool // whether systemFonts has been loaded
	systemFonts       []systemFont
	chapters          int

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
		glyphs: map[[2]rune]glyphChoice{},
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
	pdf.SetLang(map[bool]string{true: "de", false: "en"}[options.German])
	pdf.AliasNbPages(pageCountAlias)
	pdf.SetFooterFunc(p.drawFooter)
	p.addFonts()
	pdf.AddPage()
	p.drawLetterhead()
	return p
}

// pageCountAlias is the placeholder for the number of pages. It is as wide as two digits, which keeps the footer aligned.
const pageCountAlias = "{n}"

// drawLetterhead writes the organisation's name and address above a rule. Without an organisation it writes nothing.
func (p *Document) drawLetterhead() {
	if p.options.Organisation == "" {
		return
	}
	p.writeLine(run{text: p.options.Organisation, style: bold, size: 11, colour: accent})
	if address := strings.Join(p.options.Address, " · "); address != "" {
		p.writeLine(run{text: address, size: p.smallSize, colour: muted})
	}
	p.pdf.SetY(p.pdf.GetY() + 1.5)
	p.drawRule()
	p.pdf.SetY(p.pdf.GetY() + 5)
}

// drawFooter writes the print time, time zone and title on the left of the footer, and "Page n of m" on the right.
func (p *Document) drawFooter() {
	width, height := p.pdf.GetPageSize()
	pageLabel := "Page %s of " + pageCountAlias
	if p.options.German {
		pageLabel = "Seite %s von " + pageCountAlias
	}
	pageLabel = strings.Replace(pageLabel, "%s", strconv.Itoa(p.pdf.PageNo()), 1)
	top, line := height-footerHeight, p.smallSize*pointMM*lineFactor
	number := run{text: strings.Replace(pageLabel, pageCountAlias, "00", 1), size: p.smallSize, colour: muted}
	x := width - margin - p.width(number)
	number.text = pageLabel
	p.draw(x, top, line, []run{number})
	// the zone of all times on the page
	printed := FormatTime(p.options.Printed, p.options.German) + " " + p.options.Printed.Location().String()
	title := run{text: printed + "  ·  " + p.options.Title, size: p.smallSize, colour: muted}
	title.text = p.truncate(title, x-margin-10)
	p.draw(margin, top, line, []run{title})
}

// FormatTime formats a date and time for a document, in the time's own zone.
func FormatTime(at time.Time, german bool) string {
	if german {
		return at.Format("02.01.2006 15:04")
	}
	return at.Format("2 Jan 2006, 15:04")
}

// FormatDate formats a date for a document.
func FormatDate(at time.Time, german bool) string {
	if german {
		return at.Format("02.01.2006")
	}
	return at.Format("2 Jan 2006")
}

// drawRule draws a thin horizontal line across the text width at the current position.
func (p *Document) drawRule() {
	width, _ := p.pdf.GetPageSize()
	p.pdf.SetDrawColor(rule.r, rule.g, rule.b)
	p.pdf.SetLineWidth(0.25)
	p.pdf.Line(p.left, p.pdf.GetY(), width-margin, p.pdf.GetY())
}

// availableWidth returns the width between the current left edge and the right margin.
func (p *Document) availableWidth() float64 {
	width, _ := p.pdf.GetPageSize()
	return width - margin - p.left
}

// bottom returns the lowest position for text on a page.
func (p *Document) bottom() float64 {
	_, height := p.pdf.GetPageSize()
	return height - footerHeight - 2
}

// ensureSpace starts a new page if less than height is left on this one.
func (p *Document) ensureSpace(height float64) {
	if p.pdf.GetY()+height > p.bottom() {
		p.pdf.AddPage()
		p.pdf.SetY(margin)
	}
}

func (p *Document) advance(height float64) { p.pdf.SetY(p.pdf.GetY() + height) }

// headingSize scales a heading's size for large print.
func (p *Document) headingSize(size float64) float64 {
	if p.options.Large {
		return size * 1.25
	}
	return size
}

// Title writes the document's title, with its type (docType) above it.
func (p *Document) Title(docType, title string) {
	if docType != "" {
		p.writeLine(run{text: docType, size: p.textSize, colour: muted})
	}
	p.writeParagraph([]run{{text: title, style: bold, size: p.headingSize(16)}})
	p.advance(blockGap)
}

// Heading starts a section. It is never left alone at the end of a page.
func (p *Document) Heading(text string) { p.writeHeading(text, 12) }

// writeHeading writes a bold heading of the given size in points, on a new page unless four lines of text fit below it.
func (p *Document) writeHeading(text string, size float64) {
	size = p.headingSize(size)
	p.ensureSpace(size*pointMM*lineFactor + 4*p.textSize*pointMM*lineFactor)
	p.advance(blockGap)
	p.writeParagraph([]run{{text: text, style: bold, size: size}})
	p.advance(blockGap / 2)
}

// Text writes a paragraph of plain text.
func (p *Document) Text(text string) {
	p.writeParagraph([]run{{text: text}})
	p.advance(blockGap)
}

// Note writes an explanatory line in small type.
func (p *Document) Note(text string) {
	p.writeParagraph([]run{{text: text, size: p.smallSize, colour: muted}})
	p.advance(blockGap / 2)
}

// Byline writes the author and time above a comment.
func (p *Document) Byline(author, when string) {
	p.ensureSpace(4 * p.textSize * pointMM * lineFactor)
	p.advance(blockGap / 2)
	p.writeParagraph([]run{{text: author, style: bold}, {text: "   " + when, size: p.smallSize, colour: muted}})
}

// Field is a labelled value.
type Field struct{ Name, Value string }

// Fields writes labelled values in two columns. A pair that does not fit on the page is written as paragraphs.
func (p *Document) Fields(fields []Field) {
	half := (p.availableWidth() - 6) / 2
	nameWidth := 0.0
	for _, field := range fields {
		nameWidth = max(nameWidth, p.width(run{text: field.Name, size: p.smallSize}))
	}
	nameWidth = min(nameWidth+4, half*0.45)
	for i := 0; i < len(fields); i += 2 {
		pair := fields[i:min(i+2, len(fields))]
		var columns [2][][]run
		lines := 1
		for at, field := range pair {
			columns[at] = p.wrap([]run{{text: field.Value}}, half-nameWidth)
			lines = max(lines, len(columns[at]))
		}
		p.ensureSpace(float64(min(lines, 10)) * p.textSize * pointMM * lineFactor)
		top := p.pdf.GetY()
		height := p.textSize * pointMM * lineFactor
		if top+float64(lines)*height > p.bottom() { // too long for the page; paragraphs can continue on the next
			for _, field := range pair {
				p.writeParagraph([]run{{text: field.Name + "  ", size: p.smallSize, colour: muted}, {text: field.Value}})
			}
			continue
		}
		for at, field := range pair {
			x := p.left + float64(at)*(half+6)
			p.draw(x, top, height, []run{{
				text: p.truncate(run{text: field.Name, size: p.smallSize}, nameWidth-1), size: p.smallSize, colour: muted,
			}})
			for n, line := range columns[at] {
				p.draw(x+nameWidth, top+float64(n)*height, height, line)
			}
		}
		p.pdf.SetY(top + float64(lines)*height + 0.6)
	}
	p.advance(blockGap)
}

// Write finishes the document and writes it.
func (p *Document) Write(to io.Writer) error {
	p.noteMissingScripts()
	return p.pdf.Output(to)
}

// writeLine writes one line, truncated if it is too long.
func (p *Document) writeLine(r run) {
	height := cmp.Or(r.size, p.textSize) * pointMM * lineFactor
	p.ensureSpace(height)
	r.text = p.truncate(r, p.availableWidth())
	p.draw(p.left, p.pdf.GetY(), height, []run{r})
	p.advance(height)
}
