package portal

import (
	"cmp"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/form"
)

// offer is a service with its request forms.
type offer struct {
	ID    record.ID
	Title string
	Forms []catalogapi.RequestForm
}

// cataloguePage lists the services that have request forms, those with the most forms first.
func (v *visit) cataloguePage() error {
	var offers []offer
	for _, service := range v.records.Find(catalog.Service, nil) {
		if forms := catalogapi.FormsOf(v.services, service); len(forms) > 0 {
			offers = append(offers, offer{service.ID, service.Text(catalog.FieldTitle), forms})
		}
	}
	slices.SortFunc(offers, func(a, b offer) int { return cmp.Or(len(b.Forms)-len(a.Forms), cmp.Compare(a.Title, b.Title)) })
	return v.render("catalogue", v.Localize(i18n.T("portal.requestService", "Request a service")), offers)
}

// question is a form question with the visitor's current answer and its validation message.
type question struct {
	catalogapi.FormQuestion
	Name, Answer, Wrong string
	Asked               bool
}

// orderPage shows a request form. When the visitor submits it with valid answers and has seen the current price, it creates the request and
// redirects to it instead.
func (v *visit) orderPage() error {
	service := cmp.Or(v.requestedRecord(), &record.State{})
	forms := catalogapi.FormsOf(v.services, service)
	at := slices.IndexFunc(forms, func(f catalogapi.RequestForm) bool { return f.Key == v.r.PathValue("form") })
	if at < 0 {
		return errPageNotFound
	}
	chosen, answers := forms[at], map[string]string{}
	for _, q := range chosen.Questions {
		answers[q.Key] = v.FormValue("answer-" + q.Key)
	}
	answers[form.RequesterKey] = cmp.Or(answers[form.RequesterKey], v.Name())
	checked, err := catalogapi.CheckForm(v.services, chosen.Key, answers)
	switch {
	case err != nil:
		return err
	case !v.r.PostForm.Has("send"):
		clear(checked.Wrong)
	case len(checked.Wrong) > 0:
		v.ErrorMessage = i18n.T("portal.correctAnswers", "Your request has not been submitted yet. Please correct the highlighted fields.")
	case checked.Price != v.FormValue("price"):
		v.ErrorMessage = i18n.T(
			"portal.confirmPrice", "Your request has not been submitted yet. Please check the price and submit it again.",
		)
	default:
		request, err := catalogapi.BuildRequest(v.services, service, chosen.Key, v.person.ID, answers)
		if err != nil {
			return err
		}
		return v.createTicket(request)
	}
	var questions []question
	for _, q := range chosen.Questions {
		questions = append(questions, question{
			q, "answer-" + q.Key, answers[q.Key], v.Localize(catalogapi.AnswerErrorMessage(form.AnswerError(checked.Wrong[q.Key]))),
			slices.Contains(checked.Asked, q.Key),
		})
	}
	return v.render("order", chosen.Label, map[string]any{
		"Description": chosen.Description, "Questions": questions, "Checked": checked, "Confidential": v.isRestrictedByDefault(chosen.Key),
	})
}

// isRestrictedByDefault reports whether the configuration restricts the requests from a form to a team.
func (v *visit) isRestrictedByDefault(formKey string) bool {
	team, err := api.DefaultRestriction(v.services, ticket.Request, "", formKey)
	return err == nil && team != record.ID{} // an unknown team is reported when the form is submitted
}
