package scenario

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

// The commits of the releases that may run alongside newer versions.
const (
	firstRelease  = "00eee5a"
	latestRelease = "95f1380a"
)

var errNotInClone = errors.New("its commit is not in this clone")

// releaseBuilds builds each release once for all tests.
var releaseBuilds = map[string]func() (string, error){
	firstRelease:  sync.OnceValues(func() (string, error) { return buildRelease(firstRelease) }),
	latestRelease: sync.OnceValues(func() (string, error) { return buildRelease(latestRelease) }),
}

// TestReleasesBuild lets build/test.sh compile the releases before the scenarios, which must not share the machine with a compiler.
func TestReleasesBuild(t *testing.T) { forEachRelease(t, func(*testing.T, string) {}) }

// buildRelease builds a commit of the repository's history into build/bin, unless it is there already.
func buildRelease(commit string) (program string, err error) {
	if program, err = filepath.Abs(filepath.Join(moduleRoot, "build", "bin", "holdfast-"+commit+".exe")); err != nil {
		return "", err
	}
	if _, err := os.Stat(program); err == nil {
		return program, nil
	}
	if out, err := exec.Command("git", "-C", moduleRoot, "cat-file", "-e", commit+"^{commit}").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", errNotInClone, out)
	}
	// Without -trimpath, Go's build cache is keyed by the folder, so a fixed one lets later runs reuse the compiled packages.
	folder := filepath.Join(filepath.Dir(program), ".source-"+commit)
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o755)); err != nil {
		return "", err
	}
	defer os.RemoveAll(folder)
	archive := filepath.Join(folder, "source.tar")
	if out, err := exec.Command("git", "-C", moduleRoot, "archive", "-o", archive, commit).CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", errNotInClone, out)
	}
	if out, err := exec.Command("tar", "-xf", archive, "-C", folder).CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w: %s", err, out)
	}
	// The scenarios need its behaviour, not its speed, so its own packages are not optimised.
	build := exec.Command("go", "build", "-gcflags=holdfast/...=-N -l -dwarf=false", "-ldflags=-s -w", "-o", program+".part", ".")
	build.Dir = folder
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w\n%s", err, out)
	}
	return program, os.Rename(program+".part", program)
}

// releasedProgram returns the program of a release, or "" in a shallow clone that lacks its commit.
func releasedProgram(t *testing.T, commit string) string {
	t.Helper()
	program, err := releaseBuilds[commit]()
	if errors.Is(err, errNotInClone) {
		reportNotChecked(t, fmt.Sprintf("release %s beside this version: %v", commit, err))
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
