package portal

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	catalogapi "holdfast/backend/itsm/catalog/httpapi"
	"holdfast/backend/service/form"
)

// offer is a service with what can be ordered of it.
type offer struct {
	ID    record.ID
	Title string
	Forms []catalogapi.RequestForm
}

func (v *visit) catalogue() error {
	var offers []offer
	for _, service := range v.shelf.All(catalog.Service, nil) {
		if forms := catalogapi.FormsOf(v.services, service); len(forms) > 0 {
			offers = append(offers, offer{service.ID, service.Text(catalog.FieldTitle), forms})
		}
	}
	slices.SortFunc(offers, func(a, b offer) int { return cmp.Or(len(b.Forms)-len(a.Forms), cmp.Compare(a.Title, b.Title)) })
	return v.show("catalogue", v.Say("Order something"), offers)
}

// question is one of a form, as it stands with the answers so far.
type question struct {
	catalogapi.FormQuestion
	Name, Answer, Wrong string
	Asked               bool
}

var wrongs = map[string]string{
	"missing":       "This needs an answer.",
	"no_choice":     "Choose one of these.",
	"no_number":     "Type a whole number.",
	"out_of_bounds": "This number is too large or too small.",
	"no_date":       "Choose a day.",
	"too_long":      "This is too long.",
}

// order shows a form, and sends it once nothing is wrong and the visitor has seen the price that holds.
func (v *visit) order() error {
	service := cmp.Or(v.named(), &record.State{})
	forms := catalogapi.FormsOf(v.services, service)
	at := slices.IndexFunc(forms, func(f catalogapi.RequestForm) bool { return f.Key == v.r.PathValue("form") })
	if at < 0 {
		return errNotHere
	}
	chosen, answers := forms[at], map[string]string{}
	for _, q := range chosen.Questions {
		answers[q.Key] = v.Typed("answer-" + q.Key)
	}
	answers[form.Caller] = cmp.Or(answers[form.Caller], v.Name())
	stands, err := catalogapi.CheckForm(v.services, chosen.Key, answers)
	switch {
	case err != nil:
		return err
	case !v.r.PostForm.Has("send"):
		clear(stands.Wrong)
	case len(stands.Wrong) > 0:
		v.Mistake = "Nothing was sent yet. Look at the marked answers."
	case stands.Price != v.Typed("price"):
		v.Mistake = "Nothing was sent yet. Look at the price, then send it."
	default:
		request, err := catalogapi.Order(v.services, service, chosen.Key, v.me.ID, answers)
		if err != nil {
			return err
		}
		return v.open(request)
	}
	var questions []question
	for _, q := range chosen.Questions {
		questions = append(questions, question{q, "answer-" + q.Key, answers[q.Key], wrongs[stands.Wrong[q.Key]], slices.Contains(stands.Asked, q.Key)})
	}
	return v.show("order", chosen.Label, map[string]any{"Description": chosen.Description, "Questions": questions, "Stands": stands})
}
