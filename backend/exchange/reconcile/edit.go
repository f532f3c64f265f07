package reconcile

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

const (
	// refreshInterval is how often a report without news is stored, to keep the age of its values current.
	refreshInterval = 12 * time.Hour
	// reportBytesMax lets an edit hold both the old and the new report.
	reportBytesMax = limit.EditBytesMax / 3
)

// editBuilder turns the difference between a device's working copy and its stored state into an import item.
type editBuilder struct {
	*batch
	*device
	item exchange.Item
	on   clock.Stamp
}

// itemsOf returns the item for a device, followed by its continuations.
func (b *batch) itemsOf(d *device) ([]exchange.Item, error) {
	e := &editBuilder{batch: b, device: d, on: max(clock.At(b.Now), d.stored.Changed.At+1), item: exchange.Item{
		Line: d.line, Title: d.text(asset.FieldName), Kind: asset.Asset, Space: d.stored.Space, Record: d.stored.ID, Steps: 1,
		IsNew: d.isNew, Warnings: d.warnings,
	}}
	if d.stored.Archived {
		e.item.Skip = i18n.T("reconcile.recordArchived", "The asset already exists and is archived.")
		return []exchange.Item{e.item}, nil
	}
	e.addCreation()
	e.addAttributes()
	e.addLinks()
	if err := e.addSoftware(); err != nil {
		return nil, err
	}
	if len(e.item.Mutations) == 0 && !d.detailsChanged() {
		e.item.Skip = e.skipReason()
	}
	e.addReports()
	e.item.FactsOnly = !e.item.Skip.IsZero() && len(e.item.Mutations) > 0
	// The leader needs the reports to merge the edit with a concurrent one, so only programs may be left for a continuation.
	isProgram := func(m record.Mutation) bool { return m.Field == asset.FieldSoftware }
	programs := slices.DeleteFunc(slices.Clone(e.item.Mutations), func(m record.Mutation) bool { return !isProgram(m) })
	e.item.Mutations = append(slices.DeleteFunc(e.item.Mutations, isProgram), programs...)
	return e.item.Split(), nil
}

// skipReason says why the inventories do not change the asset.
func (e *editBuilder) skipReason() i18n.Text {
	switch {
	case len(e.item.Kept) > 0:
		return i18n.T("reconcile.recordExistsEdited", "The values that differ were edited in Holdfast and are kept.")
	case e.isOutdated:
		return i18n.T("reconcile.outdated", "A more recent inventory of the asset has already been imported.")
	}
	return i18n.T("reconcile.recordExists", "The asset is already up to date.")
}

// mutate adds a mutation. Its date marks the value as imported; see asset.IsManualEntry.
func (e *editBuilder) mutate(op record.Op, field string, value record.Value) {
	m := record.Mutation{Op: op, Record: e.stored.ID, Field: field, Value: value, On: e.on}
	if op == record.OpSet {
		m.Seen = e.stored.SeenIn(field)
	}
	e.stored.FillSeen(&m)
	e.item.Mutations = append(e.item.Mutations, m)
}

// describe adds a difference to the item.
func (e *editBuilder) describe(field string, here, there record.Value, kept bool) {
	e.item.Differences = append(e.item.Differences, exchange.Difference{
		Record: e.stored.ID, Kind: asset.Asset, Title: cmp.Or(e.stored.Text(asset.FieldName), e.item.Title), Field: field,
		Here: here, There: there, Kept: kept,
	})
	definition, _ := e.Kind.Field(field)
	if label := strings.ToLower(definition.Label); kept && !slices.Contains(e.item.Kept, label) {
		e.item.Kept = append(e.item.Kept, label)
	}
}

// addCreation creates the asset if it is new.
func (e *editBuilder) addCreation() {
	if e.isNew {
		e.item.Mutations = []record.Mutation{{Op: record.OpCreate, Record: e.stored.ID, Kind: asset.Asset, On: e.on}}
		e.mutate(record.OpTransition, asset.FieldStatus, record.Text(e.InitialStatus))
		e.mutate(record.OpSet, trait.FieldSource, record.Named(map[string]record.Value{"system": record.Text("inventory")}))
	}
}

// addAttributes sets the changed fields, and records the first report of an asset after its retirement.
func (e *editBuilder) addAttributes() {
	retiredAt := e.stored.Origin(asset.FieldStatus).When()
	if e.isReported && e.IsRetired(e.text(asset.FieldStatus)) && e.value(asset.FieldReportedAt).AsInstant() <= retiredAt &&
		e.lastObserved().Unix() >= retiredAt.Time().Unix() {
		e.values[asset.FieldReportedAt] = record.Instant(max(e.on, retiredAt+1))
	}
	for _, field := range e.Kind.Fields {
		stored, shown := e.stored.Fields[field.Name], e.stored.Shown(field.Name)
		if value, isSet := e.values[field.Name]; isSet && (!value.Equal(shown) || len(stored.Conflicts()) > 0) {
			e.mutate(record.OpSet, field.Name, value)
			e.describe(field.Name, shown, value, false)
		}
		if value, isKept := e.kept[field.Name]; isKept {
			e.describe(field.Name, shown, value, true)
		}
	}
}

