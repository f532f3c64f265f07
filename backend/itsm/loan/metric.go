package loan

import (
	"holdfast/backend/desk"
	"holdfast/backend/service/metrics"
)

var loansMetric = &metrics.Metric{
	Name: "loans", Label: "Loans", Unit: metrics.Count, Event: metrics.AreaEvent,
	Dimensions: []metrics.Dimension{metrics.Site, metrics.Status},
	Definition: "Loans that began in the period.",
}

// loanFact gives loansMetric one data point for each loan.
func loanFact(c *desk.FactContext, f *metrics.Fact) error {
	if !c.State.Archived {
		f.AddEvent(loansMetric, c.State.Created.When().Time(), 1)
	}
	return nil
}
