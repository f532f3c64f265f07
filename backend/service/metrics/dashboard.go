package metrics

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Dashboard is a set of reports that are shown side by side.
type Dashboard struct {
	Key    string   `json:"key" yaml:"-"`
	Label  string   `json:"label" yaml:"label" minLength:"1"`
	Roles  []string `json:"roles" yaml:"roles,omitempty" doc:"the roles to which it is offered; empty for everybody"`
	Period string   `json:"period" yaml:"period"`
	Tiles  []Tile   `json:"tiles" yaml:"tiles"`
}

// Tile is one report on a dashboard. Its options have the names and meanings of the parameters of GET /reports/{name}.
type Tile struct {
	Figure string   `json:"figure" yaml:"figure"`
	By     string   `json:"by,omitempty" yaml:"by,omitempty"`
	Where  []string `json:"where,omitempty" yaml:"where,omitempty"`

	Kind       string `json:"kind,omitempty" yaml:"kind,omitempty"`
	Field      string `json:"field,omitempty" yaml:"field,omitempty"`
	Date       string `json:"date,omitempty" yaml:"date,omitempty"`
	Statistic  string `json:"statistic,omitempty" yaml:"statistic,omitempty" pattern:"^(median|mean|p90|sum)?$"`
	Percentile int    `json:"percentile,omitempty" yaml:"percentile,omitempty" minimum:"0" maximum:"100"`
	Search     string `json:"q,omitempty" yaml:"q,omitempty"`
	Top        int    `json:"top,omitempty" yaml:"top,omitempty" minimum:"0"`
	Compare    bool   `json:"compare,omitempty" yaml:"compare,omitempty"`
	Target     string `json:"target,omitempty" yaml:"target,omitempty"`
	With       string `json:"with,omitempty" yaml:"with,omitempty"`
	Period     string `json:"period,omitempty" yaml:"period,omitempty" doc:"without period, from and to, the dashboard's period applies"`
	From       string `json:"from,omitempty" yaml:"from,omitempty"`
	To         string `json:"to,omitempty" yaml:"to,omitempty" doc:"exclusive"`

	Title string `json:"title,omitempty" yaml:"title,omitempty" maxLength:"200" doc:"replaces the generated heading"`
	Chart string `json:"chart,omitempty" yaml:"chart,omitempty" enum:"auto,bar,column,stacked,line,heatmap,pivot"`
	Width int    `json:"width,omitempty" yaml:"width,omitempty" doc:"how many of the dashboard's three columns it spans; defaults to 1"`
}

const (
	tilesMax         = 24
	dashboardColumns = 3
)

// Validate returns an error if the dashboard has too many tiles, or one that does not fit its columns. Whether a tile's report is valid
// depends on the site's records, and is found out by computing it.
func (d *Dashboard) Validate() error {
	const op = "figure.Check"
	if len(d.Tiles) > tilesMax {
		return fault.New(fault.Invalid, op, i18n.T("metrics.tooManyTiles", "A dashboard has at most 24 tiles."))
	}
	for _, tile := range d.Tiles {
		if tile.Width < 0 || tile.Width > dashboardColumns {
			return fault.New(fault.Invalid, op, i18n.T("metrics.tileWidth", "The width of a tile must be 1, 2 or 3."))
		}
	}
	return nil
}

// DefaultDashboards returns the dashboards that every site has. A configuration file with the same key replaces one.
func DefaultDashboards() []Dashboard {
	mine, critical := []string{"assignee=me"}, []string{"priority=1"}
	return []Dashboard{
		{Key: "my-day", Label: "My day", Period: "7d", Tiles: []Tile{
			{Figure: "backlog", By: "priority", Where: mine},
			{Figure: "backlog", By: "priority", Where: []string{"assignee=-"}},
			{Figure: "backlog", By: "team"},
			{Figure: "created", By: "time", With: "resolved", Width: 2},
			{Figure: "created", By: "category"},
		}},
		{Key: "team-lead", Label: "Team lead", Period: "30d", Tiles: []Tile{
			{Figure: "created", By: "time", With: "resolved", Width: 2},
			{Figure: "due_today", By: "team"},
			{Figure: "backlog", By: "age"},
			{Figure: "backlog", By: "assignee"},
			{Figure: "sla", By: "team", Compare: true},
			{Figure: "mtta", By: "priority"},
			{Figure: "first_response", By: "priority"},
			{Figure: "first_contact", By: "team"},
			{Figure: "breached", By: "team"},
			{Figure: "reassigned", By: "team"},
			{Figure: "reopened", By: "team"},
		}},
		{Key: "service-owner", Label: "Service owner", Period: "90d", Tiles: []Tile{
			{Figure: "sla", By: "time,clock", Width: 2},
			{Figure: totalDowntime, By: "service"},
			{Figure: "created", By: "category"},
			{Figure: "resolution", By: "priority", Compare: true},
			{Figure: "mttr", By: "service"},
			{Figure: "mtbf", By: "service"},
			{Figure: "change_success", By: "time"},
			{Figure: "cost", By: "category"},
		}},
		{Key: "management", Label: "Management", Period: "12m", Tiles: []Tile{
			{Figure: "sla", By: "time"},
			{Figure: "created", By: "time", With: "resolved"},
			{Figure: "backlog", By: "time"},
			{Figure: "resolution", By: "time"},
			{Figure: totalDowntime, By: "service"},
			{Figure: "cost", By: "service"},
			{Figure: "satisfaction", By: "mark"},
			{Figure: "nps", By: "mark"},
			{Figure: "change_success", By: "time"},
		}},
		{Key: "continuity", Label: "Continuity", Period: "90d", Tiles: []Tile{
			{Figure: totalDowntime, By: "time", Width: 2},
			{Figure: totalDowntime, By: "service"},
			{Figure: "mttr", By: "service"},
			{Figure: "availability", By: "time"},
			{Figure: "performance", By: "service"},
			{Figure: "created", By: "time", With: "resolved", Where: critical},
			{Figure: "resolution", By: "service", Where: critical},
			{Figure: "backlog", By: "service", Where: critical},
		}},
	}
}

// DefaultDashboardOf returns the key of the built-in dashboard that suits the most senior of somebody's roles.
func DefaultDashboardOf(roles []string) string {
	has := func(keys ...string) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return slices.Contains(roles, key) })
	}
	switch {
	case has("administrator", "service-manager"):
		return "team-lead"
	case has("service-owner", "change-manager"):
		return "service-owner"
	case has("finance", "auditor"):
		return "management"
	}
	return "my-day"
}
