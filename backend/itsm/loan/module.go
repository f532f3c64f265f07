// Package loan is a complete example of an area: equipment that is lent out. It has a kind, a guard, an effect, a job, a route and a
// metric. Only a program built with the tag specimen registers it; tests use that program to prove that an area needs no other change.
package loan

import (
	"holdfast/backend/desk"
	"holdfast/backend/itsm/area"
	"holdfast/backend/scheduler"
	"holdfast/backend/service/metrics"
	"holdfast/backend/web"
)

// Module returns everything that the area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk: desk.Module{
			Kinds:     kinds(),
			Workflows: workflows(),
			Guards:    []desk.Guard{{Stage: desk.EachMutation, Check: refuseNegativeDeposit}},
			Effects:   []desk.Effect{{Stage: desk.BeforeDerivedFields, Derive: watchAsBorrower}},
			Actions:   map[string]desk.SystemAction{actionOverdue: {IsObsolete: isOverdueTagObsolete}},
			Facts:     map[string]func(*desk.FactContext, *metrics.Fact) error{Kind: loanFact},
		},
		API:     web.Module{Routes: registerRoutes, Classes: web.RouteClasses{web.ForBrowser: {"overdue-loans"}}},
		Jobs:    []scheduler.Job{{Name: "overdue loans", On: scheduler.OnLeader, Run: tagOverdueLoans}},
		Metrics: []*metrics.Metric{loansMetric},
	}
}
