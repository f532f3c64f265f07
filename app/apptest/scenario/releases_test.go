package scenario

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"holdfast/backend/core/testtier"
)

// The commits of the releases that may run alongside newer versions.
const (
	firstRelease  = "00eee5a"
	secondRelease = "95f1380a"
	latestRelease = "9839c04b"
)

// latestVersion is the version that latestRelease reports. Without it, other devices would take it for the first release.
const latestVersion = "0.3.0"

var errNotInClone = errors.New("its commit is not in this clone")

// releaseBuilds builds each release once for all tests.
var releaseBuilds = map[string]func() (string, error){
	firstRelease:  sync.OnceValues(func() (string, error) { return buildRelease(firstRelease) }),
	secondRelease: sync.OnceValues(func() (string, error) { return buildRelease(secondRelease) }),
	latestRelease: sync.OnceValues(func() (string, error) { return buildRelease(latestRelease) }),
}

// TestReleasesBuild lets build/test.sh compile the releases before the scenarios, which must not share the machine with a compiler.
func TestReleasesBuild(t *testing.T) { forEachRelease(t, func(*testing.T, string) {}) }

// buildRelease builds a commit of the repository's history into build/bin, unless it is there already.
func buildRelease(commit string) (program string, err error) {
	if program, err = filepath.Abs(filepath.Join(moduleRoot, "build", "bin", releaseFileName(commit))); err != nil {
		return "", err
	}
	if _, err := os.Stat(program); err == nil {
		return program, nil
	}
	if out, err := exec.Command("git", "-C", moduleRoot, "cat-file", "-e", commit+"^{commit}").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", errNotInClone, bytes.TrimSpace(out))
	}
	// Without -trimpath, Go's build cache is keyed by the folder, so a fixed one lets later runs reuse the compiled packages.
	folder := filepath.Join(filepath.Dir(program), ".source-"+commit)
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o755)); err != nil {
		return "", err
	}
	defer os.RemoveAll(folder)
	archive := filepath.Join(folder, "source.tar")
	if out, err := exec.Command("git", "-C", moduleRoot, "archive", "-o", archive, commit).CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", errNotInClone, bytes.TrimSpace(out))
	}
	if out, err := exec.Command("tar", "-xf", archive, "-C", folder).CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	build := exec.Command("go", slices.Concat([]string{"build"}, releaseBuildFlags(commit), []string{"-o", program + ".part", "."})...)
	build.Dir = folder
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w\n%s", err, out)
	}
	return program, os.Rename(program+".part", program)
}

// releaseBuildFlags turns off optimisation, without which a release compiles faster. Its libraries come from the build cache.
func releaseBuildFlags(commit string) []string {
	link := "-ldflags=-s -w"
	if commit == latestRelease {
		link += " -X main.version=" + latestVersion
	}
	return []string{"-gcflags=holdfast/...=-N -l -dwarf=false", link}
}

// runsRelease reports whether a device runs one of the releases.
func (d *device) runsRelease(commits ...string) bool {
	return slices.ContainsFunc(commits, func(commit string) bool { return filepath.Base(d.program) == releaseFileName(commit) })
}

func releaseFileName(commit string) string { return "holdfast-" + commit + ".exe" }

// releasedProgram returns the program of a release, or "" in a shallow clone that lacks its commit.
func releasedProgram(t *testing.T, commit string) string {
	t.Helper()
	program, err := releaseBuilds[commit]()
	if errors.Is(err, errNotInClone) {
		testtier.ReportNotChecked(t, fmt.Sprintf("release %s beside this version: %v", commit, err))
	} else if err != nil {
		t.Fatalf("release %s does not build: %v", commit, err)
	}
	return program
}

func forEachRelease(t *testing.T, test func(t *testing.T, program string)) {
	t.Parallel()
	for commit := range releaseBuilds {
		t.Run(commit, func(t *testing.T) {
			t.Parallel()
			if program := releasedProgram(t, commit); program != "" {
				test(t, program)
			}
		})
	}
}
