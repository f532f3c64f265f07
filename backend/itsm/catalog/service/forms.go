package service

import (
	"cmp"
	"maps"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/form"
	"holdfast/backend/site"
)

// RequestForm is a form for ordering something from a service.
type RequestForm struct {
	Key         string         `json:"key"`
	Label       string         `json:"label"`
	Description string         `json:"description,omitempty"`
	Questions   []FormQuestion `json:"questions"`
	Approvers   []string       `json:"approvers" doc:"the approver groups, as the form labels them"`

	TitleQuestion string `json:"titleQuestion,omitempty" doc:"the question whose answer becomes the request's title"`

	Presets map[string]string `json:"presets,omitempty" doc:"the category, subcategory and channel that the request gets"`
}

// FormQuestion is one question of a form.
type FormQuestion struct {
	Key      string                  `json:"key"`
	Label    string                  `json:"label"`
	Hint     string                  `json:"hint,omitempty"`
	Type     string                  `json:"type" enum:"text,long,choice,number,date,flag,multiple,person,asset,file"`
	Required bool                    `json:"required"`
	Price    string                  `json:"price,omitempty"`
	Cost     *ticketservice.FormCost `json:"cost,omitempty"`
	Min      int64                   `json:"min,omitempty" doc:"for a number: the minimum"`
	Max      int64                   `json:"max,omitempty" doc:"for a number: the maximum; absent if there is none"`
	Choices  []FormChoice            `json:"choices,omitempty"`
}

// FormChoice is one answer that can be chosen.
type FormChoice struct {
	Key   string                  `json:"key"`
	Label string                  `json:"label"`
	Price string                  `json:"price,omitempty"`
	Cost  *ticketservice.FormCost `json:"cost,omitempty"`
}

// FormState is the result of validating a form's current answers.
type FormState struct {
	Asked []string          `json:"asked" doc:"the questions that are shown for these answers"`
	Wrong map[string]string `json:"wrong" valueEnum:"missing,no_choice,no_number,out_of_bounds,no_date,too_long" doc:"by question: missing, no_choice, no_number, out_of_bounds, no_date or too_long"`
	Price string            `json:"price" doc:"the total price; empty if there is none"`

	Cost        *ticketservice.FormCost `json:"cost,omitempty"`
	CostPending bool                    `json:"costPending,omitempty" doc:"a question with a price is still unanswered"`

	Approvers []string `json:"approvers" doc:"the approver groups for these answers"`
}

// FormsOf returns the request forms of a service, or none if it cannot be ordered.
func FormsOf(v *site.Services, service *record.State) []RequestForm { return FormsAt(v, service, "") }

// FormsAt is like FormsOf for a requester at the site with a code. For "" it returns the forms of all sites.
func FormsAt(v *site.Services, service *record.State, code string) []RequestForm {
	all := []RequestForm{}
	if !catalog.IsOrderable(service) {
		return all
	}
	forms := v.Config.Published().Forms()
	for i := range forms {
		if offersForm(v, service, &forms[i]) && isOfferedAt(v, service, &forms[i], code) {
			view := FormView(&forms[i])
			view.Presets = presetsOf(v, &forms[i])
			view.Approvers = approverLabels(forms[i].Approval.With(approval.GroupsOfService(service)...))
			all = append(all, view)
		}
	}
	return all
}

// offersForm reports whether a form belongs to a service.
func offersForm(v *site.Services, service *record.State, f *form.Form) bool {
	return f.ForAllServices() || v.Desk.Refers(service, f.File, f.Services...)
}

// isOfferedAt reports whether neither a service nor its form is limited to other sites. Everything is offered at the site "".
func isOfferedAt(v *site.Services, service *record.State, f *form.Form, code string) bool {
	return code == "" || v.Desk.Records().ConcernsSite(service, code) && (len(f.Sites) == 0 || v.Desk.IsAmongSites(code, f.File, f.Sites))
}

// FormView converts a configured request form to its API view, with formatted prices.
func FormView(f *form.Form) RequestForm {
	view := RequestForm{Key: f.Key, Label: f.Label, Description: f.Description, Questions: []FormQuestion{}}
	for _, q := range f.Questions {
		question := FormQuestion{
			Key: q.Key, Label: q.Label, Hint: q.Hint, Type: string(q.Type), Required: q.Required, Price: f.FormatPrice(q.Price),
		}
		question.Min, question.Max, question.Cost = q.Min, q.Max, ticketservice.CostOf(f.Currency, q.Price)
		for _, option := range q.Options {
			question.Choices = append(question.Choices, FormChoice{
				Key: option.Key, Label: option.Label, Price: f.FormatPrice(option.Price),
				Cost: ticketservice.CostOf(f.Currency, option.Price),
			})
		}
		view.Questions = append(view.Questions, question)
	}
	view.Approvers, view.TitleQuestion = approverLabels(f.Approval), f.TitleQuestion()
	return view
}

// approverLabels returns the labels of a policy's approver groups.
func approverLabels(policy *approval.Policy) []string {
	labels := []string{}
	if policy != nil {
		for _, group := range policy.Groups {
			labels = append(labels, group.Label)
		}
	}
	return labels
}

