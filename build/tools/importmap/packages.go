package main

import (
	"go/parser"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"
)

// packageSurvey records, by folder, whether any file of a package has its doc comment. Test files do not count.
type packageSurvey map[string]bool

// add notes whether a source file has its package's doc comment.
func (s packageSurvey) add(file string, source []byte) {
	if path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go") || isExempt(file) {
		return
	}
	tree, err := parser.ParseFile(token.NewFileSet(), file, source, parser.ParseComments|parser.PackageClauseOnly)
	if err != nil {
		return // checkGo reports it
	}
	s[path.Dir(file)] = s[path.Dir(file)] || tree.Doc != nil
}

// findings reports the packages without a doc comment.
func (s packageSurvey) findings() (found []finding) {
	for _, folder := range slices.Sorted(maps.Keys(s)) {
		if !s[folder] {
			found = append(found, finding{folder, 0, "the package has no doc comment: say what it is for"})
		}
	}
	return found
}
