package command

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"

	"holdfast/app/device/datafolder"
	"holdfast/backend/core/diskfile"
)

// isDataFolder reports whether a folder contains a device key, which Holdfast creates at its first start.
func isDataFolder(folder string) bool {
	return slices.ContainsFunc([]string{"key", "key" + diskfile.BackupSuffix}, func(name string) bool {
		key, err := os.ReadFile(filepath.Join(folder, "device", name))
		return err == nil && bytes.HasPrefix(key, []byte("-----BEGIN HOLDFAST "))
	})
}

// classifyEntries splits a data folder into Holdfast's own paths, in deletion order, and all others. The folder itself counts as own if
// it contains nothing else. Holdfast creates no symbolic links, so those are kept, along with their targets.
func classifyEntries(folder string) (own, others []string, err error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, nil, err
	}
	slices.SortStableFunc(entries, func(a, b fs.DirEntry) int {
		return datafolder.CompareDeletionOrder(a.Name(), b.Name())
	})
	others = []string{}
	for _, entry := range entries {
		path := filepath.Join(folder, entry.Name())
		if datafolder.IsPart(entry.Name()) && entry.Type() != fs.ModeSymlink {
			own = append(own, path)
		} else {
			others = append(others, path)
		}
	}
	if len(others) == 0 && isPlainFolder(folder) {
		own = append(own, folder)
	}
	return own, others, nil
}

// webViewFolders returns the folders in which WebKitGTK keeps the window's cache and storage, under the program's name. It leaves out a
// folder that is a symbolic link or holds any other entry, and returns nil outside Linux.
func webViewFolders() []string {
	home, err := os.UserHomeDir()
	if runtime.GOOS != "linux" || err != nil {
		return nil
	}
	var found []string
	for _, place := range [][2]string{{"XDG_CACHE_HOME", ".cache"}, {"XDG_DATA_HOME", ".local/share"}} {
		parent := os.Getenv(place[0])
		if !filepath.IsAbs(parent) {
			parent = filepath.Join(home, place[1])
		}
		// The name alone proves nothing, because somebody may keep other files under it.
		if folder := filepath.Join(parent, "holdfast"); isPlainFolder(folder) && hasOnlyWebViewEntries(folder) {
			found = append(found, folder)
		}
	}
	return found
}

// webViewEntryPattern matches the entries that WebKitGTK creates in its folders.
var webViewEntryPattern = regexp.MustCompile(`^(WebKitCache|CacheStorage|applications|databases|deviceidhashsalts|hsts-storage\.sqlite.*|itp|localstorage|mediakeys|` +
	`serviceworkers|storage)$`)

// hasOnlyWebViewEntries reports whether a folder is readable and every name in it is one that the web view creates.
func hasOnlyWebViewEntries(folder string) bool {
	entries, err := os.ReadDir(folder)
	return err == nil && !slices.ContainsFunc(entries, func(entry fs.DirEntry) bool {
		return !webViewEntryPattern.MatchString(entry.Name())
	})
}

// isPlainFolder reports whether path is a folder, and not a symbolic link to one.
func isPlainFolder(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.IsDir()
}
