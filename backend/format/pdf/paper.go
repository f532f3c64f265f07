// Package pdf lays documents out on pages and writes them as PDF, without a network or anything else that this computer may lack.
package pdf

import (
	"cmp"
	"io"
	"strconv"
	"strings"
	"time"

	"codeberg.org/go-pdf/fpdf"
)

// Letter says what stands on every document: who hands it over, and what it is.
type Letter struct {
	Organisation string
	Address      []string // the lines below it
	Title        string   // of the document, for the footer and the reader's window
	German       bool     // else English
	Printed      time.Time
	Landscape    bool
	// Large is for bad light: no type below 11 points, and all of it black.
	Large bool
	// Fonts are files with fonts for scripts that the program's own lack; nil: those that computers have for them.
	Fonts []string
}

func (l *Letter) fontFiles() []string {
	if l.Fonts != nil {
		return l.Fonts
	}
	return machineFonts()
}

// Sizes in millimetres, and of type in points.
const (
	usualTextSize  = 9.5
	usualSmallSize = 8.0
	margin         = 18.0
	footerHeight   = 14.0
	lineFactor     = 1.45
	pointMM        = 25.4 / 72
	blockGap       = 2.6
)

type colour struct{ r, g, b int }

var (
	ink    = colour{28, 32, 36}
	quiet  = colour{98, 106, 114}
	accent = colour{15, 103, 104}
	shade  = colour{243, 245, 246}
	rule   = colour{205, 210, 214}
)

// Paper is a document that is being written, from top to bottom.
type Paper struct {
	pdf      *fpdf.Fpdf
	letter   Letter
	left     float64            // where text begins, as lists and quotes move it
	widths   map[string]float64 // of words, by face, for one point of size
	pictures int
	lacking  map[int]bool // the places among scripts of what could not be printed
	settings map[[2]rune]setting
	looked   bool // for fonts of this computer
	borrowed []borrowed
	chapters int

	textSize, smallSize float64 // in points
}

// New begins a document with the letterhead.
func New(letter Letter) *Paper {
	orientation := "P"
	if letter.Landscape {
		orientation = "L"
	}
	pdf := fpdf.New(orientation, "mm", "A4", "")
	p := &Paper{pdf: pdf, letter: letter, left: margin, widths: map[string]float64{}, lacking: map[int]bool{}, settings: map[[2]rune]setting{}}
	p.textSize, p.smallSize = usualTextSize, usualSmallSize
	if letter.Large {
		p.textSize, p.smallSize = 12, 11
	}
	pdf.SetMargins(margin, margin, margin)
	pdf.SetAutoPageBreak(false, 0)
	pdf.SetCellMargin(0)
	pdf.SetCreationDate(letter.Printed)
	pdf.SetModificationDate(letter.Printed)
	pdf.SetTitle(letter.Title, true)
	pdf.SetAuthor(letter.Organisation, true)
	pdf.SetLang(map[bool]string{true: "de", false: "en"}[letter.German])
	pdf.AliasNbPages(allPages)
	pdf.SetFooterFunc(p.footer)
	p.addFonts()
	pdf.AddPage()
	p.head()
	return p
}

// allPages stands for the number of pages until it is known. Its width is that of two digits, so the footer stands where it should.
const allPages = "{n}"

func (p *Paper) head() {
	if p.letter.Organisation == "" {
		return
	}
	p.line(run{text: p.letter.Organisation, style: bold, size: 11, colour: accent})
	if address := strings.Join(p.letter.Address, " · "); address != "" {
		p.line(run{text: address, size: p.smallSize, colour: quiet})
	}
	p.pdf.SetY(p.pdf.GetY() + 1.5)
	p.ruler()
	p.pdf.SetY(p.pdf.GetY() + 5)
}

func (p *Paper) footer() {
	width, height := p.pdf.GetPageSize()
	said := "Page %s of " + allPages
	if p.letter.German {
		said = "Seite %s von " + allPages
	}
	said = strings.Replace(said, "%s", strconv.Itoa(p.pdf.PageNo()), 1)
	top, line := height-footerHeight, p.smallSize*pointMM*lineFactor
	number := run{text: strings.Replace(said, allPages, "00", 1), size: p.smallSize, colour: quiet}
	x := width - margin - p.width(number)
	number.text = said
	p.draw(x, top, line, []run{number})
	printed := Moment(p.letter.Printed, p.letter.German) + " " + p.letter.Printed.Location().String() // the zone of all times on the page
	title := run{text: printed + "  ·  " + p.letter.Title, size: p.smallSize, colour: quiet}
	title.text = p.fitting(title, x-margin-10)
	p.draw(margin, top, line, []run{title})
}

