package config

import (
	"cmp"
	"math"
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/sla"
)

// FileShape describes one file, or a folder of files, and what each may contain.
type FileShape struct {
	Pattern  string    `json:"pattern"` // "calendars/*.yaml"
	Means    i18n.Text `json:"means"`
	Required bool      `json:"required"`
	Shape    Shape     `json:"shape"` // for a Markdown file, the shape of its front matter
	// Order is the position in the list of all files, lowest first. Files that leave it at zero come last.
	Order int `json:"-"`
}

// Patterns of the files.
const (
	filePriorities     = "priorities.yaml"
	fileCategories     = "categories.yaml"
	fileChoices        = "choices.yaml"
	fileRoles          = "roles.yaml"
	filesCalendar      = "calendars/*.yaml"
	filesSLA           = "sla/*.yaml"
	filesTemplate      = "templates/*.yaml"
	filesMapping       = "mappings/*.yaml"
	filesRunbook       = "runbooks/*.md"
	fileReadme         = "README.md"
	fileTicketDefaults = "defaults/tickets.yaml"
	folderWorkflows    = "workflows"
	filesLaterWorkflow = "workflows/kinds/*.yaml"
	filesLaterTemplate = "templates/kinds/*.yaml"
	filesFields        = "fields/*.yaml"
	filesRights        = "rights/*.yaml"
	filesSLAOptions    = "levels/*.yaml"
	filesReply         = "replies/*.yaml"
	filesForm          = "forms/*.yaml"
	filesApprovals     = "approvals/*.yaml"
	fileLetterhead     = "paper/letterhead.yaml"
	filesAutomation    = "automation/*.yaml"
	filesRecurring     = "recurring/*.yaml"
	filesDashboard     = "dashboards/*.yaml"
	filesMacro         = "macros/*.yaml"
)

// Files describes every file that a configuration may have, for the editor and for people.
func (s *Schema) Files() []FileShape { return slices.Clone(s.cachedFiles()) }

// cachedFiles returns the descriptions of all configuration files, both the general ones and those of the ITSM areas, sorted by
// FileShape.Order. They are computed once, and callers must not modify them.
func (s *Schema) cachedFiles() []FileShape {
	s.describeOnce.Do(func() {
		s.files = s.engineFiles()
		for _, section := range s.Sections {
			s.files = append(s.files, section.Files...)
		}
		slices.SortStableFunc(s.files, func(a, b FileShape) int {
			return cmp.Compare(cmp.Or(a.Order, math.MaxInt), cmp.Or(b.Order, math.MaxInt))
		})
	})
	return s.files
}

