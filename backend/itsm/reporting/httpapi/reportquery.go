package httpapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/itsm/ticket"
	ticketapi "holdfast/backend/itsm/ticket/httpapi"
	"holdfast/backend/service/metrics"
)

const opReport = "api.report"

// applyPeriod sets the period of the query and the report from a named period or explicit bounds. A forecast always covers today. It
// fails with fault.Invalid unless the period begins before it ends.
func (k *reportBuilder) applyPeriod(params ReportParams) (err error) {
	zone := k.localizer.Location
	if k.q.IsForecast() {
		params = ReportParams{Period: "today"}
	}
	if k.q.Period, err = metrics.NamedPeriod(cmp.Or(params.Period, "all"), k.AsOf.In(zone)); err != nil {
		return err
	}
	for end, word := range map[*time.Time]string{&k.q.From: params.From, &k.q.To: params.To} {
		if word == "" {
			continue
		}
		if *end, err = api.ParsePeriodBound(word, k.AsOf, zone); err != nil {
			return err
		}
	}
	if !k.q.From.Before(k.q.To) {
		return fault.New(fault.Invalid, opReport, "The period ends before it begins. Its end is not included: for one day, name the next.")
	}
	k.report.From, k.report.To, k.report.Period = k.q.From, k.q.To, k.localizer.Period(k.q.Period)
	return nil
}

// applyGrouping groups the query by a time interval or a dimension, if by is set. An open-ended period then starts at the earliest
// event. A per-service metric cannot be grouped by customer.
func (k *reportBuilder) applyGrouping(cached *metrics.Facts, by string) (err error) {
	switch {
	case by == "":
	case metrics.IsInterval(by):
		if k.q.From.IsZero() {
			k.q.From = metrics.EarliestEvent(k.factsFor(&k.q, cached), k.q.Event, k.q.To)
		}
		k.report.By, k.report.Ordered = k.localizer.Translate("Period"), true
		k.q.Buckets, err = k.q.Period.Buckets(by)
	default:
		d, err := k.q.Dimension(by)
		if err != nil {
			return err
		}
		if d == metrics.Customer && k.isPerService() {
			return fault.New(fault.Invalid, opReport, "Customers share their services. Filter by one customer, and group by service.")
		}
		k.q.By, k.report.By, k.report.Ordered = &d, k.localizer.Translate(d.Label()), d == metrics.Rating
		if d == metrics.Customer {
			k.q.Customers = k.customerKeys()
		}
	}
	return err
}

// isPerService reports whether the metric relates to customers only through the services that they use.
func (k *reportBuilder) isPerService() bool {
	return slices.Contains([]metrics.Event{metrics.Uptime, metrics.Measured, metrics.ChangeClosed}, k.q.Event)
}

// applyFilters parses FIELD=VALUE conditions into query filters and their labels, and restricts the query to k.Sites if that is set.
// For a per-service metric, a customer stands for its services.
func (k *reportBuilder) applyFilters(facts *metrics.Facts, conditions []string) error {
	wanted := map[metrics.Dimension][]string{}
	for _, condition := range conditions {
		at := strings.IndexAny(condition, "=:")
		if at < 0 {
			return fault.Newf(fault.Invalid, opReport, "%q filters nothing. Write it like priority=1.", condition)
		}
		d, err := k.q.Dimension(strings.TrimSpace(condition[:at]))
		if err != nil {
			return err
		}
		keys, err := k.resolveKeys(facts, d, cmp.Or(strings.TrimSpace(condition[at+1:]), metrics.None))
		if err != nil {
			return err
		}
		wanted[d] = append(wanted[d], keys...)
		k.report.Where = append(k.report.Where, k.filterLabel(d, keys))
	}
	for d, keys := range wanted {
		if d == metrics.Customer && k.isPerService() {
			d, keys = metrics.Service, servicesOfCustomers(k.ReadContext, keys)
		} else if d == metrics.Customer {
			k.q.Customers = k.customerKeys()
		}
		k.q.Where = append(k.q.Where, metrics.Filter{Dimension: d, Keys: keys})
	}
	if len(k.Sites) > 0 {
		k.q.Where = append(k.q.Where, metrics.Filter{Dimension: metrics.Site, Keys: append([]string{metrics.None}, k.Sites...)})
	}
	return nil
}

