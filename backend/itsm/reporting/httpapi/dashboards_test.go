//holdfast:serial

package httpapi_test

import (
	"context"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site/configedit"
)

func save(t *testing.T, p *apptest.App, draft configedit.Repository, d metrics.Dashboard) (reportingservice.DashboardSaved, error) {
	return reportingservice.SaveDashboard(t.Context(), p.Services().NewReadContext(), draft, d.Key, d)
}

// editedMeanwhile saves an invalid file to the draft just before it is published, as another window could.
type editedMeanwhile struct{ configedit.Repository }

func (c editedMeanwhile) Publish(ctx context.Context, message string) (configedit.Publication, error) {
	if _, err := c.Edit(ctx, "dashboards/broken.yaml", "label: [", ""); err != nil {
		return configedit.Publication{}, err
	}
	return c.Repository.Publish(ctx, message)
}

func TestARefusedDashboardIsNotReportedAsPublished(t *testing.T) {
	p := apptest.New(t)
	dashboard := metrics.Dashboard{Key: "desk", Label: "Desk", Period: "month", Tiles: []metrics.Tile{{Figure: "created"}}}
	if saved, err := save(t, p, p.Parts().Config, dashboard); err != nil || !saved.Published {
		t.Fatalf("a valid dashboard gives %+v, %v", saved, err)
	}
	dashboard.Label = "Service desk"
	if saved, err := save(t, p, editedMeanwhile{p.Parts().Config}, dashboard); err != nil || saved.Published {
		t.Errorf("a refused publication gives %+v, %v", saved, err)
	}
}

// dashboardFiles returns the paths of the draft's dashboards.
func dashboardFiles(t *testing.T, p *apptest.App) (paths []string) {
	t.Helper()
	status, err := p.Parts().Config.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range status.Files {
		if strings.Contains(file.Path, "dashboards/") {
			paths = append(paths, file.Path)
		}
	}
	return paths
}

func TestADashboardIsStoredInOneFileWhateverItsOptions(t *testing.T) {
	p := apptest.New(t)
	for _, tile := range []metrics.Tile{
		{Figure: "sla", Title: "SLA: #1 \"goal\"", Target: ">= 95 %", Chart: "line", Width: 2},
		{Figure: "created", By: "team", Where: []string{"priority=1"}},
		{Figure: "created", Title: "2026", Target: "20", From: "2026-01-01"},
	} {
		dashboard := metrics.Dashboard{Key: "team", Label: "Team", Roles: []string{}, Period: "30d", Tiles: []metrics.Tile{tile}}
		if saved := apptest.Call[reportingservice.DashboardSaved](t, p, http.MethodPut, "/dashboards/team", dashboard); !saved.Published {
			t.Fatalf("%+v was not published", tile)
		}
		p.Settle(t)
		listed := apptest.Get[reportingservice.DashboardList](t, p, "/dashboards").Dashboards[len(metrics.DefaultDashboards()):]
		files := dashboardFiles(t, p)
		if !slices.Equal(files, []string{"dashboards/team.yaml"}) || !reflect.DeepEqual(listed, []metrics.Dashboard{dashboard}) {
			t.Errorf("%+v is stored in %v and listed as %+v", tile, files, listed)
		}
	}
	apptest.Post[reportingservice.DashboardSaved](t, p, "/dashboards/team/delete", nil)
	if files := dashboardFiles(t, p); len(files) > 0 {
		t.Errorf("deleting leaves %v", files)
	}
	p.AssertRefused(t, "/dashboards/team/delete", nil, "cannot be deleted")
}

func TestADashboardIsNotSavedUnlessEveryTileCanBeComputed(t *testing.T) {
	p := apptest.New(t)
	for _, tile := range []metrics.Tile{
		{Figure: "nothing"},
		{Figure: "created", By: "colour"},
		{Figure: "created", Where: []string{"team=Nobody"}},
		{Figure: "created", Statistic: "p90"},
		{Figure: "created", Period: "soon"},
	} {
		dashboard := metrics.Dashboard{Key: "desk", Label: "Desk", Period: "30d", Tiles: []metrics.Tile{{Figure: "sla"}, tile}}
		if _, err := save(t, p, p.Parts().Config, dashboard); err == nil || !strings.Contains(err.Error(), "Tile 2 (") {
			t.Errorf("%+v gives %v", tile, err)
		}
	}
	if files := dashboardFiles(t, p); len(files) > 0 {
		t.Errorf("refused dashboards left %v", files)
	}
}

func TestEveryTileOfTheBuiltInDashboardsCanBeComputed(t *testing.T) {
	p := apptest.New(t)
	for _, dashboard := range metrics.DefaultDashboards() {
		if _, err := save(t, p, p.Parts().Config, dashboard); err != nil {
			t.Errorf("%s: %v", dashboard.Key, err)
		}
	}
}
