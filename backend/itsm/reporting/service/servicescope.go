package service

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog/customer"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// reportScope is the period and the filters of a service report.
type reportScope struct {
	*site.ReadContext
	localizer site.Localizer
	params    ReportParams
	period    metrics.Period
	Labels    []string // the filters as display text
	// included and excluded hold the ids that the filters name for each of scopeFields.
	included, excluded map[string][]string
	otherFilters       []string
}

// scopeFields are the fields that targets and comments refer to by id.
var scopeFields = []string{trait.FieldService, customer.FieldCustomer, trait.FieldTeam}

// resolveScope resolves a period and filters in the way that a report on tickets does.
func resolveScope(ctx context.Context, r *site.ReadContext, params ReportParams, localizer site.Localizer) (*reportScope, error) {
	params = ReportParams{Period: params.Period, From: params.From, To: params.To, Where: params.Where, Search: params.Search}
	report, err := ComputeReport(ctx, r, "sla", params, DrillDown{}, localizer)
	if err != nil {
		return nil, err
	}
	s := &reportScope{
		ReadContext: r, localizer: localizer, params: params, Labels: report.Where, included: report.scope,
		period:       metrics.Period{From: report.From.In(localizer.Location), To: report.To.In(localizer.Location)},
		otherFilters: otherFilters(params),
	}
	inverse := ReportParams{Period: "today"}
	for _, filter := range params.Where {
		if c := conditionOf(filter); c.negated && slices.Contains(scopeFields, c.name) {
			inverse.Where = append(inverse.Where, c.name+"="+c.value)
		}
	}
	if len(inverse.Where) > 0 {
		report, err = ComputeReport(ctx, r, "sla", inverse, DrillDown{}, localizer)
		s.excluded = report.scope
	}
	return s, err
}

// conditionOf parses a filter that a report has already accepted.
func conditionOf(filter string) condition {
	c, _ := parseCondition(filter)
	c.name = strings.ToLower(c.name)
	return c
}

// otherFilters returns the search and those filters that do not select records of scopeFields.
func otherFilters(params ReportParams) (filters []string) {
	for _, filter := range params.Where {
		if c := conditionOf(filter); c.negated {
			filters = append(filters, c.name+"!="+c.value)
		} else if !slices.Contains(scopeFields, c.name) {
			filters = append(filters, c.name+"="+c.value)
		}
	}
	if params.Search != "" {
		filters = append(filters, "q="+params.Search)
	}
	return filters
}

// scopeKey returns filters in a form that depends neither on their order nor on whether they name records by title or by id.
func scopeKey(included map[string][]string, others []string) string {
	filters := slices.Clone(others)
	for _, field := range scopeFields {
		for _, id := range included[field] {
			filters = append(filters, field+"="+id)
		}
	}
	slices.Sort(filters)
	return strings.Join(slices.Compact(filters), "; ")
}

func (s *reportScope) key() string { return scopeKey(s.included, s.otherFilters) }

// narrowedTo returns the scope of one service or customer within this scope.
func (s *reportScope) narrowedTo(field string, id record.ID) *reportScope {
	narrow := *s
	narrow.included = map[string][]string{}
	maps.Copy(narrow.included, s.included)
	narrow.included[field] = []string{id.String()}
	others := slices.DeleteFunc(slices.Clone(s.params.Where), func(filter string) bool { return conditionOf(filter).name == field })
	narrow.params.Where = append(others, field+"="+id.String())
	return &narrow
}

// admits reports whether the filters on one field let a record pass.
func (s *reportScope) admits(field string, id record.ID) bool {
	return (len(s.included[field]) == 0 || slices.Contains(s.included[field], id.String())) &&
		!slices.Contains(s.excluded[field], id.String())
}

// covers reports whether an item belongs in the report, given its customer, if any, and its services. A customer never sees another
// customer's items.
func (s *reportScope) covers(itsCustomer record.ID, services ...record.ID) bool {
	customers := s.included[customer.FieldCustomer]
	if itsCustomer != (record.ID{}) {
		if !s.admits(customer.FieldCustomer, itsCustomer) {
			return false
		}
		customers = nil
	}
	if len(services) == 0 {
		services = []record.ID{{}}
	}
	return slices.ContainsFunc(services, func(service record.ID) bool {
		return s.admits(trait.FieldService, service) && (len(customers) == 0 || slices.ContainsFunc(customers, func(key string) bool {
			id, _ := uuid.Parse(key) // the key for "no customer" is no id
			user := s.Cache.Get(id)
			return user != nil && slices.Contains(user.Refs(customer.FieldServices), service)
		}))
	})
}

// excludesCustomerServices reports whether the scope is that of customers, and has none of their services.
func (s *reportScope) excludesCustomerServices() bool {
	services := servicesOfCustomers(s.ReadContext, s.included[customer.FieldCustomer])
	return s.isForCustomer() && !slices.ContainsFunc(services, func(key string) bool {
		id, err := uuid.Parse(key)
		return err == nil && s.admits(trait.FieldService, id)
	})
}

// subtitle names the period and the filters.
func (s *reportScope) subtitle() string {
	return strings.Join(append([]string{s.localizer.Period(s.period)}, s.Labels...), " · ")
}

// elapsedEnd returns the end of the period, or the current time if that is earlier.
func (s *reportScope) elapsedEnd() time.Time {
	return clock.Earlier(s.period.To, s.AsOf).In(s.localizer.Location)
}

// trendPeriod returns the twelve months that end with the period, or with today if that is earlier.
func (s *reportScope) trendPeriod() metrics.Period {
	months, _ := metrics.NamedPeriod("12m", s.elapsedEnd().Add(-time.Millisecond)) // the name is valid
	return months
}

// over returns the parameters with another period.
func (p ReportParams) over(period metrics.Period) ReportParams {
	p.Period, p.From, p.To = allTime, "", period.To.Format(time.RFC3339)
	if !period.From.IsZero() {
		p.From = period.From.Format(time.RFC3339)
	}
	return p
}
