package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// condition is one filter of a request.
type condition struct {
	name, value string
	negated     bool
}

// parseCondition parses FIELD=VALUE, FIELD:VALUE or FIELD!=VALUE. An empty value is metrics.None. It fails with fault.Invalid.
func parseCondition(text string) (condition, error) {
	at := strings.IndexAny(text, "=:")
	if at < 0 || strings.ContainsAny(text[:at], "<>") {
		return condition{}, InvalidReport(i18n.T(
			"reporting.invalidFilter", "“{{.filter}}” is not a valid filter. Use the form priority=1, status!=closed or price=100..500.",
			"filter", text,
		))
	}
	name, negated := strings.CutSuffix(text[:at], "!")
	return condition{strings.TrimSpace(name), cmp.Or(strings.TrimSpace(text[at+1:]), metrics.None), negated}, nil
}

// selection is a condition that is ready to be applied, without its negation.
type selection struct {
	metrics.Filter
	name         string   // of its field
	keys         []string // the keys that its value stands for; nil for a range
	label, value string   // for display
}

// applyFilters adds the request's conditions and search to the query, and restricts it to b.Sites if that is set. Several values of one
// field match any of them; everything else must hold together.
func (b *reportBuilder) applyFilters(ctx context.Context) error {
	alternatives := map[string][]metrics.Filter{}
	for _, text := range b.params.Where {
		c, err := parseCondition(text)
		if err != nil {
			return err
		}
		s, err := b.resolveFilter(ctx, c)
		if err != nil {
			return err
		}
		if c.negated {
			b.q.Where = append(b.q.Where, s.Not())
		} else {
			alternatives[s.name], b.report.scope[s.name] = append(alternatives[s.name], s.Filter), append(b.report.scope[s.name], s.keys...)
		}
		b.report.Where = append(b.report.Where, b.describeFilter(s, c.negated))
	}
	for name, filters := range alternatives {
		b.narrowLinks(name, metrics.AnyOf(filters))
		b.q.Where = append(b.q.Where, metrics.AnyOf(filters))
	}
	// A moved ticket counts at its new site, as in every metric, unless the report asks for those that were left behind.
	asked := slices.Concat(b.report.scope[metrics.FieldPhase], b.report.scope[trait.FieldStatus])
	if b.q.Event == metrics.Listed && slices.ContainsFunc(b.kinds, b.isMovable) && !slices.Contains(asked, query.PhaseMoved) {
		b.q.Where = append(b.q.Where, b.storedKeys(metrics.FieldPhase)().In(query.PhaseMoved).Not())
	}
	if len(b.Sites) > 0 {
		b.q.Where = append(b.q.Where, metrics.Filter{Accepts: b.isInSites})
	}
	return b.applySearch(ctx)
}

// isInSites reports whether a fact belongs to the organisation or to one of b.Sites. If b.Sites is empty, every fact does.
func (b *reportBuilder) isInSites(facts *metrics.Facts, f *metrics.Packed, _ *metrics.Point) bool {
	return len(b.Sites) == 0 || facts.Key(f, metrics.Site) == "" || slices.Contains(b.Sites, facts.Key(f, metrics.Site))
}

// describeFilter returns the display text of a filter.
func (b *reportBuilder) describeFilter(s selection, negated bool) string {
	if negated {
		return s.label + " ≠ " + s.value
	}
	if label, found := missingValueLabels[s.name]; found && slices.Equal(s.keys, []string{metrics.None}) {
		return b.localizer.Text(label)
	}
	return s.label + ": " + s.value
}

