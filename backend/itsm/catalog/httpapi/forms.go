package httpapi

import (
	"context"
	"maps"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
)

// RequestForm is what people fill in to ask for something that a service offers.
type RequestForm struct {
	Key         string         `json:"key"`
	Label       string         `json:"label"`
	Description string         `json:"description,omitempty"`
	Questions   []FormQuestion `json:"questions"`
	Approvers   []string       `json:"approvers" doc:"who has to agree, as the form names them"`
}

// FormQuestion is asked in a form.
type FormQuestion struct {
	Key      string       `json:"key"`
	Label    string       `json:"label"`
	Hint     string       `json:"hint,omitempty"`
	Type     string       `json:"type" enum:"text,long,choice,number,date,flag"`
	Required bool         `json:"required"`
	Price    string       `json:"price,omitempty"`
	Min      int64        `json:"min,omitempty" doc:"of a number"`
	Max      int64        `json:"max,omitempty" doc:"of a number; left out where there is no limit"`
	Choices  []FormChoice `json:"choices,omitempty"`
}

// FormChoice is one answer that can be chosen.
type FormChoice struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Price string `json:"price,omitempty"`
}

// RequestForms are those of a service.
type RequestForms struct {
	Forms []RequestForm `json:"forms"`
}

// FormState is a form with the answers so far.
type FormState struct {
	Asked []string          `json:"asked" doc:"the questions that are asked with these answers"`
	Wrong map[string]string `json:"wrong" valueEnum:"missing,no_choice,no_number,out_of_bounds,no_date,too_long" doc:"by question: missing, no_choice, no_number, out_of_bounds, no_date or too_long"`
	Price string            `json:"price" doc:"what it comes to, or nothing"`

	Approvers []string `json:"approvers" doc:"who has to agree with these answers, as the form names them"`
}

type formsInput struct {
	Service string `query:"service" required:"true"`
}

type answersInput struct {
	Key  string `path:"key"`
	Body struct {
		Answers map[string]string `json:"answers" doc:"by question; the key of a choice, yes, a whole number, a date such as 2026-12-01, or text"`
	}
}

type requestInput struct {
	Key  string `path:"key"`
	Body struct {
		Answers map[string]string `json:"answers"`
		Service string            `json:"service"`
		Caller  string            `json:"caller,omitempty" doc:"who asks; left out: you"`
		ID      string            `json:"id,omitempty" doc:"made by the caller, so that a retry asks once"`
	}
}

func (s routes) registerForms(router huma.API) {
	api.Handle(router, http.MethodGet, "/forms", "list-forms", "What can be asked for with a service", s.forms)
	api.Handle(router, http.MethodPost, "/forms/{key}/check", "check-form", "Which questions are asked, what is wrong, and what it costs", s.checkForm)
	api.Handle(router, http.MethodPost, "/forms/{key}/request", "request-form", "Ask for it", s.requestForm)
}

func (s routes) forms(ctx context.Context, in *formsInput) (*api.Body[RequestForms], error) {
	v, service, err := s.LoadRecord(ctx, "api.forms", in.Service)
	if err != nil {
		return nil, err
	}
	return api.Respond(RequestForms{FormsOf(v, service)}, nil)
}

// FormsOf gives what can be asked for with a service.
func FormsOf(v *api.Services, service *record.State) []RequestForm {
	all := []RequestForm{}
	if !catalog.IsOrderable(service) {
		return all
	}
	forms := v.Config.Words().Forms()
	for i := range forms {
		if offers(v, service, &forms[i]) {
			all = append(all, formView(&forms[i]))
		}
	}
	return all
}

// offers reports whether a form belongs to a service.
func offers(v *api.Services, service *record.State, f *form.Form) bool {
	return f.ForAllServices() || v.Desk.Refers(service, f.File, f.Services...)
}

func formView(f *form.Form) RequestForm {
	view := RequestForm{Key: f.Key, Label: f.Label, Description: f.Description, Questions: []FormQuestion{}}
	for _, q := range f.Questions {
		question := FormQuestion{Key: q.Key, Label: q.Label, Hint: q.Hint, Type: string(q.Type), Required: q.Required, Price: f.Total(q.Price)}
		question.Min, question.Max = q.Min, q.Max
		for _, option := range q.Options {
			question.Choices = append(question.Choices, FormChoice{option.Key, option.Label, f.Total(option.Price)})
		}
		view.Questions = append(view.Questions, question)
	}
	view.Approvers = named(f.Approval)
	return view
}

