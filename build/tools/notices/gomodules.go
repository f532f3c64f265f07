package main

import (
	"bytes"
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// modulePath is the path of the repository's main module. The path of the tools module starts with it too.
const modulePath = "holdfast"

// goPackage is one package in the output of go list.
type goPackage struct {
	Dir                 string
	Standard            bool
	GoFiles, EmbedFiles []string
	Module              struct {
		Path, Version, Dir string
		Main               bool
	}
}

// addGoModules adds the modules linked into a Go executable. It reads the target platform and build tags from the executable.
func (libs libraries) addGoModules(root, program string) error {
	built, err := buildinfo.ReadFile(program)
	if err != nil {
		return fmt.Errorf("%s is no Go program, so build it first (%w)", program, err)
	}
	packages, err := listLinkedPackages(root, built)
	if err != nil {
		return err
	}
	// The Root field of go list is unsuitable: for a package that Go vendors, it points to the program's own version of that module.
	goRoot, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("go env GOROOT fails, so install Go anew (%w)", err)
	}
	for _, linked := range packages {
		name, version, folder := linked.Module.Path, linked.Module.Version, linked.Module.Dir
		if linked.Standard {
			name, version, folder = "Go", built.GoVersion, strings.TrimSpace(string(goRoot))
		}
		if linked.Module.Main {
			continue
		}
		for _, file := range slices.Concat(linked.GoFiles, linked.EmbedFiles) {
			libs.addFile(name, version, folder, filepath.Join(linked.Dir, file))
		}
	}
	return libs.verifyAgainstBuildInfo(program, built)
}

// verifyAgainstBuildInfo returns an error if the executable contains a module version that was not found in the sources.
func (libs libraries) verifyAgainstBuildInfo(program string, built *buildinfo.BuildInfo) error {
	known := map[string]bool{}
	for _, lib := range libs {
		known[lib.name+" "+lib.version] = true
	}
	for _, module := range built.Deps {
		if !known[module.Path+" "+module.Version] {
			return fmt.Errorf("%s holds %s %s, which the sources do not use, so build it anew", program, module.Path, module.Version)
		}
	}
	return nil
}

// listLinkedPackages returns all packages of a built program, by running go list with its tags and platform.
func listLinkedPackages(root string, built *buildinfo.BuildInfo) ([]goPackage, error) {
	list := exec.Command("go", "list", "-deps", "-json=Dir,Standard,GoFiles,EmbedFiles,Module")
	list.Dir = filepath.Join(root, strings.TrimPrefix(built.Path, modulePath))
	list.Env = os.Environ()
	list.Stderr = os.Stderr
	for _, setting := range built.Settings {
		switch setting.Key {
		case "-tags":
			list.Args = append(list.Args, "-tags", setting.Value)
		case "GOOS", "GOARCH", "CGO_ENABLED":
			list.Env = append(list.Env, setting.Key+"="+setting.Value)
		}
	}
	output, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list fails in %s, so fix the errors above (%w)", list.Dir, err)
	}
	var packages []goPackage
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var next goPackage
		if err := decoder.Decode(&next); err != nil {
			return nil, err
		}
		packages = append(packages, next)
	}
	return packages, nil
}
