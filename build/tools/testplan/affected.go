package main

import (
	"path"
	"slices"
	"strings"
)

// affectedBy returns the import paths of the packages whose tests could notice a change to the files, which are named relative to the
// repository. A file belongs to the nearest package above it, which covers embedded files and test data. A change to a test file affects
// only its own package, and one to go.mod or go.sum affects all. The interface's translations affect none, because only the frontend
// bundles them.
func affectedBy(packages []*goPackage, files []string) map[string]bool {
	rebuilt, affected := map[string]bool{}, map[string]bool{}
	for _, file := range files {
		if isInterface, _ := path.Match("build/locales/*/interface", path.Dir(file)); isInterface {
			continue
		}
		for _, p := range packages {
			if file == "go.mod" || file == "go.sum" {
				rebuilt[p.ImportPath] = true
			}
		}
		if p := ownerOf(packages, file); p != nil && strings.HasSuffix(file, "_test.go") {
			affected[p.ImportPath] = true
		} else if p != nil {
			rebuilt[p.ImportPath] = true
		}
	}
	isRebuilt := func(importPath string) bool { return rebuilt[importPath] }
	for grew := true; grew; {
		grew = false
		for _, p := range packages {
			if !rebuilt[p.ImportPath] && slices.ContainsFunc(p.Imports, isRebuilt) {
				rebuilt[p.ImportPath], grew = true, true
			}
		}
	}
	for _, p := range packages {
		if rebuilt[p.ImportPath] || slices.ContainsFunc(slices.Concat(p.TestImports, p.XTestImports), isRebuilt) {
			affected[p.ImportPath] = true
		}
	}
	return affected
}

// ownerOf returns the nearest package in or above a file's folder, or nil. The root package owns only the Go files beside it.
func ownerOf(packages []*goPackage, file string) *goPackage {
	for folder := path.Dir(file); folder != "." || file == path.Base(file) && path.Ext(file) == ".go"; folder = path.Dir(folder) {
		if at := slices.IndexFunc(packages, func(p *goPackage) bool { return p.folder == folder }); at >= 0 {
			return packages[at]
		}
		if folder == "." {
			break
		}
	}
	return nil
}
