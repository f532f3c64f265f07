package imports

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store/sealedfile"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/reconcile"
	"holdfast/backend/format/budget"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/ticket"
)

// source is a file being read, with the mapping that is in use.
type source struct {
	exchange.Source
	file        *sealedfile.File
	content     io.ReadSeeker // the table to read
	name        string        // of the file
	mapping     string
	columns     []string
	view        *ImportTable
	hasNoRows   bool // a question without a suggestion must be answered before they can be read
	isInventory bool // its view and mapping describe reported fields, not a table
	documents   *documentSource
	directory   *exchange.Directory
	hidden      *hiddenRecords
	newTitles   map[record.ID]string // of the assets that an inventory creates
	// survey is the table's survey, from the plan or from this read.
	survey    *exchange.Survey
	onScanned func(rows int)
	original  *exchange.OriginalRows // nil unless the rows of a table can be read
}

func (s *source) close() {
	// The file was only read, so a close error loses nothing.
	_ = s.file.Close()
}

// openSource opens the job's file as documents, a log, an inventory, a table or an export, detecting the format if none is declared. A
// corrected kind is saved in the job's request. If the file cannot be read in that format, the job still gets the columns and mapping found
// so far, so that the user can correct them.
func (im *Imports) openSource(ctx context.Context, j *job, mapping string, corrections *ImportCorrections) (*source, error) {
	const op = "imports.source"
	file, err := im.box.Open(j.path)
	if err != nil {
		return nil, fault.Wrap(err, fault.Invalid, op, i18n.T("imports.emptyFile", "The file is empty. Choose another one."))
	}
	s := &source{file: file, content: file, name: j.request.Name, mapping: mapping, survey: j.survey, onScanned: im.progress(j)}
	if s.survey != nil {
		s.columns = j.view.Columns
	}
	kind := j.request.Kind
	if corrections.Kind != "" && !j.readsTable() {
		im.update(j, func(*Import) { j.request.Kind = corrections.Kind })
	}
	as := j.request.As
	isZippedTable, err := s.unzipTable(j.request)
	switch {
	case err != nil:
		s.close()
		return nil, err
	case isZippedTable:
		as, j.format = "csv", "csv"
	case j.view.Documents != nil || HoldsDocuments(j.request):
		as = ImportAsDocuments
	}
	s.hidden = &hiddenRecords{Imports: im, fileName: s.name}
	if as == ImportAuto && j.format == "" {
		if j.format, err = im.detectFormat(s); err != nil {
			s.close()
			return nil, err
		}
	}
	if as == ImportAuto {
		as = j.format
	}
	switch as {
	case "servicenow-log":
		err = im.openLog(ctx, s)
	case ImportAsDocuments:
		err = im.openDocuments(ctx, j, s, corrections)
	case formatInventory:
		err = im.openInventory(ctx, s, corrections)
	case "csv":
		if err = refuseInventory(file); err == nil {
			err = im.openTable(ctx, s, kind, corrections)
		}
	default:
		err = im.openExport(ctx, s)
	}
	if err != nil {
		s.close()
		// Publish the columns and the mapping, so that the user can correct them. A refused correction leaves a checked table as it was.
		im.update(j, func(view *Import) {
			if view.Plan == nil || view.Table == nil {
				view.Mapping, view.Columns, view.Table = cmp.Or(s.mapping, view.Mapping), s.columns, s.view
			}
		})
		return nil, err
	}
	s.Source = exchange.WithMissingFields(s.Source, im.config.Kinds(), im.config.RequiredFields)
	return s, nil
}

// unzipTable makes s read the table in a ZIP file that holds nothing else, and reports whether it is one.
func (s *source) unzipTable(r ImportRequest) (bool, error) {
	if r.As != ImportAuto && r.As != "csv" || len(r.Files) > 1 || !strings.EqualFold(path.Ext(s.name), ".zip") {
		return false, nil
	}
	name, content, err := tabular.Unzip(s.file)
	if name != "" {
		s.name, s.content = name, bytes.NewReader(content)
	}
	return name != "", err
}

const gzipSignature = "\x1f\x8b"

// detectFormat determines the file's format from its content, and stores a table's headings in s.
func (im *Imports) detectFormat(s *source) (string, error) {
	file := s.file
	start := make([]byte, 64)
	n, err := io.ReadFull(file, start)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) && !errors.Is(err, io.EOF) {
		return "", err
	}
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return "", err
	}
	if strings.HasPrefix(string(start[:n]), gzipSignature) {
		return "", fault.New(fault.Invalid, "imports.detectFormat", i18n.T(
			"imports.compressedFile", "The file is compressed with gzip. Unpack it, and import the unpacked file.",
		))
	}
	if strings.HasPrefix(strings.TrimSpace(string(start[:n])), "{") && exchange.RequireExport(file) == nil {
		return "jsonl", nil
	}
	if found, err := isInventory(file); found || err != nil {
		return formatInventory, err
	}
	table, err := tabular.Open(file, tabular.Options{})
	if err != nil {
		return "", err
	}
	if table.Question == nil {
		s.columns = table.Headings
	}
	mapping, _, err := im.config.LogMapping("")
	if err == nil && table.Question == nil && exchange.IsLog(&mapping, table.Headings) {
		return "servicenow-log", nil
	}
	return "csv", nil
}

