package service

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// grouping is one dimension of a report.
type grouping struct {
	ReportDimension
	field     *field // nil for the intervals of the report's period
	attribute *metrics.Attribute
	phrase    i18n.Text // for the title, such as "by priority"
	// arrange puts the keys that occur, other than metrics.None, in their natural order, and may add empty groups. It is nil if the groups
	// are ranked by value.
	arrange func(keys []string) []string
}

// namedInterval is a grouping by time.
type namedInterval struct {
	name          string
	label, phrase i18n.Text
}

var namedIntervals = []namedInterval{
	{metrics.Time, i18n.T("reporting.intervalTime", "Time (automatic interval)"), i18n.T("reporting.overTime", "over time")},
	{"day", i18n.T("reporting.intervalDay", "Day"), i18n.T("reporting.perDay", "per day")},
	{"week", i18n.T("reporting.intervalWeek", "Week"), i18n.T("reporting.perWeek", "per week")},
	{"month", i18n.T("reporting.intervalMonth", "Month"), i18n.T("reporting.perMonth", "per month")},
	{"quarter", i18n.T("reporting.intervalQuarter", "Quarter"), i18n.T("reporting.perQuarter", "per quarter")},
	{"year", i18n.T("reporting.intervalYear", "Year"), i18n.T("reporting.perYear", "per year")},
	{metrics.FiscalYear, i18n.T("reporting.intervalFiscalYear", "Fiscal year"), i18n.T("reporting.perFiscalYear", "per fiscal year")},
}

// intervalNamed returns the interval with a name, ignoring case and treating "-" and " " as "_".
func intervalNamed(name string) (namedInterval, bool) {
	name = strings.NewReplacer("-", "_", " ", "_").Replace(strings.ToLower(strings.TrimSpace(name)))
	at := slices.IndexFunc(namedIntervals, func(i namedInterval) bool { return i.name == name })
	return namedIntervals[max(at, 0)], at >= 0
}