// Moment writes a date with its time as documents have it. Its zone is the reader's.
func Moment(at time.Time, german bool) string {
	if german {
		return at.Format("02.01.2006 15:04")
	}
	return at.Format("2 Jan 2006, 15:04")
}

// Day writes a date.
func Day(at time.Time, german bool) string {
	if german {
		return at.Format("02.01.2006")
	}
	return at.Format("2 Jan 2006")
}

func (p *Paper) ruler() {
	width, _ := p.pdf.GetPageSize()
	p.pdf.SetDrawColor(rule.r, rule.g, rule.b)
	p.pdf.SetLineWidth(0.25)
	p.pdf.Line(p.left, p.pdf.GetY(), width-margin, p.pdf.GetY())
}

// room gives the width between where text begins and the right margin.
func (p *Paper) room() float64 {
	width, _ := p.pdf.GetPageSize()
	return width - margin - p.left
}

// bottom is where the text of a page ends.
func (p *Paper) bottom() float64 {
	_, height := p.pdf.GetPageSize()
	return height - footerHeight - 2
}

// need begins a new page where less than height is left on this one.
func (p *Paper) need(height float64) {
	if p.pdf.GetY()+height > p.bottom() {
		p.pdf.AddPage()
		p.pdf.SetY(margin)
	}
}

func (p *Paper) gap(height float64) { p.pdf.SetY(p.pdf.GetY() + height) }

// enlarged gives the size of a heading beside the text of this document.
func (p *Paper) enlarged(size float64) float64 {
	if p.letter.Large {
		return size * 1.25
	}
	return size
}

// Title writes what the document is called, with what it is above it.
func (p *Paper) Title(what, title string) {
	if what != "" {
		p.line(run{text: what, size: p.textSize, colour: quiet})
	}
	p.paragraph([]run{{text: title, style: bold, size: p.enlarged(16)}})
	p.gap(blockGap)
}

// Heading begins a part of the document. It does not stand alone at the end of a page.
func (p *Paper) Heading(text string) { p.heading(text, 12) }

func (p *Paper) heading(text string, size float64) {
	size = p.enlarged(size)
	p.need(size*pointMM*lineFactor + 4*p.textSize*pointMM*lineFactor)
	p.gap(blockGap)
	p.paragraph([]run{{text: text, style: bold, size: size}})
	p.gap(blockGap / 2)
}

// Text writes a paragraph in which nothing is markup.
func (p *Paper) Text(text string) {
	p.paragraph([]run{{text: text}})
	p.gap(blockGap)
}

// Note writes a line that explains.
func (p *Paper) Note(text string) {
	p.paragraph([]run{{text: text, size: p.smallSize, colour: quiet}})
	p.gap(blockGap / 2)
}

// Said writes who said something when, above what they said.
func (p *Paper) Said(who, when string) {
	p.need(4 * p.textSize * pointMM * lineFactor)
	p.gap(blockGap / 2)
	p.paragraph([]run{{text: who, style: bold}, {text: "   " + when, size: p.smallSize, colour: quiet}})
}

// Field is a name with what stands behind it.
type Field struct{ Name, Value string }

// Fields writes short facts in two columns, one below the other where a value is long.
func (p *Paper) Fields(fields []Field) {
	half := (p.room() - 6) / 2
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
			columns[at] = p.broken([]run{{text: field.Value}}, half-nameWidth)
			lines = max(lines, len(columns[at]))
		}
		p.need(float64(min(lines, 10)) * p.textSize * pointMM * lineFactor)
		top := p.pdf.GetY()
		height := p.textSize * pointMM * lineFactor
		if top+float64(lines)*height > p.bottom() { // longer than a page: as text, which goes on
			for _, field := range pair {
				p.paragraph([]run{{text: field.Name + "  ", size: p.smallSize, colour: quiet}, {text: field.Value}})
			}
			continue
		}
		for at, field := range pair {
			x := p.left + float64(at)*(half+6)
			p.draw(x, top, height, []run{{text: p.fitting(run{text: field.Name, size: p.smallSize}, nameWidth-1), size: p.smallSize, colour: quiet}})
			for n, line := range columns[at] {
				p.draw(x+nameWidth, top+float64(n)*height, height, line)
			}
		}
		p.pdf.SetY(top + float64(lines)*height + 0.6)
	}
	p.gap(blockGap)
}

// Write ends the document and writes it.
func (p *Paper) Write(to io.Writer) error {
	p.tellLacking()
	return p.pdf.Output(to)
}

// line writes one line, cut where it is too long.
func (p *Paper) line(r run) {
	height := cmp.Or(r.size, p.textSize) * pointMM * lineFactor
	p.need(height)
	r.text = p.fitting(r, p.room())
	p.draw(p.left, p.pdf.GetY(), height, []run{r})
	p.gap(height)
}
