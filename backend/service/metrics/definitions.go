package metrics

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// The units of metrics.
const (
	Count        = "count"
	Minutes      = "minutes"
	Milliseconds = "milliseconds"
	Percent      = "percent"
	Score        = "score"
	Money        = "money"
	Number       = "number" // of a numeric field
)

// The values of Metric.Better. Zero means that neither direction is better.
const (
	LowerIsBetter  = -1
	HigherIsBetter = 1
)

// Metric defines something that can be reported, such as the backlog or the time to resolution.
type Metric struct {
	Name       string
	Label      i18n.Text
	Unit       string
	Event      Event
	Better     int
	Dimensions []Dimension
	Definition i18n.Text
}

var ticketDimensions = []Dimension{
	Service, Team, Assignee, Priority, Category, Subcategory, Kind, Channel, Customer, Requester, Site, Location, Status, Impact, Urgency,
	Outcome, Policy,
}

var serviceDimensions = []Dimension{Service, Team, Customer}

// withTicketDimensions returns a metric's own dimension followed by those that all ticket metrics have.
func withTicketDimensions(own Dimension) []Dimension {
	return append([]Dimension{own}, ticketDimensions...)
}

// totalDowntime names the metric that adds up downtime, which the others divide.
const totalDowntime = "downtime"

var standardMetrics = []*Metric{
	{"created", i18n.T("metrics.created", "Created"), Count, Created, 0, ticketDimensions,
		i18n.T("metrics.createdDefinition", "Incidents and requests that were opened in the period.")},
	{"resolved", i18n.T("metrics.resolved", "Resolved"), Count, Resolved, 0, ticketDimensions,
		i18n.T(
			"metrics.resolvedDefinition",
			"Transitions from open or on hold to resolved or closed. A ticket that is resolved twice counts twice.",
		)},
	{"cancelled", i18n.T("metrics.cancelled", "Cancelled"), Count, Cancelled, 0, ticketDimensions,
		i18n.T("metrics.cancelledDefinition", "Open tickets that were cancelled, merged into another one, or rejected and not resubmitted.")},
	{"reopened", i18n.T("metrics.reopened", "Reopened"), Count, Reopened, LowerIsBetter, ticketDimensions,
		i18n.T("metrics.reopenedDefinition", "Transitions back to open or on hold. A transition that its author undid does not count.")},
	{"backlog", i18n.T("metrics.backlog", "Backlog"), Count, Open, LowerIsBetter, withTicketDimensions(Age),
		i18n.T(
			"metrics.backlogDefinition",
			"Tickets that were open or on hold at the end of the period. Their age is in calendar days since they were opened.",
		)},
	{"reassigned", i18n.T("metrics.reassigned", "Reassigned"), Count, Reassigned, LowerIsBetter, ticketDimensions,
		i18n.T("metrics.reassignedDefinition", "Reassignments of a ticket from one team to another.")},
	{"first_response", i18n.T("metrics.firstResponse", "First response time"), Minutes, Responded, LowerIsBetter, ticketDimensions,
		i18n.T(
			"metrics.firstResponseDefinition",
			"Time from opening to an agent's first public reply, counted when the reply is sent. A phone call that an agent logs counts as answered immediately.",
		)},
	{"first_response_open", i18n.T("metrics.firstResponseInHours", "First response time (business hours)"), Minutes, RespondedInHours,
		LowerIsBetter, ticketDimensions,
		i18n.T(
			"metrics.firstResponseInHoursDefinition",
			"First response time within the business hours of the ticket's SLA policy, excluding time on hold.",
		)},
	{"mtta", i18n.T("metrics.mtta", "Time to acknowledge (MTTA)"), Minutes, Acknowledged, LowerIsBetter, ticketDimensions,
		i18n.T(
			"metrics.mttaDefinition",
			"Time from opening until an agent first replies, takes the ticket, changes its status or acknowledges its page. A phone call that an agent logs counts as acknowledged immediately.",
		)},
	{"resolution", i18n.T("metrics.resolution", "Time to resolution (MTTR)"), Minutes, Solved, LowerIsBetter, ticketDimensions,
		i18n.T(
			"metrics.resolutionDefinition",
			"Time from opening to the latest resolution, for tickets that were resolved in the period and are still resolved.",
		)},
	{"resolution_open", i18n.T("metrics.resolutionInHours", "Time to resolution (business hours)"), Minutes, SolvedInHours, LowerIsBetter,
		ticketDimensions,
		i18n.T(
			"metrics.resolutionInHoursDefinition",
			"Time to resolution within the business hours of the ticket's SLA policy, excluding time on hold.",
		)},
	{"first_contact", i18n.T("metrics.firstContact", "First contact resolution"), Percent, FirstContact, HigherIsBetter, ticketDimensions,
		i18n.T(
			"metrics.firstContactDefinition",
			"Share of first resolutions by the first team, with one call or reply, that were not reopened within 7 days. Alerts are excluded. The last 7 days are provisional.",
		)},
	{"sla", i18n.T("metrics.sla", "SLA compliance"), Percent, SLAOutcome, HigherIsBetter, withTicketDimensions(Clock),
		i18n.T(
			"metrics.slaDefinition",
			"Share of SLA targets that were met, out of those met or breached in the period. A breach counts when it occurs, even if the ticket is still open.",
		)},
	{"breached", i18n.T("metrics.breached", "Breached tickets"), Count, Breached, LowerIsBetter, ticketDimensions,
		i18n.T(
			"metrics.breachedDefinition",
			"Tickets whose first SLA breach occurred in the period. Each ticket counts once, even if it is still open.",
		)},
	{"due_today", i18n.T("metrics.dueToday", "Breaching today"), Count, SLAOutcome, LowerIsBetter, withTicketDimensions(Clock),
		i18n.T(
			"metrics.dueTodayDefinition",
			"SLA targets that will be breached between now and midnight unless someone acts, regardless of the period.",
		)},
	{"availability", i18n.T("metrics.availability", "Availability"), Percent, Uptime, HigherIsBetter, serviceDimensions,
		i18n.T(
			"metrics.availabilityDefinition",
			"Share of a service's agreed hours, excluding announced maintenance, in which neither the service nor any of its dependencies was down.",
		)},
	{totalDowntime, i18n.T("metrics.downtime", "Downtime"), Minutes, Downtime, LowerIsBetter, serviceDimensions,
		i18n.T("metrics.downtimeDefinition", "The time within a service's agreed hours in which it or one of its dependencies was down.")},
	{"mttr", i18n.T("metrics.mttr", "Mean time to restore service (MTTR)"), Minutes, Downtime, LowerIsBetter, serviceDimensions,
		i18n.T(
			"metrics.mttrDefinition",
			"A service's downtime within its agreed hours, divided by its failures. Outages less than 5 minutes apart are one failure.",
		)},
	{"mtbf", i18n.T("metrics.mtbf", "Mean time between failures (MTBF)"), Minutes, OperatingTime, HigherIsBetter, serviceDimensions,
		i18n.T(
			"metrics.mtbfDefinition",
			"A service's uptime within its agreed hours, divided by its failures. For several services, both are added up first.",
		)},
	{"performance", i18n.T("metrics.performance", "Service response time"), Milliseconds, Measured, LowerIsBetter,
		[]Dimension{Service, Category, Site, Customer},
		i18n.T(
			"metrics.performanceDefinition",
			"Based on measurements that monitoring checks record daily or that are imported. A measurement's title is its category.",
		)},
	{"change_success", i18n.T("metrics.changeSuccess", "Change success rate"), Percent, ChangeClosed, HigherIsBetter,
		[]Dimension{Service, Team, Category, Site, Customer},
		i18n.T(
			"metrics.changeSuccessDefinition",
			"Share of the changes closed in the period that were successful, with or without issues, and caused no incident. Each change counts towards its first service, and its type is its category.",
		)},
	{"cost", i18n.T("metrics.cost", "Cost"), Money, Spent, LowerIsBetter, []Dimension{Service, Category, Site},
		i18n.T(
			"metrics.costDefinition",
			"Logged time and parts count on their date. Contracts, licences, expenses and the depreciation of linked assets are spread over their months and count on the first of each. Corrections of a closed month count as adjustments in the first open month.",
		)},
	{"charge", i18n.T("metrics.charge", "Charges"), Money, Charged, 0, []Dimension{Customer, Service},
		i18n.T(
			"metrics.chargeDefinition",
			"The monthly cost of each service, allocated to its customers to the cent. Together with the amount that is not charged, it equals the cost.",
		)},
	{"satisfaction", i18n.T("metrics.satisfaction", "Satisfaction (CSAT)"), Percent, Rated, HigherIsBetter, withTicketDimensions(Rating),
		i18n.T(
			"metrics.satisfactionDefinition",
			"Share of the ratings given in the period that are 4 or 5, on a scale of 1 to 5. The latest response for each ticket counts. At least 5 responses are required.",
		)},
	{"nps", i18n.T("metrics.nps", "Net Promoter Score (NPS)"), Score, Recommended, HigherIsBetter, withTicketDimensions(Rating),
		i18n.T(
			"metrics.npsDefinition",
			"The percentage of promoters (9 or 10) minus the percentage of detractors (0 to 6). At least 5 responses are required.",
		)},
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
	return nil, fault.New(
		fault.NotFound, "figure.Called",
		i18n.T(
			"metrics.unknownMetric", "There is no metric called “{{.name}}”. Available metrics: {{.known}}.", "name", name, "known",
			strings.Join(c.Names(), ", "),
		),
	)
}

