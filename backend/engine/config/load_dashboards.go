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

func dashboardShape() Shape {
	return group("",
		must("label", text("what people look for")),
		may("roles", list("to whom it is offered; left out: to everybody", text("a role's key"))),
		must("period", text("such as 30d, last_month, 12m")),
		must("tiles", list("in their order", group("",
			must("figure", choice("what it shows", metrics.Names()...)),
			may("by", text("such as team, or time")),
			may("where", list("of which records", text("such as priority=1"))),
		))),
	)
}

func (l *loader) dashboard(file string) {
	one := metrics.Dashboard{Key: keyOf(file)}
	d := l.read(file, &one)
	if d == nil {
		return
	}
	defer l.keep(d)
	if err := one.Check(); err != nil {
		d.wrong("tiles", fault.SentenceOf(err), nil)
	}
	l.made.Dashboards = append(l.made.Dashboards, one)
}

// clockwork gives a checksum of the files by which tickets have their phases and clocks.
func clockwork(tree Tree) string {
	sum := sha256.New()
	for _, file := range sortedKeys(tree) {
		if slices.Contains([]string{"calendars", "sla", "levels", folderLifecycles}, path.Dir(file)) {
			fmt.Fprintf(sum, "%q %q", file, tree[file])
		}
	}
	return hex.EncodeToString(sum.Sum(nil))
}
