package config

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/finding"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/sla"
)

// Load reads and checks one version of the files. It gives either a configuration or everything that is wrong, by file and line.
func (s *Schema) Load(tree Tree) (*Configuration, []Mistake) {
	made, mistakes, _ := s.Check(tree)
	return made, mistakes
}

// Check is Load that also tells what is passed over in the files, whether something is wrong in them or not.
func (s *Schema) Check(tree Tree) (made *Configuration, mistakes, notices []Mistake) {
	l := &Loader{schema: s, tree: tree, config: &Configuration{
		schema: s, sections: map[string]any{},
		Workflows: map[string]*workflow.Machine{}, Lists: map[string][]Choice{},
		Calendars: map[string]*sla.Calendar{}, Mappings: map[string]Mapping{}, Fields: map[string][]record.Definition{},
	}}
	l.files()
	l.each(filesFields, l.fields)
	l.loadSections(StageFields)
	l.roles()
	l.priorities()
	l.usual()
	l.categories()
	l.choices()
	l.loadSections(StageWorkflows)
	l.workflows()
	l.conditions()
	l.each(filesCalendar, l.calendar)
	l.each(filesSLA, l.sla)
	l.each(filesManner, l.manner)
	l.defaults()
	l.each(filesTemplate, l.template)
	l.each(filesLaterTemplate, l.template)
	l.each(filesReply, l.reply)
	l.each(filesMacro, l.macro)
	l.each(filesDashboard, l.dashboard)
	l.config.Clockwork = clockwork(l.tree)
	l.each(filesForm, l.form)
	l.each(filesApprovals, l.approvals)
	l.usualApprovals()
	l.each(fileLetterhead, l.letterhead)
	l.each(filesAutomation, l.automation)
	l.each(filesRecurring, l.recurring)
	l.each(filesMapping, l.mapping)
	l.each(filesRunbook, l.runbook)
	l.loadSections(StageLast)
	tree.finish(l.problems)
	tree.finish(l.config.Notices)
	if len(l.problems) > 0 {
		return nil, l.problems, l.config.Notices
	}
	l.config.kinds = l.config.Kinds()
	return l.config, nil, l.config.Notices
}

// finish sorts what was found by its place, and says what was probably meant there.
func (t Tree) finish(found []Mistake) {
	slices.SortStableFunc(found, func(a, b Mistake) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
	})
	for i := range found {
		if word := t.wordAt(&found[i]); word != "" && found[i].Meant == "" && !slices.Contains(found[i].Allowed, word) {
			found[i].Meant = finding.Nearest(word, found[i].Allowed)
		}
	}
}

// wordAt gives the name or value that stands at a place.
func (t Tree) wordAt(at *Mistake) string {
	lines := strings.Split(t[at.File], "\n")
	if at.Line > len(lines) {
		return ""
	}
	line := []rune(lines[at.Line-1])
	rest := strings.TrimLeft(string(line[min(at.Column-1, len(line)):]), `"'`)
	if end := strings.IndexAny(rest, `:,]}#"'`); end >= 0 {
		rest = rest[:end]
	}
	return strings.TrimSpace(rest)
}

// Loader holds the state of one load: the files, the configuration so far, and the problems found.
type Loader struct {
	schema   *Schema
	tree     Tree
	config   *Configuration
	problems []Mistake
	// roleKeys and stateKeys are what was written even where it is not valid, so that one mistake is told once.
	roleKeys  []string
	stateKeys map[string][]string
	// shownWhen are the fields that others of one's own depend on, as written: they are looked up once all fields are known.
	shownWhen []dependence
}

// files looks for files that are missing and for names that mean nothing. Folders of a newer version are left alone.
func (l *Loader) files() {
	known := map[string]bool{".": true}
	for _, s := range l.schema.cachedFiles() {
		known[path.Dir(s.Pattern)] = true
		if _, there := l.tree[s.Pattern]; s.Required && !there {
			l.problems = append(l.problems, ofFile(s.Pattern, "The file is missing. "+s.Means))
		}
	}
	for _, file := range sortedKeys(l.tree) {
		if _, meant := l.schema.Describe(file); meant || !known[path.Dir(file)] {
			continue
		}
		if place := l.schema.StoredPath(file); place != file {
			l.config.Notices = append(l.config.Notices, ofFile(
				file, "Devices with the first release of Holdfast stop following the configuration because of this file. Keep it at "+place+".",
			))
			continue
		}
		meaningless := ofFile(file, "A file of this name has no meaning here. It is passed over.")
		meaningless.Allowed = l.schema.patterns(path.Dir(file))
		meaningless.Meant = finding.Nearest(file, meaningless.Allowed)
		l.config.Notices = append(l.config.Notices, meaningless)
	}
}

// ofFile is a mistake of a whole file.
func ofFile(file, what string) Mistake { return Mistake{File: file, Line: 1, Column: 1, What: what} }

func (s *Schema) patterns(folder string) []string {
	var allowed []string
	for _, shape := range s.cachedFiles() {
		if path.Dir(shape.Pattern) == folder {
			allowed = append(allowed, shape.Pattern)
		}
	}
	return allowed
}

// each loads all files of a pattern, in the order of their names.
func (l *Loader) each(pattern string, load func(file string)) {
	for _, file := range l.tree.Matching(pattern) {
		load(file)
	}
}

