package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// SLANotices lists the user's SLA notices.
type SLANotices struct {
	Notices []ticketservice.SLANotice `json:"notices"`
}

// registerSLANotices adds the route that lists SLA warnings and breaches for the user's tickets and their teams' unassigned ones.
func (s routes) registerSLANotices(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/clock-notices", "list-clock-notices",
		"List SLA warnings and breaches for the user's tickets and their teams' unassigned tickets",
		web.WithoutInput(s.Server, listSLANotices),
	)
}

// listSLANotices returns the latest SLA warnings and breaches of the user's open tickets and of their teams' unassigned ones, earliest
// deadline first, whether or not the leader has recorded them. Clients are told to fetch again when the next one falls due.
func listSLANotices(_ context.Context, r *site.ReadContext) (SLANotices, error) {
	all := SLANotices{Notices: []ticketservice.SLANotice{}}
	for _, row := range ticketservice.ActorsOpenTickets(r.Services) {
		state, err := r.Store.View(row.ID)
		if err != nil {
			return SLANotices{}, err
		}
		if state != nil {
			predicted, next := ticketservice.WithDueSLAEntries(r.Desk, state, r.Now())
			r.Refresh.Set(next)
			all.Notices = append(all.Notices, ticketservice.LatestSLANotices(r.Services, predicted)...)
		}
	}
	slices.SortStableFunc(all.Notices, func(a, b ticketservice.SLANotice) int {
		return cmp.Or(site.CompareDeadlines(a.Due, b.Due), a.At.Compare(b.At))
	})
	return all, nil
}