// resolveFilter finds a condition's field and what its value stands for. For a per-service metric, a customer stands for its services.
func (b *reportBuilder) resolveFilter(ctx context.Context, c condition) (selection, error) {
	if b.isListFilter(c.name, fieldNamed(b.fieldsOfKind(), c.name)) {
		return b.resolveByList(ctx, c)
	}
	f, err := b.findField(c.name)
	switch {
	case err != nil:
		return selection{}, err
	case f.number != nil:
		return b.resolveRange(f, c.value)
	}
	keys, err := b.resolveKeys(f, c.value)
	if err != nil {
		return selection{}, err
	}
	var labels []string
	for _, key := range keys {
		if label := b.keyLabel(f, key); !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	s := selection{name: f.Name, keys: keys, label: f.fullLabel(), value: strings.Join(labels, ", ")}
	if f.is(metrics.Customer) && b.isPerService() {
		f, keys = b.dimensionField(metrics.Service), servicesOfCustomers(b.ReadContext, keys)
	}
	s.Filter = f.attribute().In(keys...)
	return s, nil
}

// resolveRange resolves a range of dates or numbers in the syntax of lists. Durations are in minutes.
func (b *reportBuilder) resolveRange(f *field, word string) (s selection, err error) {
	var span query.Range
	stamp, zone := query.NumericStamp, b.localizer.Location
	first, last, isRange := strings.Cut(word, "..")
	if f.Type == typeDate {
		span, err = site.ParseDateRange(word, b.AsOf.In(zone), func(day sla.Date) time.Time { return day.Midnight(zone) })
		stamp = func(milliseconds int64) clock.Stamp { return clock.At(time.UnixMilli(milliseconds)) }
		if first != "" {
			first = b.localizer.Date(span.From.Time())
		}
		if last != "" {
			last = b.localizer.Date(span.To.Time().Add(-time.Millisecond))
		}
	} else if span, err = site.ParseNumberRange(word, f.Type == metrics.Money); err == nil {
		first, last = b.boundWithUnit(first, f.Type), b.boundWithUnit(last, f.Type)
	}
	s.name, s.label, b.rangeFields = f.Name, f.fullLabel(), append(b.rangeFields, f)
	switch {
	case word == metrics.None:
		s.value = b.keyLabel(f, word)
	case !isRange:
		s.value = first
	case first == "":
		s.value = b.localizer.Text(i18n.T("reporting.upTo", "up to {{.value}}", "value", last))
	case last == "":
		s.value = b.localizer.Text(i18n.T("reporting.startingFrom", "from {{.value}}", "value", first))
	default:
		s.value = first + " – " + last
	}
	s.Accepts = func(facts *metrics.Facts, fact *metrics.Packed, _ *metrics.Point) bool {
		number, found := f.wholeNumber(facts, fact)
		if word == metrics.None {
			return !found
		}
		return found && span.Contains(stamp(number))
	}
	return s, err
}

// boundWithUnit formats one end of a range of durations or amounts, without rounding it. It returns any other text unchanged.
func (b *reportBuilder) boundWithUnit(bound, unit string) string {
	const day = 24 * 60
	switch number, err := strconv.ParseFloat(bound, 64); {
	case err != nil || unit == metrics.Number:
		return bound
	case unit == metrics.Minutes && (number < 3*day || int(number)%day != 0):
		return b.localizer.Minutes(int(number))
	default:
		return b.formatValue(&number, unit)
	}
}

// resolveKeys returns the keys that a filter value matches by id, record title (also of archived records), key, label or workflow phase.
// The value "me" means the current user or their teams. An unknown value fails with fault.Invalid and a list of the valid ones, so that a
// typo does not look like a result of 0.
func (b *reportBuilder) resolveKeys(f *field, word string) (keys []string, err error) {
	if keys = b.recordKeys(f, word); len(keys) > 0 {
		return keys, nil
	}
	known := slices.Clone(f.definedChoices())
	if word == metrics.None || indexOfChoice(known, word) >= 0 {
		return []string{word}, nil
	}
	for _, key := range b.keysInUse(f) {
		if key == word && f.dimension == nil { // other spellings are groups of their own
			return []string{word}, nil
		}
		known = append(known, site.Choice{Key: key, Label: b.keyLabel(f, key)})
	}
	var labels []string
	for _, choice := range known {
		choice.Label = b.localizer.Term(choice.Label) // the request may bring its own wording
		known, labels = append(known, choice), append(labels, choice.Label)
	}
	if keys = site.ChoiceKeys(known, f.Name, word); len(keys) == 0 {
		slices.SortFunc(labels, b.localizer.CompareNames)
		return nil, InvalidReport(i18n.T(
			"reporting.unknownValue", "The field {{.field}} has no value “{{.value}}”. Available values: {{.known}}.", "field",
			f.Name, "value", word, "known", site.Enumerate(slices.Compact(labels)),
		))
	}
	return keys, nil
}

// recordKeys returns the ids of the records that a value of a reference field names.
func (b *reportBuilder) recordKeys(f *field, word string) []string {
	if f.Type != typeRef || word == metrics.None {
		return nil
	}
	if keys := b.RecordKeys(f.Target, word); len(keys) > 0 {
		return keys
	}
	for _, former := range b.Archived {
		if former.Kind == f.Target && (former.ID.String() == word || strings.EqualFold(former.Text(trait.FieldTitle), word)) {
			return []string{former.ID.String()}
		}
	}
	return nil
}

// keysInUse returns the keys that occur in a field, in any period and regardless of the report's filters.
func (b *reportBuilder) keysInUse(f *field) []string {
	attribute, seen := f.attribute(), map[string]bool{}
	if attribute.Fixed != nil {
		return attribute.Fixed
	}
	var keys []string
	for i := range b.facts.Packed {
		fact := &b.facts.Packed[i]
		switch keys = keys[:0]; {
		case !b.isInSites(b.facts, fact, nil):
		case attribute.OfPoint:
			for p := range b.facts.Points(fact, b.q.Event) {
				keys = attribute.Keys(keys, b.facts, fact, &p)
			}
		case b.q.Event != metrics.Listed && fact.HasPoints(), slices.Contains(b.kinds, b.facts.Key(fact, metrics.Kind)):
			keys = attribute.Keys(keys, b.facts, fact, nil)
		}
		for _, key := range keys {
			seen[key] = true
		}
	}
	return slices.Sorted(maps.Keys(seen))
}
