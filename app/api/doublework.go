package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// DoubleWorkList lists the double work that is neither corrected nor accepted.
type DoubleWorkList struct {
	DoubleWork []site.DoubleWork `json:"doubleWork"`
}

type doubleWorkInput struct {
	Finding string `path:"finding"`
}

// registerDoubleWork adds the routes that list and accept double work.
func (s *routes) registerDoubleWork(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/double-work", "list-double-work", "List the work that people did twice while apart",
		web.WithReadContext(s.Server, func(_ context.Context, r *site.ReadContext, _ *web.None) (DoubleWorkList, error) {
			found, err := site.FindDoubleWork(r.Services)
			return DoubleWorkList{found}, err
		}),
	)
	web.Handle(
		router, http.MethodPost, "/double-work/{finding}/accept", "accept-double-work",
		"Accept double work as intended, for everybody, and list what remains", web.WithReadContext(s.Server, acceptDoubleWork),
	)
}

func acceptDoubleWork(ctx context.Context, r *site.ReadContext, in *doubleWorkInput) (DoubleWorkList, error) {
	return AcceptDoubleWork(ctx, r, in.Finding)
}

// AcceptDoubleWork marks a finding as intended. It fails with fault.NotFound if the reader has no such finding.
func AcceptDoubleWork(ctx context.Context, r *site.ReadContext, finding string) (DoubleWorkList, error) {
	found, err := site.FindDoubleWork(r.Services)
	at := slices.IndexFunc(found, func(w site.DoubleWork) bool { return w.ID == finding })
	if at < 0 {
		message := i18n.T("api.doubleWorkGone", "This duplicate work has been resolved or has changed. Check the sync conflicts again.")
		return DoubleWorkList{}, cmp.Or[error](err, fault.New(fault.NotFound, "api.acceptDoubleWork", message))
	}
	err = found[at].Finding.Accept(ctx, r.Desk, r.Actor)
	return DoubleWorkList{slices.Delete(found, at, at+1)}, err
}
