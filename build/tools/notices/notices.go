package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// The Mozilla Public License, which Raft has, asks that people are told where the source is.
const preface = `Holdfast holds the works of others that are named below, each with its terms.

They are used unchanged. The source of a Go module is at the address that is its name, and "go mod download NAME@VERSION" fetches it;
"npm pack NAME@VERSION" fetches an npm package.
`

// notices gives the whole file. It fails with all libraries whose texts are missing, so that they are mended in one go.
func (all libraries) notices(root string) (string, error) {
	sorted := slices.SortedFunc(maps.Values(all), func(a, b *library) int {
		return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.folder, b.folder))
	})
	var file strings.Builder
	var missing []error
	file.WriteString(preface)
	rule := strings.Repeat("=", 80)
	for _, one := range sorted {
		texts, err := one.texts(root)
		missing = append(missing, err)
		fmt.Fprintf(&file, "\n%s\n%s %s\n%s\n", rule, one.name, one.version, rule)
		for _, terms := range texts {
			fmt.Fprintf(&file, "\n--- %s ---\n\n%s\n", terms.name, terms.content)
		}
	}
	return file.String(), errors.Join(missing...)
}
