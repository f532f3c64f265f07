package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"

	"github.com/goccy/go-yaml"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// DashboardList lists the dashboards for the user's roles, or all of them if the user may publish configuration.
type DashboardList struct {
	Dashboards []metrics.Dashboard `json:"dashboards"`
	BuiltIn    []string            `json:"builtIn" doc:"the keys of the dashboards that every site has"`
	Stored     []string            `json:"stored" doc:"the keys of the dashboards that have a configuration file"`
}

// DashboardSaved says whether a saved dashboard was published.
type DashboardSaved struct {
	Published bool `json:"published" doc:"false if it stays in this device's draft, because the draft has other edits, errors or conflicts, or the user may not publish"`
}

type dashboardInput struct {
	Key  string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
	Body metrics.Dashboard
}

type dashboardKeyInput struct {
	Key string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
}

// registerDashboards adds the routes that list the dashboards, and save or delete one in the configuration.
func (s routes) registerDashboards(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/dashboards", "list-dashboards", "List the dashboards. /reports computes the metrics of their tiles",
		api.WithReadContext(s.Server, listDashboards),
	)
	api.Handle(
		router, http.MethodPut, "/dashboards/{key}", "save-dashboard", "Save a dashboard in the configuration",
		api.WithReadContext(s.Server, saveDashboard),
	)
	api.Handle(
		router, http.MethodPost, "/dashboards/{key}/delete", "delete-dashboard", "Delete a dashboard, or reset a built-in one",
		api.WithReadContext(s.Server, deleteDashboard),
	)
}

// listDashboards returns the default, published and valid draft dashboards that the user may see. For the same key, the later of these
// wins, so that edits show at once, even offline.
func listDashboards(ctx context.Context, r *api.ReadContext, _ *api.None) (DashboardList, error) {
	drafted, draftErr := draftDashboards(ctx, r)
	may, err := r.Desk.May(r.Actor.Person, []string{policy.ConfigPublish})
	all, list := metrics.DefaultDashboards(), DashboardList{Dashboards: []metrics.Dashboard{}, Stored: []string{}}
	for _, dashboard := range all {
		list.BuiltIn = append(list.BuiltIn, dashboard.Key)
	}
	for _, dashboard := range slices.Concat(r.Config.Published().Dashboards(), drafted) {
		if at := indexOfDashboard(all, dashboard.Key); at >= 0 {
			all[at] = dashboard
		} else {
			all = append(all, dashboard)
		}
	}
	roles := cmp.Or(r.Cache.Get(r.Actor.Person), &record.State{}).Texts(identity.FieldRoles)
	for _, dashboard := range all {
		if len(dashboard.Roles) == 0 || may[policy.ConfigPublish] ||
			slices.ContainsFunc(dashboard.Roles, func(role string) bool { return slices.Contains(roles, role) }) {
			dashboard.Roles, dashboard.Tiles = append([]string{}, dashboard.Roles...), append([]metrics.Tile{}, dashboard.Tiles...)
			list.Dashboards = append(list.Dashboards, dashboard)
			if indexOfDashboard(drafted, dashboard.Key) >= 0 {
				list.Stored = append(list.Stored, dashboard.Key)
			}
		}
	}
	return list, cmp.Or(draftErr, err)
}

// indexOfDashboard returns the position of the dashboard with a key, or -1.
func indexOfDashboard(dashboards []metrics.Dashboard, key string) int {
	return slices.IndexFunc(dashboards, func(d metrics.Dashboard) bool { return d.Key == key })
}

// draftDashboards returns the valid dashboards of the configuration draft.
func draftDashboards(ctx context.Context, r *api.ReadContext) (dashboards []metrics.Dashboard, err error) {
	status, err := r.Config.Status(ctx)
	for _, info := range status.Files {
		dashboard := metrics.Dashboard{Key: config.KeyOf(info.Path)}
		basic, extended := config.DashboardPaths(dashboard.Key)
		isExtended := func(file api.ConfigFileInfo) bool { return file.Path == extended }
		if !isExtended(info) && (info.Path != basic || slices.ContainsFunc(status.Files, isExtended)) {
			continue
		}
		file, err := r.Config.File(ctx, info.Path, "")
		if err == nil && yaml.Unmarshal([]byte(file.Text), &dashboard) == nil && dashboard.Validate() == nil &&
			(isExtended(info) || config.IsBasicDashboard(dashboard)) {
			dashboards = append(dashboards, dashboard)
		}
	}
	return dashboards, err
}

// saveDashboard validates a dashboard and writes it to the configuration. One that needs the extended file leaves its basic file as it is,
// so that devices with an older release keep the last version that they can show.
func saveDashboard(ctx context.Context, r *api.ReadContext, in *dashboardInput) (DashboardSaved, error) {
	text, err := yaml.Marshal(in.Body)
	if err := cmp.Or(checkDashboard(ctx, r, in.Body), err); err != nil {
		return DashboardSaved{}, err
	}
	basic, extended := config.DashboardPaths(in.Key)
	edits := []config.FileEdit{{Path: extended, Content: string(text)}}
	if config.IsBasicDashboard(in.Body) {
		edits = []config.FileEdit{{Path: basic, Content: string(text)}, {Path: extended}}
	}
	return writeDashboardFiles(ctx, r, "Dashboard "+in.Body.Label, edits)
}

// deleteDashboard removes a dashboard's files from the configuration. It fails with fault.NotFound if there are none.
func deleteDashboard(ctx context.Context, r *api.ReadContext, in *dashboardKeyInput) (DashboardSaved, error) {
	drafted, err := draftDashboards(ctx, r)
	if err != nil {
		return DashboardSaved{}, err
	}
	at := indexOfDashboard(drafted, in.Key)
	if at < 0 {
		return DashboardSaved{}, fault.New(fault.NotFound, "api.deleteDashboard", i18n.T(
			"reporting.dashboardNotStored", "This dashboard is not stored in the configuration, so it cannot be deleted.",
		))
	}
	basic, extended := config.DashboardPaths(in.Key)
	return writeDashboardFiles(ctx, r, "Delete dashboard "+drafted[at].Label, []config.FileEdit{{Path: basic}, {Path: extended}})
}

// writeDashboardFiles writes files to the configuration draft, and removes those without content. It also publishes the draft, unless that
// has other edits or the user may not publish.
func writeDashboardFiles(ctx context.Context, r *api.ReadContext, message string, edits []config.FileEdit) (DashboardSaved, error) {
	status, err := r.Config.Status(ctx)
	if err != nil {
		return DashboardSaved{}, err
	}
	edited := false
	for _, edit := range edits {
		before, _ := r.Config.File(ctx, edit.Path, "") // a new dashboard has no file yet
		if before.Text == edit.Content {
			continue
		}
		if _, err := r.Config.Edit(ctx, edit.Path, edit.Content, before.Commit); err != nil {
			return DashboardSaved{}, err
		}
		edited = true
	}
	if !edited || status.Draft.Changed > 0 {
		return DashboardSaved{status.Draft.Changed == 0}, nil
	}
	publication, err := r.Config.Publish(ctx, message)
	if fault.Is(err, fault.Forbidden) {
		return DashboardSaved{}, nil
	}
	// A publication that is waiting for the leader needs nothing more from the user.
	return DashboardSaved{slices.Contains([]string{"published", "merged", "waiting"}, publication.State)}, err
}
