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

// kept names the folders of build/licences for libraries that do not bring all texts themselves.
var kept = map[string][]string{
	"github.com/klippa-app/go-pdfium": {"pdfium", "emscripten"},
	"react-remove-scroll-bar":         {"react-remove-scroll-bar"},
	"zxing-wasm":                      {"zxing", "emscripten"},
}

var (
	licenceName = regexp.MustCompile(`(?i)(^|[-_.])((un)?licen[cs]es?|copying|ofl)($|[-_.])`)
	// besideName are texts that have to go along with a licence, and are none.
	besideName = regexp.MustCompile(`(?i)^(notice|patents|copyright)($|\.)`)
	sourceName = regexp.MustCompile(`\.(go|[cm]?[jt]sx?|map|json|svg|css)$`)
)

// text is one file with terms.
type text struct{ name, content string }

// texts gives all terms of a library.
func (l *library) texts(root string) ([]text, error) {
	found, licensed, err := l.ownTexts()
	if err != nil {
		return nil, err
	}
	const mend = "so put the texts into a folder of build/licences and name it in build/tools/notices/texts.go, or do without the library"
	switch {
	case len(kept[l.name]) > 0:
	case !licensed:
		return nil, fmt.Errorf("%s %s has no licence text in %s, %s", l.name, l.version, l.folder, mend)
	case l.hasWebAssembly:
		return nil, fmt.Errorf("%s %s brings WebAssembly, whose parts have licences of their own, %s", l.name, l.version, mend)
	}
	for _, name := range kept[l.name] {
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
			found = append(found, text{name + "/" + entry.Name(), content})
		}
	}
	return found, nil
}

// ownTexts gives the terms that lie in a library, and whether a licence of the whole is among them.
func (l *library) ownTexts() (found []text, licensed bool, err error) {
	for _, folder := range slices.Sorted(maps.Keys(l.used)) {
		entries, err := os.ReadDir(folder)
		if err != nil {
			return nil, false, err
		}
		for _, entry := range entries {
			isLicence := licenceName.MatchString(entry.Name())
			if entry.IsDir() || sourceName.MatchString(entry.Name()) || !isLicence && !besideName.MatchString(entry.Name()) {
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
			found = append(found, text{filepath.ToSlash(file[len(l.folder)+1:]), content})
			licensed = licensed || isLicence && folder == l.folder
		}
	}
	return found, licensed, nil
}

func readText(file string) (string, error) {
	raw, err := os.ReadFile(file)
	content := strings.ToValidUTF8(strings.ReplaceAll(string(raw), "\r\n", "\n"), "\uFFFD")
	return strings.TrimLeft(strings.TrimRight(content, " \t\n"), "\n"), err
}
