// Package inventory reads what GLPI's agent tells of a device, and gives it as the rows of a table: the device, and the screens at it.
package inventory

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

// BytesMax bounds an inventory. One with 5,000 programs has 1 MB.
const BytesMax = 16 << 20

// ErrForeign is what Read gives for what is no inventory.
var ErrForeign = errors.New("no inventory of GLPI's agent")

// file is the part of the agent's format that is kept. It has more sections, and newer agents more still.
type file struct {
	DeviceID string `json:"deviceid"`
	Action   string `json:"action"`
	ItemType string `json:"itemtype"`
	Content  *struct {
		networkSections
		Hardware struct {
			Name    string  `json:"name"`
			Chassis string  `json:"chassis_type"`
			Memory  float64 `json:"memory"` // MB
			Machine string  `json:"vmsystem"`
			User    string  `json:"lastloggeduser"`
		} `json:"hardware"`
		Bios struct {
			Manufacturer string `json:"smanufacturer"`
			Model        string `json:"smodel"`
			Serial       string `json:"ssn"`
			Tag          string `json:"assettag"`
		} `json:"bios"`
		System struct {
			Name    string `json:"full_name"`
			Version string `json:"version"`
		} `json:"operatingsystem"`
		Processors []struct {
			Name  string `json:"name"`
			Cores int    `json:"core"`
		} `json:"cpus"`
		Drives []struct {
			System    bool   `json:"systemdrive"`
			Mount     string `json:"type"`
			Encrypted string `json:"encrypt_status"`
		} `json:"drives"`
		Guards []struct {
			Enabled bool `json:"enabled"`
			Current bool `json:"uptodate"`
		} `json:"antivirus"`
		Disks []struct {
			Megabytes float64 `json:"disksize"`
			Type      string  `json:"type"`
		} `json:"storages"`
		Networks []struct {
			Address string `json:"ipaddress"`
			MAC     string `json:"mac"`
			Virtual bool   `json:"virtualdev"`
			Status  string `json:"status"`
		} `json:"networks"`
		Screens []struct {
			Name         string `json:"name"`
			Caption      string `json:"caption"`
			Manufacturer string `json:"manufacturer"`
			Serial       string `json:"serial"`
		} `json:"monitors"`
		Software []struct {
			Name      string `json:"name"`
			Version   string `json:"version"`
			Publisher string `json:"publisher"`
		} `json:"softwares"`
	} `json:"content"`
}

// Row is a device by the fields of an asset. What the agent did not tell is missing.
type Row map[string]string

// Inventory is what an agent tells of one device.
type Inventory struct {
	Rows []Row // the device itself first
	// Programs are all that is installed, sorted, each as asset.Program.Text; none: the agent did not look.
	Programs []string

	defaultName, defaultClass string // of a new device whose inventory has none
}

// Read reads an inventory in UTF-8, or in UTF-16 as PowerShell writes it. Its error is ErrForeign.
func Read(raw []byte) (*Inventory, error) {
	var told file
	raw, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), raw)
	if err == nil {
		err = json.Unmarshal(raw, &told)
	}
	// Agents of different systems write some values now as numbers, now as texts; the rest is read all the same.
	if _, mistyped := errors.AsType[*json.UnmarshalTypeError](err); err != nil && !mistyped || words(told.DeviceID) == "" || told.Content == nil {
		return nil, errors.Join(ErrForeign, err)
	}
	c := told.Content
	if c.Device != nil || strings.HasPrefix(told.Action, "net") {
		return c.inventory(told.ItemType), nil
	}
	device := Row{}
	device.tell(asset.FieldName, c.Hardware.Name)
	device.tell(asset.FieldClass, classOf(told.ItemType, c.Hardware.Chassis, c.Hardware.Machine))
	device.identify(asset.FieldSerial, c.Bios.Serial)
	device.identify(asset.FieldTag, c.Bios.Tag)
	device.identify(asset.FieldManufacturer, c.Bios.Manufacturer)
	device.identify(asset.FieldModel, c.Bios.Model)
	device.tell(asset.FieldUser, c.Hardware.User)
	system := words(c.System.Name)
	if version := words(c.System.Version); system != "" && !strings.Contains(system, version) {
		system += " " + version
	}
	device.tell(record.OwnPrefix+"operating_system", system)
	if len(c.Processors) > 0 {
		device.tell(record.OwnPrefix+"processor", c.Processors[0].Name)
		if cores := c.Processors[0].Cores; cores > 0 && device[asset.FieldClass] == "server" { // licences are counted by them
			device.tell(record.OwnPrefix+"processors", strconv.Itoa(len(c.Processors)))
			device.tell(record.OwnPrefix+"cores", strconv.Itoa(cores))
		}
	}
	device.tell(record.OwnPrefix+"memory", gigabytes(c.Hardware.Memory, 1024))
	largest := 0.0
	for _, disk := range c.Disks {
		if !strings.Contains(strings.ToLower(disk.Type), "removable") {
			largest = max(largest, disk.Megabytes)
		}
	}
	device.tell(record.OwnPrefix+"disk", gigabytes(largest, 1000))
	for _, card := range c.Networks {
		if !card.Virtual && isReachable(card.Address) && !strings.EqualFold(card.Status, "down") {
			device.tell(record.OwnPrefix+"ip_address", card.Address)
			device.identify(record.OwnPrefix+"mac_address", card.MAC)
			break
		}
	}
	programs := make([]string, 0, len(c.Software))
	for _, one := range c.Software {
		if name := words(one.Name); name != "" {
			programs = append(programs, asset.Program{Name: name, Version: one.Version, Publisher: one.Publisher}.Text())
		}
	}
	slices.Sort(programs)
	told.tellProtection(device)
	rows := []Row{device}
	for _, screen := range c.Screens {
		row := Row{}
		if row.identify(asset.FieldSerial, screen.Serial); row[asset.FieldSerial] == "" {
			continue // nothing tells it from the next one of its model
		}
		model := cmp.Or(words(screen.Caption), words(screen.Name), "Screen")
		row.tell(asset.FieldName, model+" "+row[asset.FieldSerial])
		row.tell(asset.FieldClass, "screen")
		row.tell(asset.FieldModel, model)
		row.identify(asset.FieldManufacturer, screen.Manufacturer)
		row.tell(asset.FieldUser, device[asset.FieldUser])
		rows = append(rows, row)
	}
	read := &Inventory{Rows: rows, Programs: slices.Compact(programs), defaultClass: "computer"}
	read.defaultName = cmp.Or(words(agentStart.ReplaceAllString(words(told.DeviceID), "")), words(told.DeviceID))
	return read, nil
}

