package portal

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/collation"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	catalogservice "holdfast/backend/itsm/catalog/service"
)

// offer is a service with its request forms.
type offer struct {
	ID                             record.ID
	Title, Summary, Icon, Category string
	Forms                          []catalogservice.RequestForm // those that only this service offers come first
	ownForms                       int
}

// category is a group of services in the catalogue.
type category struct {
	Name, Icon string
	Offers     []offer
}

// serviceText returns a field of a service, in the visitor's language if it is still the starter pack's text.
func (v *visit) serviceText(service *record.State, field string) string {
	return v.Locale.Term(service.Text(field))
}

// formsOf returns the request forms of a service, with their unchanged starter texts in the visitor's language.
func (v *visit) formsOf(service *record.State) []catalogservice.RequestForm {
	forms, term := catalogservice.FormsAt(v.services, service, v.records.HomeSite(v.person)), v.Locale.Term
	for i, f := range forms {
		forms[i].Label, forms[i].Description = term(f.Label), term(f.Description)
		for j, q := range f.Questions {
			f.Questions[j].Label, f.Questions[j].Hint = term(q.Label), term(q.Hint)
			for k, choice := range q.Choices {
				q.Choices[k].Label = term(choice.Label)
			}
		}
	}
	return forms
}

// offers returns the services that have request forms, those with the most forms first.
func (v *visit) offers() (offers []offer) {
	general := map[string]bool{}
	for _, f := range v.services.Config.Published().Forms() {
		general[f.Key] = f.ForAllServices()
	}
	for _, service := range v.records.Find(catalog.Service, nil) {
		o := offer{
			ID: service.ID, Title: v.serviceText(service, catalog.FieldTitle), Icon: catalog.IconOf(service),
			Summary: excerpt(v.serviceText(service, catalog.FieldDescription)), Category: v.serviceText(service, catalog.FieldCategory),
		}
		for _, f := range v.formsOf(service) {
			if general[f.Key] {
				o.Forms = append(o.Forms, f)
			} else {
				o.Forms = slices.Insert(o.Forms, o.ownForms, f)
				o.ownForms++
			}
		}
		if len(o.Forms) > 0 && v.mayRead(service) {
			offers = append(offers, o)
		}
	}
	slices.SortFunc(offers, func(a, b offer) int { return cmp.Or(len(b.Forms)-len(a.Forms), v.compareNames(a.Title, b.Title)) })
	return offers
}

// categories groups the offers by their service's category, in alphabetical order, with the services that have none last. A category
// has the icon of its first service.
func (v *visit) categories() (all []category) {
	offers := v.offers()
	slices.SortStableFunc(offers, func(a, b offer) int {
		return cmp.Or(
			min(len(b.Category), 1)-min(len(a.Category), 1), v.compareNames(strings.ToLower(a.Category), strings.ToLower(b.Category)),
		)
	})
	for _, o := range offers {
		name := cmp.Or(o.Category, v.Localize(i18n.T("portal.otherServices", "Other services")))
		at := slices.IndexFunc(all, func(c category) bool { return strings.EqualFold(c.Name, name) })
		if at < 0 {
			at, all = len(all), append(all, category{Name: name, Icon: o.Icon})
		}
		all[at].Offers = append(all[at].Offers, o)
	}
	return all
}

// compareNames orders two names in the visitor's language.
func (v *visit) compareNames(a, b string) int { return collation.For(v.Locale.Tag()).Compare(a, b) }

// cataloguePage shows the services of the category in the query, or of all categories if there is no such one.
func (v *visit) cataloguePage() error {
	all := v.categories()
	page := struct {
		All, Shown []category
		Chosen     string
	}{All: all, Shown: all}
	if at := slices.IndexFunc(all, func(c category) bool { return c.Name == v.FormValue("category") }); at >= 0 {
		page.Shown, page.Chosen = all[at:at+1], all[at].Name
	}
	return v.render("catalogue", v.Localize(i18n.T("portal.navCatalogue", "Catalogue")), page)
}
