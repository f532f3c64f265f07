package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// bundledList is written by frontend/vite.config.ts: the files of npm packages in the interface, one a line, as seen from frontend/.
const bundledList = "node_modules/.holdfast-bundled"

// packageFolder finds the innermost package around a file.
var packageFolder = regexp.MustCompile(`^(.*/)?node_modules/(@[^/]+/)?[^/]+`)

// addBundled adds the npm packages of which something is in the interface.
func (all libraries) addBundled(root string) error {
	frontend := filepath.Join(root, "frontend")
	list, err := os.ReadFile(filepath.Join(frontend, bundledList))
	if err != nil {
		return fmt.Errorf("what the interface bundles is not known, so run npm run build in frontend/ (%w)", err)
	}
	for line := range strings.Lines(string(list)) {
		file := strings.TrimSpace(line)
		folder := filepath.Join(frontend, packageFolder.FindString(file))
		var described struct{ Name, Version string }
		raw, err := os.ReadFile(filepath.Join(folder, "package.json"))
		if err == nil {
			err = json.Unmarshal(raw, &described)
		}
		if err != nil {
			return fmt.Errorf("the package of %s cannot be read, so run npm ci and npm run build in frontend/ (%w)", file, err)
		}
		all.use(described.Name, described.Version, folder, filepath.Join(frontend, file))
	}
	return nil
}
