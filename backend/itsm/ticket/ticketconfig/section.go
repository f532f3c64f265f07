// Package ticketconfig declares the configuration files of the ticket area: the workflows of incidents and requests.
package ticketconfig

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/ticket"
)

const (
	incidentWorkflowFile = "workflows/incident.yaml"
	requestWorkflowFile  = "workflows/request.yaml"
)

// Section describes the two ticket workflows, which have no built-in default, and supplies the choices of ticket fields.
func Section() config.Section {
	return config.Section{
		Name: "tickets",
		Files: []config.FileShape{
			{
				Pattern:  incidentWorkflowFile,
				Means:    i18n.T("ticketconfig.aboutIncident", "The incident workflow."),
				Required: true,
				Shape:    config.WorkflowShape(),
				Order:    10,
			},
			{
				Pattern:  requestWorkflowFile,
				Means:    i18n.T("ticketconfig.aboutRequest", "The request workflow."),
				Required: true,
				Shape:    config.WorkflowShape(),
				Order:    20,
			},
		},
		Stage: config.StageWorkflows,
		Load: func(l *config.Loader) any {
			l.LoadWorkflow(ticket.Incident, incidentWorkflowFile)
			l.LoadWorkflow(ticket.Request, requestWorkflowFile)
			return nil
		},
		Choices: map[string]config.ChoiceSource{
			ticket.FieldCategory:    categoryChoices,
			ticket.FieldAgreedLevel: func(c *config.Configuration, _ string) []config.Choice { return c.SLAChoices() },
		},
	}
}

// categoryChoices returns the configured categories. They apply to tickets only, so it returns nil for other kinds.
func categoryChoices(c *config.Configuration, kind string) []config.Choice {
	if !ticket.IsTicket(kind) {
		return nil
	}
	var choices []config.Choice
	for _, category := range c.Categories {
		choices = append(choices, config.Choice{Key: category.Key, Label: category.Label})
	}
	return choices
}
