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

// ownModule is the name of the repository's module, with which those of its tools begin.
const ownModule = "holdfast"

// goPackage is what go list says of one.
type goPackage struct {
	Dir                 string
	Standard            bool
	GoFiles, EmbedFiles []string
	Module              struct {
		Path, Version, Dir string
		Main               bool
	}
}

// addLinked adds what is linked into a Go program. The program itself says for which system and with which tags it was built.
func (all libraries) addLinked(root, program string) error {
	built, err := buildinfo.ReadFile(program)
	if err != nil {
		return fmt.Errorf("%s is no Go program, so build it first (%w)", program, err)
	}
	packages, err := packagesOf(root, built)
	if err != nil {
		return err
	}
	// Not the Root of go list: for a package that Go vendors, that is the program's own version of the module.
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
			all.use(name, version, folder, filepath.Join(linked.Dir, file))
		}
	}
	return all.checkNamed(program, built)
}

// checkNamed holds what was found in the sources against the program's own list of its modules.
func (all libraries) checkNamed(program string, built *buildinfo.BuildInfo) error {
	named := map[string]bool{}
	for _, one := range all {
		named[one.name+" "+one.version] = true
	}
	for _, module := range built.Deps {
		if !named[module.Path+" "+module.Version] {
			return fmt.Errorf("%s holds %s %s, which the sources do not use, so build it anew", program, module.Path, module.Version)
		}
	}
	return nil
}

func packagesOf(root string, built *buildinfo.BuildInfo) ([]goPackage, error) {
	list := exec.Command("go", "list", "-deps", "-json=Dir,Standard,GoFiles,EmbedFiles,Module")
	list.Dir = filepath.Join(root, strings.TrimPrefix(built.Path, ownModule))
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
	said, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list fails in %s, so mend what it says above (%w)", list.Dir, err)
	}
	var packages []goPackage
	for decoder := json.NewDecoder(bytes.NewReader(said)); decoder.More(); {
		var next goPackage
		if err := decoder.Decode(&next); err != nil {
			return nil, err
		}
		packages = append(packages, next)
	}
	return packages, nil
}