// kindByDimension maps each dimension whose keys are record ids to the kind of those records.
var kindByDimension = map[metrics.Dimension]string{
	metrics.Service: catalog.Service, metrics.Team: identity.Team, metrics.Assignee: identity.Person, metrics.Requester: identity.Person,
	metrics.Customer: customer.Customer,
}

// resolveKeys returns the keys that a filter value matches, by key or label. It rejects an unknown value, so that a typo does not look
// like a result of 0.
func (k *reportBuilder) resolveKeys(facts *metrics.Facts, d metrics.Dimension, word string) (keys []string, err error) {
	switch kind := kindByDimension[d]; {
	case word == metrics.None || k.HasRecord(word):
		return []string{word}, nil
	case word == "me" && kind == identity.Person:
		return []string{k.Actor.Person.String()}, nil
	case word == "me" && kind == identity.Team:
		return k.MyTeams(), nil
	case kind != "":
		if keys = uuid.UUIDs(k.Tables.For(kind).FindByTitle(word)).Strings(); len(keys) > 0 {
			return keys, nil
		}
	}
	for _, former := range k.Archived {
		if former.Kind == kindByDimension[d] && (former.ID.String() == word || strings.EqualFold(former.Text(trait.FieldTitle), word)) {
			return []string{former.ID.String()}, nil
		}
	}
	known := slices.Concat(k.Choices(ticket.Incident, d.Name()), k.Choices(ticket.Request, d.Name()))
	if slices.ContainsFunc(known, func(c api.Choice) bool { return c.Key == word }) || d == metrics.Kind && ticket.IsTicket(word) ||
		d == metrics.Clock && ticketapi.ClockLabels[word] != "" {
		return []string{word}, nil
	}
	for _, key := range k.q.Keys(facts, d) {
		known = append(known, api.Choice{Key: key, Label: k.keyLabel(d, key)})
	}
	var labels []string
	for _, choice := range known {
		labels = append(labels, choice.Label)
		if strings.EqualFold(choice.Key, word) || strings.EqualFold(choice.Label, word) || choice.Phase == word {
			keys = append(keys, choice.Key)
		}
	}
	if len(keys) == 0 {
		slices.Sort(labels)
		return nil, fault.Newf(
			fault.Invalid, opReport, "No %s is called %q. There are: %s.", d.Name(), word, api.Enumerate(slices.Compact(labels)),
		)
	}
	return keys, nil
}

// servicesOfCustomers returns the ids of the services that the customers with the given ids use.
func servicesOfCustomers(r *api.ReadContext, customers []string) (services []string) {
	for _, candidate := range r.Cache.Find(customer.Customer, nil) {
		if slices.Contains(customers, candidate.ID.String()) {
			services = append(services, uuid.UUIDs(candidate.Refs(customer.FieldServices)).Strings()...)
		}
	}
	return services
}

// customerKeys maps the requester of a fact to its customer. A charge names the customer itself, which may be archived by now.
func (k *reportBuilder) customerKeys() map[string]string {
	if k.q.Event == metrics.Charged {
		return customer.CustomersOf(k.AllWithArchived(customer.Customer), nil)
	}
	return customersByPerson(k.ReadContext)
}

// customersByPerson returns each person's customer. It loads people only if a customer is defined by department or domain.
func customersByPerson(r *api.ReadContext) map[string]string {
	return api.Memo(r, func() customerByPerson {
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

// ReportParamsOf returns the report parameters stored in a record, such as a target or a saved report.
func ReportParamsOf(state *record.State) ReportParams {
	params := ReportParams{
		Period: cmp.Or(state.Text(reporting.FieldPeriod), state.Text(reporting.FieldSchedule), "30d"),
		By:     state.Text(reporting.FieldGroupBy), Statistic: state.Text(reporting.FieldStatistic),
		Where: state.Texts(reporting.FieldFilters),
	}
	for _, d := range []metrics.Dimension{metrics.Service, metrics.Customer, metrics.Team} {
		if id := state.Ref(d.Name()); id != (record.ID{}) {
			params.Where = append(params.Where, d.Name()+"="+id.String())
		}
	}
	return params
}
