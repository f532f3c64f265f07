package scenario

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"holdfast/backend/core/testtier"
)

// The commit of the only release that runs alongside this version, and the version that it reports.
const (
	latestRelease = "6fe17941"
	latestVersion = "0.4.0"
)

var errNotInClone = errors.New("its commit is not in this clone")

var buildReleaseOnce = sync.OnceValues(func() (string, error) { return buildRelease(latestRelease) })

// TestReleasesBuild lets build/test.sh compile the release before the scenarios, which must not share the machine with a compiler.
func TestReleasesBuild(t *testing.T) { releasedProgram(t) }

// buildRelease builds a commit of the repository's history into build/bin, unless it is there already.
func buildRelease(commit string) (program string, err error) {
	if program, err = filepath.Abs(filepath.Join(moduleRoot, "build", "bin", "holdfast-"+commit+".exe")); err != nil {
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
	// Without optimisation, the release compiles faster. Its libraries come from the build cache.
	build := exec.Command(
		"go", "build", "-gcflags=holdfast/...=-N -l -dwarf=false", "-ldflags=-s -w -X main.version="+latestVersion,
		"-o", program+".part", ".",
	)
	build.Dir = folder
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w\n%s", err, out)
	}
	return program, os.Rename(program+".part", program)
}

// releasedProgram returns the program of the latest release, or "" in a shallow clone that lacks its commit.
func releasedProgram(t *testing.T) string {
	t.Helper()
	program, err := buildReleaseOnce()
	if errors.Is(err, errNotInClone) {
		testtier.ReportNotChecked(t, fmt.Sprintf("release %s beside this version: %v", latestRelease, err))
	} else if err != nil {
		t.Fatalf("release %s does not build: %v", latestRelease, err)
	}
	return program
}
