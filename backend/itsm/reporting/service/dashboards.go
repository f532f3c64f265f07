package service

import (
	"cmp"
	"context"
	"slices"

	"github.com/goccy/go-yaml"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/budget"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// DashboardList lists the dashboards for the user's roles, or all of them if the user may publish configuration.
type DashboardList struct {
	Dashboards []metrics.Dashboard `json:"dashboards"`
	Default    string              `json:"default,omitempty" doc:"the key of the dashboard that suits the user's roles"`
	BuiltIn    []string            `json:"builtIn" doc:"the keys of the dashboards that every site has"`
	Stored     []string            `json:"stored" doc:"the keys of the dashboards that have a configuration file"`
}

// DashboardSaved says whether a saved dashboard was published.
type DashboardSaved struct {
	Published bool `json:"published" doc:"false if it stays in this device's draft, because the draft has other edits, errors or conflicts, or the user may not publish"`
}

// ListDashboards returns the default, published and valid draft dashboards that the user may see. For the same key, the later of these
// wins, so that edits show at once, even offline.
func ListDashboards(ctx context.Context, r *site.ReadContext, draft configedit.Repository) (DashboardList, error) {
	drafted, draftErr := DraftDashboards(ctx, draft)
	mayPublish, err := r.Desk.Has(r.Actor.Person, policy.ConfigPublish)
	all, list := metrics.DefaultDashboards(), DashboardList{Dashboards: []metrics.Dashboard{}, Stored: []string{}}
	for _, dashboard := range all {
		list.BuiltIn = append(list.BuiltIn, dashboard.Key)
	}
	for _, dashboard := range slices.Concat(r.Config.Published().Dashboards(), drafted) {
		if at := IndexOfDashboard(all, dashboard.Key); at >= 0 {
			all[at] = dashboard
		} else {
			all = append(all, dashboard)
		}
	}
	roles := cmp.Or(r.Cache.Get(r.Actor.Person), &record.State{}).Texts(identity.FieldRoles)
	list.Default = metrics.DefaultDashboardOf(roles)
	for _, dashboard := range all {
		if len(dashboard.Roles) == 0 || mayPublish ||
			slices.ContainsFunc(dashboard.Roles, func(role string) bool { return slices.Contains(roles, role) }) {
			dashboard.Roles, dashboard.Tiles = append([]string{}, dashboard.Roles...), append([]metrics.Tile{}, dashboard.Tiles...)
			list.Dashboards = append(list.Dashboards, dashboard)
			if IndexOfDashboard(drafted, dashboard.Key) >= 0 {
				list.Stored = append(list.Stored, dashboard.Key)
			}
		}
	}
	return list, cmp.Or(draftErr, err)
}

// IndexOfDashboard returns the position of the dashboard with a key, or -1.
func IndexOfDashboard(dashboards []metrics.Dashboard, key string) int {
	return slices.IndexFunc(dashboards, func(d metrics.Dashboard) bool { return d.Key == key })
}

// DraftDashboards returns the valid dashboards of the configuration draft.
func DraftDashboards(ctx context.Context, draft configedit.Repository) (dashboards []metrics.Dashboard, err error) {
	status, err := draft.Status(ctx)
	for _, info := range status.Files {
		dashboard := metrics.Dashboard{Key: config.KeyOf(info.Path)}
		if info.Path != config.DashboardPath(dashboard.Key) {
			continue
		}
		file, err := draft.File(ctx, info.Path, "")
		if err == nil && budget.UnmarshalYAML([]byte(file.Text), &dashboard) == nil && dashboard.Validate() == nil {
			dashboards = append(dashboards, dashboard)
		}
	}
	return dashboards, err
}

// SaveDashboard validates a dashboard and writes it to the configuration.
func SaveDashboard(
	ctx context.Context, r *site.ReadContext, draft configedit.Repository, key string, dashboard metrics.Dashboard,
) (DashboardSaved, error) {
	text, err := yaml.Marshal(dashboard)
	refusal := r.Desk.Features().Require("api.saveDashboard", config.UnifiedFolders)
	if err := cmp.Or(refusal, checkDashboard(ctx, r, dashboard), err); err != nil {
		return DashboardSaved{}, err
	}
	isPublished, err := configedit.PublishFile(ctx, draft, config.DashboardPath(key), string(text), "Dashboard "+dashboard.Label)
	return DashboardSaved{isPublished}, err
}

// DeleteDashboard removes a dashboard's file from the configuration. It fails with fault.NotFound if there is none.
func DeleteDashboard(ctx context.Context, draft configedit.Repository, key string) (DashboardSaved, error) {
	drafted, err := DraftDashboards(ctx, draft)
	if err != nil {
		return DashboardSaved{}, err
	}
	at := IndexOfDashboard(drafted, key)
	if at < 0 {
		return DashboardSaved{}, fault.New(fault.NotFound, "api.deleteDashboard", i18n.T(
			"reporting.dashboardNotStored", "This dashboard is not stored in the configuration, so it cannot be deleted.",
		))
	}
	isPublished, err := configedit.PublishFile(ctx, draft, config.DashboardPath(key), "", "Delete dashboard "+drafted[at].Label)
	return DashboardSaved{isPublished}, err
}
