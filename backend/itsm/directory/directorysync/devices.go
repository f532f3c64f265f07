package directorysync

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote/clouddirectory"
)

const devicesPerBatch = 1000

// deviceSource is a directory that also manages devices.
type deviceSource interface {
	Devices(ctx context.Context) ([]clouddirectory.Device, error)
}

// syncDevices reconciles a directory's managed devices with the assets, or only previews that, and returns the summary.
func (j *job) syncDevices(ctx context.Context, source deviceSource, apply bool) (*people.DeviceRun, error) {
	devices, err := source.Devices(ctx)
	if err != nil {
		return nil, err
	}
	inventories, err := j.inventoriesOf(devices)
	if err != nil {
		return nil, err
	}
	importer := j.Inventories()
	reconcile := importer.Preview
	if apply {
		reconcile = importer.Apply
	}
	run := &people.DeviceRun{Read: len(devices)}
	for batch := range slices.Chunk(inventories, devicesPerBatch) {
		results, err := reconcile(ctx, batch...)
		if err != nil {
			return nil, err
		}
		for i, result := range results {
			switch name := batch[i].DefaultName; {
			case result.Err != nil:
				run.Reject(name, fault.MessageOf(result.Err))
			case result.New:
				run.New.Add(name)
			case result.Changed:
				run.Changed.Add(name)
			}
		}
		j.CatchUp(ctx)
	}
	return run, nil
}

// inventoriesOf completes the devices' inventories with their site and user. Only an existing, active person becomes the user, so that a
// device never creates somebody whom the directory's settings exclude.
func (j *job) inventoriesOf(devices []clouddirectory.Device) (all []*inventory.Inventory, err error) {
	book, err := j.AddressBook()
	if err != nil {
		return nil, err
	}
	site := j.SiteFor(j.Desk.CommittedRecords(), j.Connection)
	for _, device := range devices {
		user := cmp.Or(book[people.DirectoryID(j.Connection.ID, device.UserID)], book.ByAddress(device.UserAddress))
		if user != nil && identity.IsActive(user) {
			device.Rows[0][asset.FieldUser] = user.ID.String()
		}
		device.Site = site
		all = append(all, device.Inventory)
	}
	return all, nil
}
