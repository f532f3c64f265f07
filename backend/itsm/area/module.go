// Package area defines Module, the one value through which an ITSM area plugs into the program.
package area

import (
	"context"
	"io/fs"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/scheduler"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/site/configsync"
	"holdfast/backend/site/projection"
	"holdfast/backend/web"
)

// Module is everything that one ITSM area adds to the program. Every part is optional.
type Module struct {
	// Desk holds the area's kinds, workflows, guards and effects.
	Desk desk.Module

	// API holds the area's routes.
	API web.Module

	// Extension holds what the area tells the generic views and operations about its records.
	Extension site.Extension

	// Config holds the area's configuration files.
	Config []config.Section

	// ExtendRulebook adds what the area's configuration files say to the rules that the desk works by.
	ExtendRulebook func(*config.Configuration, *desk.Rulebook)

	// Jobs holds the area's background work.
	Jobs []scheduler.Job

	// Lists says how the area's records affect each other's rows in the lists.
	Lists projection.Module

	// Occurrences lets the form of a configuration file preview the schedule that the file defines. The key is the file's folder.
	Occurrences map[string]configsync.Occurrences

	// Metrics are offered in reports and dashboards beside the standard ones. Their data comes from Desk.Facts.
	Metrics []*metrics.Metric

	// Sample holds the area's part of the sample organisation: its last days in sample/*.yaml, and the events of its three-year
	// history in sample/past/*.yaml, and a busy day in sample/today/*.yaml. The files of all areas are read in the order of their names.
	Sample fs.FS

	// FinishSample saves what has to be computed from the sample organisation's records, once they are committed. It returns its edits.
	FinishSample func(context.Context, *site.Services) ([]record.EditID, error)
}