// engineFiles describes the files that belong to no area.
func (s *Schema) engineFiles() []FileShape {
	return []FileShape{
		{
			filesLaterWorkflow,
			i18n.T(
				"config.aboutWorkflow",
				"A workflow that replaces the built-in workflow of a record type. The file name is the record type's key.",
			),
			false, WorkflowShape(), 30,
		},
		{
			filePriorities, i18n.T("config.aboutPriorities", "The impact, urgency and priority scales, and the priority matrix."), true,
			prioritiesShape(), 40,
		},
		{fileTicketDefaults, i18n.T("config.aboutTicketDefaults", "Default values for new tickets."), false, ticketDefaultsShape(), 50},
		{fileCategories, i18n.T("config.aboutCategories", "The ticket categories."), true, categoriesShape(), 60},
		{fileChoices, i18n.T("config.aboutChoices", "The choices for other fields."), true, choicesShape(), 70},
		{fileRoles, i18n.T("config.aboutRoles", "The roles and their permissions."), true, rolesShape(), 80},
		{
			filesRights,
			i18n.T("config.aboutRights", "Permissions in addition to roles.yaml, for record types that were added in later releases."),
			false, s.rightsShape(), 90,
		},
		{
			FileRestrictions,
			i18n.T("config.aboutRestrictions", "The record types, request forms and categories that are restricted to a team by default."),
			false, s.restrictionsShape(), 95,
		},
		{FileDuties, i18n.T("config.aboutDuties", "The rules for the separation of duties."), false, dutiesShape(), 92},
		{
			FileOriginalCurrency, i18n.T("config.aboutOriginalCurrency", "The currency of the amounts that were entered without one."),
			false, originalCurrencyShape(), 251,
		},
		{filesFields, i18n.T("config.aboutFields", "Custom fields for any record type."), false, s.fieldsShape(), 100},
		{
			filesCalendar, i18n.T("config.aboutCalendar", "A team's business hours. The file name is the calendar's key."), false,
			calendarShape(), 120,
		},
		{
			filesSLA, i18n.T("config.aboutSLA", "An SLA policy and its targets. The file name is the policy's key."), false, s.slaShape(),
			130,
		},
		{
			filesSLAOptions, i18n.T("config.aboutSLAOptions", "Additional settings for the SLA policy of the same name."), false,
			slaOptionsShape(), 140,
		},
		{filesTemplate, i18n.T("config.aboutTemplate", "A ticket template."), false, templateShape(s.ticketKinds()...), 150},
		{
			filesLaterTemplate, i18n.T("config.aboutRecordTemplate", "A template for any record type, including its tasks."), false,
			templateShape(append(s.laterKinds(), s.ticketKinds()...)...), 160,
		},
		{
			filesReply,
			i18n.T("config.aboutReply", "A canned response and the fields that it updates. Agents insert it by typing / in a reply."),
			false, replyShape(), 170,
		},
		{
			filesDashboard, i18n.T("config.aboutDashboard", "A dashboard: its metrics and the roles that it is for."), false,
			s.dashboardShape(), 190,
		},
		{
			filesMacro, i18n.T("config.aboutMacro", "A macro: several edits and a text, applied with one keystroke."), false, macroShape(),
			200,
		},
		{filesForm, i18n.T("config.aboutForm", "A request form in the service catalogue, and its approvers."), false, formShape(), 210},
		{filesApprovals,
			i18n.T(
				"config.aboutApprovals",
				"The approvers of records that are not requested through a form, such as contracts. The file name is the record type's key.",
			),
			false,
			approvalShape("",
				Optional(
					"when",
					MapOf(
						"only if each listed field has one of these values",
						List("", Text("a choice's key, such as a change's risk level")),
					),
				)),
			220,
		},
		{
			fileLetterhead, i18n.T("config.aboutLetterhead", "The letterhead of exported and printed documents."), false, letterheadShape(),
			260,
		},
		{fileExports, i18n.T("config.aboutExports", "Whether exports and audit packs need a permission."), false, exportsShape(), 87},
		{fileModules, i18n.T("config.aboutModules", "The modules that the interface shows."), false, s.modulesShape(), 86},
		{fileSignIn, i18n.T("config.aboutSignIn", "When people sign in on desktops, and when those lock."), false, signInShape(), 265},
		{
			filesAutomation, i18n.T("config.aboutAutomation", "An automation rule that runs when something happens to a record."), false,
			automationShape(), 270,
		},
		{
			filesRecurring, i18n.T("config.aboutRecurring", "A record that is created on a recurring schedule."), false, s.recurringShape(),
			280,
		},
		{filesMapping, i18n.T("config.aboutMapping", "A mapping for importing another system's incident log."), false, mappingShape(), 310},
		{
			filesTableMapping, i18n.T("config.aboutTableMapping", "A mapping for importing the tables that have certain headers."), false,
			tableMappingShape(), 315,
		},
		{
			filesRunbook, i18n.T("config.aboutRunbook", "A procedure in Markdown, with front matter between two lines of three dashes."),
			false, runbookShape(), 320,
		},
		{
			fileReadme, i18n.T("config.aboutReadme", "Notes about these files. Holdfast does not read this file."), false, Text("Markdown"),
			330,
		},
	}
}

// UnusedFiles describes the files, or folders of files, of which a tree has none.
func (s *Schema) UnusedFiles(t Tree) []FileShape {
	return slices.DeleteFunc(s.Files(), func(shape FileShape) bool { return len(t.Matching(shape.Pattern)) > 0 })
}

// Describe returns the description of the file at a path, or false if no such file has a meaning.
func (s *Schema) Describe(file string) (FileShape, bool) {
	for _, shape := range s.cachedFiles() {
		if matches, err := path.Match(shape.Pattern, file); err == nil && matches {
			return shape, true
		}
	}
	return FileShape{}, false
}

// shapeOf returns the shape of a file, or the zero shape for an unknown one. file may be given before or after StoredPath is applied.
func (s *Schema) shapeOf(file string) Shape {
	described, _ := s.Describe(s.StoredPath(file))
	return described.Shape
}

