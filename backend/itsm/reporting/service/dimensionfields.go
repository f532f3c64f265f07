package service

import (
	"maps"
	"slices"
	"sync"

	"github.com/google/uuid"

	"holdfast/backend/core/formerlabel"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/change"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// kindByDimension maps each dimension whose keys are record ids to the kind of those records.
var kindByDimension = map[metrics.Dimension]string{
	metrics.Service: catalog.Service, metrics.Team: identity.Team, metrics.Assignee: identity.Person, metrics.Requester: identity.Person,
	metrics.Customer: customer.Customer,
}

// dimensionField returns the report field for a dimension of a metric.
func (b *reportBuilder) dimensionField(d metrics.Dimension) *field {
	f := b.newField(d.Name(), d.Label(), typeChoice)
	f.dimension, f.attribute = &d, func() *metrics.Attribute { return b.q.Attribute(d, b.localizer.Location) }
	switch d {
	case metrics.Customer:
		f.attribute = b.customerAttribute
	case metrics.Policy:
		f.aliases, f.keyLabel = append(f.aliases, formerlabel.OfDimension(d.Name())...), b.localizer.Term
		return f
	case metrics.Site:
		f.choices = sync.OnceValue(b.siteChoices)
		return f
	}
	if f.Target = kindByDimension[d]; f.Target != "" {
		f.Type, f.keyLabel = typeRef, b.recordLabel
		return f
	}
	return b.withChoices(f, func() []site.Choice { return b.dimensionChoices(f) })
}

// dimensionChoices returns the defined values of a dimension. What a category is depends on the metric.
func (b *reportBuilder) dimensionChoices(f *field) (choices []site.Choice) {
	var labels map[string]i18n.Text
	switch {
	case f.is(metrics.Clock):
		labels = ticketservice.ClockLabels
	case f.is(metrics.Category) && b.q.Event == metrics.Spent:
		labels = costSourceLabels
	case f.is(metrics.Category) && b.q.Event == metrics.ChangeClosed:
		return b.Choices(change.Change, change.FieldType)
	case f.is(metrics.Category) && b.q.Event == metrics.Measured:
	case f.is(metrics.Kind):
		for _, name := range ticketKinds {
			kind, _ := b.Kinds.Kind(name)
			choices = append(choices, site.Choice{Key: name, Label: kind.Label})
		}
	case f.is(metrics.Age), f.is(metrics.Rating):
		for _, key := range f.attribute().Fixed {
			if choices = append(choices, site.Choice{Key: key, Label: key}); key == metrics.OldestAgeBand {
				choices[len(choices)-1] = b.choice(key, i18n.T("reporting.overNinety", "over 90"))
			}
		}
	default:
		return b.choicesOf(ticketKinds, f.Name)
	}
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		choices = append(choices, b.choice(key, labels[key]))
	}
	return choices
}

// customerAttribute reads the customer of a fact's requester.
func (b *reportBuilder) customerAttribute() *metrics.Attribute {
	customers := b.customerKeys()
	return metrics.SingleKey(func(facts *metrics.Facts, f *metrics.Packed) string {
		return customers[facts.Key(f, metrics.Requester)]
	})
}

// isPerService reports whether the metric relates to customers only through the services that they use.
func (b *reportBuilder) isPerService() bool {
	return b.q.IsFromOutages() || b.q.Event == metrics.Measured || b.q.Event == metrics.ChangeClosed
}

// servicesOfCustomers returns the ids of the services that the customers with the given ids use.
func servicesOfCustomers(r *site.ReadContext, customers []string) (services []string) {
	for _, candidate := range r.Cache.Find(customer.Customer, nil) {
		if slices.Contains(customers, candidate.ID.String()) {
			services = append(services, uuid.UUIDs(candidate.Refs(customer.FieldServices)).Strings()...)
		}
	}
	return services
}

// customerKeys returns the map by which a report is grouped or filtered by customer: from each person's id to their customer's. For the
// metric of costs charged to customers, whose facts already name a customer, it maps each customer, even an archived one, to itself.
func (b *reportBuilder) customerKeys() map[string]string {
	if b.q.Event == metrics.Charged {
		return customer.CustomersOf(b.AllWithArchived(customer.Customer), nil)
	}
	return customersByPerson(b.ReadContext)
}

// customersByPerson returns each person's customer, and caches the result in r. It loads people only if a customer is defined by
// department or domain.
func customersByPerson(r *site.ReadContext) map[string]string {
	return site.Memo(r, func() customerByPerson {
		customers := r.Cache.Find(customer.Customer, nil)
		var persons []*record.State
		if slices.ContainsFunc(customers, func(state *record.State) bool { return len(state.Texts(customer.FieldGroups)) > 0 }) {
			persons = r.Cache.Find(identity.Person, nil)
		}
		return customer.CustomersOf(customers, persons)
	})
}

// customerByPerson maps the id of a person to the id of their customer.
type customerByPerson map[string]string
