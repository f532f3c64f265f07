package configsync

import (
	"maps"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/form"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/service/task"
)

// vocabulary presents a loaded configuration to the API.
type vocabulary struct{ of *config.Configuration }

// Configuration returns the configuration itself.
func (w vocabulary) Configuration() *config.Configuration { return w.of }

// Choices returns the values that a field can take.
func (w vocabulary) Choices(kind, field string) []api.Choice {
	var choices []api.Choice
	for _, choice := range w.of.Choices(kind, field) {
		choices = append(choices, api.Choice{Key: choice.Key, Label: choice.Label, Hint: choice.Means, Icon: choice.Icon})
	}
	return choices
}

// Templates returns the templates for new records of a kind.
func (w vocabulary) Templates(kind string) []api.FormTemplate {
	var templates []api.FormTemplate
	defined, known := w.of.Kinds().Kind(kind)
	for _, template := range w.of.Templates {
		if template.Kind != kind || !known {
			continue
		}
		fields := map[string]any{}
		for name, value := range template.Fields {
			fields[name] = value
			if definition, there := defined.Field(name); there && definition.Type == record.TypeFlag {
				fields[name] = value == query.Yes
			}
		}
		if len(template.Tags) > 0 {
			fields["tags"] = template.Tags
		}
		made := api.FormTemplate{File: template.File, Key: template.Key, Label: template.Label, Fields: fields}
		for _, planned := range template.Tasks {
			made.Tasks = append(made.Tasks, planned.Title)
		}
		templates = append(templates, made)
	}
	return templates
}

// Tasks returns the tasks that a template plans for a new record.
func (w vocabulary) Tasks(kind, template string) []task.Planned {
	for _, one := range w.of.Templates {
		if one.Kind == kind && one.Key == template {
			return one.Tasks
		}
	}
	return nil
}

// CannedResponses returns the canned responses for records of a kind.
func (w vocabulary) CannedResponses(kind string) []api.CannedResponse {
	var replies []api.CannedResponse
	for _, reply := range w.of.Replies {
		if reply.Kind != "" && reply.Kind != kind {
			continue
		}
		made := api.CannedResponse{
			File: reply.File, Key: reply.Key, Label: reply.Label, Text: reply.Text, Note: reply.Note, Changes: []api.MutationRequest{},
		}
		fields := map[string]any{}
		for name, value := range reply.Fields {
			fields[name] = value
		}
		if reply.Status != "" {
			made.Changes = append(made.Changes, api.MutationRequest{Op: string(record.OpTransition), To: reply.Status, With: fields})
		} else {
			for _, name := range slices.Sorted(maps.Keys(reply.Fields)) {
				made.Changes = append(made.Changes, api.MutationRequest{Op: string(record.OpSet), Field: name, Value: reply.Fields[name]})
			}
		}
		for _, tag := range reply.Tags {
			made.Changes = append(made.Changes, api.MutationRequest{Op: string(record.OpAdd), Field: trait.FieldTags, Value: tag})
		}
		replies = append(replies, made)
	}
	return replies
}

// Macros returns the configured macros.
func (w vocabulary) Macros() []automation.Macro { return w.of.Macros }

// Forms returns the request forms.
func (w vocabulary) Forms() []form.Form { return w.of.Forms }

// Calendar returns the calendar with the given key, or nil.
func (w vocabulary) Calendar(key string) *sla.Calendar { return w.of.Calendars[key] }

// Letterhead returns the organisation's name and address lines for PDFs.
func (w vocabulary) Letterhead() (organisation string, lines []string) {
	return w.of.Letterhead.Organisation, w.of.Letterhead.Lines
}

// Agreements returns the OLA and supplier targets of the parties that isTeam selects, each with its SLA and priorities.
func (w vocabulary) Agreements(isTeam func(file, name string) bool) []api.AgreementTarget {
	var agreed []api.AgreementTarget
	for _, level := range w.of.SLA {
		for _, promise := range level.TargetSets {
			for _, one := range promise.Agreements {
				if !isTeam(one.File, one.Party) {
					continue
				}
				target := api.AgreementTarget{Level: level.Label, Within: one.Target.String(), Calendar: one.Calendar.Label()}
				at := slices.IndexFunc(agreed, func(a api.AgreementTarget) bool {
					return a.Level == target.Level && a.Within == target.Within && a.Calendar == target.Calendar
				})
				if at < 0 {
					agreed = append(agreed, target)
					at = len(agreed) - 1
				}
				agreed[at].Priorities = append(agreed[at].Priorities, w.of.Priorities.Label(promise.Priority))
			}
		}
	}
	return agreed
}

// Dashboards returns the configured dashboards.
func (w vocabulary) Dashboards() []metrics.Dashboard { return w.of.Dashboards }

// SLAFingerprint returns a fingerprint of the workflows and SLAs.
func (w vocabulary) SLAFingerprint() string { return w.of.SLAFingerprint }
