package audit

import (
	_ "embed"
	"encoding/base64"
	"html/template"
	"io"
)

// Dossier is an audit report that renders as one HTML page, which needs neither network nor scripts. The template dossier.html uses the
// field names of these types.
type Dossier struct {
	Title, Language string
	Notes           []string
	Chapters        []Chapter
}

// Chapter is a section of a dossier.
type Chapter struct {
	Heading string
	Notes   []string
	Sheets  []Sheet
}

// Sheet shows one record in a dossier.
type Sheet struct {
	Title  string
	Folded bool
	Facts  []Fact
	Files  []Enclosure
	Steps  []Step
}

// Fact is a labelled value as display text.
type Fact struct{ Label, Text string }

// Step is one change of a field in a record's history.
type Step struct {
	Fact
	Entry          uint64 // the commit number in its space; 0 if it is not committed yet
	At, By, Result string
}

// Enclosure is an attached file. If it has no content, only its name is shown.
type Enclosure struct {
	Name, Hash string
	Content    []byte
}

// Address returns a data URL of the file, typed so that a browser downloads it and never displays it.
func (e Enclosure) Address() template.URL {
	return template.URL("data:application/octet-stream;base64," + base64.StdEncoding.EncodeToString(e.Content))
}

// AddChapter appends a chapter with introductory notes to the audit report. Later calls of Add put their sheets into it.
func (d *Dossier) AddChapter(heading string, notes ...string) {
	d.Chapters = append(d.Chapters, Chapter{Heading: heading, Notes: notes})
}

// Add appends a sheet, which shows one record, to the last chapter. AddChapter must have been called first.
func (d *Dossier) Add(sheet Sheet) {
	last := &d.Chapters[len(d.Chapters)-1]
	last.Sheets = append(last.Sheets, sheet)
}

// AddFact adds a labelled value to the record's sheet, unless text is empty.
func (s *Sheet) AddFact(label, text string) {
	if text != "" {
		s.Facts = append(s.Facts, Fact{label, text})
	}
}

//go:embed dossier.html
var dossierPage string

// Write renders the dossier as HTML.
func (d *Dossier) Write(to io.Writer) error {
	return template.Must(template.New("dossier").Parse(dossierPage)).Execute(to, d)
}