// tellProtection says whether the system's disk is encrypted and a virus guard is up to date, where the agent knows.
func (f *file) tellProtection(device Row) {
	for _, drive := range f.Content.Drives {
		if (drive.System || drive.Mount == "/") && drive.Encrypted != "" {
			device.tell(record.OwnPrefix+"disk_encrypted", strconv.FormatBool(strings.EqualFold(drive.Encrypted, "yes")))
		}
	}
	current := false
	for _, guard := range f.Content.Guards {
		current = current || guard.Enabled && guard.Current
		device.tell(record.OwnPrefix+"virus_guard_current", strconv.FormatBool(current))
	}
}

func words(text string) string { return strings.Join(strings.Fields(text), " ") }

func (r Row) tell(field, value string) {
	if value = words(value); value != "" {
		r[field] = value
	}
}

// identify is tell without what a maker leaves in a device, such as "To Be Filled By O.E.M.".
func (r Row) identify(field, value string) {
	if !vocabulary.IsPlaceholder(field, value) {
		r.tell(field, value)
	}
}

// gigabytes rounds as people say it: 16,301 MB of memory are 16 GB.
func gigabytes(megabytes, of float64) string {
	if whole := math.Round(megabytes / of); whole >= 1 && whole < 1<<31 {
		return strconv.Itoa(int(whole))
	}
	return ""
}

// classes of chassis, by words in their names.
var chassis = []struct{ word, class string }{
	{"laptop", "laptop"}, {"notebook", "laptop"}, {"portable", "laptop"}, {"convertible", "laptop"}, {"detachable", "laptop"}, {"tablet", "tablet"},
	{"server", "server"}, {"rack", "server"}, {"blade", "server"}, {"desktop", "desktop"}, {"tower", "desktop"}, {"all in one", "desktop"}, {"mini pc", "desktop"},
}

// classOf gives the class of a computer, or "" if the inventory does not say which sort it is.
func classOf(itemType, housing, machine string) string {
	switch strings.ToLower(itemType) {
	case "phone":
		return "phone"
	case "printer":
		return "printer"
	case "networkequipment":
		return "network_device"
	}
	if machine != "" && !strings.EqualFold(machine, "physical") {
		return "virtual_machine"
	}
	for _, one := range chassis {
		if strings.Contains(strings.ToLower(housing), one.word) {
			return one.class
		}
	}
	return ""
}

// Table writes rows as a table whose headings are the names of fields. Fields that no row tells have no column.
func Table(rows []Row) (table []byte, headings []string) {
	for _, row := range rows {
		for field := range row {
			if !slices.Contains(headings, field) {
				headings = append(headings, field)
			}
		}
	}
	slices.Sort(headings)
	var written bytes.Buffer
	out := csv.NewWriter(&written)
	_ = out.Write(headings) // memory takes all
	for _, row := range rows {
		cells := make([]string, len(headings))
		for i, field := range headings {
			cells[i] = row[field]
		}
		_ = out.Write(cells)
	}
	out.Flush()
	return written.Bytes(), headings
}
