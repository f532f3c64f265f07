package service

import (
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhoneNewForm is a phone's form for a new record.
type PhoneNewForm struct {
	Kind     string           `json:"kind"`
	Label    string           `json:"label" doc:"of the kind"`
	Fields   []PhoneFormField `json:"fields" doc:"the title comes first"`
	Currency string           `json:"currency,omitempty" doc:"of its amounts, if its kind has any"`
}

// BuildPhoneNewForm adapts the fields of a form to a phone. It omits those with several values, and references without options.
func BuildPhoneNewForm(v *site.Services, kind *record.Kind, fields []site.FormField) PhoneNewForm {
	form := PhoneNewForm{Kind: kind.Name, Label: kind.Label}
	if kind.CurrencyField() != "" {
		form.Currency = v.Desk.CurrencyFor(&record.State{Kind: kind.Name})
	}
	for _, field := range fields {
		definition, _ := kind.Field(field.Name)
		if definition.Type == record.TypeRef {
			field.Choices = referenceOptions(v, definition.Target)
		}
		if me := v.Actor.Person; definition.Target == identity.Person && len(field.Choices) == 0 {
			field.Choices = []site.Choice{{Key: me.String(), Label: v.Desk.NameOf(me)}}
		}
		if definition.Rule != record.RuleSet && (definition.Type != record.TypeRef || len(field.Choices) > 0) {
			form.Fields = append(form.Fields, PhoneFormField{FormField: field, Day: definition.Day})
		}
	}
	return form
}

// BuildPhoneTicketForm returns the desktop's form for a new ticket, with the person as the requester unless they name somebody else.
func BuildPhoneTicketForm(ctx context.Context, v *site.Services, kind *record.Kind) (PhoneNewForm, error) {
	form, err := GetTicketForm(ctx, v.NewReadContext(), &FormInput{Kind: kind.Name})
	if err != nil {
		return PhoneNewForm{}, err
	}
	var fields []site.FormField
	add := func(name string) {
		if definition, known := kind.Field(name); known {
			fields = append(fields, v.FormField(kind.Name, definition, false))
		}
	}
	for _, field := range form.Fields {
		if fields = append(fields, field); field.Name == trait.FieldCaller {
			fields[len(fields)-1].Default = v.Actor.Person.String()
			add(trait.FieldCallerName)
		}
	}
	add(record.FieldRestrictedTo)
	return BuildPhoneNewForm(v, kind, fields), nil
}

// ParsePhoneTicket converts the input of a phone's form to a new ticket; see phone.ParseCreation. An assignee who cannot take it is
// left out, because the phone could not know that, and the ticket then shows among the unassigned ones.
func ParsePhoneTicket(
	v *site.Services, action phone.Action, kind string, in *phone.PhoneCreationInput,
) (*site.Services, desk.Creation, error) {
	offered := slices.Concat(formFields, []string{trait.FieldCallerName, record.FieldRestrictedTo})
	v, c, err := phone.ParseCreation(v, action, kind, offered, in)
	if err != nil {
		return nil, c, err
	}
	if len(c.Fields[trait.FieldCallerName]) > 0 && c.Fields[trait.FieldCaller].AsRef() == v.Actor.Person {
		delete(c.Fields, trait.FieldCaller) // a typed name replaces the default
	}
	assignee, team := c.Fields[trait.FieldAssignee].AsRef(), c.Fields[record.FieldRestrictedTo].AsRef()
	if team == (record.ID{}) {
		team, err = v.Desk.DefaultRestriction(v.Desk.Views(), kind, c.Fields)
	}
	if v.Desk.IsInactive(assignee) || team != (record.ID{}) && !identity.IsMember(v.Desk.Views(), assignee, team) {
		delete(c.Fields, trait.FieldAssignee)
	}
	return v, c, err
}
