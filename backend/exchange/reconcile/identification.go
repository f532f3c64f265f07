package reconcile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/exchange/match"
	"holdfast/backend/itsm/asset"
)

// assetIdentifiers finds assets by their stored keys, and by the bare values of the fields from which keys are derived.
var assetIdentifiers = &query.Lookup{
	Facets: append([]string{asset.FieldKeys, succession.FieldDiscarded}, identifyingFields...), Terms: identifierTerms,
}

// identifierTerms returns a stored identifier in its normal form, and also as a host name and a MAC address if it can be one.
func identifierTerms(value string) []string {
	value = match.Normalise(value)
	terms := []string{value}
	if strings.Contains(value, ".") {
		terms = append(terms, asset.HostName(value))
	}
	if len(value) == len("00-00-00-00-00-00") || len(value) == len("0000.0000.0000") || len(value) == len("000000000000") {
		terms = append(terms, inventory.NormaliseMAC(value))
	}
	return sortedSet(terms)
}

// loadCandidates loads the assets that share an identifier with the inventories or their neighbours, and those that await one of the
// devices as a neighbour.
func (b *batch) loadCandidates(all []*inventory.Inventory) error {
	wanted := map[string]bool{}
	collectKeys(all, wanted)
	for _, id := range b.Find(assetIdentifiers, wanted) {
		if _, err := b.load(id); err != nil {
			return err
		}
	}
	return nil
}

// collectKeys adds to wanted the keys that inventories may look up, and their bare values.
func collectKeys(all []*inventory.Inventory, wanted map[string]bool) {
	for _, reported := range all {
		if reported == nil {
			continue
		}
		row := deviceRow(reported)
		name := cmp.Or(row[asset.FieldName], reported.DefaultName)
		keys := slices.Concat(keysOf(reported, row), match.NameKeys(name), []string{match.OtherNameKey(name)})
		for _, own := range keys {
			wanted[awaitedPrefix+own] = true
		}
		for _, port := range reported.Ports {
			for _, neighbour := range port.Neighbours {
				keys = append(keys, neighbourKeys(neighbour)...)
			}
		}
		for _, own := range keys {
			_, value, _ := strings.Cut(own, ":")
			wanted[own], wanted[value] = true, true
		}
		collectKeys(parts(reported), wanted)
		for _, related := range reported.Related {
			collectKeys(related.Items, wanted)
		}
	}
}

// identify returns the device that an inventory describes, which may be new or archived. It fails with fault.Invalid if the inventory
// has no identifier, or only a name that several assets have.
func (b *batch) identify(reported *inventory.Inventory, row inventory.Row) (*device, error) {
	const op = "reconcile.identify"
	keys, name := keysOf(reported, row), cmp.Or(row[asset.FieldName], reported.DefaultName)
	if d := b.matchByIdentifier(reported.Source, keys, name); d != nil {
		return d, nil
	}
	distinguishing := []string{match.Tag, match.Serial, match.UUID, keyExternal + reported.Source}
	namesakes := b.matchByName(reported, row, keys, name)
	if len(namesakes) == 1 {
		return namesakes[0], nil
	}
	if d := b.matchByAddress(reported.Source, keys, append(distinguishing, match.MAC), row[asset.FieldName]); d != nil {
		return d, nil
	}
	identity := firstKey(keys, append(distinguishing, match.MAC)...)
	switch {
	case identity == "" && len(namesakes) > 1:
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"reconcile.ambiguous",
			"Several assets are named “{{.name}}”, and the inventory has no serial number. Merge or rename them.", "name", name,
		))
	case len(keys) == 0 || defaultName(reported, row) == "":
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"reconcile.unidentified",
			"The inventory has no device name, serial number or asset tag, and matches no known asset. Import a full inventory of the device.",
		))
	}
	return b.create(reported, row, cmp.Or(identity, firstKey(keys, match.Name, keyAddress)))
}

// matchByIdentifier finds a device by the source's id, the serial number, the UUID, the asset tag or a MAC address, in that order.
func (b *batch) matchByIdentifier(source string, keys []string, name string) *device {
	for _, keyType := range append([]string{keyExternal + source}, match.Inventories.Precedence...) {
		wanted := match.OfType(keys, keyType)
		found := slices.DeleteFunc(b.holders(wanted...), func(d *device) bool {
			return match.Inventories.IsOtherDevice(keyType, name, keys, d.keys) ||
				keyType == match.MAC && (match.Contradicts(keys, d.keys, keyExternal+source) || sharesOnlyDock(keys, d.reports[source]))
		})
		// An asset that shows the value comes before one for which it was only reported.
		if at := slices.IndexFunc(found, func(d *device) bool { return match.Key(keyType, d.text(keyType)) == wanted[0] }); at >= 0 {
			return found[at]
		}
		if len(found) == 1 || len(found) > 1 && keyType != match.MAC {
			return found[0]
		}
	}
	return nil
}

// sharesOnlyDock reports whether an inventory and an earlier report of its source describe two computers that have used the same docking
// station or USB adapter: their names differ, and each has a MAC address that the other lacks.
func sharesOnlyDock(keys []string, earlier *asset.Report) bool {
	return earlier != nil && match.Contradicts(keys, earlier.Keys, match.Name) &&
		len(without(match.OfType(keys, match.MAC), earlier.Keys)) > 0 &&
		len(without(match.OfType(earlier.Keys, match.MAC), keys)) > 0
}

