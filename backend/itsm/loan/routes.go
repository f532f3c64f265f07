package loan

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// OverdueLoans is the response of GET /loans/overdue.
type OverdueLoans struct {
	Loans []site.RecordSummary `json:"loans"`
}

// registerRoutes adds the route to list the overdue loans.
func registerRoutes(router *web.Router, server *web.Server) {
	web.Handle(
		router, http.MethodGet, "/loans/overdue", "overdue-loans", "List the overdue loans", web.WithoutInput(server, listOverdue),
	)
}

// listOverdue returns the loans that are still out after they were due back.
func listOverdue(_ context.Context, r *site.ReadContext) (OverdueLoans, error) {
	out := r.Cache.Find(Kind, map[string][]string{trait.FieldStatus: {stateOut}})
	overdue := slices.DeleteFunc(out, func(state *record.State) bool { return !isOverdue(state, r.AsOf) })
	return OverdueLoans{Loans: r.RecordSummaries(overdue)}, nil
}
