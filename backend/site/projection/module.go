package projection

import (
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// Module is what an ITSM area adds to the lists. Every part is optional.
type Module struct {
	// SharedTables holds groups of kinds that are listed in one table.
	SharedTables [][]string

	// Related returns other records whose rows and pages must be refreshed with the changed ones. It is called while the tables still
	// hold the old rows.
	Related func(tables *query.Tables, changed []*record.State) []record.ID

	// Dependents returns the records whose rows are derived from the changed one. There may be many: they are refreshed in batches,
	// queued for pending work, and the interface reloads everything.
	Dependents func(tables *query.Tables, changed *record.State) []record.ID

	// SyncFirst returns the records of a space that a new device should receive before the rest.
	SyncFirst func(tables *query.Tables, space record.Space) []record.ID

	// MetricInputs describes what in the lists the cached report data of other records depends on.
	MetricInputs func(tables *query.Tables) []string
}

// Modules combines the modules of all areas. Each method concatenates their answers in order.
type Modules []Module

// collect concatenates what get returns for each module.
func collect[T any](modules Modules, get func(*Module) []T) (all []T) {
	for i := range modules {
		all = append(all, get(&modules[i])...)
	}
	return all
}

// sharedTables returns, from all areas, the groups of kinds that share one list table.
func (ms Modules) sharedTables() [][]string {
	return collect(ms, func(m *Module) [][]string { return m.SharedTables })
}

// related returns the records that any area wants refreshed together with the changed ones.
func (ms Modules) related(tables *query.Tables, changed []*record.State) []record.ID {
	return collect(ms, func(m *Module) []record.ID {
		if m.Related == nil {
			return nil
		}
		return m.Related(tables, changed)
	})
}

// dependents returns the records whose rows any area derives from the changed one.
func (ms Modules) dependents(tables *query.Tables, changed *record.State) []record.ID {
	return collect(ms, func(m *Module) []record.ID {
		if m.Dependents == nil {
			return nil
		}
		return m.Dependents(tables, changed)
	})
}

// SyncFirst returns the records of a space that any area wants a new device to receive before the rest.
func (ms Modules) SyncFirst(tables *query.Tables, space record.Space) []record.ID {
	return collect(ms, func(m *Module) []record.ID {
		if m.SyncFirst == nil {
			return nil
		}
		return m.SyncFirst(tables, space)
	})
}

// MetricInputs returns strings in which the ITSM areas summarise the data from tables that their metrics depend on. They are part of the
// report cache's key, so the cache is recomputed when one changes.
func (ms Modules) MetricInputs(tables *query.Tables) []string {
	return collect(ms, func(m *Module) []string {
		if m.MetricInputs == nil {
			return nil
		}
		return m.MetricInputs(tables)
	})
}