// openUsualList opens a table, and takes the usual list of a JSON file that has several. columns may be nil.
func openUsualList(from io.ReadSeeker, columns []string) (*tabular.Table, error) {
	table, err := tabular.Open(from, tabular.Options{Columns: columns})
	if err == nil && table.Question != nil && table.Question.Default != "" {
		return tabular.Open(from, tabular.Options{Sheet: table.Question.Default})
	}
	return table, err
}

// space returns the space that imports write to: that of the importing user's site.
func (im *Imports) space() record.Space { return record.SiteSpace(im.config.Actor.Site) }

// openExport makes s read a Holdfast export, and maps its records to those that already exist under other ids. It fails for any other
// JSON.
func (im *Imports) openExport(ctx context.Context, s *source) error {
	if err := exchange.RequireExport(s.file); err != nil {
		return cmp.Or(refuseInventory(s.file), err)
	}
	directory, err := exchange.NewDirectory(ctx, im.config.Store)
	if err != nil {
		return err
	}
	importer, err := im.importer()
	if err != nil {
		return err
	}
	directory.MayReserveNumbers = importer.IsAdministrator
	lines := exchange.ReadLines(s.file, im.config.Kinds(), im.config.Store)
	lines.Currencies = im.config.Configuration().Currencies
	lines.Priority = im.config.Store.Priority()
	s.Source, s.directory = lines, directory
	return lines.Survey(s.file, directory, importer)
}

// importer returns how far an export may be restored here. Only an administrator creates records at other sites, and only at those that
// this device syncs.
func (im *Imports) importer() (exchange.Importer, error) {
	isAdministrator, err := im.config.May(im.config.Actor.Person, policy.RoleGrant)
	if err != nil || !isAdministrator {
		return exchange.Importer{}, err
	}
	device, err := im.config.Store.View(identity.DeviceRecord(im.config.Device))
	return exchange.Importer{IsAdministrator: true, MayUseSite: func(code string) bool {
		return device != nil && desk.SiteCodePattern.MatchString(code) &&
			(device.Text(identity.FieldRole) == identity.RoleNode || slices.Contains(identity.SitesOf(device), code))
	}}, err
}

// openLog makes s read its file as a ServiceNow incident event log. It uses the column mapping in s.mapping or, without one, the
// configured mapping, and stores the text of the one that it used in s.mapping.
func (im *Imports) openLog(ctx context.Context, s *source) error {
	mapping, text, err := im.config.LogMapping(s.mapping)
	if err != nil {
		return err
	}
	s.mapping = text
	kinds := []string{identity.Person}
	for _, field := range mapping.Fields {
		if field.Kind != "" {
			kinds = append(kinds, field.Kind)
		}
	}
	im.config.CatchUp(ctx)
	directory, err := im.directoryOf(ctx, kinds...)
	if err != nil {
		return err
	}
	s.Source, err = exchange.ReadLog(s.file, mapping, im.space(), im.config.Store, directory)
	return err
}