// addLinks adds and removes links.
func (e *editBuilder) addLinks() {
	before := record.LinksOf(e.stored)
	for _, ended := range before {
		if !slices.Contains(e.links, ended) {
			e.mutate(record.OpRemove, record.FieldLinks, ended.Value())
			e.describe(record.FieldLinks, ended.Value(), nil, false)
		}
	}
	for _, added := range e.links {
		if !slices.Contains(before, added) {
			e.mutate(record.OpAdd, record.FieldLinks, added.Value())
			e.describe(record.FieldLinks, nil, added.Value(), false)
		}
	}
}

// addSoftware makes the software list match the reported one. A program that a person last added or removed stays as it is.
func (e *editBuilder) addSoftware() error {
	listed := e.stored.Texts(asset.FieldSoftware)
	removed, added := without(listed, e.programs), without(e.programs, listed)
	if len(e.programs) == 0 || len(removed)+len(added) == 0 {
		return nil
	}
	isManual := map[string]bool{}
	if !e.isNew {
		rows, err := e.History(e.stored.ID)
		if err != nil {
			return err
		}
		isManual = asset.ManualPrograms(e.stored, rows, exchange.Action)
	}
	removals := map[string]int{} // by program name, the position of the difference that a new version completes
	for _, program := range removed {
		if !isManual[program] {
			e.mutate(record.OpRemove, asset.FieldSoftware, record.Text(program))
			removals[asset.ParseProgram(program).Name] = len(e.item.Differences)
			e.describe(asset.FieldSoftware, record.Text(program), nil, false)
		}
	}
	for _, program := range added {
		if !isManual[program] {
			e.mutate(record.OpAdd, asset.FieldSoftware, record.Text(program))
		}
		name := asset.ParseProgram(program).Name
		if at, isUpgrade := removals[name]; isUpgrade && !isManual[program] {
			e.item.Differences[at].There = record.Text(program)
			delete(removals, name)
		} else if !e.isNew {
			e.describe(asset.FieldSoftware, nil, record.Text(program), isManual[program])
		}
	}
	return nil
}

// addReports stores the reports that have changed or whose times are due for a refresh, with the keys and the date of the last inventory.
func (e *editBuilder) addReports() {
	descriptions, readings := e.stored.Texts(asset.FieldReports), e.stored.Texts(asset.FieldReadings)
	var keys []string
	for source, report := range e.reports {
		before := e.storedReport(source)
		isRedescribed := e.storedReports[source] == nil || !sameJSON(report.Description, before.Description)
		if isRedescribed {
			descriptions = asset.WithReportHalf(descriptions, source, report.Description, report.LastObserved())
		}
		if !sameJSON(report.Readings, before.Readings) && (isRedescribed || e.item.Skip.IsZero() || isRefreshDue(before, report)) {
			readings = asset.WithReportHalf(readings, source, report.Readings, report.LastObserved())
		}
		keys = append(keys, report.Keys...)
		for _, neighbour := range neighboursIn(report) {
			for _, awaited := range neighbourKeys(*neighbour) {
				if awaited != "" && neighbour.Asset == (record.ID{}) {
					keys = append(keys, awaitedPrefix+awaited)
				}
			}
		}
	}
	if slices.ContainsFunc(slices.Concat(descriptions, readings), func(text string) bool { return len(text) > reportBytesMax }) {
		e.item.Problem = i18n.T(
			"reconcile.tooLarge", "The inventory of {{.name}} has too many ports or components. Leave out some categories.",
			"name", e.item.Title,
		)
	}
	e.setMembers(asset.FieldKeys, keys)
	e.setMembers(asset.FieldReports, descriptions)
	e.setMembers(asset.FieldReadings, readings)
	day := record.Instant(clock.At(sla.DateOf(e.lastObserved().In(e.Zone)).Stored(e.Zone)))
	if e.isReported && len(e.item.Mutations) > 0 && !day.Equal(e.value(asset.FieldInventoriedOn)) {
		e.mutate(record.OpSet, asset.FieldInventoriedOn, day)
	}
}

// lastObserved returns when any source last saw the device.
func (d *device) lastObserved() (last time.Time) {
	for _, report := range d.reports {
		if at := report.LastObserved(); at.After(last) {
			last = at
		}
	}
	return last
}

// isRefreshDue reports whether any time in a report has advanced by refreshInterval.
func isRefreshDue(before, now *asset.Report) bool {
	for name := range now.Observed {
		if now.ObservedAt(name).Sub(before.ObservedAt(name)) >= refreshInterval {
			return true
		}
	}
	return false
}

// setMembers makes a set of texts hold exactly the given ones. It adds first, so that a report is never missing between two edits.
func (e *editBuilder) setMembers(field string, members []string) {
	members, before := sortedSet(members), e.stored.Texts(field)
	for _, text := range without(members, before) {
		e.mutate(record.OpAdd, field, record.Text(text))
	}
	for _, text := range without(before, members) {
		e.mutate(record.OpRemove, field, record.Text(text))
	}
}

// without returns the texts that are not among others.
func without(texts, others []string) []string {
	excluded := make(map[string]bool, len(others))
	for _, text := range others {
		excluded[text] = true
	}
	return slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return excluded[text] })
}
