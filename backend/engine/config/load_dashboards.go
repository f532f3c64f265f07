package config

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/metrics"
)

// DashboardPath returns the file of the dashboard with a key.
func DashboardPath(key string) string { return strings.Replace(filesDashboard, "*", key, 1) }

// dashboardShape describes the file of a dashboard. It lists the metrics but accepts any, so that an unknown one fails in its own tile
// instead of invalidating the configuration.
func (s *Schema) dashboardShape() Shape {
	figure := Text("a metric or an aggregate")
	figure.Choices = s.Metrics.Names()
	for _, aggregate := range metrics.Aggregates() {
		figure.Choices = append(figure.Choices, aggregate.Key)
	}
	tile := Object("",
		Required("figure", figure),
		Optional("by", Text("such as team, or time")),
		Optional("where", List("filters", Text("such as priority=1"))),
		Optional("kind", Text("the record type of an aggregate")),
		Optional("field", Text("the numeric field of an aggregate")),
		Optional("date", Text("the date field to which the period applies")),
		Optional("statistic", Text("median, mean, p90 or sum")),
		Optional("percentile", Integer("from 1 to 100")),
		Optional("q", Text("a full-text search")),
		Optional("top", Integer("the number of groups")),
		Optional("compare", Flag("whether each row is compared with the previous period")),
		Optional("target", Text("such as 95 % or 4 h")),
		Optional("with", Text("a second metric")),
		Optional("period", Text("default: the dashboard's period")),
		Optional("from", Text("the first day")),
		Optional("to", Text("the day after the last")),
		Optional("title", Text("the heading")),
		Optional("chart", OneOf("default: auto", "auto", "bar", "column", "stacked", "line", "heatmap", "pivot")),
		Optional("width", Integer("1, 2 or 3 columns")),
	)
	return Object("",
		Required("label", Text("the display name")),
		Optional("roles", List("the roles that see it; default: all", Text("a role's key"))),
		Required("period", Text("such as 30d, last_month, 12m")),
		Required("tiles", List("in display order", tile)),
	)
}

// loadDashboard validates one dashboard and adds it to the configuration.
func (l *Loader) loadDashboard(file string) {
	dashboard := metrics.Dashboard{Key: KeyOf(file)}
	d := l.Read(file, &dashboard)
	if d == nil {
		return
	}
	defer l.Collect(d)
	d.markIgnored(func(path string) bool {
		_, key, isInTile := strings.Cut(path, "].")
		return isInTile && key != "figure" && key != "by" && !strings.HasPrefix(key, "where")
	})
	if err := dashboard.Validate(); err != nil {
		d.AddProblem("tiles", fault.MessageOf(err), nil)
	}
	for i, tile := range dashboard.Tiles {
		isNamed := func(aggregate record.Choice) bool { return strings.EqualFold(aggregate.Key, tile.Figure) }
		_, err := l.schema.Metrics.Lookup(tile.Figure)
		if err != nil && tile.Figure != "" && !slices.ContainsFunc(metrics.Aggregates(), isNamed) {
			d.AddNoticeAt(d.Locate(fmt.Sprintf("tiles[%d].figure", i)), fault.MessageOf(err), nil)
		}
	}
	l.config.Dashboards = append(l.config.Dashboards, dashboard)
}

// slaFingerprint returns a checksum of the files that determine the phases and SLA deadlines of tickets.
func slaFingerprint(tree Tree) string {
	folders := []string{
		path.Dir(filesCalendar), path.Dir(filesSLA), path.Dir(filesSLAOptions), folderWorkflows, path.Dir(filesLaterWorkflow),
	}
	sum := sha256.New()
	for _, file := range sortedKeys(tree) {
		if slices.Contains(folders, path.Dir(file)) {
			fmt.Fprintf(sum, "%q %q", file, tree[file])
		}
	}
	return hex.EncodeToString(sum.Sum(nil))
}
