package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// renderTestNotices writes files to a temporary node_modules and returns the notices for a frontend that bundles the named ones.
func renderTestNotices(t *testing.T, files map[string]string, bundled ...string) (string, error) {
	t.Helper()
	root := t.TempDir()
	files[".holdfast-bundled"] = "node_modules/" + strings.Join(bundled, "\nnode_modules/") + "\n"
	for name, content := range files {
		file := filepath.Join(root, "frontend", "node_modules", name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	found := libraries{}
	if err := found.addNPMPackages(root); err != nil {
		t.Fatal(err)
	}
	return found.renderNotices(root)
}

func TestOnlyBundledPackagesAreListedWithAllTheirLicences(t *testing.T) {
	notices, err := renderTestNotices(t, map[string]string{
		"@a/font/package.json":                    `{"name": "@a/font", "version": "1.0.0"}`,
		"@a/font/LICENSE.md":                      "terms of the whole",
		"@a/font/NOTICE":                          "a notice",
		"@a/font/license.js":                      "not this program",
		"@a/font/used/OFL.txt":                    "terms of a part",
		"@a/font/other/LICENSE":                   "not this part",
		"@a/font/node_modules/inner/package.json": `{"name": "inner", "version": "2.0.0"}`,
		"@a/font/node_modules/inner/COPYING":      "terms of the inner one",
		"linter/LICENSE":                          "not this package",
	}, "@a/font/used/index.css", "@a/font/node_modules/inner/index.js")
	if err != nil {
		t.Fatal(err)
	}
	for _, wanted := range []string{
		"@a/font 1.0.0", "terms of the whole", "a notice", "terms of a part", "inner 2.0.0", "terms of the inner one",
	} {
		if !strings.Contains(notices, wanted) {
			t.Errorf("%q is missing", wanted)
		}
	}
	if strings.Contains(notices, "not this") {
		t.Errorf("too much is named:\n%s", notices)
	}
}

func TestEveryLibraryWithMissingLicencesIsReported(t *testing.T) {
	_, err := renderTestNotices(t, map[string]string{
		"bare/package.json":     `{"name": "bare", "version": "1.0.0"}`,
		"bare/NOTICE":           "no licence",
		"bare/LICENSE":          "\n",
		"compiled/package.json": `{"name": "compiled", "version": "2.0.0"}`,
		"compiled/LICENSE":      "terms of the wrapper",
	}, "bare/index.js", "compiled/reader.wasm")
	for _, wanted := range []string{"bare 1.0.0 has no licence text", "compiled 2.0.0 brings WebAssembly"} {
		if err == nil || !strings.Contains(err.Error(), wanted) {
			t.Errorf("%q is not said: %v", wanted, err)
		}
	}
}
