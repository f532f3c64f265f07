package config

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
)

// loadTemplate adds one record template with its tasks to the configuration, after validating its field values and calling each
// section's CompleteTemplate. A template cannot set the number, status, priority or source.
func (l *Loader) loadTemplate(file string) {
	content := Template{Key: KeyOf(file), File: file}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	names := slices.DeleteFunc(l.fieldNames(content.Kind), func(name string) bool {
		return slices.Contains([]string{trait.FieldNumber, trait.FieldStatus, trait.FieldPriority, trait.FieldSource}, name)
	})
	content.Fields = l.parseFieldValues(d, content.Kind, content.Fields, names)
	for _, section := range l.schema.Sections {
		if section.CompleteTemplate != nil {
			section.CompleteTemplate(&content)
		}
	}
	for i := range content.Tasks {
		content.Tasks[i].File = file
	}
	l.config.Templates = append(l.config.Templates, content)
}

// loadReply reads one canned response, adds it to the configuration and reports any invalid status or field value that it sets.
func (l *Loader) loadReply(file string) {
	content := Reply{Key: KeyOf(file), File: file}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	kind := content.Kind
	if kind == "" {
		kind = l.schema.DefaultTicketKind // a response for all kinds is validated against this one
	}
	if states := l.stateKeys[kind]; content.Status != "" && len(states) > 0 {
		d.CheckAllowed("status", content.Status, states, UnknownState)
	}
	content.Fields = l.parseFieldValues(d, kind, content.Fields, l.fieldNames(kind))
	l.config.Replies = append(l.config.Replies, content)
}

// loadLetterhead loads the letterhead of printed documents into the configuration and reports the file's problems.
func (l *Loader) loadLetterhead(file string) {
	if d := l.Read(file, &l.config.Letterhead); d != nil {
		l.Collect(d)
	}
}

// parseFieldValues validates the field values in a file's entry "fields", and returns them. See parseFieldValuesAt.
func (l *Loader) parseFieldValues(d *Document, kind string, written map[string]string, known []string) map[string]string {
	return l.parseFieldValuesAt(d, "fields", kind, written, known)
}

// parseFieldValuesAt validates the field values at a path and returns them by stored field name. Fields that are not among known are
// dropped with a notice.
func (l *Loader) parseFieldValuesAt(d *Document, at, kind string, written map[string]string, known []string) map[string]string {
	values := make(map[string]string, len(written))
	for _, fieldKey := range sortedKeys(written) {
		path := at + "." + fieldKey
		for _, name := range d.DropUnknown(path, l.resolveFieldNames(kind, []string{fieldKey}), known, UnknownField) {
			values[name] = written[fieldKey]
			l.checkValue(d, path, kind, name, written[fieldKey])
		}
	}
	return values
}

// checkValue reports a value that is not one of the field's choices. It accepts anything if the field has none, or if the priorities or
// roles failed to load.
func (l *Loader) checkValue(d *Document, path, kind, field, value string) {
	if l.config.Priorities == nil || l.config.Policy == nil || value == "" {
		return
	}
	choices := l.config.Choices(kind, field)
	if len(choices) == 0 {
		return
	}
	keys := make([]string, len(choices))
	for i, c := range choices {
		keys[i] = c.Key
	}
	d.CheckAllowed(path, value, keys, UnknownChoice)
}

// mappingFile is the YAML form of an import mapping.
type mappingFile struct {
	Label      string            `yaml:"label"`
	Missing    string            `yaml:"missing"`
	DateFormat string            `yaml:"date_format"`
	Zone       string            `yaml:"zone"`
	Number     string            `yaml:"number"`
	Step       string            `yaml:"step"`
	StepAt     string            `yaml:"step_at"`
	StepBy     string            `yaml:"step_by"`
	OpenedAt   string            `yaml:"opened_at"`
	OpenedBy   string            `yaml:"opened_by"`
	State      string            `yaml:"state"`
	States     map[string]string `yaml:"states"`
	Title      []string          `yaml:"title"`
	Fields     []MappedField     `yaml:"fields"`
	Facts      []string          `yaml:"facts"`
}

