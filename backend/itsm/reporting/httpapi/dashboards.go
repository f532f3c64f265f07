package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/goccy/go-yaml"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// DashboardList are those for the roles of this person; for whoever publishes configuration, all.
type DashboardList struct {
	Dashboards []metrics.Dashboard `json:"dashboards"`
}

// DashboardSaved says how far a change has come.
type DashboardSaved struct {
	Published bool `json:"published" doc:"false: it is in this device's draft, because that has other changes or this person may not publish"`
}

type dashboardInput struct {
	Key  string `path:"key" pattern:"^[a-z0-9][a-z0-9_-]{0,60}$"`
	Body metrics.Dashboard
}

const dashboardFolder = "dashboards/"

func (s routes) registerDashboards(router huma.API) {
	api.Handle(router, http.MethodGet, "/dashboards", "list-dashboards", "Dashboards; /reports has the figures of their tiles", api.WithReading(s.Server, dashboards))
	api.Handle(router, http.MethodPut, "/dashboards/{key}", "save-dashboard", "Write one into the configuration", api.WithReading(s.Server, saveDashboard))
}

// dashboards shows those of the draft, so that what somebody arranged is there at once, without a network too.
func dashboards(ctx context.Context, r *api.Reading, _ *api.None) (DashboardList, error) {
	status, unread := r.Config.Status(ctx)
	may, err := r.Desk.May(r.Actor.Person, []string{policy.ConfigPublish})
	all, own := metrics.UsualDashboards(), slices.Clone(r.Config.Words().Dashboards())
	for _, info := range status.Files {
		if name, is := strings.CutPrefix(info.Path, dashboardFolder); is {
			drafted := metrics.Dashboard{Key: strings.TrimSuffix(name, ".yaml")}
			if file, err := r.Config.File(ctx, info.Path, ""); err == nil && yaml.Unmarshal([]byte(file.Text), &drafted) == nil && drafted.Check(knownMetrics(r)) == nil {
				own = append(own, drafted)
			}
		}
	}
	for _, one := range own {
		if at := slices.IndexFunc(all, func(d metrics.Dashboard) bool { return d.Key == one.Key }); at >= 0 {
			all[at] = one
		} else {
			all = append(all, one)
		}
	}
	held, list := cmp.Or(r.Shelf.One(r.Actor.Person), &record.State{}).Texts(identity.FieldRoles), DashboardList{[]metrics.Dashboard{}}
	for _, one := range all {
		if len(one.Roles) == 0 || may[policy.ConfigPublish] || slices.ContainsFunc(one.Roles, func(role string) bool { return slices.Contains(held, role) }) {
			one.Roles, one.Tiles = append([]string{}, one.Roles...), append([]metrics.Tile{}, one.Tiles...)
			list.Dashboards = append(list.Dashboards, one)
		}
	}
	return list, cmp.Or(unread, err)
}

func saveDashboard(ctx context.Context, r *api.Reading, in *dashboardInput) (saved DashboardSaved, err error) {
	path := dashboardFolder + in.Key + ".yaml"
	text, unwritten := yaml.Marshal(in.Body)
	status, err := r.Config.Status(ctx)
	if err := cmp.Or(in.Body.Check(knownMetrics(r)), unwritten, err); err != nil {
		return saved, err
	}
	before, _ := r.Config.File(ctx, path, "") // a new one has none
	if before.Text == string(text) {
		return DashboardSaved{status.Draft.Changed == 0}, nil
	}
	if _, err = r.Config.Edit(ctx, path, string(text), before.Commit); err != nil || status.Draft.Changed > 0 {
		return saved, err
	}
	if _, err = r.Config.Publish(ctx, "Dashboard "+in.Body.Label); fault.Is(err, fault.Forbidden) {
		return saved, nil
	}
	return DashboardSaved{true}, err
}
