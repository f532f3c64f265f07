package datafolder

import (
	"encoding/json"
	"os"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Place is what a device remembers of its part in the cluster.
type Place struct {
	// Embedded means that the device is a single-node Raft cluster that accepts no other nodes.
	Embedded bool `json:"embedded"`
	// Listen is where the device listened last, so that others find it again.
	Listen string `json:"listen"`
	// Generation is that of the device's Raft cluster, or 0 if the cluster was never recovered.
	Generation uint64 `json:"generation,omitempty"`
	// Refounds means that the device has recovered the cluster and has yet to found the new Raft cluster.
	Refounds bool `json:"refounds,omitempty"`
	// Behind is how far the device's clock was behind the nodes' clocks when they last connected.
	Behind time.Duration `json:"behind,omitempty"`
}

// readPlace parses a place file. It fails with fault.Corrupt if the file is not valid JSON.
func readPlace(path string) (at Place, err error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return at, fault.Wrap(
			err, diskfile.Code(err), "program.readPlace",
			i18n.T("datafolder.deviceFolderUnreadable", "The “device” subfolder of the data folder cannot be read. Check its permissions."),
		)
	}
	if err := json.Unmarshal(raw, &at); err != nil {
		return Place{}, fault.Wrap(
			err,
			fault.Corrupt,
			"program.readPlace",
			i18n.T(
				"datafolder.placeDamaged",
				"The file device/place.json in the data folder is damaged. Restore it from a backup, or ask for a new invitation.",
			),
		)
	}
	return at, nil
}

// placeFile returns the path of the file that holds this device's cluster settings, such as its listen address and Raft generation.
func (f *Folder) placeFile() string { return f.Path("device", "place.json") }

// LoadPlace reads what the device remembers of its part in the cluster, such as its listen address and Raft generation. The error wraps
// fs.ErrNotExist if nothing was saved yet.
func (f *Folder) LoadPlace() (Place, error) { return diskfile.Load(f.placeFile(), 0o600, readPlace) }

// SavePlace writes what the device remembers of its part in the cluster to its file and to that file's spare copy.
func (f *Folder) SavePlace(at Place) error {
	raw, err := json.Marshal(at)
	if err != nil {
		return err
	}
	return diskfile.ReplaceWithBackup(f.placeFile(), raw, 0o600)
}
