package imports

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"

	"github.com/goccy/go-yaml"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// formatInventory is the file format of a GLPI agent inventory.
const formatInventory = "glpi-inventory"

// isInventory reports whether the file is an inventory, and rewinds it. It parses the whole file, because the sections may be in any
// order.
func isInventory(file io.ReadSeeker) (bool, error) {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return false, err
	}
	start := make([]byte, 1)
	if _, err := io.ReadFull(file, start); err != nil || !slices.Contains([]byte("{ \r\n\xef\xfe\xff"), start[0]) {
		_, err = file.Seek(0, io.SeekStart)
		return false, err
	}
	_, err := readInventory(file)
	if _, seekErr := file.Seek(0, io.SeekStart); seekErr != nil {
		return false, seekErr
	}
	return err == nil, nil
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
			"The file is a GLPI Agent inventory of one device. Let Holdfast detect the format automatically to import the device as an asset.",
		))
}

// readInventory rewinds the file and parses it as an inventory.
func readInventory(file io.ReadSeeker) (*inventory.Inventory, error) {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	return ReadInventory(file)
}

// ReadInventory parses a GLPI agent inventory of up to 16 MB. Larger or invalid input is fault.Invalid.
func ReadInventory(file io.Reader) (*inventory.Inventory, error) {
	raw, err := io.ReadAll(io.LimitReader(file, inventory.BytesMax+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > inventory.BytesMax {
		return nil, fault.New(
			fault.Invalid, "imports.inventory",
			i18n.T(
				"imports.inventoryTooLarge",
				"The inventory is larger than 16 MB. Configure the agent to leave out categories that you do not need.",
			),
		)
	}
	report, err := inventory.Read(raw)
	return report, fault.Wrap(
		err, fault.Invalid, "imports.inventory",
		i18n.T("imports.notInventory", "The file is not a GLPI Agent inventory in JSON. Run the agent with --json."),
	)
}

// openInventory parses an import's file as an inventory, stores in s the directory of existing records to match it against, and makes s
// read its rows with the user's corrections.
func (im *Imports) openInventory(ctx context.Context, s *source, corrections *api.ImportCorrections) error {
	report, err := readInventory(s.file)
	if err != nil {
		return err
	}
	if s.directory, err = im.deviceDirectory(ctx, report); err != nil {
		return err
	}
	return im.openDevice(ctx, s, report, corrections)
}

// deviceDirectory returns a directory of the records that the inventories can refer to, without reading tickets or other devices.
func (im *Imports) deviceDirectory(ctx context.Context, all ...*inventory.Inventory) (*exchange.Directory, error) {
	var names []string
	for _, report := range all {
		names = append(names, report.Identifiers()...)
	}
	return exchange.NewDirectory(ctx, im.config.DeviceWalker(exchange.NameMatcher(names)))
}

// openDevice makes s a source that imports an inventory's devices and software as assets through the table import, so that local edits are
// kept and reported. Users who match no single person, and fields that assets lack, are dropped. It fails with fault.Invalid if the
// inventory does not identify its device.
func (im *Imports) openDevice(ctx context.Context, s *source, report *inventory.Inventory, corrections *api.ImportCorrections) error {
	s.agent = true
	kind, _ := im.config.Kinds().Kind(asset.Asset)
	rows, err := report.Resolve(func(field, value string) (string, error) { return s.directory.TitleOf(kind, field, value) })
	if errors.Is(err, inventory.ErrUnidentified) {
		return fault.Wrap(err, fault.Invalid, "imports.inventory",
			i18n.T(
				"imports.inventoryUnidentified",
				"The inventory has no device name, serial number or asset tag, and matches no known asset. Import a full inventory of the device.",
			))
	}
	if err != nil {
		return err
	}
	for _, row := range rows {
		if len(s.directory.Match(identity.Person, row[asset.FieldUser])) != 1 {
			delete(row, asset.FieldUser) // system accounts are not people
		}
		for field := range row {
			if _, known := kind.Field(field); !known {
				delete(row, field) // the organisation's asset classes lack this field
			}
		}
	}
	table, headings := inventory.Table(rows)
	s.content = bytes.NewReader(table)
	if s.mapping == "" {
		mapping := exchange.TableMapping{Kind: asset.Asset, Partial: true, Fields: map[string]string{}}
		mapping.Separator, mapping.Commas = ",", "belong"
		if im.choice(asset.Asset, asset.FieldStatus, asset.InUse) != "" {
			mapping.State = asset.InUse // a device that reports is running
		}
		for _, heading := range headings {
			mapping.Fields[heading] = heading
		}
		written, err := yaml.Marshal(mapping)
		if err != nil {
			return err
		}
		s.mapping = string(written)
	}
	if err := im.openTable(ctx, s, asset.Asset, corrections); err != nil {
		return err
	}
	history := func(id record.ID) ([]record.Change, error) { return im.config.Store.History(ctx, id) }
	s.Source = exchange.WithPrograms(s.Source, report.Programs, im.config.Store, history)
	return nil
}