// IsForecast reports whether the metric counts future events, namely SLA targets that are about to be breached.
func (m *Metric) IsForecast() bool { return m.Event == SLAOutcome && m.Unit == Count }

// IsDuration reports whether the metric measures time.
func (m *Metric) IsDuration() bool { return m.Unit == Minutes || m.Unit == Milliseconds }

// HasStatistics reports whether the metric has individual values, and so a sum, a mean, a median and percentiles.
func (m *Metric) HasStatistics() bool {
	return m.IsDuration() && !m.IsFromOutages() && m.Event != Quotient || m.Event == Listed && m.Unit != Count
}

// IsDistinct reports whether the metric counts the different values of its points.
func (m *Metric) IsDistinct() bool { return m.Event == Listed && m.Name == Distinct }

// IsSurvey reports whether the metric is computed from survey responses.
func (m *Metric) IsSurvey() bool { return m.Event == Rated || m.Event == Recommended }

// IsPerFailure reports whether the metric divides a time by the number of service failures.
func (m *Metric) IsPerFailure() bool {
	return m.Event == Downtime && m.Name != totalDowntime || m.Event == OperatingTime
}

// IsFromOutages reports whether the metric is computed from the outages of services.
func (m *Metric) IsFromOutages() bool {
	return m.Event == Uptime || m.Event == Downtime || m.Event == OperatingTime
}
