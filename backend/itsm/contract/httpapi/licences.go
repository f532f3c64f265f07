package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/contract/licence"
	contractservice "holdfast/backend/itsm/contract/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// LicencePositions lists the positions of all programs, largest shortfall first.
type LicencePositions struct {
	Positions []contractservice.LicencePosition `json:"positions" doc:"without parts and uses"`
}

// registerLicences adds the routes that compare the seats owned with those used, for all licences or for one.
func (s routes) registerLicences(router *web.Router) {
	web.Handle(
		router,
		http.MethodGet,
		"/licences/positions",
		"list-licence-positions",
		"List the seats owned, used and missing for each licensed product",
		s.listLicencePositions,
	)
	web.Handle(router, http.MethodGet, "/licences/{id}/position", "get-licence-position",
		"Compare a product's licences with its installations and named users, and list those", s.getLicencePosition)
}

// getLicencePosition compares the seats owned with those used, across a licence and all others for the same program and metric. It fails
// with fault.Invalid if the record is not a licence.
func (s routes) getLicencePosition(ctx context.Context, in *termsInput) (*web.Body[contractservice.LicencePosition], error) {
	const op = "api.licencePosition"
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err == nil && state.Kind != licence.Licence {
		err = fault.New(fault.Invalid, op, i18n.T("contract.notALicence", "This record is not a licence."))
	}
	if err != nil {
		return nil, err
	}
	return web.Respond(contractservice.ComputeLicencePosition(v, state, in.ZoneParam))
}

// listLicencePositions returns the position of each licence pool without its individual uses, largest shortfall first.
func (s routes) listLicencePositions(ctx context.Context, in *site.ZoneParam) (*web.Body[LicencePositions], error) {
	v, err := s.Services(ctx, "api.licencePositions")
	if err != nil {
		return nil, err
	}
	list := LicencePositions{Positions: []contractservice.LicencePosition{}}
	seen := map[string]bool{}
	for _, id := range v.Tables.For(licence.Licence).Matching(nil) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil || state.Archived || seen[licence.PoolKey(state)] {
			continue
		}
		seen[licence.PoolKey(state)] = true
		position, err := contractservice.ComputeLicencePosition(v, state, *in)
		if err != nil {
			return nil, err
		}
		position.Uses = []contractservice.LicenceUse{}
		list.Positions = append(list.Positions, position)
	}
	slices.SortFunc(list.Positions, func(a, b contractservice.LicencePosition) int {
		return cmp.Or(cmp.Compare(b.Short, a.Short), strings.Compare(strings.ToLower(a.Program), strings.ToLower(b.Program)))
	})
	return web.Respond(list, nil)
}
