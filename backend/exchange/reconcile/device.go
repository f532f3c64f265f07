package reconcile

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/exchange/match"
	"holdfast/backend/itsm/asset"
)

// device is the working copy of an asset during a batch.
type device struct {
	stored        *record.State // has no fields if the asset is new
	storedReports asset.Reports
	isNew         bool
	line          int // see Plan.Items; 0 if the asset is only read

	reports  asset.Reports
	values   map[string]record.Value // the fields that the batch sets
	kept     map[string]record.Value // reported values that lose to a manual entry
	links    []record.Link
	programs []string // empty if they were not reported
	keys     []string // the identifiers in its fields and reports, and those that lost in its merges

	newPorts   []string // the sources that report its ports in this batch
	isReported bool     // the batch has a current observation of it
	isOutdated bool     // the batch has an observation that is older than a stored one
	warnings   []exchange.Warning
}

// value returns a field's value after the inventories so far.
func (d *device) value(field string) record.Value {
	if value, changed := d.values[field]; changed {
		return value
	}
	return d.stored.Shown(field)
}

func (d *device) text(field string) string { return d.value(field).AsText() }

// storedReport returns a source's report from before the batch, which may be empty.
func (d *device) storedReport(source string) *asset.Report {
	return cmp.Or(d.storedReports[source], &asset.Report{})
}

// detailsChanged reports whether the batch changes what the asset's page shows apart from fields, times and the agent's own version.
func (d *device) detailsChanged() bool {
	details := func(r *asset.Report) asset.Report {
		shown := *r
		shown.Keys, shown.Values, shown.Defaults, shown.Relations, shown.Observed = nil, nil, nil, nil, nil
		shown.Properties = maps.Clone(r.Properties)
		delete(shown.Properties, inventory.PropertyAgent)
		return shown
	}
	for source, report := range d.reports {
		if !sameJSON(details(report), details(d.storedReport(source))) {
			return true
		}
	}
	return false
}

// sameJSON reports whether two parts of reports are stored identically.
func sameJSON(a, b any) bool {
	first, _ := json.Marshal(a) // reports always encode
	second, _ := json.Marshal(b)
	return bytes.Equal(first, second)
}

// load returns the working copy of an asset, at its new site if it was moved, or nil if it does not exist.
func (b *batch) load(id record.ID) (*device, error) {
	if d := b.devices[id]; d != nil {
		return d, nil
	}
	state, err := b.View(id)
	if err != nil || state == nil {
		return nil, err
	}
	latest, err := lineage.Follow(sitemove.ReaderFunc(b.View), state, lineage.Move)
	if err != nil {
		return nil, err
	}
	if latest != state {
		return b.load(latest.ID)
	}
	d := b.add(state)
	return d, b.followMovedRelations(d)
}

// followMovedRelations makes a device's reported relations name the assets that have moved by their new ids, as its links do.
func (b *batch) followMovedRelations(d *device) error {
	for _, report := range d.reports {
		for i, relation := range report.Relations {
			other, err := b.View(relation.To)
			if err == nil {
				other, err = lineage.Follow(sitemove.ReaderFunc(b.View), other, lineage.Move)
			}
			if err != nil {
				return err
			}
			if other != nil {
				report.Relations[i].To = other.ID
			}
		}
	}
	return nil
}

// movedAway returns the asset with a row's serial number or tag that has left a space for a site which this device does not sync, or nil.
func (b *batch) movedAway(space record.Space, row inventory.Row) (*device, error) {
	field := asset.FieldSerial
	if row[field] == "" {
		field = asset.FieldTag
	}
	id, err := record.HolderOf(sitemove.ReaderFunc(b.View), space, asset.Asset, field, record.Text(row[field]))
	if id == (record.ID{}) {
		return nil, err
	}
	d, err := b.load(id)
	if d == nil || sitemove.MovedTo(d.stored) == "" {
		return nil, err
	}
	return d, err
}

// add creates the working copy of an asset.
func (b *batch) add(state *record.State) *device {
	d := &device{
		stored: state, storedReports: asset.ReportsOf(state), reports: asset.ReportsOf(state), links: record.LinksOf(state),
		values: map[string]record.Value{}, kept: map[string]record.Value{},
	}
	b.devices[state.ID] = d
	b.index(d)
	return d
}

// touch notes that an inventory affects a device.
func (b *batch) touch(d *device, line int) {
	if d.line == 0 {
		d.line, b.touched = line, append(b.touched, d)
	}
}

// index makes a live device findable by its current identifiers.
func (b *batch) index(d *device) {
	if d.stored.Archived {
		return
	}
	row := inventory.Row{}
	for _, field := range identifyingFields {
		row.Set(field, d.text(field))
	}
	d.keys = append(keysOf(&inventory.Inventory{}, row), match.DiscardedKeys(d.stored)...)
	for _, report := range d.reports {
		d.keys = append(d.keys, report.Keys...)
	}
	for _, own := range d.keys {
		if !slices.Contains(b.byKey[own], d) {
			b.byKey[own] = append(b.byKey[own], d)
		}
	}
}

// holders returns the devices that have one of the keys.
func (b *batch) holders(keys ...string) (found []*device) {
	for _, wanted := range keys {
		for _, d := range b.byKey[wanted] {
			if slices.Contains(d.keys, wanted) && !slices.Contains(found, d) {
				found = append(found, d)
			}
		}
	}
	return found
}
