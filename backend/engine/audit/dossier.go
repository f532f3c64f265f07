package audit

import (
	_ "embed"
	"encoding/base64"
	"html/template"
	"io"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Dossier is an audit report that renders as one HTML page, which needs neither network nor scripts. The template dossier.html uses the
// field names of these types.
type Dossier struct {
	Title    string
	Locale   i18n.Locale
	Notes    []string
	Chapters []Chapter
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
	Entry  uint64 // the commit number in its space; 0 if it is not committed yet
	At, By string
	Result record.Result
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

// dossierTexts are the fixed texts of dossier.html, by the name that it uses. Those for a Step's result are named after the result.
var dossierTexts = map[string]i18n.Text{
	"notEnclosed":           i18n.T("auditLog.dossierNotEnclosed", "not enclosed"),
	"history":               i18n.T("auditLog.dossierHistory", "History"),
	"entry":                 i18n.T("auditLog.dossierEntry", "Entry"),
	"time":                  i18n.T("auditLog.dossierTime", "Time"),
	"author":                i18n.T("auditLog.dossierAuthor", "Author"),
	"field":                 i18n.T("auditLog.dossierField", "Field"),
	"value":                 i18n.T("auditLog.dossierValue", "Value"),
	"tentative":             i18n.T("auditLog.dossierTentative", "not committed"),
	string(record.Applied):  i18n.T("auditLog.dossierApplied", "applied"),
	string(record.Merged):   i18n.T("auditLog.dossierMerged", "merged"),
	string(record.Conflict): i18n.T("auditLog.dossierConflict", "sync conflict"),
	string(record.Parked):   i18n.T("auditLog.dossierParked", "not applied"),
	string(record.Poison):   i18n.T("auditLog.dossierPoison", "cannot be evaluated"),
}

//go:embed dossier.html
var dossierPage string

// Write renders the dossier as HTML.
func (d *Dossier) Write(to io.Writer) error {
	functions := template.FuncMap{"text": func(name string) string { return d.Locale.Text(dossierTexts[name]) }}
	return template.Must(template.New("dossier").Funcs(functions).Parse(dossierPage)).Execute(to, d)
}
