package metrics

import (
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Dashboard is a set of metrics that are shown side by side.
type Dashboard struct {
	Key    string   `json:"key" yaml:"-"`
	Label  string   `json:"label" yaml:"label" minLength:"1"`
	Roles  []string `json:"roles" yaml:"roles,omitempty" doc:"the roles to which it is offered; empty for everybody"`
	Period string   `json:"period" yaml:"period"`
	Tiles  []Tile   `json:"tiles" yaml:"tiles"`
}

// Tile is one metric on a dashboard, with its grouping and filters.
type Tile struct {
	Figure string   `json:"figure" yaml:"figure"`
	By     string   `json:"by,omitempty" yaml:"by,omitempty"`
	Where  []string `json:"where,omitempty" yaml:"where,omitempty"`
}

const tilesMax = 24

// Validate returns an error if the dashboard has too many tiles or names an unknown period, metric or dimension.
func (d *Dashboard) Validate(known Catalogue) error {
	_, err := NamedPeriod(d.Period, time.Unix(0, 0).UTC())
	if len(d.Tiles) > tilesMax {
		return fault.New(fault.Invalid, "figure.Check", i18n.T("metrics.tooManyTiles", "A dashboard has at most 24 tiles."))
	}
	for _, tile := range d.Tiles {
		f, unknown := known.Lookup(tile.Figure)
		if unknown != nil {
			return unknown
		}
		for _, named := range append([]string{tile.By}, tile.Where...) {
			name, _, _ := strings.Cut(named, "=")
			if _, err := f.Dimension(name); err != nil && named != "" && !IsInterval(named) {
				return err
			}
		}
	}
	return err
}

// DefaultDashboards returns the dashboards that every site has. A configuration file with the same key replaces one.
func DefaultDashboards() []Dashboard {
	return []Dashboard{
		{Key: "my-day", Label: "My day", Period: "7d", Tiles: []Tile{
			{Figure: "due_today", By: "clock", Where: []string{"assignee=me"}},
			{Figure: "backlog", By: "age", Where: []string{"assignee=me"}},
			{Figure: "backlog", By: "priority", Where: []string{"assignee=-"}},
			{Figure: "resolved", By: "time", Where: []string{"assignee=me"}},
			{Figure: "sla", By: "clock", Where: []string{"assignee=me"}},
			{Figure: "satisfaction", By: "mark", Where: []string{"assignee=me"}},
		}},
		{Key: "team-lead", Label: "Team lead", Period: "30d", Tiles: []Tile{
			{Figure: "created", By: "time"},
			{Figure: "resolved", By: "time"},
			{Figure: "backlog", By: "age"},
			{Figure: "backlog", By: "assignee"},
			{Figure: "due_today", By: "team"},
			{Figure: "first_response", By: "priority"},
			{Figure: "first_contact", By: "team"},
			{Figure: "reassigned", By: "team"},
			{Figure: "reopened", By: "team"},
		}},
		{Key: "service-owner", Label: "Service owner", Period: "90d", Tiles: []Tile{
			{Figure: "sla", By: "clock"},
			{Figure: "availability", By: "service"},
			{Figure: "created", By: "category"},
			{Figure: "resolution", By: "priority"},
			{Figure: "change_success", By: "time"},
			{Figure: "cost", By: "category"},
		}},
		{Key: "management", Label: "Management", Period: "12m", Tiles: []Tile{
			{Figure: "sla", By: "time"},
			{Figure: "created", By: "time"},
			{Figure: "backlog", By: "time"},
			{Figure: "resolution", By: "time"},
			{Figure: "availability", By: "service"},
			{Figure: "cost", By: "service"},
			{Figure: "satisfaction", By: "mark"},
			{Figure: "nps", By: "mark"},
			{Figure: "change_success", By: "time"},
		}},
		{Key: "continuity", Label: "Continuity", Period: "90d", Tiles: []Tile{
			{Figure: "availability", By: "service"},
			{Figure: "availability", By: "time"},
			{Figure: "performance", By: "service"},
			{Figure: "created", By: "time", Where: []string{"priority=1"}},
			{Figure: "resolution", By: "service", Where: []string{"priority=1"}},
			{Figure: "backlog", By: "service", Where: []string{"priority=1"}},
		}},
	}
}
