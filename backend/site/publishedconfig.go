package site

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/form"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// PublishedConfig gives access to the published configuration. It is immutable.
type PublishedConfig interface {
	// Configuration returns the published configuration. An area reads its own section from it with the accessor of its config package.
	Configuration() *config.Configuration
	// Choices returns a field's options in display order, or nil if the field accepts any value.
	Choices(kind, field string) []Choice
	// Templates returns the templates for new records of a kind.
	Templates(kind string) []FormTemplate
	// Tasks returns the tasks that a template creates with a record.
	Tasks(kind, template string) []task.Planned
	// CannedResponses returns the canned responses for a kind.
	CannedResponses(kind string) []CannedResponse
	// Macros returns the configured macros. The caller must not modify them.
	Macros() []automation.Macro
	// Forms returns the request forms. The caller must not modify them.
	Forms() []form.Form
	// Dashboards returns the configured dashboards. The caller must not modify them.
	Dashboards() []metrics.Dashboard
	// SLAFingerprint changes whenever a setting that affects the phases or SLA clocks of tickets changes.
	SLAFingerprint() string
	// Calendar returns the calendar with a key. For an unknown key it returns nil, which is always open.
	Calendar(key string) *sla.Calendar
	// Letterhead returns the header of documents. organisation is empty if none is configured.
	Letterhead() (organisation string, lines []string)
	// Agreements returns the resolution targets agreed with the team that isTeam matches.
	Agreements(isTeam func(file, name string) bool) []AgreementTarget
}

// Choices returns a field's options: the workflow states for a state field, and otherwise the configured choices, followed by the titles of
// any records that extend them, such as a site's own categories.
func (se *Services) Choices(kind, field string) []Choice {
	choices := slices.Clone(se.Config.Published().Choices(kind, field))
	if states, ok := se.stateChoices(kind, field); ok {
		return states
	}
	if source := se.Presenter(kind).ChoiceKinds[field]; source != "" {
		for _, title := range se.recordTitles(source) {
			if !slices.ContainsFunc(choices, func(c Choice) bool { return c.Key == title }) {
				choices = append(choices, Choice{Key: title, Label: title})
			}
		}
	}
	return choices
}

// ChoicesWithRemoved returns Services.Choices followed by the removed choices or statuses, which records and saved filters may still have.
func ChoicesWithRemoved(v *Services, kind, field string) []Choice {
	choices, lineage := v.Choices(kind, field), v.Desk.Rulebook().Lineage
	add := func(choice Choice) {
		if !slices.ContainsFunc(choices, func(c Choice) bool { return c.Key == choice.Key }) {
			choices = append(choices, choice)
		}
	}
	if machine, ok := v.Desk.Workflow(kind); ok && isStateField(v, kind, field) {
		for _, key := range lineage.Statuses(kind) {
			add(Choice{Key: key, Label: machine.Label(key), Phase: string(machine.Phase(key))})
		}
	}
	for _, choice := range lineage.Choices(kind, field) {
		add(Choice{Key: choice.Key, Label: choice.Label})
	}
	return choices
}

// SupersededLabels are the labels of the keys that lists show instead of a status.
var SupersededLabels = map[string]string{query.PhaseMoved: "Moved", query.PhaseMerged: "Merged", query.StatusConverted: ConvertedLabel}

// ConvertedLabel is the status label of a converted ticket's former record, whose phase is query.PhaseMerged.
const ConvertedLabel = "Converted"

// listedStatusLabel returns the label of a row's status, or ConvertedLabel.
func listedStatusLabel(v *Services, row *query.Row, status, phase string) string {
	if phase == query.PhaseMerged && conversion.IsFormer(v.Desk.Records().Get(row.ID)) {
		return ConvertedLabel
	}
	return v.Label(row.Kind, trait.FieldStatus, status)
}

// StoredStatus returns a record's own status, given the key under which lists have it. They differ if query.IsSuperseded.
func (se *Services) StoredStatus(id record.ID, listed string) string {
	if query.IsSuperseded(listed) {
		if state, err := se.Store.View(id); err == nil && state != nil {
			return state.Text(trait.FieldStatus)
		}
	}
	return listed
}

// isStateField reports whether a field holds the workflow state of a kind. "status" stands for that field in every kind.
func isStateField(v *Services, kind, field string) bool {
	if field == trait.FieldStatus {
		return true
	}
	definition, known := v.Kinds.Kind(kind)
	return known && field != "" && field == StateField(definition)
}

// stateChoices returns the workflow states as choices, and whether field holds the workflow state.
func (se *Services) stateChoices(kind, field string) ([]Choice, bool) {
	if !isStateField(se, kind, field) {
		return nil, false
	}
	machine, ok := se.Desk.Workflow(kind)
	if !ok {
		return nil, false
	}
	var choices []Choice
	for _, state := range machine.States() {
		choices = append(choices, Choice{Key: state.Key, Label: state.Label, Phase: string(state.Phase)})
	}
	return choices, true
}

// recordTitles returns the titles of the first 200 records of a kind in title order, or nil if they cannot be listed.
func (se *Services) recordTitles(kind string) []string {
	page, err := se.Tables.For(kind).List(query.Request{Order: query.OrderTitle, Locale: se.Locale, Limit: 200})
	if err != nil {
		return nil
	}
	titles := make([]string, 0, len(page.Rows))
	for _, row := range page.Rows {
		titles = append(titles, row.Title)
	}
	return titles
}

// Label returns the label of a choice or state, even a removed one, or the key itself if it has none.
func (se *Services) Label(kind, field, key string) string {
	if machine, ok := se.Desk.Workflow(kind); ok && isStateField(se, kind, field) {
		if label := machine.Label(key); label != key {
			return label
		}
		return cmp.Or(SupersededLabels[key], key)
	}
	for _, choice := range se.Config.Published().Choices(kind, field) {
		if choice.Key == key {
			return choice.Label
		}
	}
	if key == "" {
		return ""
	}
	for _, choice := range se.Desk.Rulebook().Lineage.Choices(kind, field) {
		if choice.Key == key {
			return choice.Label
		}
	}
	return key
}

// Templates returns the published templates for new records of a kind, with the record names in their fields resolved to ids.
func (se *Services) Templates(kind string) []FormTemplate {
	templates := append([]FormTemplate{}, se.Config.Published().Templates(kind)...)
	for _, template := range templates {
		resolveRecordIDs(se, kind, template.File, template.Fields)
	}
	return templates
}

// SiteName returns the name of the site with a code, or the code itself if there is no such site.
func (se *Services) SiteName(code string) string {
	for _, site := range se.SiteNames() {
		if site.Code == code {
			return site.Name
		}
	}
	return code
}

// choiceIcon returns the icon name of a choice, or "" if it has none.
func (se *Services) choiceIcon(kind, field, key string) string {
	for _, choice := range se.Config.Published().Choices(kind, field) {
		if choice.Key == key {
			return choice.Icon
		}
	}
	return ""
}

// AgreementTarget is the resolution time agreed with a supplier or a team.
type AgreementTarget struct {
	Level      string    `json:"level" doc:"the service level that it is part of"`
	Within     i18n.Text `json:"within" doc:"such as 4 hours"`
	Calendar   string    `json:"calendar" doc:"the calendar whose business hours count"`
	Priorities []string  `json:"priorities"`
}
