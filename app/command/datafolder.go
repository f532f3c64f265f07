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

// chooseDataFolder returns the default data folder, inside either the user's configuration folder (config) or %LocalAppData% (local, ""
// outside Windows). It prefers local, because a roaming profile would copy the device's identity and open database to other computers.
// A data folder that an earlier release created in config stays in use.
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
