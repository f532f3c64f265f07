package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// bundledFilesList is written by frontend/vite.config.ts. It lists the bundled files of npm packages, one per line, relative to frontend/.
const bundledFilesList = "node_modules/.holdfast-bundled"

// packageFolder matches the folder of the innermost npm package that contains a file.
var packageFolder = regexp.MustCompile(`^(.*/)?node_modules/(@[^/]+/)?[^/]+`)

// addNPMPackages adds every npm package that contributes a file to the frontend bundle.
func (libs libraries) addNPMPackages(root string) error {
	frontend := filepath.Join(root, "frontend")
	list, err := os.ReadFile(filepath.Join(frontend, bundledFilesList))
	if err != nil {
		return fmt.Errorf("what the interface bundles is not known, so run npm run build in frontend/ (%w)", err)
	}
	for line := range strings.Lines(string(list)) {
		file := strings.TrimSpace(line)
		folder := filepath.Join(frontend, packageFolder.FindString(file))
		var manifest struct{ Name, Version string }
		raw, err := os.ReadFile(filepath.Join(folder, "package.json"))
		if err == nil {
			err = json.Unmarshal(raw, &manifest)
		}
		if err != nil {
			return fmt.Errorf("the package of %s cannot be read, so run npm ci and npm run build in frontend/ (%w)", file, err)
		}
		libs.addFile(manifest.Name, manifest.Version, folder, filepath.Join(frontend, file))
	}
	return nil
}
