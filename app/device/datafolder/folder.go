// Package datafolder gives access to the files of one data folder: their paths, the encryption key, the device's identity and the
// small files in which a device remembers its part in the cluster.
package datafolder

import (
	"io"
	"log/slog"
	"path/filepath"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
)

// Folder is one data folder. It is not safe for concurrent use while it is being unlocked, encrypted or identified.
type Folder struct {
	Dir    string // an absolute path
	Keys   Keys   // what the program was given to open or encrypt the folder
	Wall   clock.Wall
	Random io.Reader
	Log    *slog.Logger
	// AfterStep, if set, is called after each step of a conversion. Tests use it to see what a kill would leave.
	AfterStep func(step string)

	Key       []byte        // set by Unlock and Encrypt; nil for a folder that is not encrypted
	Device    *enrol.Device // set by LoadDevice
	NeedsCode bool          // set by Unlock: the next start needs the recovery code too
}

// Path returns the path of a file or directory inside the folder.
func (f *Folder) Path(parts ...string) string {
	return filepath.Join(append([]string{f.Dir}, parts...)...)
}

// StoreConfig returns the configuration that opens the folder's store. The folder must be unlocked and its device loaded.
func (f *Folder) StoreConfig(kinds record.Catalogue) store.Config {
	return store.Config{Dir: f.Path("store"), Device: f.Device, Kinds: kinds, Wall: f.Wall, Random: f.Random, Log: f.Log, Key: f.Key}
}

// SettingsFile returns the path of the settings of this device.
func (f *Folder) SettingsFile() string { return f.Path("settings.json") }
