package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// extraLicenceFolders maps libraries that do not ship all their licence texts to the folders in build/licences that supply them.
var extraLicenceFolders = map[string][]string{
	"github.com/klippa-app/go-pdfium": {"pdfium", "emscripten"},
	"react-remove-scroll-bar":         {"react-remove-scroll-bar"},
	"wouter":                          {"wouter"},
	"zxing-wasm":                      {"zxing", "emscripten"},
}

var (
	licenceName = regexp.MustCompile(`(?i)(^|[-_.])((un)?licen[cs]es?|copying|ofl)($|[-_.])`)
	// companionName matches files that are not licences but must be distributed with one.
	companionName = regexp.MustCompile(`(?i)^(notice|patents|copyright)($|\.)`)
	sourceName    = regexp.MustCompile(`\.(go|[cm]?[jt]sx?|map|json|svg|css)$`)
)

// licenceText is one licence or notice file.
type licenceText struct{ name, content string }

// licenceTexts returns all licence texts of a library. It fails if the library has no licence or contains WebAssembly, unless
// extraLicenceFolders supplies the texts.
func (l *library) licenceTexts(root string) ([]licenceText, error) {
	found, licensed, err := l.shippedLicenceTexts()
	if err != nil {
		return nil, err
	}
	const advice = "so put the texts into a folder of build/licences and name it in build/tools/notices/texts.go, or do without the library"
	switch {
	case len(extraLicenceFolders[l.name]) > 0:
	case !licensed:
		return nil, fmt.Errorf("%s %s has no licence text in %s, %s", l.name, l.version, l.folder, advice)
	case l.hasWebAssembly:
		return nil, fmt.Errorf("%s %s brings WebAssembly, whose parts have licences of their own, %s", l.name, l.version, advice)
	}
	for _, name := range extraLicenceFolders[l.name] {
		folder := filepath.Join(root, "build", "licences", name)
		entries, err := os.ReadDir(folder)
		if err != nil || len(entries) == 0 {
			return nil, fmt.Errorf("the licence texts of %s are missing in %s, so get them back with git", l.name, folder)
		}
		for _, entry := range entries {
			content, err := readText(filepath.Join(folder, entry.Name()))
			if err != nil {
				return nil, err
			}
			found = append(found, licenceText{name + "/" + entry.Name(), content})
		}
	}
	return found, nil
}

// shippedLicenceTexts returns the licence texts in the library's own folders, and whether its top folder has a licence.
func (l *library) shippedLicenceTexts() (found []licenceText, licensed bool, err error) {
	for _, folder := range slices.Sorted(maps.Keys(l.usedFolders)) {
		entries, err := os.ReadDir(folder)
		if err != nil {
			return nil, false, err
		}
		for _, entry := range entries {
			isLicence := licenceName.MatchString(entry.Name())
			if entry.IsDir() || sourceName.MatchString(entry.Name()) || !isLicence && !companionName.MatchString(entry.Name()) {
				continue
			}
			file := filepath.Join(folder, entry.Name())
			content, err := readText(file)
			if err != nil {
				return nil, false, err
			}
			if content == "" {
				continue
			}
			found = append(found, licenceText{filepath.ToSlash(file[len(l.folder)+1:]), content})
			licensed = licensed || isLicence && folder == l.folder
		}
	}
	return found, licensed, nil
}

// readText returns a file as valid UTF-8 with Unix line endings, without blank lines around it.
func readText(file string) (string, error) {
	raw, err := os.ReadFile(file)
	content := strings.ToValidUTF8(strings.ReplaceAll(string(raw), "\r\n", "\n"), "\uFFFD")
	return strings.TrimLeft(strings.TrimRight(content, " \t\n"), "\n"), err
}
