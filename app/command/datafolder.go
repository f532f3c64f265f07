package command

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

const dataFolderName = "Holdfast"

// defaultDataFolder returns the data folder that is used without --data.
func defaultDataFolder() string {
	config, _ := os.UserConfigDir() // empty if it is unknown
	local := ""
	if runtime.GOOS == "windows" {
		local = os.Getenv("LocalAppData")
	}
	return chooseDataFolder(config, local)
}

// chooseDataFolder prefers the local folder (Windows only), because a roaming profile copies the configuration folder between computers,
// and with it the device's identity and an open database. A data folder that an earlier release created in the configuration folder stays
// in use.
func chooseDataFolder(config, local string) string {
	switch {
	case config == "" && local == "":
		return "holdfast-data"
	case local == "", config != "" && hasData(filepath.Join(config, dataFolderName)) && !hasData(filepath.Join(local, dataFolderName)):
		return filepath.Join(config, dataFolderName)
	}
	return filepath.Join(local, dataFolderName)
}

// hasData reports whether a folder has a site's data, or may have: one that cannot be read must not be replaced by an empty one.
func hasData(folder string) bool {
	for _, name := range []string{"store", "rejoin.json"} {
		if _, err := os.Stat(filepath.Join(folder, name)); !errors.Is(err, fs.ErrNotExist) {
			return true
		}
	}
	return false
}
