package exchange

import (
	"bufio"
	"bytes"
	"io"
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/itsm/finance"
)

// exportSurvey holds what the import of one line has to know about the rest of the file.
type exportSurvey struct {
	sites        map[string]bool         // the codes of the sites that have records in the file
	restrictions map[record.ID]record.ID // the team of each restricted record
	arrivals     map[record.ID]string    // the new number of each moved ticket, by its old id
	mappable     []exportLine
	books        exportedBooks
}

// surveyMarks are texts of which one occurs in every line that the survey needs, besides those of mappedKinds.
var surveyMarks = [][]byte{
	[]byte(record.FieldRestrictedTo), []byte(sitemove.FieldMovedFrom), []byte(finance.KindClose), []byte(finance.KindStatement),
}

// Importer says how far the importing person and their device may restore an export. The zero value is for anybody who may import.
type Importer struct {
	// IsAdministrator allows keeping the system as an author, restoring earlier values, and filling in the members of existing teams.
	IsAdministrator bool
	// MayUseSite reports whether records may be created at a site. Nil allows only the importing site.
	MayUseSite func(code string) bool
}

// Survey reads the whole file before the import. It finds the records that already exist under other ids, so that they are not duplicated,
// and decides which records keep their site. The file must be at its start, and is rewound afterwards.
func (r *ExportReader) Survey(from io.ReadSeeker, directory *Directory, importer Importer) (err error) {
	r.importer = importer
	r.survey = exportSurvey{sites: map[string]bool{}, restrictions: map[record.ID]record.ID{}, arrivals: map[record.ID]string{}}
	scanner := bufio.NewScanner(from)
	scanner.Buffer(make([]byte, 64<<10), lineBytesMax)
	for scanner.Scan() { // Next reports unreadable and overlong lines later
		<-r.Priority.Open()
		r.survey.add(scanner.Bytes())
	}
	if r.idMap, err = newIDMap(r.views, directory, r.survey.mappable); err != nil {
		return err
	}
	if err = r.survey.books.compare(r.views, r.idMap); err != nil {
		return err
	}
	r.keptSites = r.sitesToKeep(directory)
	r.survey.mappable = nil
	_, err = from.Seek(0, io.SeekStart)
	return err
}

// add notes one line. Most lines only contribute their site, and are not parsed.
func (s *exportSurvey) add(raw []byte) {
	_, rest, _ := bytes.Cut(raw, []byte(`"space":"`))
	space, _, _ := bytes.Cut(rest, []byte(`"`))
	if site := record.Space(space).Site(); site != "" {
		s.sites[site] = true
	}
	if !mayBeMapped(raw) && !slices.ContainsFunc(surveyMarks, func(mark []byte) bool { return bytes.Contains(raw, mark) }) {
		return
	}
	line, err := parseLine(raw)
	if err != nil || line.ID == (record.ID{}) {
		return
	}
	if slices.Contains(mappedKinds, line.Kind) {
		s.mappable = append(s.mappable, line)
	}
	if team := line.team(); team != (record.ID{}) {
		s.restrictions[line.ID] = team
	}
	if old := sitemove.RecordIn(line.value(sitemove.FieldMovedFrom)); old != (record.ID{}) {
		s.arrivals[old] = line.value(record.FieldNumber).AsText()
	}
	s.books.add(&line)
}

// sitesToKeep returns the codes of the sites whose records stay there. The records of a single site go to the importing site instead,
// unless closed months have booked their costs under the old code.
func (r *ExportReader) sitesToKeep(directory *Directory) (codes []string) {
	if r.importer.MayUseSite == nil || len(r.survey.sites) < 2 && !r.survey.books.hasSiteStatement() {
		return nil
	}
	for code := range r.survey.sites {
		exists := slices.ContainsFunc(directory.Match(identity.Site, code), func(site DirectoryEntry) bool { return site.Code == code })
		isInFile := slices.ContainsFunc(r.survey.mappable, func(line exportLine) bool {
			return line.Kind == identity.Site && line.value(identity.FieldCode).AsText() == code
		})
		if (exists || isInFile) && r.importer.MayUseSite(code) {
			codes = append(codes, code)
		}
	}
	return codes
}

// settleMove adjusts a ticket that was exported during its move, because an import may not start one. The move is complete if the file has
// the new ticket. Otherwise the ticket stays where it was.
func (s *exportSurvey) settleMove(line *exportLine) {
	if len(line.value(sitemove.FieldMovedTo)) == 0 || len(line.value(sitemove.FieldMovedAs)) > 0 {
		return
	}
	if number := s.arrivals[line.ID]; number != "" {
		line.set(sitemove.FieldMovedAs, record.Text(number))
	} else {
		line.remove(sitemove.FieldMovedTo)
	}
}

// settleRestriction restricts a record that was exported before its restriction was lifted for certain, or before it had inherited one.
func (s *exportSurvey) settleRestriction(line *exportLine, kind *record.Kind) {
	team := line.team()
	for _, field := range kind.RestrictedWith {
		if team == (record.ID{}) {
			team = s.restrictions[line.value(field).AsRef()]
		}
	}
	if team != line.value(record.FieldRestrictedTo).AsRef() {
		line.set(record.FieldRestrictedTo, record.Ref(team))
	}
}
