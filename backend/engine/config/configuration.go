// Package config stores the configuration (workflows, SLAs, roles, templates, runbooks and more) as readable files in a git repository,
// and loads a version of those files into a validated Configuration. It knows no ITSM area: a Schema supplies the kinds of records and
// each area's Section. It is the only package that imports go-git.
package config

import (
	"cmp"
	"path"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/priority"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/form"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// Tree is one version of the configuration: the content of each file, keyed by its slash-separated path.
type Tree map[string]string

// Matching returns the sorted paths that match a pattern in the syntax of path.Match.
func (t Tree) Matching(pattern string) []string {
	var files []string
	for file := range t {
		if matches, err := path.Match(pattern, file); err == nil && matches {
			files = append(files, file)
		}
	}
	slices.Sort(files)
	return files
}

// Problem is an error or a notice at one position in a file.
type Problem struct {
	File    string    `json:"file"`
	Line    int       `json:"line"`   // from 1
	Column  int       `json:"column"` // from 1
	What    i18n.Text `json:"what"`   // a sentence for the user
	Allowed []string  `json:"allowed,omitempty"`
	Meant   string    `json:"meant,omitempty"` // the allowed value most similar to what was written; empty if none is close

	wasIgnored bool // an earlier release did not know the key, so a published version may have this problem
}

// Configuration is one valid version of the configuration. It must not be modified, and is therefore safe for concurrent use.
type Configuration struct {
	// Currencies is filled in by the section that reads the accounting settings.
	Currencies money.Currencies
	// NamesOriginalCurrency says that FileOriginalCurrency sets the original currency.
	NamesOriginalCurrency bool

	locale func() i18n.Locale // computed on first use, because it reads every label

	Workflows      map[string]*workflow.Machine // by the kind of record
	Priorities     *priority.Matrix
	Categories     []Category
	Lists          map[string][]Choice // the choices of fields such as channel and resolution_code, by field name
	Calendars      map[string]*sla.Calendar
	SLA            sla.Policies
	Policy         *policy.Policy
	Duties         policy.Duties
	Templates      []Template
	Replies        []Reply
	Macros         []automation.Macro
	Forms          []form.Form
	Restrictions   Restrictions
	Letterhead     Letterhead
	SignIn         SignInPolicy
	Exports        ExportPolicy
	Automation     []automation.Rule
	Recurring      []automation.Recurring
	Mappings       map[string]Mapping
	TableMappings  []TableMapping
	Runbooks       []Runbook
	Approvals      map[string]*approval.Policy // by kind: who approves the records that are not requested through a form
	Dashboards     []metrics.Dashboard
	SLAFingerprint string // changes with the workflows, calendars and SLA files
	// Fields are the custom fields, by kind.
	Fields map[string][]record.Definition
	kinds  record.Catalogue // all kinds with their custom fields; set once those are loaded
	// Notices list what was ignored in the files, such as names that only a newer release knows.
	Notices []Problem

	schema   *Schema
	sections map[string]any // the value of each Section, by its name

	moduleSettings map[string]bool // see Modules
}

// Category is one entry of the tree of categories.
type Category struct {
	Key           string   `yaml:"key"`
	Label         string   `yaml:"label"`
	Subcategories []string `yaml:"subcategories"`
}

// Choice is one value that people can choose.
type Choice struct {
	Key   string `yaml:"key"`
	Label string `yaml:"label"`
	Means string `yaml:"means"`
	Icon  string `yaml:"-"` // the name of its icon; empty if it has none
}

// Template prefills the form of a new record.
type Template struct {
	File        string            `yaml:"-"`
	Key         string            `yaml:"-"` // the name of its file
	Label       string            `yaml:"label"`
	Kind        string            `yaml:"kind"`
	Description string            `yaml:"description"`
	Fields      map[string]string `yaml:"fields"`
	Tags        []string          `yaml:"tags"`
	Tasks       []task.Planned    `yaml:"tasks"`
}

// Reply is a canned response, together with the edits that sending it makes.
type Reply struct {
	File   string            `yaml:"-"`
	Key    string            `yaml:"-"` // the name of its file
	Label  string            `yaml:"label"`
	Kind   string            `yaml:"kind"` // empty for every kind that has a conversation
	Text   string            `yaml:"text"`
	Note   bool              `yaml:"note"` // an internal note, not visible to the requester
	Status string            `yaml:"status"`
	Fields map[string]string `yaml:"fields"`
	Tags   []string          `yaml:"tags"`
}

// Letterhead is printed at the top of documents. If Organisation is empty, the site's details are used.
type Letterhead struct {
	Organisation string   `yaml:"organisation"`
	Lines        []string `yaml:"lines"`
}

// Runbook is a procedure in Markdown.
type Runbook struct {
	Path    string   `yaml:"-"`
	Title   string   `yaml:"title"`
	Summary string   `yaml:"summary"`
	Roles   []string `yaml:"roles"`   // who carries it out
	Minutes int      `yaml:"minutes"` // the typical duration
	Review  string   `yaml:"review"`  // the date by which it should be reviewed
	Body    string   `yaml:"-"`       // the Markdown after the front matter
}

// Mapping describes how to import the incident log of another system.
type Mapping struct {
	Key        string
	Label      string
	Missing    string // the text that stands for "no value"
	DateLayout string // a layout of package time
	Zone       *time.Location
	Number     string // column of the source's number
	Step       string // column of the modification count
	StepAt     string // column with the time of a step
	StepBy     string // column with the person of a step
	OpenedAt   string
	OpenedBy   string
	StateField string            // column of the state
	States     map[string]string // from the source's states to Holdfast's
	Title      []string          // the columns that are joined to form the title
	Fields     []MappedField     // in the order in which each step sets them
	Facts      []string          // columns that are kept unchanged, for comparison
}

// MappedField maps a column to a field.
type MappedField struct {
	Column string            `yaml:"column"`
	Field  string            `yaml:"field"`
	Kind   string            `yaml:"kind"`   // the kind of record that the column names; empty for plain text
	Values map[string]string `yaml:"values"` // from the source's values to Holdfast's; other values are kept unchanged
	// ListedOnly leaves the field empty for all other values.
	ListedOnly bool `yaml:"listed_only"`
}

// Kinds returns all kinds of records, including their custom fields.
func (c *Configuration) Kinds() record.Catalogue {
	if c.kinds != nil {
		return c.kinds
	}
	return c.schema.Kinds.With(c.Fields)
}

// Choices returns the values that people can choose in a field of a kind, in display order, or nil if the field takes any text. It also
// returns nil for the status of a kind that uses its built-in workflow unchanged.
func (c *Configuration) Choices(kind, field string) []Choice {
	if choices := c.fixedChoices(kind, field); len(choices) > 0 {
		return choices
	}
	switch field {
	case "status":
		return c.stateChoices(kind)
	case "impact":
		return levelChoices(c.Priorities.Impacts())
	case "urgency":
		return levelChoices(c.Priorities.Urgencies())
	case "priority":
		return levelChoices(c.Priorities.Priorities())
	case "roles":
		return c.roleChoices()
	case "hours":
		return c.calendarChoices()
	case "sla":
		return c.SLAChoices()
	}
	for _, section := range c.schema.Sections {
		if source, ok := section.Choices[field]; ok {
			return source(c, kind)
		}
	}
	return slices.Clone(c.Lists[field])
}

// fixedChoices returns the choices that the field's own definition lists.
func (c *Configuration) fixedChoices(kind, field string) []Choice {
	definition, known := c.Kinds().Kind(kind)
	if !known {
		return nil
	}
	named, _ := definition.Field(field)
	choices := make([]Choice, 0, len(named.Choices))
	for _, choice := range named.Choices {
		choices = append(choices, Choice{Key: choice.Key, Label: choice.Label, Means: choice.Hint})
	}
	return choices
}

// stateChoices returns the states of a kind's configured workflow as choices, or nil if it uses the built-in one unchanged.
func (c *Configuration) stateChoices(kind string) []Choice {
	machine, known := c.Workflows[kind]
	if !known {
		return nil
	}
	var choices []Choice
	for _, s := range machine.States() {
		choices = append(choices, Choice{Key: s.Key, Label: machine.Label(s.Key)})
	}
	return choices
}

// roleChoices returns the roles as choices, in the order of their definition.
func (c *Configuration) roleChoices() []Choice {
	var choices []Choice
	for _, r := range c.Policy.Roles() {
		choices = append(choices, Choice{Key: r.Key, Label: r.Label, Means: r.Description})
	}
	return choices
}

// calendarChoices returns the calendars as choices, sorted by key.
func (c *Configuration) calendarChoices() []Choice {
	var choices []Choice
	for key, calendar := range c.Calendars {
		choices = append(choices, Choice{Key: key, Label: calendar.Label()})
	}
	slices.SortFunc(choices, func(a, b Choice) int { return cmp.Compare(a.Key, b.Key) })
	return choices
}

// SLAChoices returns the SLA policies as choices.
func (c *Configuration) SLAChoices() []Choice {
	var choices []Choice
	for _, p := range c.SLA {
		choices = append(choices, Choice{Key: p.Key, Label: p.Label})
	}
	return choices
}

// levelChoices converts the levels of a scale, such as priority, to the options of a choice field.
func levelChoices(levels []priority.Level) []Choice {
	choices := make([]Choice, len(levels))
	for i, l := range levels {
		choices[i] = Choice{Key: l.Key, Label: l.Label, Means: l.Means}
	}
	return choices
}

// Metrics returns the metrics that dashboards and reports may show.
func (c *Configuration) Metrics() metrics.Catalogue { return c.schema.Metrics }
