package config

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/sla"
)

// Load reads and validates one version of the files. It returns either a configuration or all problems, sorted by file and line.
func (s *Schema) Load(tree Tree) (*Configuration, []Problem) {
	loaded, problems, _ := s.Check(tree)
	return loaded, problems
}

// LoadPublished is Load for a version that has been published. It leaves out invalid values that the release which published it ignored.
func (s *Schema) LoadPublished(tree Tree) (*Configuration, []Problem) {
	loaded, problems := s.loadPartly(tree)
	if problems = slices.DeleteFunc(problems, func(p Problem) bool { return p.wasIgnored }); len(problems) > 0 {
		return nil, problems
	}
	return loaded, nil
}

// Check parses and validates a tree of configuration files. It returns the configuration, or nil and the problems if there are any. Unlike
// Load, it also returns the notices in both cases. Equal trees may share their results, which must not be modified.
func (s *Schema) Check(tree Tree) (loaded *Configuration, problems, notices []Problem) {
	if loaded, problems = s.loadPartly(tree); len(problems) > 0 {
		return nil, problems, loaded.Notices
	}
	return loaded, nil, loaded.Notices
}

// loadPartly returns as much of a configuration as its problems allow.
func (s *Schema) loadPartly(tree Tree) (*Configuration, []Problem) {
	if known := s.recent.find(tree); known != nil {
		return known, nil
	}
	l := &Loader{schema: s, tree: tree, config: &Configuration{
		schema: s, sections: map[string]any{}, SignIn: DefaultSignInPolicy(), Exports: defaultExportPolicy,
		Workflows: map[string]*workflow.Machine{}, Lists: map[string][]Choice{},
		Calendars: map[string]*sla.Calendar{}, Mappings: map[string]Mapping{}, Fields: map[string][]record.Definition{},
	}}
	l.checkFileNames()
	l.loadEach(filesFields, l.loadCustomFields)
	l.config.kinds = s.Kinds.With(l.config.Fields)
	l.loadSections(StageFields)
	l.loadRoles()
	l.loadEach(FileDuties, l.loadDuties)
	l.loadPriorities()
	l.loadTicketDefaults()
	l.loadCategories()
	l.loadChoiceLists()
	l.loadSections(StageWorkflows)
	l.loadWorkflowOverrides()
	l.resolveFieldConditions()
	l.config.kinds = s.Kinds.With(l.config.Fields) // now with the fields' conditions
	l.loadEach(filesCalendar, l.loadCalendar)
	l.loadEach(filesSLA, l.loadSLA)
	l.loadEach(filesSLAOptions, l.loadSLAOptions)
	l.checkDefaultSLAs()
	l.checkSiteSLAs()
	l.markStandardHours()
	l.loadEach(filesTemplate, l.loadTemplate)
	l.loadEach(filesLaterTemplate, l.loadTemplate)
	l.loadEach(filesReply, l.loadReply)
	l.loadEach(filesMacro, l.loadMacro)
	l.loadEach(filesDashboard, l.loadDashboard)
	l.config.SLAFingerprint = slaFingerprint(l.tree)
	l.loadEach(filesForm, l.loadForm)
	l.loadEach(FileRestrictions, l.loadRestrictions)
	l.loadEach(filesApprovals, l.loadApprovals)
	l.applyDefaultApprovals()
	l.loadEach(fileLetterhead, l.loadLetterhead)
	l.loadEach(fileExports, l.loadExports)
	l.loadEach(fileModules, l.loadModules)
	l.loadEach(fileSignIn, l.loadSignIn)
	l.loadAutomationRules()
	l.loadEach(filesRecurring, l.loadRecurring)
	l.loadEach(filesMapping, l.loadMapping)
	l.loadEach(filesTableMapping, l.loadTableMapping)
	l.loadEach(filesRunbook, l.loadRunbook)
	l.loadSections(StageLast)
	l.denominate()
	l.addPeersToDefaultWorkflows()
	tree.sortAndSuggest(l.problems)
	tree.sortAndSuggest(l.config.Notices)
	files := maps.Clone(tree) // the caller may go on editing its tree
	l.config.locale = sync.OnceValue(func() i18n.Locale { return languageOf(files) })
	if len(l.problems) > 0 {
		return l.config, l.problems
	}
	s.recent.add(files, l.config)
	return l.config, nil
}