// Read gives a file's document, or nil when the file is missing, which files has told already, or no YAML. What does not fit the file's shape is left out of
// target, and what hangs on it is not checked.
func (l *Loader) Read(file string, target any) *Document {
	content, there := l.tree[file]
	if !there {
		return nil
	}
	return l.ReadText(file, content, target)
}

// ReadText is like Read, but takes the content from the caller, such as a default from the starter configuration.
func (l *Loader) ReadText(file, content string, target any) *Document {
	d := readDocument(file, content, 0, l.schema.shapeOf(file), target)
	if d.unreadable {
		l.Collect(d)
		return nil
	}
	return d
}

func (l *Loader) Collect(d *Document) {
	l.problems = append(l.problems, d.problems...)
	l.config.Notices = append(l.config.Notices, d.notices...)
}

// KeyOf gives the key that a file's name stands for.
func KeyOf(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }

func (l *Loader) priorities() {
	var content priority.Definition
	d := l.Read(filePriorities, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	if d.note(priority.Check(content)...); len(d.problems) > 0 {
		return
	}
	made, err := priority.New(content)
	d.AddError("matrix", err)
	l.config.Priorities = made
}

// usual loads what new tickets have where nobody says otherwise.
func (l *Loader) usual() {
	var content priority.Usual
	d := l.Read(fileUsual, &content)
	if d == nil || l.config.Priorities == nil {
		return
	}
	defer l.Collect(d)
	if d.note(l.config.Priorities.CheckUsual(content)...); len(d.problems) == 0 {
		l.config.Priorities = l.config.Priorities.WithUsual(content)
	}
}

func (l *Loader) categories() {
	var content struct {
		Categories []Category `yaml:"categories"`
	}
	d := l.Read(fileCategories, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	keys := make([]string, len(content.Categories))
	for i, c := range content.Categories {
		keys[i] = c.Key
	}
	d.CheckUniqueKeys("categories", keys)
	if !d.keyless() {
		l.config.Categories = content.Categories
	}
}

func (l *Loader) choices() {
	var content struct {
		Choices map[string][]Choice `yaml:"choices"`
	}
	d := l.Read(fileChoices, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	for field, choices := range content.Choices {
		keys := make([]string, len(choices))
		for i, c := range choices {
			keys[i] = c.Key
		}
		d.CheckUniqueKeys("choices."+field, keys)
	}
	if !d.keyless() {
		l.config.Lists = content.Choices
	}
}

// workflows loads the life cycles of all kinds that have one. Those of tickets have to be there; the others have a built-in one.
func (l *Loader) workflows() {
	for _, kind := range l.schema.laterKinds() {
		for _, file := range []string{pathOfLifecycle(kind), folderLifecycles + "/" + kind + ".yaml"} {
			if _, there := l.tree[file]; there {
				l.LoadWorkflow(kind, file)
				break
			}
		}
	}
}

// LoadWorkflow loads the life cycle of a kind and checks the fields and roles that it names.
func (l *Loader) LoadWorkflow(kind, file string) {
	content := workflow.Definition{}
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	content.Kind = kind
	if l.stateKeys == nil {
		l.stateKeys = map[string][]string{}
	}
	for i, s := range content.States {
		if !d.keyless() {
			l.stateKeys[kind] = append(l.stateKeys[kind], s.Key)
		}
		content.States[i].Required = d.DropUnknown(fmt.Sprintf("states[%d].required", i), l.called(kind, s.Required), l.fieldNames(kind), "field")
	}
	for i, t := range content.Transitions {
		content.Transitions[i].Required = d.DropUnknown(fmt.Sprintf("transitions[%d].required", i), l.called(kind, t.Required), l.fieldNames(kind), "field")
		l.checkRoles(d, fmt.Sprintf("transitions[%d].roles", i), t.Roles)
		for entry, field := range map[string]string{"taken_on": t.TakenOn, "taken_after": t.TakenAfter} {
			if field != "" {
				d.CheckAllowed(fmt.Sprintf("transitions[%d].%s", i, entry), field, l.fieldNames(kind), "field")
			}
		}
	}
	if len(d.misread) > 0 {
		d.note(workflow.CheckParts(content)...)
		return
	}
	if d.note(workflow.Check(content)...); len(d.problems) > 0 {
		return
	}
	made, err := workflow.New(content)
	d.AddError("states", err)
	l.config.Workflows[kind] = made
}

// checkRoles tells roles that do not exist, unless the roles themselves could not be read.
func (l *Loader) checkRoles(d *Document, path string, roles []string) {
	for i, role := range roles {
		l.checkRole(d, fmt.Sprintf("%s[%d]", path, i), role)
	}
}

func (l *Loader) checkRole(d *Document, path, role string) {
	if len(l.roleKeys) > 0 {
		d.CheckAllowed(path, role, l.roleKeys, "role")
	}
}

// called gives the names of fields as records know them: those of one's own may be called by their keys.
func (l *Loader) called(kind string, words []string) []string {
	definition, known := l.config.Kinds().Kind(kind)
	if !known {
		return words
	}
	names := make([]string, len(words))
	for i, word := range words {
		names[i] = definition.Called(word)
	}
	return names
}

func (l *Loader) fieldNames(kind string) []string {
	definition, known := l.config.Kinds().Kind(kind)
	if !known {
		return nil
	}
	names := make([]string, 0, len(definition.Fields))
	for _, f := range definition.Fields {
		names = append(names, f.Name)
	}
	return names
}