// named gives those who have to agree, in the words of their form.
func named(policy *approval.Policy) []string {
	labels := []string{}
	if policy != nil {
		for _, group := range policy.Groups {
			labels = append(labels, group.Label)
		}
	}
	return labels
}

func formCalled(v *api.Services, op, key string) (*form.Form, error) {
	forms := v.Config.Words().Forms()
	for i := range forms {
		if forms[i].Key == key {
			return &forms[i], nil
		}
	}
	return nil, fault.Newf(fault.NotFound, op, "There is no form called %q any more. Look at what the service offers now.", key)
}

func (s routes) checkForm(_ context.Context, in *answersInput) (*api.Body[FormState], error) {
	const op = "api.checkForm"
	v, err := s.Services(op)
	if err != nil {
		return nil, err
	}
	return api.Respond(CheckForm(v, in.Key, in.Body.Answers))
}

// CheckForm says how a form stands with some answers. Faults: fault.NotFound.
func CheckForm(v *api.Services, key string, answers map[string]string) (FormState, error) {
	f, err := formCalled(v, "api.CheckForm", key)
	if err != nil {
		return FormState{}, err
	}
	filled := f.Fill(answers)
	state := FormState{Asked: append([]string{}, filled.Asked...), Wrong: map[string]string{}, Price: f.Total(filled.Price)}
	state.Approvers = named(filled.ApproversSoFar())
	for key, wrong := range filled.Wrong {
		state.Wrong[key] = string(wrong)
	}
	return state, nil
}

// ownChannel is how a request comes that somebody fills in themselves.
const ownChannel = "self_service"

func (s routes) requestForm(ctx context.Context, in *requestInput) (*api.Body[ticketapi.TicketView], error) {
	const op = "api.requestForm"
	v, service, err := s.LoadRecord(ctx, op, in.Body.Service)
	if err != nil {
		return nil, err
	}
	caller := v.Actor.Person
	if in.Body.Caller != "" {
		if caller, err = api.ParseID(in.Body.Caller); err != nil {
			return nil, err
		}
	}
	c, err := Order(v, service, in.Key, caller, in.Body.Answers)
	if err != nil {
		return nil, err
	}
	if in.Body.ID != "" {
		if c.ID, err = api.ParseID(in.Body.ID); err != nil {
			return nil, err
		}
	}
	state, err := v.Desk.Create(ctx, v.Actor, c)
	if err != nil {
		return nil, err
	}
	return api.Respond(ticketapi.BuildTicketView(ctx, v, state))
}

// Order gives the request that a form makes. Faults: fault.NotFound, fault.Conflict (it is not on offer), workflow.FieldMissing.
func Order(v *api.Services, service *record.State, key string, caller record.ID, typed map[string]string) (desk.Creation, error) {
	const op = "api.Order"
	f, err := formCalled(v, op, key)
	if err != nil {
		return desk.Creation{}, err
	}
	if !catalog.IsOrderable(service) || !offers(v, service, f) {
		return desk.Creation{}, fault.New(fault.Conflict, op, "The service does not offer this now. Ask whoever owns it.")
	}
	given := maps.Clone(typed)
	if person := v.Ref(caller); person != nil && given != nil && given[form.Caller] == "" {
		given[form.Caller] = person.Title
	}
	filled := f.Fill(given)
	for _, q := range f.Questions {
		if filled.Wrong[q.Key] != "" {
			return desk.Creation{}, fault.Newf(workflow.FieldMissing, op, "%q needs another answer (%s). Nothing was sent.", q.Label, filled.Wrong[q.Key])
		}
	}
	c := desk.Creation{Kind: ticket.Request, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(filled.Title), trait.FieldDescription: record.Text(filled.Text), trait.FieldForm: record.Text(f.Key),
		trait.FieldService: record.Ref(service.ID), trait.FieldCaller: record.Ref(caller), ticket.FieldCategory: record.Text(f.Category),
		ticket.FieldSubcategory: record.Text(f.Subcategory), trait.FieldTeam: service.Shown(catalog.FieldTeam),
	}}
	answers := map[string]record.Value{}
	for question, given := range filled.Given {
		answers[question] = record.Text(given)
	}
	c.Fields[trait.FieldAnswers] = record.Named(answers)
	channels := v.Choices(ticket.Request, ticket.FieldChannel)
	for _, choice := range channels {
		if choice.Key == ownChannel || len(c.Fields[ticket.FieldChannel]) == 0 {
			c.Fields[ticket.FieldChannel] = record.Text(choice.Key)
		}
	}
	return c, nil
}