// WorkflowShape describes a workflow file.
func WorkflowShape() Shape {
	phases := make([]string, 0, len(workflow.Phases()))
	for _, p := range workflow.Phases() {
		phases = append(phases, string(p))
	}
	fields := List("fields of the ticket that must be filled", Text("a field's name"))
	return Object("",
		Required("states", List("in display order", Object("",
			Required("key", Text("stored in tickets, so it must not change")),
			Required("label", Text("the display name")),
			Required("phase", OneOf("how SLAs and metrics treat the status", phases...)),
			Optional("initial", Flag("whether this is the initial status; exactly one must be")),
			Optional("required", fields),
			Optional("closes_after_days", Integer("24-hour days after which a resolved ticket closes automatically; default: never")),
			Optional(
				"tasks_done", OneOf("which tasks must be completed first; default: none", workflow.CompulsoryTasks, workflow.AllTasks),
			),
		))),
		Required("transitions", List("the allowed transitions", Object("",
			Required("from", Text("a state's key")),
			Required("to", Text("a state's key")),
			Required("label", Text("the button's label")),
			Optional("required", fields),
			Optional("roles", List("the roles that may use the transition; default: everyone who may edit tickets", Text("a role's key"))),
			Optional("taken_on", Text("a date field: the transition runs automatically when that day begins")),
			Optional("taken_after", Text("a date field: the transition runs automatically when that day ends")),
			Optional("when", MapOf("only if each listed field has one of these values; default: always", List("", Text("a choice's key")))),
		))),
	)
}

// prioritiesShape describes the file with the scales of impact, urgency and priority, and the priority matrix.
func prioritiesShape() Shape {
	scale := func(description string) Shape {
		return List(description+", the most serious first", Object("",
			Required("key", Text("stored in tickets, so it must not change")),
			Required("label", Text("the display name")),
			Optional("means", Text("a one-line hint")),
		))
	}
	return Object("",
		Required("impacts", scale("the impact levels")),
		Required("urgencies", scale("the urgency levels")),
		Required("priorities", scale("the priority levels")),
		Required("matrix", List("a row for each impact", List("a priority for each urgency", Text("a priority's key")))),
	)
}

// ticketDefaultsShape describes the file with the default impact and urgency of new tickets.
func ticketDefaultsShape() Shape {
	return Object("",
		Optional("impact", Text("an impact's key; default: the least serious one")),
		Optional("urgency", Text("an urgency's key; default: the one in the middle")),
	)
}

// categoriesShape describes the file with the ticket categories and their subcategories.
func categoriesShape() Shape {
	return Object("", Required("categories", List("", Object("",
		Required("key", Text("stored in tickets, so it must not change")),
		Required("label", Text("the display name")),
		Optional("subcategories", List("", Text("a name"))),
	))))
}

// choicesShape describes the file with the lists of choices, by field name.
func choicesShape() Shape {
	return Object("", Required("choices", MapOf("by field name", List("", Object("",
		Required("key", Text("stored in records, so it must not change")),
		Required("label", Text("the display name")),
		Optional("means", Text("a one-line hint")),
	)))))
}

// rolesShape describes the roles file, which grants the built-in actions.
func rolesShape() Shape {
	actions := policy.Everything
	for _, a := range policy.Actions() {
		actions += ", " + a.Name
	}
	return Object("", Required("roles", List("", Object("",
		Required("key", Text("stored in people's records, so it must not change")),
		Required("label", Text("the display name")),
		Optional("description", Text("who the role is for")),
		Required("may", List("actions; \"ticket.*\" for all of an area", Text("one of "+actions))),
	))))
}

// rightsShape returns the schema of a YAML file in rights/, which grants existing roles the permissions that areas add (Schema.Actions).
func (s *Schema) rightsShape() Shape {
	actions := make([]string, 0, len(s.Actions))
	for _, a := range s.Actions {
		actions = append(actions, a.Name)
	}
	return Object("", Required("rights", List("", Object("",
		Required("role", Text("a role's key")),
		Required("may", List("actions; \"problem.*\" for all of an area", Text("one of "+strings.Join(actions, ", ")))),
	))))
}

// calendarShape describes the file of a business calendar: its time zone, weekly hours, exceptions and yearly closures.
func calendarShape() Shape {
	windows := List("none: closed", Text("a time range such as 08:00-18:00; it may end on the next day, as in 22:00-06:00"))
	week := make([]Field, 0, len(weekdays()))
	for _, day := range weekdays() {
		week = append(week, Optional(day, windows))
	}
	return Object("",
		Required("label", Text("the display name")),
		Required("zone", Text("an IANA time zone such as Europe/Berlin")),
		Required("week", Object("days left out are closed", week...)),
		Optional("exceptions", List("single dates with different hours", Object("",
			Required("date", Text("such as 2026-12-24")),
			Required("name", Text("the day's name")),
			Optional("windows", windows),
		))),
		Optional("closures", List("annual closures, including the last day; they may span New Year", Object("",
			Required("from", Text("month and day, such as 12-24")),
			Required("to", Text("month and day, such as 01-02")),
			Required("name", Text("the closure's name")),
		))),
	)
}

