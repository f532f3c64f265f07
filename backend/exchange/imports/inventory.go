package imports

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// formatInventory is the file format of an agent's inventory.
const formatInventory = "glpi-inventory"

// isInventory reports whether the file is an inventory, even a malformed one, and rewinds it. It parses the whole file, because the
// sections may be in any order.
func isInventory(file io.ReadSeeker) (bool, error) {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return false, err
	}
	start := make([]byte, 1)
	if _, err := io.ReadFull(file, start); err != nil || !slices.Contains([]byte("{< \t\r\n\xef\xfe\xff\x1f\x78"), start[0]) {
		_, err = file.Seek(0, io.SeekStart)
		return false, err
	}
	_, err := readInventories(file)
	if _, seekErr := file.Seek(0, io.SeekStart); seekErr != nil {
		return false, seekErr
	}
	return err == nil || errors.Is(err, inventory.ErrMalformed), nil
}

// refuseInventory returns an error with advice if a file that was declared as another format is an inventory.
func refuseInventory(file io.ReadSeeker) error {
	found, err := isInventory(file)
	if err != nil || !found {
		return err
	}
	return fault.New(fault.Invalid, "imports.source",
		i18n.T(
			"imports.isInventory",
			"The file is an agent's inventory of one device. Let Holdfast detect the format automatically to import the device as an asset.",
		))
}

// readInventories rewinds the file and parses it as an agent's message.
func readInventories(file io.ReadSeeker) ([]*inventory.Inventory, error) {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	return inventory.Read(file)
}

// openInventory makes s read the assets that its file creates and updates. It fails with fault.Invalid if the file has a single device
// that cannot be imported.
func (im *Imports) openInventory(ctx context.Context, s *source, corrections *ImportCorrections) error {
	all, err := readInventories(s.file)
	if err != nil {
		return err
	}
	s.isInventory = true
	cmdb := im.cmdb(ctx)
	status, err := im.mapInventories(s, all, cmdb.InitialStatus, corrections)
	if err != nil {
		return err
	}
	cmdb.InitialStatus = cmp.Or(im.choice(asset.Asset, asset.FieldStatus, status), cmdb.InitialStatus)
	plan, err := im.planInventories(ctx, cmdb, all)
	if err != nil {
		return err
	}
	for i := range plan.Items {
		if item := &plan.Items[i]; item.IsNew {
			item.Differences = nil
		}
	}
	for i, outcome := range plan.Outcomes {
		if outcome.Err != nil && len(all) == 1 {
			return outcome.Err
		}
		if outcome.Err != nil {
			plan.Items = append(plan.Items, exchange.Item{Line: i + 1, Problem: fault.MessageOf(outcome.Err)})
		}
	}
	s.Source, s.newTitles = exchange.SourceFrom(plan.Items), plan.Names
	return nil
}
