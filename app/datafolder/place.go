package datafolder

import (
	"encoding/json"
	"os"
	"time"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
)

// Place is what a device remembers of its part in the network.
type Place struct {
	// Embedded: the device is a group of its own, with no port for other nodes.
	Embedded bool `json:"embedded"`
	// Listen is where the device listened last, so that others find it again.
	Listen string `json:"listen"`
	// Generation is that of the group of which the device is a member; 0 while the cluster was never recovered.
	Generation uint64 `json:"generation,omitempty"`
	// Refounds: the device recovered the cluster and has not begun the new group yet.
	Refounds bool `json:"refounds,omitempty"`
	// Behind is by how much the device's clock was behind those of the nodes when they last met.
	Behind time.Duration `json:"behind,omitempty"`
}

func readPlace(path string) (at Place, err error) {
	raw, err := os.ReadFile(path)
	if err != nil {
		return at, fault.Wrap(err, diskfile.Code(err), "program.readPlace", "The data folder's device folder cannot be read. Check its permissions.")
	}
	if err := json.Unmarshal(raw, &at); err != nil {
		return Place{}, fault.Wrap(
			err,
			fault.Corrupt,
			"program.readPlace",
			"The file place.json in the data folder's device folder is damaged. Put it back from a backup, or ask for a new invite.",
		)
	}
	return at, nil
}

func (f *Folder) placeFile() string { return f.Path("device", "place.json") }

// LoadPlace reads the device's place. The error wraps fs.ErrNotExist if none was saved yet.
func (f *Folder) LoadPlace() (Place, error) { return diskfile.Load(f.placeFile(), 0o600, readPlace) }

// SavePlace writes the device's place and its spare copy.
func (f *Folder) SavePlace(at Place) error {
	raw, err := json.Marshal(at)
	if err != nil {
		return err
	}
	return diskfile.ReplaceBoth(f.placeFile(), raw, 0o600)
}