// openTable makes s read a table with the supplied, saved or suggested mapping and the user's corrections. It stores the resulting
// mapping, layout and open questions in s even if reading the table fails.
func (im *Imports) openTable(ctx context.Context, s *source, kind string, corrections *ImportCorrections) error {
	var found savedMapping
	var saved bool
	mapping, err := parseMapping(s.mapping)
	isDeclined := corrections.IgnoreSaved != nil && *corrections.IgnoreSaved
	if s.mapping == "" {
		if found, saved, err = im.savedMappingFor(s, corrections.Answers); isDeclined {
			err = nil
		} else {
			mapping = found.Mapping
		}
	}
	if err != nil {
		return err
	}
	kind = cmp.Or(corrections.Kind, kind)
	isOtherKind := kind != "" && kind != mapping.Kind && !(ticket.IsTicket(kind) && ticket.IsTicket(mapping.Kind))
	// Releases that did not ask for the kind took any table with names for a list of people.
	if saved && (isOtherKind || kind == "" && !found.KindChecked && mapping.Kind == identity.Person) {
		mapping = exchange.TableMapping{Answers: mapping.Answers}
	}
	if mapping.Kind == "" || corrections.Kind == "" {
		mapping.Kind = cmp.Or(kind, mapping.Kind)
	}
	if mapping, err = applyCorrections(mapping, corrections); err != nil {
		return err
	}
	if len(mapping.Fields) == 0 && s.survey == nil {
		mapping.Fields = nil
	}
	if s.directory == nil {
		if s.directory, err = exchange.NewDirectory(ctx, im.config.Store); err != nil {
			return err
		}
	}
	importer, err := im.importer()
	if err != nil {
		return err
	}
	options := exchange.TableOptions{
		Chosen: corrections.Columns, TitleColumn: corrections.Answers[exchange.QuestionTitle], HasKind: kind != "",
		HasNoKey: corrections.Key != nil, SetsAnyStatus: importer.IsAdministrator,
		Space: im.space(), Views: im.config.Store, Directory: s.directory, Choice: im.choice, Phase: im.config.Phase,
		Initial: im.config.Initial, Currencies: im.config.Configuration().Currencies,
		Zone:    im.config.Zone(),
		Columns: s.columns, IsSaved: saved && mapping.Fields != nil, Survey: s.survey, OnScanned: s.onScanned, Now: im.config.Wall(),
		FileName: s.name, Locale: im.noteLocale(),
	}
	options.History = func(id record.ID) ([]record.Change, error) { return im.config.Store.History(ctx, id) }
	options.Hidden = func(kind *record.Kind) ([]exchange.HiddenRecord, error) { return s.hidden.of(ctx, kind) }
	options.Choices = func(kind, field string) (choices []record.Choice) {
		for _, choice := range im.config.Choices(kind, field) {
			choices = append(choices, record.Choice{Key: choice.Key, Label: choice.Label})
		}
		return choices
	}
	table, err := exchange.ReadTable(s.content, mapping, im.config.Kinds(), options)
	if table == nil && !isDeclined && len(corrections.Answers) == 0 { // Only an invalid answer leaves no table.
		return blameSiteMapping(err, found.site)
	}
	if table != nil {
		s.columns, s.hasNoRows = table.FileHeadings(), !table.CanReadRows()
		s.view, s.survey = im.tableView(&table.Layout), nil
		s.view.Saved = found.describe(isDeclined, options.IsSaved && table.Mapping.Kind == mapping.Kind)
		s.view.Reusable = table.Mapping.Headings != exchange.HeadingsAbsent // Made-up headings say nothing about the next file.
		if err == nil && !s.hasNoRows {
			s.survey, s.original = &table.Survey, table.OriginalRows()
		}
		shown, marshalErr := writeMapping(&table.Mapping)
		if marshalErr != nil {
			return marshalErr
		}
		s.mapping = string(shown)
		s.Source = reconcile.WithPrecedence(table, im.cmdb(ctx))
	}
	return err
}

// writeMapping returns a mapping as YAML. The library cannot read back its own form of some keys, such as those with line breaks, so it
// falls back on JSON, which is YAML too.
func writeMapping(mapping *exchange.TableMapping) ([]byte, error) {
	written, err := yaml.Marshal(mapping)
	var read exchange.TableMapping
	if err == nil && yaml.Unmarshal(written, &read) == nil && maps.Equal(read.Fields, mapping.Fields) &&
		maps.Equal(read.Formats, mapping.Formats) && maps.EqualFunc(read.Words, mapping.Words, maps.Equal) {
		return written, nil
	}
	return json.MarshalIndent(mapping, "", "  ")
}

// parseMapping reads the text of a mapping file. An empty text is the zero mapping.
func parseMapping(text string) (mapping exchange.TableMapping, err error) {
	if text == "" {
		return mapping, nil
	}
	if err = budget.UnmarshalYAML([]byte(text), &mapping, yaml.Strict()); err == nil || fault.Is(err, fault.Invalid) {
		return mapping, err
	}
	return mapping, fault.Wrap(err, fault.Invalid, "imports.mapping", i18n.T(
		"imports.mappingUnreadable", "The mapping cannot be read: {{.detail}}", "detail", yaml.FormatError(err, false, false),
	))
}

// choice returns the key of the option that a cell names, or "".
func (im *Imports) choice(kind, field, word string) string {
	var choices []config.Choice
	for _, choice := range im.config.Choices(kind, field) {
		choices = append(choices, config.Choice{Key: choice.Key, Label: choice.Label})
	}
	return exchange.MatchChoice(choices, field, word)
}

func contains(list []string, wanted string) bool { return slices.Contains(list, wanted) }

// noteLocale returns the language of the notes that an import writes: the importing person's, or else English.
func (im *Imports) noteLocale() i18n.Locale {
	if operator, err := im.config.Store.View(im.config.Actor.Person); err == nil && operator != nil {
		return i18n.For(operator.Text(identity.FieldLanguage), "en")
	}
	return i18n.For("en")
}
