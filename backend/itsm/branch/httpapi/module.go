// Package httpapi serves the pages of sites, their overview, and what a phone carries of them.
package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/branch"
	"holdfast/backend/itsm/branch/service"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Module returns what the branch area adds to the API.
func Module() web.Module {
	return web.Module{Routes: register, Classes: web.RouteClasses{web.ForBrowser: {"site-overview", "site-home", "holiday-regions"}}}
}

// HolidayRegions lists the regions whose public holidays are known.
type HolidayRegions struct {
	Regions []branch.Region `json:"regions"`
}

type siteInput struct {
	ID string `path:"id"`
}

func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/sites/overview", "site-overview", "List all sites with their open tickets, outages and last sync",
		web.WithoutInput(s.WithParts(), func(ctx context.Context, r *web.Request) (service.SiteOverview, error) {
			return service.BuildOverview(ctx, r.ReadContext, r.Parts.Cluster)
		}),
	)
	web.Handle(
		router, http.MethodGet, "/sites/{id}/home", "site-home", "Get a site's open work, contacts, locations, plans and closed days",
		web.WithReadContext(s.WithParts(), func(ctx context.Context, r *web.Request, in *siteInput) (service.SiteHome, error) {
			state, err := r.Find(ctx, identity.Site, in.ID)
			if err != nil {
				return service.SiteHome{}, err
			}
			return service.BuildHome(ctx, r.ReadContext, r.Parts.Cluster, state)
		}),
	)
	web.Handle(
		router, http.MethodGet, "/holiday-regions", "holiday-regions", "List the values of a site's field holiday_region",
		web.WithoutInput(s, func(context.Context, *site.ReadContext) (HolidayRegions, error) {
			return HolidayRegions{branch.Regions}, nil
		}),
	)
	web.HandlePhoneData(router, "sites", "List the sites that the phone can carry", service.ListPhoneSites)
	web.HandlePhoneSelection(router, "site", "Get the open tickets, contacts and access notes of the site whose code is the key",
		func(v *site.Services, keys []string) (service.PhoneSite, error) {
			return service.BuildPhoneSite(v, cmp.Or(keys...), mailservice.PhoneReplyRecipients)
		})
}
