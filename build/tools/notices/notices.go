package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// preface says where to get the source code, as required by the Mozilla Public License of the Raft library.
const preface = `Holdfast holds the works of others that are named below, each with its terms.

They are used unchanged. The source of a Go module is at the address that is its name, and "go mod download NAME@VERSION" fetches it;
"npm pack NAME@VERSION" fetches an npm package.
`

// renderNotices returns the contents of the notices file. The error lists every library with missing licences, so that all can be fixed at
// once.
func (libs libraries) renderNotices(root string) (string, error) {
	sorted := slices.SortedFunc(maps.Values(libs), func(a, b *library) int {
		return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.folder, b.folder))
	})
	var file strings.Builder
	var missing []error
	file.WriteString(preface)
	rule := strings.Repeat("=", 80)
	for _, lib := range sorted {
		texts, err := lib.licenceTexts(root)
		missing = append(missing, err)
		fmt.Fprintf(&file, "\n%s\n%s %s\n%s\n", rule, lib.name, lib.version, rule)
		for _, terms := range texts {
			fmt.Fprintf(&file, "\n--- %s ---\n\n%s\n", terms.name, terms.content)
		}
	}
	return file.String(), errors.Join(missing...)
}
