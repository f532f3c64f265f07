package command

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"

	"holdfast/backend/core/diskfile"
)

// dataParts are what Holdfast puts into a data folder. People name folders with --data that hold things of their own too, so only these are deleted. The last
// two go last: the store holds the lock, and by the device's folder a removal that was interrupted is known again.
var dataParts = []string{
	"backup-trial", "bundles", "configuration.git", "configuration.kept", "control.sock", "drafts", "emergency-pack.json", "ended.txt", "ending", "figures",
	"import-mappings.json", "incoming", "lists", "logs", "raft", "rejoin.json", "release", "restore-unfinished", "search", "settings.json", "upgrade",
	"wiped.json", "store", "device",
}

// asidePart is what a recovery, a return or a rollback has set aside, under the time when it did.
var asidePart = regexp.MustCompile(`^(raft\.before|raft\.alone|before|rolled-back)-\d{8}T\d{6}`)

// isDataFolder reports whether Holdfast has given a device its key in a folder, which it does at the first start.
func isDataFolder(folder string) bool {
	return slices.ContainsFunc([]string{"key", "key" + diskfile.SpareEnding}, func(name string) bool {
		key, err := os.ReadFile(filepath.Join(folder, "device", name))
		return err == nil && bytes.HasPrefix(key, []byte("-----BEGIN HOLDFAST "))
	})
}

// partsOf gives Holdfast's paths in a data folder in the order of their deletion, the folder itself where nothing else is in it, and what is not Holdfast's.
// Holdfast makes no links: one stays, with what it leads to.
func partsOf(folder string) (own, others []string, err error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, nil, err
	}
	slices.SortStableFunc(entries, func(a, b fs.DirEntry) int {
		return slices.Index(dataParts, a.Name()) - slices.Index(dataParts, b.Name())
	})
	others = []string{}
	for _, entry := range entries {
		path := filepath.Join(folder, entry.Name())
		known := slices.Contains(dataParts, entry.Name()) || asidePart.MatchString(entry.Name())
		if known && entry.Type() != fs.ModeSymlink {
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

// webViewFolders are where WebKitGTK keeps the window's cache and storage, under the program's name.
func webViewFolders() []string {
	home, err := os.UserHomeDir()
	if runtime.GOOS != "linux" || err != nil {
		return nil
	}
	var found []string
	for _, place := range [][2]string{{"XDG_CACHE_HOME", ".cache"}, {"XDG_DATA_HOME", ".local/share"}} {
		around := os.Getenv(place[0])
		if !filepath.IsAbs(around) {
			around = filepath.Join(home, place[1])
		}
		// The name alone proves nothing: somebody may keep other things under it.
		if folder := filepath.Join(around, "holdfast"); isPlainFolder(folder) && holdsOnlyWebView(folder) {
			found = append(found, folder)
		}
	}
	return found
}

// webViewPart is what WebKitGTK puts into its folders.
var webViewPart = regexp.MustCompile(`^(WebKitCache|CacheStorage|applications|databases|deviceidhashsalts|hsts-storage\.sqlite.*|itp|localstorage|mediakeys|` +
	`serviceworkers|storage)$`)

func holdsOnlyWebView(folder string) bool {
	entries, err := os.ReadDir(folder)
	return err == nil && !slices.ContainsFunc(entries, func(entry fs.DirEntry) bool { return !webViewPart.MatchString(entry.Name()) })
}

func isPlainFolder(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.IsDir()
}
