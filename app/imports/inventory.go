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
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// formInventory is what GLPI's agent tells of one device.
const formInventory = "glpi-inventory"

// isInventory looks at a file whole, as the parts of an inventory stand in any order, and leaves it at its beginning.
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
	if _, sought := file.Seek(0, io.SeekStart); sought != nil {
		return false, sought
	}
	return err == nil, nil
}

// refuseInventory says where an inventory is read that somebody took for a table.
func refuseInventory(file io.ReadSeeker) error {
	found, err := isInventory(file)
	if err != nil || !found {
		return err
	}
	return fault.New(fault.Invalid, "imports.source",
		"The file is what GLPI's agent tells of one device. Have Holdfast find out itself what the file is, and the device comes in as an asset.")
}

func readInventory(file io.ReadSeeker) (*inventory.Inventory, error) {
	if _, err := file.Seek(0, io.SeekStart); err != nil {
		return nil, err
	}
	return ReadInventory(file)
}

// ReadInventory reads what GLPI's agent tells of a device, up to 16 MB. What is none, or larger, is fault.Invalid.
func ReadInventory(file io.Reader) (*inventory.Inventory, error) {
	raw, err := io.ReadAll(io.LimitReader(file, inventory.BytesMax+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > inventory.BytesMax {
		return nil, fault.New(fault.Invalid, "imports.inventory", "The inventory is larger than 16 MB. Let the agent leave out what nobody needs.")
	}
	told, err := inventory.Read(raw)
	return told, fault.Wrap(err, fault.Invalid, "imports.inventory", "The file is no inventory of GLPI's agent in JSON. Start the agent with --json.")
}

// inventory reads the file of an import as an inventory.
func (x *Imports) inventory(ctx context.Context, s *source, corrections *api.ImportCorrections) error {
	told, err := readInventory(s.file)
	if err != nil {
		return err
	}
	if s.here, err = x.aroundDevices(ctx, told); err != nil {
		return err
	}
	return x.device(ctx, s, told, corrections)
}

// aroundDevices gives the directory of what inventories can name, without reading tickets or other devices.
func (x *Imports) aroundDevices(ctx context.Context, all ...*inventory.Inventory) (*exchange.Directory, error) {
	var names []string
	for _, told := range all {
		names = append(names, told.Identifiers()...)
	}
	return exchange.NewDirectory(ctx, x.config.AroundDevices(exchange.AnyOf(names)))
}

// device brings a device in as a row of a table would, so that what people changed stays and is told.
func (x *Imports) device(ctx context.Context, s *source, told *inventory.Inventory, corrections *api.ImportCorrections) error {
	s.agent = true
	kind, _ := x.config.Kinds().Kind(asset.Asset)
	rows, err := told.Resolve(func(field, value string) (string, error) { return s.here.TitleOf(kind, field, value) })
	if errors.Is(err, inventory.ErrUnidentified) {
		return fault.Wrap(err, fault.Invalid, "imports.inventory",
			"The inventory has no device name, serial number or asset tag, and matches no known asset. Import a full inventory of the device.")
	}
	if err != nil {
		return err
	}
	for _, row := range rows {
		if len(s.here.Match(identity.Person, row[asset.FieldUser])) != 1 {
			delete(row, asset.FieldUser) // accounts of the system are nobody
		}
		for field := range row {
			if _, known := kind.Field(field); !known {
				delete(row, field) // the organisation's classes do not have it
			}
		}
	}
	table, headings := inventory.Table(rows)
	s.content = bytes.NewReader(table)
	if s.mapping == "" {
		mapping := exchange.TableMapping{Kind: asset.Asset, Partial: true, Fields: map[string]string{}}
		mapping.Separator, mapping.Commas = ",", "belong"
		if x.choice(asset.Asset, asset.FieldStatus, asset.InUse) != "" {
			mapping.State = asset.InUse // what tells of itself is running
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
	if err := x.table(ctx, s, asset.Asset, corrections); err != nil {
		return err
	}
	history := func(id record.ID) ([]record.Change, error) { return x.config.Store.History(ctx, id) }
	s.Source = exchange.WithPrograms(s.Source, told.Programs, x.config.Store, history)
	return nil
}
