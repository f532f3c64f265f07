package portal

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	catalogservice "holdfast/backend/itsm/catalog/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/form"
	"holdfast/backend/site"
)

// question is a form question with the visitor's current answer and its validation message.
type question struct {
	catalogservice.FormQuestion
	Name, Answer, Wrong string
	Asked               bool
}

// HasPricedChoices reports whether a choice has a price. Such choices are radio buttons, because a list on a phone cuts the price off.
func (q question) HasPricedChoices() bool {
	return slices.ContainsFunc(q.Choices, func(c catalogservice.FormChoice) bool { return c.Cost != nil })
}

// orderPage shows a request form. When the visitor submits it with valid answers and has seen the current price, it creates the request and
// redirects to it instead.
func (v *visit) orderPage() error {
	service := cmp.Or(v.requestedRecord(), &record.State{})
	forms := v.formsOf(service)
	at := slices.IndexFunc(forms, func(f catalogservice.RequestForm) bool { return f.Key == v.r.PathValue("form") })
	if at < 0 {
		return errPageNotFound
	}
	chosen, answers := forms[at], map[string]string{}
	for _, q := range chosen.Questions {
		answers[q.Key] = v.FormValue("answer-" + q.Key)
	}
	answers[form.RequesterKey] = cmp.Or(answers[form.RequesterKey], v.Name())
	checked, err := catalogservice.CheckForm(v.services, chosen.Key, answers)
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
		request, err := catalogservice.BuildRequest(v.services, service, chosen.Key, v.person.ID, answers)
		if err != nil {
			return err
		}
		m, err := v.readMessage()
		if err != nil {
			return err
		}
		return v.createTicket(request, m, "order")
	}
	for i, group := range checked.Approvers {
		checked.Approvers[i] = v.Locale.Term(group)
	}
	var questions []question
	for _, q := range chosen.Questions {
		questions = append(questions, question{
			q, "answer-" + q.Key, answers[q.Key], v.Localize(catalogservice.AnswerErrorMessage(form.AnswerError(checked.Wrong[q.Key]))),
			slices.Contains(checked.Asked, q.Key),
		})
	}
	return v.render("order", chosen.Label, map[string]any{
		"Description": chosen.Description, "Questions": questions, "Checked": checked, "Confidential": v.isRestrictedByDefault(chosen.Key),
		"Service": v.serviceText(service, catalog.FieldTitle), "Icon": catalog.IconOf(service), "Summary": summaryQuestion(&chosen),
	})
}

// summaryQuestion returns the key of the question in which a requester describes their need, for which articles are suggested: the one
// that becomes the title, or else the first with a long answer. It returns "" if there is none.
func summaryQuestion(f *catalogservice.RequestForm) string {
	at := slices.IndexFunc(f.Questions, func(q catalogservice.FormQuestion) bool { return q.Type == string(form.Long) })
	if f.TitleQuestion != "" || at < 0 {
		return f.TitleQuestion
	}
	return f.Questions[at].Key
}

// isRestrictedByDefault reports whether the configuration restricts the requests from a form to a team.
func (v *visit) isRestrictedByDefault(formKey string) bool {
	team, err := site.DefaultRestriction(v.services, ticket.Request, "", formKey)
	return err == nil && team != record.ID{} // an unknown team is reported when the form is submitted
}
