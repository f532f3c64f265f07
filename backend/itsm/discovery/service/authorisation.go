package service

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/discovery"
)

// Store is what the checks of a scan read.
type Store interface {
	record.Reader
	View(id record.ID) (*record.State, error)
	PendingOf(id record.ID) []*record.Edit
}

// Authorised returns a record as far as its authors' permissions have been checked, by the leader or by this device. It may be nil.
func Authorised(store Store, device record.DeviceID, id record.ID) (*record.State, error) {
	if slices.ContainsFunc(store.PendingOf(id), func(e *record.Edit) bool { return e.ID.Device != device }) {
		return store.Committed(id)
	}
	return store.View(id)
}

// CanScan reports whether a record, which may be nil, is an unrevoked node, or the desktop of somebody who may edit assets.
func CanScan(records *desk.RecordCache, device *record.State) bool {
	if device == nil || device.Kind != identity.Device || device.Text(identity.FieldRevoked) != "" {
		return false
	}
	roles, err := desk.RolesOf(records.Reader(), device.Ref(identity.FieldPerson))
	records.Fail(err)
	return IsNode(device) || records.Desk().Rulebook().Policy.May(roles, discovery.Permission).Allowed
}

// IsNode reports whether a device record, which may be nil, is that of a sync node.
func IsNode(device *record.State) bool {
	return device != nil && device.Text(identity.FieldRole) == identity.RoleNode
}

// LaptopsOf returns the device records, besides the nodes, for which a range's credentials are encrypted.
func LaptopsOf(records *desk.RecordCache, scanRange *record.State) []*record.State {
	laptops := records.OfKind(identity.Device, scanRange.Refs(discovery.FieldLaptops))
	return slices.DeleteFunc(laptops, func(device *record.State) bool { return !CanScan(records, device) })
}

// checkScan returns why a device may not scan a range, or nil.
func checkScan(records *desk.RecordCache, r discovery.Range, device record.ID) error {
	const op = "discovery.CheckScan"
	switch {
	case !r.Enabled:
		return fault.New(fault.Forbidden, op, i18n.T(
			"netscan.disabled", "Scans of “{{.name}}” are turned off. An administrator can allow them in the range's settings.",
			"name", r.Name,
		))
	case !r.HasScanner(device) || !CanScan(records, records.Get(device)):
		return fault.New(fault.Forbidden, op, i18n.T(
			"netscan.notScanner", "This computer may not scan “{{.name}}”. An administrator can select it in the range's settings.",
			"name", r.Name,
		))
	}
	return r.Validate()
}
