package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	catalogservice "holdfast/backend/itsm/catalog/service"
	mailservice "holdfast/backend/itsm/mail/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// RequestForms lists the forms of a service.
type RequestForms struct {
	Forms []catalogservice.RequestForm `json:"forms"`
}

type formsInput struct {
	Service string `query:"service" required:"true"`
}

type answersInput struct {
	Key     string `path:"key"`
	Service string `query:"service" doc:"the service that is ordered, which may add approvers"`
	Body    struct {
		Answers map[string]string `json:"answers" doc:"by question; the key of a choice, yes, a whole number, a date such as 2026-12-01, text, the id of a person or an asset, or one line for each chosen key or each file (its id, a space and its name)"`
	}
}

// listForms returns the request forms of the service in.Service, or none if it cannot be ordered.
func listForms(ctx context.Context, r *site.ReadContext, in *formsInput) (none RequestForms, err error) {
	service, err := r.FindAny(ctx, in.Service)
	if err != nil {
		return none, err
	}
	return RequestForms{catalogservice.FormsOf(r.Services, service)}, nil
}

// checkForm validates a request form's answers and returns the errors, visible questions, price and approvers. It saves nothing.
func checkForm(ctx context.Context, r *site.ReadContext, in *answersInput) (none catalogservice.FormState, err error) {
	var service *record.State
	if in.Service != "" {
		if service, err = r.FindAny(ctx, in.Service); err != nil {
			return none, err
		}
	}
	return catalogservice.CheckForm(r.Services, service, in.Key, in.Body.Answers)
}

func submitForm(ctx context.Context, r *site.ReadContext, in *catalogservice.RequestInput) (none ticketservice.TicketView, err error) {
	state, err := catalogservice.SubmitForm(ctx, r, in)
	if err != nil {
		return none, err
	}
	return mailservice.BuildTicketView(ctx, r.Services, state)
}

// IncompleteAnswers is the current version of a request's form, with the answers that are still valid.
type IncompleteAnswers struct {
	Form    catalogservice.RequestForm `json:"form"`
	Answers map[string]string          `json:"answers"`
}

type getAnswersInput struct {
	ID string `path:"id"`
}

type completeAnswersInput struct {
	ID   string `path:"id"`
	Body struct {
		Answers map[string]string `json:"answers" doc:"by question; the other questions keep their answers"`
	}
}

func getAnswers(ctx context.Context, r *site.ReadContext, in *getAnswersInput) (none IncompleteAnswers, err error) {
	request, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return none, err
	}
	f, submitted, err := catalogservice.ChangedForm(r.Desk, request)
	if err != nil {
		return none, err
	}
	return IncompleteAnswers{catalogservice.FormView(f), submitted.KeptAnswers()}, nil
}

func completeAnswers(ctx context.Context, r *site.ReadContext, in *completeAnswersInput) (none ticketservice.TicketView, err error) {
	request, err := r.FindAny(ctx, in.ID)
	if err != nil {
		return none, err
	}
	if request, err = catalogservice.CompleteAnswers(ctx, r.Desk, r.Actor, request, in.Body.Answers); err != nil {
		return none, err
	}
	return mailservice.BuildTicketView(ctx, r.Services, request)
}
