package metrics

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// The statistics of times.
const (
	Median = "median"
	Mean   = "mean"
	Ninety = "p90" // by nearest rank
)

// answersMin is below how many answers a survey gives their count only.
const answersMin = 5

// Result is a figure.
type Result struct {
	Value      *float64           // in its unit, money in whole ones; nil: there is nothing to reckon it from
	Count      int                // of the points behind it
	Statistics map[string]float64 // of times, and the mean of marks
	Spread     []int              // of a survey: how often each mark was given, the lowest first
}

type tally struct {
	count       int
	sum, weight int64
	values      []int64
}

func (t *tally) add(p *Point, keeps bool) {
	t.count++
	t.sum, t.weight = t.sum+p.Value, t.weight+p.Weight
	if keeps {
		t.values = append(t.values, p.Value)
	}
}

func rounded(value float64, decimals int) float64 {
	return math.Round(value*math.Pow10(decimals)) / math.Pow10(decimals)
}

// share is in percent, and never all while anything is missing.
func share(part, whole int64, decimals int) *float64 {
	percent := rounded(100*float64(part)/float64(whole), decimals)
	if part < whole {
		percent = min(percent, rounded(100-math.Pow10(-decimals), decimals))
	}
	return &percent
}

func (t *tally) result(q *Question, unit string) Result {
	r := Result{Count: t.count}
	switch {
	case unit == Count:
		r.Value = new(float64(t.count))
	case unit == Money:
		r.Value = new(float64(t.sum) / 100)
	case t.count == 0:
	case q.Timed():
		r.Statistics = t.times(unit)
		r.Value = new(r.Statistics[cmp.Or(q.Statistic, Median)])
	case q.Of == Rated || q.Of == Recommended:
		t.survey(q.Of, &r)
	case q.Of == Up:
		r.Value = share(t.sum, t.weight, 3)
	default:
		r.Value = share(t.sum, int64(t.count), 1)
	}
	return r
}

func (t *tally) times(unit string) map[string]float64 {
	slices.Sort(t.values)
	n, per := t.count, 1.0
	if unit == Minutes {
		per = float64(time.Minute.Milliseconds())
	}
	return map[string]float64{
		Median: rounded(float64(t.values[(n-1)/2]+t.values[n/2])/2/per, 2),
		Mean:   rounded(float64(t.sum)/float64(n)/per, 2),
		Ninety: rounded(float64(t.values[(9*n+9)/10-1])/per, 2),
	}
}

func (t *tally) survey(of Happening, r *Result) {
	if t.count < answersMin {
		return
	}
	var marks [11]int
	for _, mark := range t.values {
		marks[mark]++
	}
	r.Statistics = map[string]float64{Mean: rounded(float64(t.sum)/float64(t.count), 2)}
	if of == Rated {
		r.Spread, r.Value = marks[1:6], share(int64(marks[4]+marks[5]), int64(t.count), 1)
		return
	}
	promoters := marks[9] + marks[10]
	detractors := t.count - promoters - marks[7] - marks[8]
	r.Spread, r.Value = marks[:], new(math.Round(100*float64(promoters-detractors)/float64(t.count)))
}
