package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// goPackage is one package of the module. The exported fields are those of go list.
type goPackage struct {
	ImportPath, Dir           string
	Imports, Deps, GoFiles    []string
	TestImports, XTestImports []string
	TestGoFiles, XTestGoFiles []string

	folder                string // relative to the repository, with slashes
	slow, serial          bool
	slowTests, otherTests []string
	exhaustiveTests       []string // some of those
}

// listPackages returns the packages of the module in root, with the directives of their test files.
func listPackages(root string) (packages []*goPackage, err error) {
	if root, err = filepath.Abs(root); err != nil {
		return nil, err
	}
	const fields = "ImportPath,Dir,Imports,Deps,GoFiles,TestImports,XTestImports,TestGoFiles,XTestGoFiles"
	list := exec.Command("go", "list", "-e", "-json="+fields, "./...")
	list.Dir, list.Stderr = root, os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("listing packages: %w", err)
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		p := &goPackage{}
		if err := decoder.Decode(p); err != nil {
			return nil, err
		}
		folder, err := filepath.Rel(root, p.Dir)
		if err != nil {
			return nil, err
		}
		p.folder = filepath.ToSlash(folder)
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			if err := p.readDirectives(filepath.Join(p.Dir, name), nil); err != nil {
				return nil, err
			}
		}
		packages = append(packages, p)
	}
	return packages, markSerial(packages)
}