// sortAndSuggest sorts problems by position and fills in the value that was probably meant.
func (t Tree) sortAndSuggest(found []Problem) {
	slices.SortStableFunc(found, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
	})
	for i := range found {
		if word := t.wordAt(&found[i]); word != "" && found[i].Meant == "" && !slices.Contains(found[i].Allowed, word) {
			found[i].Meant = finding.Nearest(word, found[i].Allowed)
		}
	}
}

// wordAt returns the name or value that is written at a problem's position.
func (t Tree) wordAt(at *Problem) string {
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
	problems []Problem
	// roleKeys and stateKeys hold the keys as written, even from invalid files, so that one error is not reported again wherever they
	// are used.
	roleKeys  []string
	stateKeys map[string][]string
	// shownWhen holds the conditions of custom fields as written. They are resolved once all fields are known.
	shownWhen []fieldCondition
}

// checkFileNames reports required files that are missing and adds notices for unknown file names. It ignores unknown folders, which may
// belong to a newer release.
func (l *Loader) checkFileNames() {
	known := map[string]bool{".": true}
	for _, s := range l.schema.cachedFiles() {
		known[path.Dir(s.Pattern)] = true
		if _, exists := l.tree[s.Pattern]; s.Required && !exists {
			l.problems = append(
				l.problems, fileProblem(s.Pattern, i18n.T("config.fileMissing", "The file is missing. {{.purpose}}", "purpose", s.Means)),
			)
		}
	}
	for _, file := range sortedKeys(l.tree) {
		if _, described := l.schema.Describe(l.schema.StoredPath(file)); described || !known[path.Dir(file)] {
			continue
		}
		notice := fileProblem(file, i18n.T("config.unknownFile", "This file name is not recognised, so the file is ignored."))
		notice.Allowed = l.schema.patternsIn(path.Dir(file))
		notice.Meant = finding.Nearest(file, notice.Allowed)
		l.config.Notices = append(l.config.Notices, notice)
	}
}

// fileProblem returns a problem that concerns a whole file.
func fileProblem(file string, what i18n.Text) Problem {
	return Problem{File: file, Line: 1, Column: 1, What: what}
}

// patternsIn returns the file patterns that are allowed in a folder.
func (s *Schema) patternsIn(folder string) []string {
	var allowed []string
	for _, shape := range s.cachedFiles() {
		if path.Dir(shape.Pattern) == folder {
			allowed = append(allowed, shape.Pattern)
		}
	}
	return allowed
}

// loadEach calls load for every file that matches a pattern, in the order of their names.
func (l *Loader) loadEach(pattern string, load func(file string)) {
	for _, file := range l.tree.Matching(pattern) {
		load(file)
	}
}

// Read decodes a file into target and returns its document, which the caller passes to Collect after its own checks. It returns nil if
// the file is missing or is not YAML, and reports only the latter as a problem. Values that do not match the file's shape are left out
// of target.
func (l *Loader) Read(file string, target any) *Document {
	content, exists := l.tree[file]
	if !exists {
		return nil
	}
	return l.ReadText(file, content, target)
}

// ReadText decodes the given YAML content, such as a starter default, into target as if it were the named file. If it is unreadable,
// the problems are added to the loader and nil is returned; otherwise the caller passes the returned document to Collect.
func (l *Loader) ReadText(file, content string, target any) *Document {
	d := readDocument(file, content, 0, l.schema.shapeOf(file), target)
	if d.unreadable {
		l.Collect(d)
		return nil
	}
	return d
}

// Collect adds a document's problems and notices to the result of the load.
func (l *Loader) Collect(d *Document) {
	l.problems = append(l.problems, d.problems...)
	l.config.Notices = append(l.config.Notices, d.notices...)
}

// KeyOf returns the key that a file defines, which is its name without folder and extension.
func KeyOf(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }

