package api

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/form"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// Words gives what the published configuration calls things. It is immutable.
type Words interface {
	// Configuration returns the published configuration. An area reads its own section from it with the accessor of its config package.
	Configuration() *config.Configuration
	// Choices gives the keys that a field of a kind takes, in the order to show; nil for a field that takes any.
	Choices(kind, field string) []Choice
	// Templates gives the templates for new records of a kind.
	Templates(kind string) []FormTemplate
	// Tasks gives what has to be done for a record that is made by a template.
	Tasks(kind, template string) []task.Planned
	// Replies gives the texts that people send often, for records of a kind.
	Replies(kind string) []ReadyReply
	// Macros gives what people do to records by one key. Nobody may change them.
	Macros() []automation.Macro
	// Forms gives what people fill in to ask for something. Nobody may change them.
	Forms() []form.Form
	// Dashboards gives those of the configuration. Nobody may change them.
	Dashboards() []metrics.Dashboard
	// Clockwork changes with whatever gives tickets other phases or clocks.
	Clockwork() string
	// Calendar gives a calendar by its key; nil, which is always open, for any other.
	Calendar(key string) *sla.Calendar
	// Letterhead gives what stands above documents; an empty organisation where the configuration says nothing.
	Letterhead() (organisation string, lines []string)
	// Agreements gives within which time a team has agreed to be done with its tickets.
	Agreements(isTeam func(file, name string) bool) []AgreedTarget
}

// Choices gives the keys of a field; categories that the site keeps itself come after those of the configuration.
func (v *Services) Choices(kind, field string) []Choice {
	choices := slices.Clone(v.Config.Words().Choices(kind, field))
	if states, ok := v.states(kind, field); ok {
		return states
	}
	if source := v.presenter(kind).ChoiceKinds[field]; source != "" {
		for _, title := range v.titles(source) {
			if !slices.ContainsFunc(choices, func(c Choice) bool { return c.Key == title }) {
				choices = append(choices, Choice{Key: title, Label: title})
			}
		}
	}
	return choices
}

// holdsState reports whether a field holds the workflow state of a kind. "status" stands for that field in every kind.
func holdsState(v *Services, kind, field string) bool {
	if field == trait.FieldStatus {
		return true
	}
	definition, known := v.Kinds.Kind(kind)
	return known && field != "" && field == lifeCycle(definition)
}

// states gives the states of a life cycle as choices.
func (v *Services) states(kind, field string) ([]Choice, bool) {
	if !holdsState(v, kind, field) {
		return nil, false
	}
	machine, ok := v.Desk.Machine(kind)
	if !ok {
		return nil, false
	}
	var choices []Choice
	for _, state := range machine.States() {
		choices = append(choices, Choice{Key: state.Key, Label: state.Label, Phase: string(state.Phase)})
	}
	return choices, true
}

func (v *Services) titles(kind string) []string {
	page, err := v.Tables.For(kind).List(query.Request{Order: query.OrderTitle, Limit: 200})
	if err != nil {
		return nil
	}
	titles := make([]string, 0, len(page.Rows))
	for _, row := range page.Rows {
		titles = append(titles, row.Title)
	}
	return titles
}

// Label gives the words for a key; the key itself when nothing says otherwise.
func (v *Services) Label(kind, field, key string) string {
	if machine, ok := v.Desk.Machine(kind); ok && holdsState(v, kind, field) {
		return cmp.Or(machine.Label(key), key)
	}
	for _, choice := range v.Config.Words().Choices(kind, field) {
		if choice.Key == key {
			return choice.Label
		}
	}
	return key
}

func (v *Services) Templates(kind string) []FormTemplate {
	templates := append([]FormTemplate{}, v.Config.Words().Templates(kind)...)
	for _, template := range templates {
		withRecordIDs(v, kind, template.File, template.Fields)
	}
	return templates
}

func (v *Services) SiteName(code string) string {
	page, err := v.Tables.For("site").List(query.Request{Order: query.OrderTitle, Limit: 200})
	if err != nil {
		return code
	}
	for _, row := range page.Rows {
		if state, err := v.Store.View(row.ID); err == nil && state != nil && state.Shown("code").AsText() == code {
			return row.Title
		}
	}
	return code
}

// icon gives the name of the picture of a key; "" where it has none.
func (v *Services) icon(kind, field, key string) string {
	for _, choice := range v.Config.Words().Choices(kind, field) {
		if choice.Key == key {
			return choice.Icon
		}
	}
	return ""
}
