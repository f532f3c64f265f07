package service

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

type FormInput struct {
	Kind     string `query:"kind" default:"incident"`
	Template string `query:"template"`
}

// TicketForm is the form of a new ticket.
type TicketForm struct {
	Fields    []site.FormField    `json:"fields"`
	Templates []site.FormTemplate `json:"templates"`
}

// formFields are the fields of a new ticket, in form order.
var formFields = []string{
	trait.FieldTitle, trait.FieldCaller, trait.FieldDescription, ticket.FieldChannel, trait.FieldService, ticket.FieldCategory,
	trait.FieldImpact, trait.FieldUrgency, trait.FieldTeam, trait.FieldAssignee, ticket.FieldLocation, trait.FieldTags,
}

// defaultChannel is the most common channel of tickets that agents enter by hand.
const defaultChannel = "phone"

// GetTicketForm returns the standard and custom fields of a new incident or request, with defaults and templates. The form is empty for
// any other kind.
func GetTicketForm(_ context.Context, r *site.ReadContext, in *FormInput) (TicketForm, error) {
	form := TicketForm{Fields: []site.FormField{}, Templates: []site.FormTemplate{}}
	kind, known := r.Kinds.Kind(in.Kind)
	if !known || !ticket.IsTicket(in.Kind) {
		return form, nil
	}
	var needed []string
	if machine, ok := r.Desk.Workflow(in.Kind); ok {
		needed = machine.Required("", machine.Initial())
	}
	for _, name := range formFields {
		if definition, ok := kind.Field(name); ok {
			field := r.FormField(in.Kind, definition, definition.Required || slices.Contains(needed, name))
			if preset := r.Desk.DefaultValue(name); preset != "" {
				field.Default, field.Required = preset, true
			}
			byPhone := func(choice site.Choice) bool { return choice.Key == defaultChannel }
			if name == ticket.FieldChannel && slices.ContainsFunc(field.Choices, byPhone) {
				field.Default = defaultChannel
			}
			form.Fields = append(form.Fields, field)
		}
	}
	for _, definition := range kind.Fields {
		if strings.HasPrefix(definition.Name, record.CustomFieldPrefix) {
			form.Fields = append(
				form.Fields, r.FormField(in.Kind, definition, definition.Required || slices.Contains(needed, definition.Name)),
			)
		}
	}
	form.Templates = r.Templates(in.Kind)
	return form, nil
}
