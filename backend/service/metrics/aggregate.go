package metrics

import (
	"cmp"
	"math"
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// The statistics of durations.
const (
	Median = "median"
	Mean   = "mean"
	P90    = "p90" // by the nearest-rank method
	Sum    = "sum"
)

// The aggregates of a record field, besides Count, Sum and Median.
const (
	Average    = "average"
	Percentile = "percentile"
	Minimum    = "minimum"
	Maximum    = "maximum"
	Distinct   = "distinct"
)

// Aggregates returns what a report can compute over records of any kind. Their keys take the place of a metric's name.
func Aggregates() []record.Choice {
	return []record.Choice{
		{Key: Count, Label: "Number of records"},
		{Key: Sum, Label: "Sum"},
		{Key: Average, Label: "Average"},
		{Key: Median, Label: "Median"},
		{Key: Percentile, Label: "Percentile"},
		{Key: Minimum, Label: "Lowest value"},
		{Key: Maximum, Label: "Highest value"},
		{Key: Distinct, Label: "Number of different values"},
	}
}

// MinResponses is the number of responses below which a survey metric only reports their count.
const MinResponses = 5

// Result is the computed value of a metric.
type Result struct {
	Value        *float64           // in the metric's unit, money in whole currency units; nil if there is too little data
	Count        int                // the number of points
	Sum, Weight  int64              // the sums of the points' values and weights; for CSAT, Sum is the number of satisfied responses
	Statistics   map[string]float64 // for surveys: the mean rating
	Distribution []int              // for surveys: how often each rating was given, lowest first
}

// aggregate accumulates the points of one row or of the total.
type aggregate struct {
	count       int
	sum, weight int64
	values      []int64
}

// add counts a point and adds its value and weight to the sums. keepValues also stores the value, for medians and distributions.
func (a *aggregate) add(p *Point, keepValues bool) {
	a.count++
	a.sum, a.weight = a.sum+p.Value, a.weight+p.Weight
	if keepValues {
		a.values = append(a.values, p.Value)
	}
}

func roundTo(value float64, decimals int) float64 {
	return math.Round(value*math.Pow10(decimals)) / math.Pow10(decimals)
}

// percentage returns part as a percentage of whole, which must not be zero, rounded to decimals places. It never rounds up to 100, and
// never returns nil.
func percentage(part, whole int64, decimals int) *float64 {
	percent := roundTo(100*float64(part)/float64(whole), decimals)
	if part < whole {
		percent = min(percent, roundTo(100-math.Pow10(-decimals), decimals))
	}
	return &percent
}

// ChosenStatistic returns the statistic that the query computes, which may be Percentile, or "" if its metric has none.
func (q *Query) ChosenStatistic() string {
	switch {
	case !q.HasStatistics():
		return ""
	case q.Percentile > 0:
		return Percentile
	case q.Event == Acknowledged:
		return cmp.Or(q.Statistic, Mean)
	}
	return cmp.Or(q.Statistic, Median)
}

// IsAdditive reports whether the query counts or sums, as opposed to computing a rate or a typical value.
func (q *Query) IsAdditive() bool {
	return q.ChosenStatistic() == Sum || q.Name == totalDowntime ||
		!q.HasStatistics() && (q.Unit == Count || q.Unit == Money) && q.Event != Quotient && !q.IsDistinct()
}

// needsValues reports whether the results depend on the individual values, and not just on their count and sum.
func (q *Query) needsValues() bool { return q.HasStatistics() || q.IsSurvey() || q.IsDistinct() }

// Scale returns how many of a point's units make one of the metric's: milliseconds in a minute, or cents in a currency unit.
func (m *Metric) Scale() float64 {
	switch m.Unit {
	case Minutes:
		return float64(time.Minute.Milliseconds())
	case Money:
		return 100
	}
	return 1
}

// result computes the metric's value in a unit: a count, a sum, a statistic, a survey score or a percentage. Without points, only counts
// and sums have a value.
func (a *aggregate) result(q *Query, unit string) Result {
	r := Result{Count: a.count, Sum: a.sum, Weight: a.weight}
	switch {
	case q.IsDistinct():
		slices.Sort(a.values)
		a.values = slices.Compact(a.values)
		r.Value = new(float64(len(a.values)))
	case unit == Count:
		r.Value = new(float64(a.count))
	case q.IsAdditive():
		r.Value = new(a.statistic(q, Sum))
	case a.count == 0:
	case q.HasStatistics():
		r.Value = new(a.statistic(q, q.ChosenStatistic()))
	case q.IsSurvey():
		a.addSurveyResult(q.Event, &r)
	case q.Event == Uptime:
		r.Value = percentage(a.sum, a.weight, 3)
	case !q.IsPerFailure():
		r.Value = percentage(a.sum, int64(a.count), 1)
	case a.weight > 0:
		r.Value = new(roundTo(float64(a.sum)/float64(a.weight)/q.Scale(), 2))
	}
	return r
}

// statistic returns a statistic of the values in the metric's unit, to two decimals. Except for Sum, there must be a value.
func (a *aggregate) statistic(q *Query, name string) float64 {
	value := float64(a.sum)
	switch name {
	case Mean:
		value /= float64(a.count)
	case Median:
		value = median(a.values)
	case Minimum:
		value = float64(slices.Min(a.values))
	case Maximum:
		value = float64(slices.Max(a.values))
	case P90:
		value = percentile(a.values, 90)
	case Percentile:
		value = percentile(a.values, q.Percentile)
	}
	return roundTo(value/q.Scale(), 2)
}

// Statistics returns the median, mean and 90th percentile of all values, or a survey's mean rating. It returns nil if there are none.
func (t *Table) Statistics() map[string]float64 {
	q, total := t.query, t.aggregateAt(all, all)
	if !q.HasStatistics() || total.count == 0 {
		return total.result(q, q.Unit).Statistics
	}
	return map[string]float64{Median: total.statistic(q, Median), Mean: total.statistic(q, Mean), P90: total.statistic(q, P90)}
}

// addSurveyResult fills in the CSAT or NPS value, the mean and the distribution, provided there are enough responses.
func (a *aggregate) addSurveyResult(of Event, r *Result) {
	if a.count < MinResponses {
		return
	}
	var counts [11]int
	for _, rating := range a.values {
		counts[rating]++
	}
	r.Statistics = map[string]float64{Mean: roundTo(float64(a.sum)/float64(a.count), 2)}
	if of == Rated {
		r.Sum = int64(counts[4] + counts[5])
		r.Distribution, r.Value = counts[1:6], percentage(r.Sum, int64(a.count), 1)
		return
	}
	promoters := counts[9] + counts[10]
	detractors := a.count - promoters - counts[7] - counts[8]
	r.Distribution, r.Value = counts[:], new(math.Round(100*float64(promoters-detractors)/float64(a.count)))
}
