package service

import (
	"slices"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
)

// endDeviceClasses are the classes that need the network to do their job, unlike a UPS or a rack.
var endDeviceClasses = []string{"access_point", "computer", "phone", "printer", "server", "storage"}

// relationsWithUplinks returns the stored relations, but reads an end device's only connection to a network device as a dependency on it.
func relationsWithUplinks(tables *query.Tables) impact.Relations {
	uplink := impact.MemoizeByID(func(id record.ID) record.ID { return onlyUplink(tables, id) })
	return func(of record.ID, linkTypes []string) (found []impact.Relation) {
		stored := tables.Relations(of, append(slices.Clip(linkTypes), link.ConnectedTo))
		for _, relation := range stored {
			read := relation
			switch {
			case relation.As != link.ConnectedTo:
			case uplink(of) == relation.To:
				read.As = link.DependsOn
			case uplink(relation.To) == of:
				read.As = link.NeededBy
			}
			if slices.Contains(linkTypes, read.As) && (read == relation || !slices.Contains(stored, read)) {
				found = append(found, read)
			}
		}
		return found
	}
}

// onlyUplink returns the network device to which an end device is connected, or the zero id if there is none or more than one.
func onlyUplink(tables *query.Tables, device record.ID) record.ID {
	assets := tables.For(asset.Asset)
	has := func(id record.ID, field string, wanted ...string) bool {
		row, known := assets.Row(id)
		return known && slices.ContainsFunc(assets.Values(&row, field), func(value string) bool { return slices.Contains(wanted, value) })
	}
	if !has(device, asset.FieldClass, endDeviceClasses...) {
		return record.ID{}
	}
	uplinks := slices.DeleteFunc(tables.Relations(device, []string{link.ConnectedTo}), func(r impact.Relation) bool {
		return !has(r.To, asset.FieldClass, "network_device") || has(r.To, asset.FieldStatus, asset.Retired)
	})
	if len(uplinks) != 1 {
		return record.ID{}
	}
	return uplinks[0].To
}