// slaShape describes the file of an SLA policy, with its targets for each priority.
func (s *Schema) slaShape() Shape {
	target := Text("such as 30 minutes, 4 hours, 2 working days, or 1 working day, end of day")
	calendar := Text("a calendar's key; default: 24/7")
	return Object("",
		Required("label", Text("the display name")),
		Required("kind", OneOf("the ticket type", s.ticketKinds()...)),
		Optional("default", Flag("whether this is the default SLA policy")),
		SitesField("the sites at which it replaces the default policy; it applies nowhere else"),
		Optional("calendar", calendar),
		Optional(
			"on_change", OneOf("what a change of priority or service does to a running clock; default: retroactive", sla.ChangeRules()...),
		),
		Optional("new_tickets_only", Flag("whether open tickets keep their targets when this policy or its calendars change")),
		Required("promises", List("the SLA targets, one entry for each priority", Object("",
			Required("priority", Text("a priority's key")),
			Optional("calendar", Text("another calendar's key for this priority; \"none\" for 24/7")),
			Optional("first_response", target),
			Optional("next_update", target),
			Optional("resolution", target),
		))),
	)
}

// templateShape describes the file of a record template for one of the given kinds.
func templateShape(kinds ...string) Shape {
	return Object("",
		Required("label", Text("the display name")),
		Required("kind", OneOf("the record type to create", kinds...)),
		Optional("description", Text("when to use it")),
		Required("fields", MapOf("values by field name", Text("a value"))),
		Optional("tags", List("", Text("a tag"))),
		Optional("tasks", List("the tasks, in order", Object("",
			Required("title", Text("the task's title")),
			Optional("description", Text("how")),
			Optional("team", Text("a team's name; default: whoever the record is assigned to")),
			Optional("part", Text("the task's phase, such as Test")),
			Optional("compulsory", Flag("whether the task blocks the statuses that require completed tasks")),
		))),
	)
}

// replyShape describes the file of a canned response.
func replyShape() Shape {
	return Object("",
		Required("label", Text("the display name")),
		Optional("kind", Text("the record type; default: all that have a conversation")),
		Required("text", Text("the text; placeholders: {caller}, {number}, {title}, {service}, {me}")),
		Optional("note", Flag("whether it is an internal note")),
		Optional("status", Text("the new status")),
		Optional("fields", MapOf("values by field name, including those that the status requires", Text("a value"))),
		Optional("tags", List("", Text("a tag"))),
	)
}

// letterheadShape describes the file with the letterhead of printed documents.
func letterheadShape() Shape {
	return Object("",
		Required("organisation", Text("the name that customers know")),
		Optional("lines", List("further lines, such as the address and a phone number; default: the site's address", Text("a line"))),
	)
}

// mappingShape describes the file of an import mapping for another system's incident log.
func mappingShape() Shape {
	column := Text("a column's name")
	return Object("",
		Required("label", Text("the display name")),
		Required("missing", Text("what stands for \"no value\"")),
		Required("date_format", Text("such as DD-MM-YYYY hh:mm")),
		Required("zone", Text("the IANA time zone of the dates")),
		Required("number", column), Required("step", column), Required("step_at", column), Required("step_by", column),
		Required("opened_at", column), Required("opened_by", column),
		Required("state", column),
		Required("states", MapOf("from the source's statuses to Holdfast's", Text("a state's key"))),
		Required("title", List("columns that make the title", column)),
		Required("fields", List("in the order in which a step sets them", Object("",
			Required("column", column),
			Required("field", Text("a field of the incident")),
			Optional("kind", Text("the record type that the column refers to")),
			Optional("values", MapOf("from the source's values to Holdfast's; other values are kept", Text("a value"))),
			Optional("listed_only", Flag("whether all other values mean none")),
		))),
		Optional("facts", List("columns that are stored unchanged, for comparison", column)),
	)
}

// runbookShape describes the front matter of a runbook.
func runbookShape() Shape {
	return Object("",
		Required("title", Text("the display name")),
		Optional("summary", Text("when to use it")),
		Optional("roles", List("who carries it out", Text("a role's key"))),
		Optional("minutes", Integer("the typical duration")),
		Optional("review", Text("the next review date, such as 2027-01-31")),
	)
}

// weekdays returns the lower-case English names of all seven days, from Monday to Sunday.
func weekdays() []string {
	return []string{"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"}
}