// findForm returns the published request form with a key, or fails with fault.NotFound.
func findForm(v *site.Services, op, key string) (*form.Form, error) {
	forms := v.Config.Published().Forms()
	for i := range forms {
		if forms[i].Key == key {
			return &forms[i], nil
		}
	}
	return nil, fault.New(
		fault.NotFound, op,
		i18n.T(
			"catalog.formNotFound", "The request form “{{.form}}” no longer exists. Choose one of the service's current forms.", "form",
			key,
		),
	)
}

// CheckForm validates answers and computes the price and the approvers, with those of service unless that is nil. It fails with
// fault.NotFound for an unknown form.
func CheckForm(v *site.Services, service *record.State, key string, answers map[string]string) (FormState, error) {
	f, err := findForm(v, "api.CheckForm", key)
	if err != nil {
		return FormState{}, err
	}
	filled := f.Fill(answers)
	state := FormState{Asked: append([]string{}, filled.Asked...), Wrong: map[string]string{}, Price: f.FormatPrice(filled.Price)}
	state.Cost, state.CostPending = ticketservice.CostOf(f.Currency, filled.Price), filled.HasUnansweredPrice()
	state.Approvers = approverLabels(filled.ApproversSoFar().With(approval.GroupsOfService(cmp.Or(service, &record.State{}))...))
	for key, wrong := range filled.Errors {
		state.Wrong[key] = string(wrong)
	}
	return state, nil
}

// selfServiceChannel is the channel of requests submitted through a form.
const selfServiceChannel = "self_service"

// formFields are the fields of a request that its form and its service determine.
var formFields = []string{trait.FieldDescription, trait.FieldForm, trait.FieldAnswers, trait.FieldService, trait.FieldCaller}

// addOwnInput adds what was entered besides the answers to a request from a form. The values replace the form's, except formFields.
func addOwnInput(v *site.Services, c *desk.Creation, details string, fields map[string]any) error {
	if fields[ticket.FieldCategory] != nil {
		delete(c.Fields, ticket.FieldSubcategory) // it belongs to the form's category
	}
	fromForm := maps.Clone(c.Fields)
	if err := site.SetCreationFields(v, c, fields); err != nil {
		return err
	}
	for _, name := range formFields {
		c.Fields[name] = fromForm[name]
	}
	c.Fields[trait.FieldDescription] = record.Text(form.WithDetails(fromForm[trait.FieldDescription].AsText(), details))
	return nil
}

// BuildRequest returns the request record for a completed form, without saving it. It fails with fault.NotFound for an unknown form,
// fault.Conflict if the service does not offer it, and workflow.FieldMissing for an invalid answer.
func BuildRequest(
	v *site.Services, service *record.State, key string, requester record.ID, submitted map[string]string,
) (desk.Creation, error) {
	const op = "api.Order"
	f, err := findForm(v, op, key)
	if err != nil {
		return desk.Creation{}, err
	}
	if !catalog.IsOrderable(service) || !offersForm(v, service, f) {
		return desk.Creation{}, fault.New(
			fault.Conflict, op,
			i18n.T("catalog.formNotOffered", "This request is currently not available for the service. Contact the service owner."),
		)
	}
	records := v.Desk.Records()
	if home := records.HomeSite(records.Get(requester)); !isOfferedAt(v, service, f, home) {
		return desk.Creation{}, fault.New(fault.Conflict, op, i18n.T(
			"catalog.formNotAtSite", "This request is not offered at the requester's site, {{.site}}. Contact the service owner.", "site", home,
		))
	}
	withRequester := maps.Clone(submitted)
	if person := v.Ref(requester); person != nil && withRequester != nil && withRequester[form.RequesterKey] == "" {
		withRequester[form.RequesterKey] = person.Title
	}
	filled := f.Fill(withRequester)
	answers, err := StoredAnswers(op, f, &filled)
	if err != nil {
		return desk.Creation{}, err
	}
	c := desk.Creation{Kind: ticket.Request, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(filled.Title), trait.FieldDescription: record.Text(filled.Text), trait.FieldForm: record.Text(f.Key),
		trait.FieldService: record.Ref(service.ID), trait.FieldCaller: record.Ref(requester),
		trait.FieldTeam: service.Shown(catalog.FieldTeam), trait.FieldAnswers: answers,
	}}
	c.Elements = map[string][]record.Value{}
	if links := assetLinks(f, &filled); len(links) > 0 {
		c.Elements[record.FieldLinks] = links
	}
	for name, value := range presetsOf(v, f) {
		c.Fields[name] = record.Text(value)
	}
	return c, nil
}

// presetsOf returns the choices that every request from a form starts with.
func presetsOf(v *site.Services, f *form.Form) map[string]string {
	presets := map[string]string{ticket.FieldCategory: f.Category, ticket.FieldSubcategory: f.Subcategory}
	for _, choice := range v.Choices(ticket.Request, ticket.FieldChannel) {
		if choice.Key == selfServiceChannel || presets[ticket.FieldChannel] == "" {
			presets[ticket.FieldChannel] = choice.Key
		}
	}
	return presets
}