// groupingNames splits the parameter "by".
func groupingNames(by string) (names []string) {
	for name := range strings.SplitSeq(by, ",") {
		if name = strings.TrimSpace(name); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// applyGroupings groups the query as the request says. It fails with fault.Invalid for an unknown field, or too many or equal groupings.
func (b *reportBuilder) applyGroupings() error {
	names := groupingNames(b.params.By)
	if len(names) > metrics.MaxDimensions {
		return InvalidReport(i18n.T("reporting.tooManyGroupings", "A report has at most two groupings. Use a filter instead of the third."))
	}
	for _, name := range names {
		g, err := b.newGrouping(name)
		if err != nil {
			return err
		}
		if len(b.groupings) > 0 && (b.groupings[0].Name == g.Name || b.groupings[0].attribute == g.attribute) {
			return InvalidReport(i18n.T("reporting.sameGroupings", "Choose two different groupings, of which at most one is by time."))
		}
		g.Ordered = g.arrange != nil
		b.groupings, b.q.By = append(b.groupings, g), append(b.q.By, g.attribute)
	}
	return nil
}

// newGrouping returns the grouping by an interval, by a field, or by a date field with an interval, such as warranty_until:year.
func (b *reportBuilder) newGrouping(name string) (*grouping, error) {
	if interval, isInterval := intervalNamed(name); isInterval {
		return b.periodGrouping(interval)
	}
	name, step, hasStep := strings.Cut(name, ":")
	f, err := b.findField(name)
	if err != nil {
		return nil, err
	}
	interval, isInterval := intervalNamed(cmp.Or(step, "month"))
	switch {
	case hasStep && (f.Type != typeDate || !isInterval || interval.name == metrics.Time):
		return nil, InvalidReport(i18n.T(
			"reporting.invalidDateGrouping",
			"Only a date field takes an interval: day, week, month, quarter, year or fiscal_year, as in resolved_at:month.",
		))
	case b.isPerService() && strings.Split(f.Name, ".")[0] == metrics.Customer.Name():
		return nil, InvalidReport(i18n.T(
			"reporting.groupByCustomer",
			"This metric cannot be grouped by customer, because customers share services. Filter by one customer and group by service.",
		))
	case f == b.date:
		return b.periodGrouping(interval)
	}
	g := &grouping{ReportDimension: ReportDimension{Name: f.Name, Label: f.fullLabel()}, field: f}
	switch {
	case f.Type == typeDate:
		g.Name, g.Label, g.Time = f.Name+":"+interval.name, g.Label+" ("+b.localizer.Text(interval.label)+")", true
		g.attribute, g.arrange = dateGroups(f.number, interval.name, b.calendar, b.localizer.Location)
	case f.Type == metrics.Minutes:
		g.attribute = durationBands(f)
		g.arrange = naturalOrder(f, g.attribute)
	case f.number != nil:
		g.attribute, g.arrange = numberGroups(f)
	default:
		g.attribute = f.attribute()
		g.arrange = naturalOrder(f, g.attribute)
	}
	g.phrase = b.groupingPhrase(g)
	return g, nil
}

// groupingPhrase returns the words for a grouping by a field in a title.
func (b *reportBuilder) groupingPhrase(g *grouping) i18n.Text {
	for d := range metrics.Rating + 1 {
		if b.localizer.Text(d.Label()) == g.Label {
			return d.Grouping()
		}
	}
	return i18n.T("reporting.byField", "by {{.field}}", "field", g.Label)
}

// periodGrouping divides the period into intervals. An open-ended period then starts at the earliest event.
func (b *reportBuilder) periodGrouping(interval namedInterval) (g *grouping, err error) {
	if b.q.From.IsZero() {
		first, _ := b.q.Span(b.factsFor(&b.q))
		b.q.From = clock.Earlier(cmp.Or(first, b.q.To), b.q.To)
	}
	if b.interval = interval.name; interval.name == metrics.Time {
		b.interval = b.q.FittingInterval()
	}
	b.q.Buckets, err = b.calendar.Buckets(b.q.Period, b.interval)
	return &grouping{
		ReportDimension: ReportDimension{Name: interval.name, Label: b.localizer.Text(i18n.T("reporting.period", "Period")), Time: true},
		attribute:       metrics.ByTime, phrase: interval.phrase, arrange: func([]string) []string { return bucketKeys(b.q.Buckets) },
	}, err
}

func bucketKeys(buckets []metrics.Bucket) (keys []string) {
	for _, bucket := range buckets {
		keys = append(keys, bucket.Key)
	}
	return keys
}

// dateGroups groups by the interval that contains a date. Its order fills the gaps between the dates, unless there would be too many.
func dateGroups(date numberFunc, interval string, c metrics.Calendar, zone *time.Location) (*metrics.Attribute, func([]string) []string) {
	keysByDay, examples := map[int]string{}, map[string]time.Time{}
	attribute := metrics.SingleKey(func(facts *metrics.Facts, f *metrics.Packed) string {
		milliseconds, found := date(facts, f)
		if !found {
			return ""
		}
		at := time.UnixMilli(milliseconds).In(zone)
		year, month, day := at.Date()
		index := year<<9 | int(month)<<5 | day
		key, known := keysByDay[index]
		if !known {
			key = c.Key(at, interval)
			keysByDay[index], examples[key] = key, at
		}
		return key
	})
	return attribute, func(keys []string) []string {
		if slices.Sort(keys); len(keys) < 2 {
			return keys
		}
		buckets, _ := c.Buckets(metrics.Period{From: examples[keys[0]], To: examples[keys[len(keys)-1]].Add(time.Millisecond)}, interval)
		return slices.Compact(slices.Sorted(slices.Values(append(keys, bucketKeys(buckets)...))))
	}
}

// numberGroups groups by the value of a number, in ascending order.
func numberGroups(numeric *field) (*metrics.Attribute, func([]string) []string) {
	attribute := metrics.SingleKey(func(facts *metrics.Facts, f *metrics.Packed) string {
		switch number, found := numeric.number(facts, f); {
		case !found:
			return ""
		case numeric.Type == metrics.Money:
			return strconv.FormatFloat(float64(number)/100, 'f', 2, 64)
		default:
			return strconv.FormatInt(number, 10)
		}
	})
	return attribute, func(keys []string) []string {
		slices.SortFunc(keys, func(a, b string) int { return cmp.Compare(numberInKey(a), numberInKey(b)) })
		return keys
	}
}

// wholeNumber returns a fact's number as filters and groups see it, which for a duration is in whole minutes.
func (f *field) wholeNumber(facts *metrics.Facts, fact *metrics.Packed) (int64, bool) {
	number, found := f.number(facts, fact)
	if f.Type == metrics.Minutes {
		number /= time.Minute.Milliseconds()
	}
	return number, found
}

// numberInKey parses a key that numberGroups has produced.
func numberInKey(key string) float64 {
	number, _ := strconv.ParseFloat(key, 64)
	return number
}

// naturalOrder returns the order of a field whose keys form a scale, or nil.
func naturalOrder(f *field, attribute *metrics.Attribute) func([]string) []string {
	switch {
	case attribute.Fixed != nil:
		return func([]string) []string { return slices.Clone(attribute.Fixed) }
	case slices.Contains([]string{trait.FieldPriority, trait.FieldImpact, trait.FieldUrgency}, f.Name):
		return func(keys []string) []string { return slices.Sorted(slices.Values(keys)) }
	}
	return nil
}

// intervalChoices lists the groupings by time.
func intervalChoices(localizer site.Localizer) (choices []site.Choice) {
	for _, interval := range namedIntervals {
		choices = append(choices, site.Choice{Key: interval.name, Label: localizer.Text(interval.label)})
	}
	return choices
}
