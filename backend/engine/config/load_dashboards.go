package config

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"path"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/service/metrics"
)

// dashboardShape describes a dashboard file, whose tiles may show the known metrics.
func dashboardShape(known metrics.Catalogue) Shape {
	return Object("",
		Required("label", Text("the display name")),
		Optional("roles", List("the roles that see it; default: all", Text("a role's key"))),
		Required("period", Text("such as 30d, last_month, 12m")),
		Required("tiles", List("in display order", Object("",
			Required("figure", OneOf("the metric", known.Names()...)),
			Optional("by", Text("such as team, or time")),
			Optional("where", List("filters", Text("such as priority=1"))),
		))),
	)
}

// loadDashboard loads one dashboard, and reports too many tiles or an unknown period, metric or dimension.
func (l *Loader) loadDashboard(file string) {
	dashboard := metrics.Dashboard{Key: KeyOf(file)}
	d := l.Read(file, &dashboard)
	if d == nil {
		return
	}
	defer l.Collect(d)
	if err := dashboard.Validate(l.schema.Metrics); err != nil {
		d.AddProblem("tiles", fault.MessageOf(err), nil)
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