// loadPriorities loads the scales of impact, urgency and priority and their matrix. If the file has problems, it reports them and
// leaves Priorities nil.
func (l *Loader) loadPriorities() {
	var content priority.Definition
	d := l.Read(filePriorities, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	if d.addFindings(priority.Check(content)...); len(d.problems) > 0 {
		return
	}
	loaded, err := priority.New(content)
	d.AddError("matrix", err)
	l.config.Priorities = loaded
}

// loadTicketDefaults loads the default impact and urgency of new tickets.
func (l *Loader) loadTicketDefaults() {
	var content priority.Defaults
	d := l.Read(fileTicketDefaults, &content)
	if d == nil || l.config.Priorities == nil {
		return
	}
	defer l.Collect(d)
	if d.addFindings(l.config.Priorities.CheckDefaults(content)...); len(d.problems) == 0 {
		l.config.Priorities = l.config.Priorities.WithDefaults(content)
	}
}

// loadCategories loads the ticket categories and reports duplicate keys.
func (l *Loader) loadCategories() {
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
	if !d.hasInvalidKey() {
		l.config.Categories = content.Categories
	}
}

// loadChoiceLists loads the choices of fields such as the channel, and reports duplicate keys within a list.
func (l *Loader) loadChoiceLists() {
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
	if !d.hasInvalidKey() {
		l.config.Lists = content.Choices
	}
}

// loadWorkflowOverrides loads the files that replace built-in workflows. Workflows without a built-in default are loaded by their
// sections.
func (l *Loader) loadWorkflowOverrides() {
	for _, kind := range l.schema.laterKinds() {
		for _, file := range []string{laterWorkflowPath(kind), folderWorkflows + "/" + kind + ".yaml"} {
			if _, exists := l.tree[file]; exists {
				l.LoadWorkflow(kind, file)
				break
			}
		}
	}
}

// LoadWorkflow loads the workflow of a kind from a file, and checks its structure and the fields and roles that it names. Unknown required
// fields are dropped. If the file has problems, they are reported and the workflow is not added to the configuration.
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
		if !d.hasInvalidKey() {
			l.stateKeys[kind] = append(l.stateKeys[kind], s.Key)
		}
		content.States[i].Required = d.DropUnknown(
			fmt.Sprintf("states[%d].required", i), l.resolveFieldNames(kind, s.Required), l.fieldNames(kind), UnknownField,
		)
	}
	for i, t := range content.Transitions {
		content.Transitions[i].Required = d.DropUnknown(
			fmt.Sprintf("transitions[%d].required", i), l.resolveFieldNames(kind, t.Required), l.fieldNames(kind), UnknownField,
		)
		l.checkRoles(d, fmt.Sprintf("transitions[%d].roles", i), t.Roles)
		for entry, field := range map[string]string{"taken_on": t.TakenOn, "taken_after": t.TakenAfter} {
			if field != "" {
				d.CheckAllowed(fmt.Sprintf("transitions[%d].%s", i, entry), field, l.fieldNames(kind), UnknownField)
			}
		}
	}
	if len(d.invalidPaths) > 0 {
		d.addFindings(workflow.CheckParts(content)...)
		return
	}
	if d.addFindings(workflow.Check(content)...); len(d.problems) > 0 {
		return
	}
	loaded, err := workflow.New(l.withPeers(content))
	d.AddError("states", err)
	l.config.Workflows[kind] = loaded
}

// checkRoles reports roles that do not exist, unless the roles file itself could not be read.
func (l *Loader) checkRoles(d *Document, path string, roles []string) {
	for i, role := range roles {
		l.checkRole(d, fmt.Sprintf("%s[%d]", path, i), role)
	}
}

// checkRole reports a problem at path if the role is not defined, unless the roles file itself could not be read.
func (l *Loader) checkRole(d *Document, path, role string) {
	if len(l.roleKeys) > 0 {
		d.CheckAllowed(path, role, l.roleKeys, UnknownRole)
	}
}

// resolveFieldNames translates names as written to stored field names. Files may refer to a custom field by its key alone.
func (l *Loader) resolveFieldNames(kind string, written []string) []string {
	definition, known := l.config.Kinds().Kind(kind)
	if !known {
		return written
	}
	names := make([]string, len(written))
	for i, word := range written {
		names[i] = definition.ResolveFieldName(word)
	}
	return names
}

// fieldNames returns the stored names of a kind's fields, including the custom ones, or nil for an unknown kind.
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