// loadMapping reads one import mapping, adds it to the configuration and reports its problems. It validates the time zone and date format,
// and checks the states, fields and values that it maps to against the default ticket kind.
func (l *Loader) loadMapping(file string) {
	var m mappingFile
	d := l.Read(file, &m)
	if d == nil {
		return
	}
	defer l.Collect(d)
	loaded := Mapping{
		Key: KeyOf(file), Label: m.Label, Missing: m.Missing, Zone: d.parseZone("zone", m.Zone), Number: m.Number, Step: m.Step,
		StepAt: m.StepAt,
		StepBy: m.StepBy, OpenedAt: m.OpenedAt, OpenedBy: m.OpenedBy, StateField: m.State, States: m.States, Title: m.Title,
		Fields: m.Fields, Facts: m.Facts,
	}
	layout, ok := dateLayout(m.DateFormat)
	if !ok {
		d.addFindings(finding.Finding{
			Path: "date_format",
			What: i18n.T(
				"config.invalidDateFormat", "“{{.format}}” is not a date format such as DD-MM-YYYY hh:mm.", "format", m.DateFormat,
			),
		})
	}
	loaded.DateLayout = layout
	for _, name := range sortedKeys(m.States) {
		if states := l.stateKeys[l.schema.DefaultTicketKind]; len(states) > 0 {
			d.CheckAllowed("states."+name, m.States[name], states, UnknownState)
		}
	}
	for i, f := range m.Fields {
		path := fmt.Sprintf("fields[%d]", i)
		d.CheckAllowed(path+".field", f.Field, l.fieldNames(l.schema.DefaultTicketKind), UnknownField)
		for _, source := range sortedKeys(f.Values) {
			l.checkValue(d, path+".values."+source, l.schema.DefaultTicketKind, f.Field, f.Values[source])
		}
	}
	l.config.Mappings[loaded.Key] = loaded
}

// dateLayout converts a format such as "DD-MM-YYYY hh:mm" to a layout of package time. It returns false unless year, month and day each
// occur once.
func dateLayout(format string) (string, bool) {
	for _, part := range []string{"YYYY", "MM", "DD"} {
		if strings.Count(format, part) != 1 {
			return "", false
		}
	}
	return strings.NewReplacer("YYYY", "2006", "MM", "01", "DD", "02", "hh", "15", "mm", "04", "ss", "05").Replace(format), true
}

// loadRunbook adds one runbook, a Markdown file with YAML front matter, to the configuration. It reports missing front matter, unknown
// roles, an invalid review date, a negative duration and an empty body.
func (l *Loader) loadRunbook(file string) {
	content := l.tree[file]
	rest, begun := strings.CutPrefix(content, frontMatterFence)
	head, body, ended := strings.Cut(rest, "\n"+frontMatterFence)
	if !begun || !ended {
		l.problems = append(
			l.problems,
			fileProblem(
				file,
				i18n.T(
					"config.runbookFrontMatter",
					"A runbook must start with front matter between two lines of three dashes, which contains its title.",
				),
			),
		)
		return
	}
	loaded := Runbook{Path: file, Body: strings.TrimLeft(body, "\n")}
	d := readDocument(file, head+"\n", 1, l.schema.shapeOf(file), &loaded)
	defer l.Collect(d)
	if d.unreadable {
		return
	}
	l.checkRoles(d, "roles", loaded.Roles)
	if loaded.Review != "" {
		d.parseDate("review", loaded.Review)
	}
	if loaded.Minutes < 0 {
		d.addFindings(finding.Finding{
			Path: "minutes", What: i18n.T("config.runbookNegativeDuration", "The duration of a runbook cannot be negative."),
		})
	}
	if strings.TrimSpace(loaded.Body) == "" {
		d.addFindings(finding.Finding{
			Path: "title", What: i18n.T("config.runbookEmpty", "The runbook has no content after its front matter."),
		})
	}
	l.config.Runbooks = append(l.config.Runbooks, loaded)
}

func sortedKeys[V any](m map[string]V) []string {
	return slices.Sorted(maps.Keys(m))
}