// matchByName returns the devices with the reported name whose distinguishing keys do not contradict the inventory. MAC addresses are
// compared only within a source, because each sees other adapters, and not for computers, which change docks and randomise them.
func (b *batch) matchByName(reported *inventory.Inventory, row inventory.Row, keys []string, name string) []*device {
	isComputer := reported.Source == asset.SourceAgent && reported.DefaultClass == "computer"
	isOther := func(d *device) bool {
		earlier := d.reports[reported.Source]
		return match.Inventories.IsOtherDevice(match.Name, name, keys, d.keys) ||
			match.Contradicts(keys, d.keys, keyExternal+reported.Source) ||
			!isComputer && earlier != nil && match.Contradicts(keys, earlier.Keys, match.MAC) ||
			reported.Source == asset.SourceHost && !b.mayBeOfClass(d, row)
	}
	if found := slices.DeleteFunc(b.holders(match.NameKeys(name)...), isOther); len(found) > 0 {
		return found
	}
	return slices.DeleteFunc(b.holders(match.OtherNameKey(name)), isOther)
}

// matchByAddress finds the only device with one of the IP addresses. Addresses are reassigned, so the device must not be retired or be
// reported under another name. Computers roam between private networks, so only discovery may match an asset that has a real name.
func (b *batch) matchByAddress(source string, keys, distinguishing []string, name string) *device {
	found := slices.DeleteFunc(b.holders(match.OfType(keys, keyAddress)...), func(d *device) bool {
		isUnnamed := slices.Contains(d.keys, match.Key(keyAddress, d.text(asset.FieldName)))
		hasOtherName := name != "" && !slices.Contains(d.keys, match.Key(match.Name, name)) &&
			(len(b.Rules.Sources(d.reports, asset.FieldName)) > 0 || source != asset.SourceDiscovery && !isUnnamed)
		return hasOtherName || match.Contradicts(keys, d.keys, distinguishing...) || b.IsRetired(d.text(asset.FieldStatus))
	})
	if len(found) != 1 {
		return nil
	}
	return found[0]
}

// mayBeOfClass reports whether a device's class is the row's, or a more general or more specific one.
func (b *batch) mayBeOfClass(d *device, row inventory.Row) bool {
	own, reported := d.value(asset.FieldClass), record.Text(row[asset.FieldClass])
	return b.Rules.Agrees(asset.FieldClass, own, reported) || b.Rules.Agrees(asset.FieldClass, reported, own)
}

// firstKey returns a key of the first type that has any, or "".
func firstKey(keys []string, keyTypes ...string) string {
	for _, keyType := range keyTypes {
		if found := match.OfType(keys, keyType); len(found) > 0 {
			return found[0]
		}
	}
	return ""
}

// create returns a new device whose id derives from a key, as in the table import, so that replicas that import it concurrently create
// one asset. If an archived asset has that id and can be the same device, it returns that one instead, or the one it was merged into.
func (b *batch) create(reported *inventory.Inventory, row inventory.Row, identity string) (*device, error) {
	space, keys := record.SiteSpace(cmp.Or(reported.Site, b.Site)), keysOf(reported, row)
	if moved, err := b.movedAway(space, row); moved != nil || err != nil {
		return moved, err
	}
	id := uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:import:"+string(space)+":row:asset:"+strings.Replace(identity, ":", "\x1f", 1)))
	for {
		taken, err := b.load(id)
		if err != nil {
			return nil, err
		}
		if taken == nil {
			break
		}
		serial := match.Key(match.Serial, taken.text(asset.FieldSerial))
		if taken.stored.Archived && !match.Contradicts(keys, []string{serial}, match.Serial) {
			kept, err := lineage.Kept(sitemove.ReaderFunc(b.View), taken.stored)
			if kept == nil {
				return taken, err
			}
			return b.load(kept.ID)
		}
		id = uuid.NewSHA1(id, []byte(row[asset.FieldSerial]+row[asset.FieldName]))
	}
	d := b.add(&record.State{ID: id, Kind: asset.Asset, Space: space})
	d.isNew = true
	assumed := map[string]string{asset.FieldName: defaultName(reported, row), asset.FieldClass: "other"}
	if class := cmp.Or(row[asset.FieldClass], reported.DefaultClass); b.isOffered(class) {
		assumed[asset.FieldClass] = class
	}
	for field, text := range assumed {
		if d.values[field] = record.Text(text); row[field] == text {
			delete(assumed, field)
		}
	}
	d.reports[reported.Source] = &asset.Report{Description: asset.Description{Defaults: assumed}}
	return d, nil
}

// defaultName returns the name of a new asset: the reported one, the model with the serial number or tag, or an address.
func defaultName(reported *inventory.Inventory, row inventory.Row) string {
	labelled := cmp.Or(row[asset.FieldSerial], row[asset.FieldTag])
	if labelled != "" {
		labelled = row[asset.FieldModel] + " " + labelled
	}
	return inventory.Clean(cmp.Or(
		row[asset.FieldName], reported.DefaultName, labelled, row[asset.FieldIPAddress], row[asset.FieldMACAddress], reported.ExternalID,
	))
}
