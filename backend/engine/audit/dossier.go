package audit

import (
	_ "embed"
	"encoding/base64"
	"html/template"
	"io"
)

// Dossier is a page that any browser shows without a network or a script.
type Dossier struct {
	Title, Language string
	Notes           []string
	Chapters        []Chapter
}

// Chapter is a part of it.
type Chapter struct {
	Heading string
	Notes   []string
	Sheets  []Sheet
}

// Sheet shows one record.
type Sheet struct {
	Title  string
	Folded bool
	Facts  []Fact
	Files  []Enclosure
	Steps  []Step
}

// Fact is a value in words.
type Fact struct{ Label, Text string }

// Step is a change of one.
type Step struct {
	Fact
	Entry          uint64 // in the history of its space; 0: it is not agreed
	At, By, Result string
}

// Enclosure is a file; without content it is only named.
type Enclosure struct {
	Name, Hash string
	Content    []byte
}

// Address holds the file, as something to save and never to show.
func (e Enclosure) Address() template.URL {
	return template.URL("data:application/octet-stream;base64," + base64.StdEncoding.EncodeToString(e.Content))
}

// Begin starts a chapter.
func (d *Dossier) Begin(heading string, notes ...string) {
	d.Chapters = append(d.Chapters, Chapter{Heading: heading, Notes: notes})
}

// Add puts a sheet into the chapter that was begun last.
func (d *Dossier) Add(sheet Sheet) {
	last := &d.Chapters[len(d.Chapters)-1]
	last.Sheets = append(last.Sheets, sheet)
}

// Say adds a fact, unless it is empty.
func (s *Sheet) Say(label, text string) {
	if text != "" {
		s.Facts = append(s.Facts, Fact{label, text})
	}
}

//go:embed dossier.html
var dossierPage string

// Write gives it as HTML.
func (d *Dossier) Write(to io.Writer) error {
	return template.Must(template.New("dossier").Parse(dossierPage)).Execute(to, d)
}
