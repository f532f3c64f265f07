package inventory

import (
	"cmp"
	"errors"
	"maps"
	"regexp"
	"slices"

	"holdfast/backend/itsm/asset"
)

// ErrUnidentified means that an inventory has no name, serial number or tag, and belongs to no known device.
var ErrUnidentified = errors.New("the inventory identifies no device")

// agentStart matches the time of the first start, which the agent appends to the host name to form its device ID.
var agentStart = regexp.MustCompile(`-\d{4}(-\d{2}){5}$`)

// Lookup returns the name of the existing asset that has a value as its tag, serial number or name, or "".
type Lookup func(field, value string) (name string, err error)

// Identifiers returns the names, tags and serial numbers by which the inventory may refer to existing assets.
func (i *Inventory) Identifiers() []string {
	all := []string{i.defaultName}
	for _, row := range i.Rows {
		all = append(all, row[asset.FieldName], row[asset.FieldTag], row[asset.FieldSerial])
	}
	return slices.DeleteFunc(all, func(value string) bool { return value == "" })
}

// Resolve looks the device up among existing assets by serial number, tag and then name, and returns the rows to import, with the
// device as the parent of its monitors. What a partial inventory omits stays as it is on a known device, and only a new device gets a
// default name and class. The error is ErrUnidentified or that of lookup.
func (i *Inventory) Resolve(lookup Lookup) ([]Row, error) {
	rows := make([]Row, len(i.Rows))
	for n, row := range i.Rows {
		rows[n] = maps.Clone(row)
	}
	device, known := rows[0], ""
	for _, key := range [][2]string{
		{asset.FieldSerial, device[asset.FieldSerial]},
		{asset.FieldTag, device[asset.FieldTag]},
		{asset.FieldName, cmp.Or(device[asset.FieldName], i.defaultName)},
	} {
		if known != "" || key[1] == "" {
			continue
		}
		var err error
		if known, err = lookup(key[0], key[1]); err != nil {
			return nil, err
		}
	}
	if known == "" && cmp.Or(device[asset.FieldName], device[asset.FieldSerial], device[asset.FieldTag]) == "" {
		return nil, ErrUnidentified
	}
	device[asset.FieldName] = cmp.Or(device[asset.FieldName], known, i.defaultName)
	if known == "" {
		device[asset.FieldClass] = cmp.Or(device[asset.FieldClass], i.defaultClass)
	}
	for _, screen := range rows[1:] {
		screen[asset.FieldParent] = device[asset.FieldName]
	}
	return rows, nil
}
