package config

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/finding"
	"holdfast/backend/engine/trait"
)

func (l *Loader) template(file string) {
	content := Template{Key: KeyOf(file), File: file}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	names := slices.DeleteFunc(l.fieldNames(content.Kind), func(name string) bool {
		return slices.Contains([]string{trait.FieldNumber, trait.FieldStatus, trait.FieldPriority, trait.FieldSource}, name)
	})
	content.Fields = l.filledIn(d, content.Kind, content.Fields, names)
	for _, section := range l.schema.Sections {
		if section.CompleteTemplate != nil {
			section.CompleteTemplate(&content)
		}
	}
	if len(content.Tasks) > 0 && path.Dir(file) != path.Dir(filesLaterTemplate) {
		l.config.Notices = append(l.config.Notices, ofFile(
			file, "Devices with the first release of Holdfast stop following the configuration because of this file. Keep it at templates/kinds/"+path.Base(file)+".",
		))
	}
	for i := range content.Tasks {
		content.Tasks[i].File = file
	}
	l.config.Templates = append(l.config.Templates, content)
}

func (l *Loader) reply(file string) {
	content := Reply{Key: KeyOf(file), File: file}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	kind := content.Kind
	if kind == "" {
		kind = l.schema.DefaultTicketKind // what the fields and states of a reply for all are held against
	}
	if states := l.stateKeys[kind]; content.Status != "" && len(states) > 0 {
		d.CheckAllowed("status", content.Status, states, "state")
	}
	content.Fields = l.filledIn(d, kind, content.Fields, l.fieldNames(kind))
	l.config.Replies = append(l.config.Replies, content)
}

func (l *Loader) letterhead(file string) {
	if d := l.Read(file, &l.config.Letterhead); d != nil {
		l.Collect(d)
	}
}

// filledIn gives the values that a text fills in by the names that records know, without those of fields that are none of the known ones.
func (l *Loader) filledIn(d *Document, kind string, given map[string]string, known []string) map[string]string {
	return l.filledInAt(d, "fields", kind, given, known)
}

func (l *Loader) filledInAt(d *Document, at, kind string, given map[string]string, known []string) map[string]string {
	values := make(map[string]string, len(given))
	for _, word := range sortedKeys(given) {
		path := at + "." + word
		for _, name := range d.DropUnknown(path, l.called(kind, []string{word}), known, "field") {
			values[name] = given[word]
			l.checkValue(d, path, kind, name, given[word])
		}
	}
	return values
}

// checkValue tells a value that nobody could choose in the field.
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
	d.CheckAllowed(path, value, keys, "choice")
}

// mappingFile is a mapping as people write it.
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

func (l *Loader) mapping(file string) {
	var m mappingFile
	d := l.Read(file, &m)
	if d == nil {
		return
	}
	defer l.Collect(d)
	made := Mapping{
		Key: KeyOf(file), Label: m.Label, Missing: m.Missing, Zone: d.zone("zone", m.Zone), Number: m.Number, Step: m.Step, StepAt: m.StepAt,
		StepBy: m.StepBy, OpenedAt: m.OpenedAt, OpenedBy: m.OpenedBy, StateField: m.State, States: m.States, Title: m.Title, Fields: m.Fields, Facts: m.Facts,
	}
	layout, ok := dateLayout(m.DateFormat)
	if !ok {
		d.note(finding.Finding{Path: "date_format", What: fmt.Sprintf("%q is not a date format such as DD-MM-YYYY hh:mm.", m.DateFormat)})
	}
	made.DateLayout = layout
	for _, name := range sortedKeys(m.States) {
		if states := l.stateKeys[l.schema.DefaultTicketKind]; len(states) > 0 {
			d.CheckAllowed("states."+name, m.States[name], states, "state")
		}
	}
	for i, f := range m.Fields {
		path := fmt.Sprintf("fields[%d]", i)
		d.CheckAllowed(path+".field", f.Field, l.fieldNames(l.schema.DefaultTicketKind), "field")
		for _, source := range sortedKeys(f.Values) {
			l.checkValue(d, path+".values."+source, l.schema.DefaultTicketKind, f.Field, f.Values[source])
		}
	}
	l.config.Mappings[made.Key] = made
}

// dateLayout turns "DD-MM-YYYY hh:mm" into the layout of Go's time package. A format needs year, month and day.
func dateLayout(format string) (string, bool) {
	for _, part := range []string{"YYYY", "MM", "DD"} {
		if strings.Count(format, part) != 1 {
			return "", false
		}
	}
	return strings.NewReplacer("YYYY", "2006", "MM", "01", "DD", "02", "hh", "15", "mm", "04", "ss", "05").Replace(format), true
}

// runbook loads Markdown whose head, between two lines of three dashes, is YAML.
func (l *Loader) runbook(file string) {
	const fence = "---\n"
	content := l.tree[file]
	rest, begun := strings.CutPrefix(content, fence)
	head, body, ended := strings.Cut(rest, "\n"+fence)
	if !begun || !ended {
		l.problems = append(l.problems, ofFile(file, "A runbook begins with a head between two lines of three dashes, which gives its title."))
		return
	}
	made := Runbook{Path: file, Body: strings.TrimLeft(body, "\n")}
	d := readDocument(file, head+"\n", 1, l.schema.shapeOf(file), &made)
	defer l.Collect(d)
	if d.unreadable {
		return
	}
	l.checkRoles(d, "roles", made.Roles)
	if made.Review != "" {
		d.date("review", made.Review)
	}
	if made.Minutes < 0 {
		d.note(finding.Finding{Path: "minutes", What: "A runbook cannot take less than no time."})
	}
	if strings.TrimSpace(made.Body) == "" {
		d.note(finding.Finding{Path: "title", What: "The runbook has a head and nothing to do."})
	}
	l.config.Runbooks = append(l.config.Runbooks, made)
}

func sortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}
