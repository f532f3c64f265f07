package metrics

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
)

// The units of metrics.
const (
	Count        = "count"
	Minutes      = "minutes"
	Milliseconds = "milliseconds"
	Percent      = "percent"
	Score        = "score"
	Money        = "money"
)

// The values of Metric.Better. Zero means that neither direction is better.
const (
	LowerIsBetter  = -1
	HigherIsBetter = 1
)

// Metric defines something that can be reported, such as the backlog or the time to resolution.
type Metric struct {
	Name, Label, Unit string
	Event             Event
	Better            int
	Dimensions        []Dimension
	Definition        string
}

var ticketDimensions = []Dimension{
	Service, Team, Assignee, Priority, Category, Subcategory, Kind, Channel, Customer, Requester, Site, Location, Status, Impact, Urgency,
	Outcome, Policy,
}

// withTicketDimensions returns a metric's own dimension followed by those that all ticket metrics have.
func withTicketDimensions(own Dimension) []Dimension {
	return append([]Dimension{own}, ticketDimensions...)
}

var standardMetrics = []*Metric{
	{"created", "Created", Count, Created, 0, ticketDimensions,
		"Incidents and requests that were opened in the period."},
	{"resolved", "Resolved", Count, Resolved, 0, ticketDimensions,
		"Steps from open or on hold to resolved or closed. A ticket that is resolved twice counts twice."},
	{"cancelled", "Cancelled", Count, Cancelled, 0, ticketDimensions,
		"Open tickets that were cancelled, or merged into another."},
	{"reopened", "Reopened", Count, Reopened, LowerIsBetter, ticketDimensions,
		"Steps back to open or on hold. A step that its author undid is none."},
	{"backlog", "Backlog", Count, Open, LowerIsBetter, withTicketDimensions(Age),
		"Tickets that were open or on hold at the end of the period. Their age is in calendar days since they were opened."},
	{"reassigned", "Reassigned", Count, Reassigned, LowerIsBetter, ticketDimensions,
		"Hand-overs of a ticket from one team to another."},
	{"first_response", "Time to first response", Minutes, Responded, LowerIsBetter, ticketDimensions,
		"From opening to an agent's first public reply, counted when that is given. A call that an agent logs here is answered at once."},
	{"first_response_open", "First response in open hours", Minutes, RespondedInHours, LowerIsBetter, ticketDimensions,
		"The time to first response within the hours of the ticket's service level, without holds."},
	{"resolution", "Time to resolution", Minutes, Solved, LowerIsBetter, ticketDimensions,
		"From opening to the last resolution, of tickets that were resolved in the period and still are."},
	{"resolution_open", "Resolution in open hours", Minutes, SolvedInHours, LowerIsBetter, ticketDimensions,
		"The time to resolution within the hours of the ticket's service level, without holds."},
	{"first_contact", "Resolved at first contact", Percent, FirstContact, HigherIsBetter, ticketDimensions,
		"Of first resolutions, without alerts: by the first team, with one call or reply, not reopened within 7 days. The last 7 days are provisional."},
	{"sla", "Service levels kept", Percent, SLAOutcome, HigherIsBetter, withTicketDimensions(Clock),
		"Of the clocks that were met or ran out in the period, those met in time. A clock counts when it runs out, also while its ticket is open."},
	{"due_today", "Runs out today", Count, SLAOutcome, LowerIsBetter, withTicketDimensions(Clock),
		"Clocks that run out between now and midnight unless somebody acts, whatever the period."},
	{"availability", "Availability", Percent, Uptime, HigherIsBetter, []Dimension{Service, Team, Customer},
		"Of a service's agreed hours, less announced maintenance, the time in which neither it nor anything that it needs was down."},
	{"performance", "Speed of services", Milliseconds, Measured, LowerIsBetter, []Dimension{Service, Category, Site, Customer},
		"Of the measurements that checks note each day, or that are imported. Their title is their category."},
	{"change_success", "Successful changes", Percent, ChangeClosed, HigherIsBetter, []Dimension{Service, Team, Category, Site, Customer},
		"Of the changes closed in the period, the successful ones, also with issues. Each counts for its first service; its type is its category."},
	{"cost", "Cost", Money, Spent, LowerIsBetter, []Dimension{Service, Category, Site},
		"Contracts, licences and expenses, spread over their months and counted on the first of each; work and parts on their day."},
	{"charge", "Charges", Money, Charged, 0, []Dimension{Customer, Service},
		"Each month's cost of a service, split to the cent among its customers. With what nobody is charged, it equals the cost."},
	{"satisfaction", "Satisfaction (CSAT)", Percent, Rated, HigherIsBetter, withTicketDimensions(Rating),
		"Of the marks from 1 to 5 given in the period, the 4s and 5s. A ticket's last answer counts. Below 5 answers there is no figure."},
	{"nps", "Recommendation (NPS)", Score, Recommended, HigherIsBetter, withTicketDimensions(Rating),
		"The percentage of answers 9 and 10 less that of 0 to 6. Below 5 answers there is no figure."},
}

// Catalogue is a list of metrics, in the order in which they are offered.
type Catalogue []*Metric

// Standard returns the metrics that exist whichever areas are registered. Callers must not modify them.
func Standard() Catalogue { return slices.Clip(standardMetrics) }

// Names returns the names by which scripts and the API refer to the metrics.
func (c Catalogue) Names() (names []string) {
	for _, f := range c {
		names = append(names, f.Name)
	}
	return names
}

// Lookup returns the metric with a name, ignoring case and treating "-" as "_". It fails with fault.NotFound.
func (c Catalogue) Lookup(name string) (*Metric, error) {
	if at := slices.Index(c.Names(), strings.ReplaceAll(strings.ToLower(name), "-", "_")); at >= 0 {
		return c[at], nil
	}
	return nil, fault.Newf(
		fault.NotFound, "figure.Called", "There is no figure called %q. There are: %s.", name, strings.Join(c.Names(), ", "),
	)
}

// Dimension returns one of the metric's dimensions by name or label. It fails with fault.Invalid.
func (m *Metric) Dimension(name string) (Dimension, error) {
	var names []string
	for _, d := range m.Dimensions {
		if strings.EqualFold(name, d.Name()) || strings.EqualFold(name, d.Label()) {
			return d, nil
		}
		names = append(names, d.Name())
	}
	return 0, fault.Newf(
		fault.Invalid, "figure.Dimension", "%s has no %q. It has %s, and groups by %s.", m.Name, name, strings.Join(names, ", "),
		strings.Join(intervals, ", "),
	)
}

// IsForecast reports whether the metric counts future events, namely SLA targets that are about to be breached.
func (m *Metric) IsForecast() bool { return m.Event == SLAOutcome && m.Unit == Count }

// IsDuration reports whether the metric measures time, and so has a median, a mean and a 90th percentile.
func (m *Metric) IsDuration() bool { return m.Unit == Minutes || m.Unit == Milliseconds }

// MeetsTarget reports whether a value is at least as good as a target. If neither direction is better, the target is an upper limit.
func (m *Metric) MeetsTarget(value, target float64) bool {
	return value == target || (value > target) == (m.Better == HigherIsBetter)
}
