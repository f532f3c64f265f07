package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// Devices lists the organisation's devices; see operations.Cluster.
type Devices interface {
	Devices(ctx context.Context) ([]operations.Device, error)
}

// SiteState is what a site's line in the overview says.
type SiteState struct {
	ID         string     `json:"id"`
	Code       string     `json:"code"`
	Name       string     `json:"name"`
	Closed     bool       `json:"closed"`
	Synced     bool       `json:"synced" doc:"this device holds the site; otherwise its tickets are not counted"`
	Team       *site.Ref  `json:"team,omitempty"`
	Open       int        `json:"open"`
	Unassigned int        `json:"unassigned"`
	Overdue    int        `json:"overdue"`
	Outages    []site.Ref `json:"outages" doc:"the ongoing outages that affect it"`
	Devices    int        `json:"devices" doc:"those whose home site it is"`
	Here       bool       `json:"here" doc:"this device is one of them"`
	LastSync   time.Time  `json:"lastSync,omitzero" doc:"when one of them last synced, as far as this device knows"`
}

// SiteOverview lists all sites by name.
type SiteOverview struct {
	Sites []SiteState `json:"sites"`
}

func at(code string) map[string][]string { return map[string][]string{query.FacetSite: {code}} }

func unfinishedAt(code string) map[string][]string {
	return map[string][]string{query.FacetSite: {code}, query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}
}

// ticketQuery returns the query of a built-in view of the ticket list, so that a site's numbers are those of the list.
func ticketQuery(ctx context.Context, r *site.ReadContext, view string) (query.Request, error) {
	_, q, _, err := r.BuildQuery(ctx, "branch.tickets", &site.RecordSelection{Kind: []string{ticket.Incident, ticket.Request}, View: view})
	return q, err
}

// countBySite counts the tickets of a built-in view by the code of their site.
func countBySite(ctx context.Context, r *site.ReadContext, view string) (map[string]int, error) {
	q, err := ticketQuery(ctx, r, view)
	if err != nil {
		return nil, err
	}
	return r.Tables.For(ticket.Incident).CountBy(q, query.FacetSite)
}

// BuildOverview returns every site with its open work, outages and last sync.
func BuildOverview(ctx context.Context, r *site.ReadContext, cluster Devices) (SiteOverview, error) {
	current, _ := continuityservice.CurrentOutages(r)
	states, err := siteStates(ctx, r, cluster, r.Cache.Find(identity.Site, nil), current)
	slices.SortFunc(states, func(a, b SiteState) int { return r.CompareNames(a.Name, b.Name) })
	return SiteOverview{states}, err
}

func siteStates(
	ctx context.Context, r *site.ReadContext, cluster Devices, sites []*record.State, outages []continuityservice.OutageView,
) ([]SiteState, error) {
	open, openErr := countBySite(ctx, r, "open")
	unassigned, unassignedErr := countBySite(ctx, r, "unassigned")
	overdue, overdueErr := countBySite(ctx, r, "overdue")
	devices, err := cluster.Devices(ctx)
	states := make([]SiteState, 0, len(sites))
	for _, state := range sites {
		code := state.Text(identity.FieldCode)
		view := SiteState{
			ID: state.ID.String(), Code: code, Name: state.Text(identity.FieldTitle), Closed: identity.IsClosedSite(state),
			Synced: r.Desk.SyncsSite(code), Team: r.Ref(state.Ref(identity.FieldDefaultTeam)),
			Open: open[code], Unassigned: unassigned[code], Overdue: overdue[code], Outages: []site.Ref{},
		}
		for _, entry := range outages {
			isHere := len(entry.Sites) == 0 || slices.ContainsFunc(entry.Sites, func(named site.Ref) bool { return named.ID == view.ID })
			if isHere && !slices.Contains(view.Outages, entry.Outage) {
				view.Outages = append(view.Outages, entry.Outage)
			}
		}
		for i := range devices {
			if device := &devices[i]; device.Site == code && device.Revoked.IsZero() {
				view.Here = view.Here || device.ID == r.Device.String()
				if view.Devices++; device.LastSeen != nil {
					view.LastSync = clock.Later(view.LastSync, *device.LastSeen)
				}
			}
		}
		states = append(states, view)
	}
	return states, cmp.Or(openErr, unassignedErr, overdueErr, err, r.Cache.Err())
}
