// Package metrics is the one home of figures: what each means, and how it is reckoned from what records tell.
package metrics

import (
	"slices"
	"time"

	"holdfast/backend/engine/record"
)

// Dimension is what figures are grouped and filtered by.
type Dimension int

// The dimensions. A fact keeps those before Customer; the others follow from it.
const (
	Kind Dimension = iota
	Site
	Service
	Team
	Assignee
	Caller
	Priority
	Category
	Subcategory
	Channel
	Location
	Status
	Impact
	Urgency
	Outcome
	Policy
	Customer
	Clock
	Age
	Mark
)

var dimensions = [...]record.Choice{
	Kind:        {Key: "kind", Label: "Kind"},
	Site:        {Key: "site", Label: "Site"},
	Service:     {Key: "service", Label: "Service"},
	Team:        {Key: "team", Label: "Team"},
	Assignee:    {Key: "assignee", Label: "Assignee"},
	Caller:      {Key: "caller", Label: "Caller"},
	Priority:    {Key: "priority", Label: "Priority"},
	Category:    {Key: "category", Label: "Category"},
	Subcategory: {Key: "subcategory", Label: "Subcategory"},
	Channel:     {Key: "channel", Label: "Channel"},
	Location:    {Key: "location", Label: "Location"},
	Status:      {Key: "status", Label: "Status"},
	Impact:      {Key: "impact", Label: "Impact"},
	Urgency:     {Key: "urgency", Label: "Urgency"},
	Outcome:     {Key: "resolution_code", Label: "Resolution code"},
	Policy:      {Key: "policy", Label: "Service level"},
	Customer:    {Key: "customer", Label: "Customer"},
	Clock:       {Key: "clock", Label: "Clock"},
	Age:         {Key: "age", Label: "Age in days"},
	Mark:        {Key: "mark", Label: "Mark"},
}

// Name gives what scripts call it; where a field holds it, that is the field's name.
func (d Dimension) Name() string { return dimensions[d].Key }

// Label gives what people call it.
func (d Dimension) Label() string { return dimensions[d].Label }

// None is the key of those that have nothing in a dimension.
const None = "-"

// Happening is what a point tells of.
type Happening uint8

// The happenings, with what Value and Weight of their points are. Times are in milliseconds.
const (
	Created Happening = iota
	Resolved
	Reopened
	Cancelled
	Reassigned
	Open             // from At until Value; Weight: when the ticket was made
	Responded        // after so long
	RespondedInHours // the same in open hours
	Solved           // after so long, for the last time
	SolvedInHours
	FirstContact // 1 or 0
	Promised     // 1: kept, 0: broken. One that lies ahead breaks then, unless something happens
	Rated        // 1 to 5
	Recommended  // 0 to 10
	Changed      // 1: it went well
	Measured
	Up      // of Weight agreed
	Spent   // cents
	Charged // cents
	// No metric counts these two. They mark archived records that the costs and charges of earlier months depend on.
	InputArchived
	PersonArchived
	// AreaEvent is the event of every metric that an area registers. Point.Clock holds the name of the metric.
	AreaEvent
)

// Point is one thing that happened. Instants are Unix milliseconds.
type Point struct {
	At, Value, Weight int64
	What              Happening
	Clock             string // of a promise
}

// Fact is all that figures need of one record.
type Fact struct {
	First, Last int64  // no point lies outside
	Tells       uint32 // a bit for each happening among the points
	Points      []Point
	ID          record.ID
	Keys        [Customer]string // as the record is now
}

// Add takes a point in.
func (f *Fact) Add(p Point) {
	if len(f.Points) == 0 {
		f.First, f.Last = p.At, p.At
	}
	f.Points, f.First, f.Last = append(f.Points, p), min(f.First, p.At), max(f.Last, p.At)
	f.Tells |= 1 << p.What
	if p.What == Open {
		f.Last = max(f.Last, p.Value)
	}
}

// Note is Add for a point without weight.
func (f *Fact) Note(what Happening, at time.Time, value int64) {
	f.Add(Point{What: what, At: at.UnixMilli(), Value: value})
}

// FactOf gives one with a record's keys and no points.
func FactOf(state *record.State) Fact {
	f := Fact{ID: state.ID}
	for d := range Customer {
		if !slices.Contains([]Dimension{Service, Team, Assignee, Caller}, d) {
			f.Keys[d] = state.Text(d.Name())
		} else if id := state.Ref(d.Name()); id != (record.ID{}) {
			f.Keys[d] = id.String()
		}
	}
	f.Keys[Kind], f.Keys[Site] = state.Kind, state.Space.Site()
	return f
}

// Whether gives the value of a point that is part of a share.
func Whether(so bool) int64 {
	if so {
		return 1
	}
	return 0
}

// AddEvent adds a data point for a metric that an area has registered.
func (f *Fact) AddEvent(metric *Figure, at time.Time, value int64) {
	f.Add(Point{What: AreaEvent, Clock: metric.Name, At: at.UnixMilli(), Value: value})
}
