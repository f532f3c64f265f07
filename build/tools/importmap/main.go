// Command importmap checks the structure of the repository: import rules, line widths, package names and doc comments, and banned
// text. It prints one line per finding and fails if there is any.
//
//	go run ./importmap -root ../..
package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"strings"
)

// main checks the repository against its import and style rules, prints each violation, and exits with 1 if there is any.
func main() {
	root := flag.String("root", "../..", "folder of the repository")
	flag.Parse()
	found, count, err := checkRepository(*root)
	if err != nil {
		fmt.Fprintln(os.Stderr, "importmap:", err)
		os.Exit(2)
	}
	for _, f := range found {
		fmt.Println(f)
	}
	fmt.Printf("importmap: %d files, %d import rules, %d findings\n", count, len(importRules), len(found))
	if len(found) > 0 {
		os.Exit(1)
	}
}

// checkRepository checks the files that git tracks or does not ignore, except those in testdata and node_modules. It returns the findings
// and the number of files, including the exempt ones.
func checkRepository(root string) (found []finding, count int, err error) {
	list := exec.Command("git", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	list.Dir = root
	out, err := list.Output()
	if err != nil {
		return nil, 0, fmt.Errorf("listing files with git: %w", err)
	}
	tree := os.DirFS(root)
	module, err := readModulePath(tree)
	if err != nil {
		return nil, 0, err
	}
	survey := packageSurvey{}
	for _, raw := range bytes.Split(bytes.TrimSuffix(out, []byte{0}), []byte{0}) {
		source, err := fs.ReadFile(tree, string(raw))
		if errors.Is(err, fs.ErrNotExist) {
			continue // deleted, but not yet staged
		}
		if err != nil {
			return nil, 0, err
		}
		count++
		survey.add(string(raw), source)
		found = append(found, checkFile(module, string(raw), source)...)
	}
	return append(found, survey.findings()...), count, nil
}

// checkFile returns the findings for one file of any type.
func checkFile(module, file string, source []byte) []finding {
	if isExempt(file) {
		return nil
	}
	found := checkText(file, source)
	if path.Ext(file) == ".go" {
		found = append(found, checkGo(module, file, source)...)
	}
	return append(found, checkFrontend(file, source)...)
}

func readModulePath(tree fs.FS) (string, error) {
	raw, err := fs.ReadFile(tree, "go.mod")
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(string(raw)) {
		if name, ok := strings.CutPrefix(strings.TrimSpace(line), "module "); ok {
			return name, nil
		}
	}
	return "", errors.New("go.mod names no module")
}

// isExempt reports whether a file is test data or a dependency, to which no rule applies.
func isExempt(file string) bool {
	return strings.Contains("/"+file, "/testdata/") || strings.Contains("/"+file, "/node_modules/")
}
