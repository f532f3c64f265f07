//go:build linux

package main

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/diskfs/go-diskfs/backend/file"
	"github.com/diskfs/go-diskfs/filesystem/squashfs"
)

// appRun is a fake AppRun script. It prints how it was started, waits for its input to close and exits with status 7.
const appRun = "#!/bin/sh\nexec 9</dev/null\necho \"$APPDIR|$APPIMAGE|$1\"\ncat\nexit 7\n"

func requireNoError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	raw, err := os.ReadFile(path)
	requireNoError(t, err)
	return raw
}

// buildAppImage builds a small AppImage and returns its path and the length of its runtime.
func buildAppImage(t *testing.T, version string) (path string, offset int) {
	t.Helper()
	folder := t.TempDir()
	const capacity = 1 << 16
	storage, err := file.CreateFromPath(filepath.Join(folder, "image"), capacity)
	requireNoError(t, err)
	defer storage.Close()
	files, err := squashfs.Create(storage, capacity, 0, 0)
	requireNoError(t, err)
	defer files.Close()
	requireNoError(t, os.WriteFile(filepath.Join(files.Workspace(), "AppRun"), []byte(appRun), 0o755))
	requireNoError(t, os.Mkdir(filepath.Join(files.Workspace(), "usr"), 0o755))
	requireNoError(t, os.WriteFile(filepath.Join(files.Workspace(), "usr", "version"), []byte(version), 0o644))
	requireNoError(t, files.Finalize(squashfs.FinalizeOptions{}))
	packed := readFile(t, filepath.Join(folder, "image"))
	ldflags := fmt.Sprintf("-s -w -X main.digest=%x", sha256.Sum256(packed))
	build := exec.Command("go", "build", "-ldflags", ldflags, "-o", filepath.Join(folder, "runtime"))
	if combined, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, combined)
	}
	runtime := readFile(t, filepath.Join(folder, "runtime"))
	copy(runtime[8:], "AI\x02")
	path = filepath.Join(folder, "my Holdfast.AppImage")
	requireNoError(t, os.WriteFile(path, append(runtime, packed...), 0o755))
	return path, len(runtime)
}

// runAndExpect runs an AppImage, checks its exit code and that its output contains words, and returns the output.
func runAndExpect(t *testing.T, code int, words, path string, args ...string) string {
	t.Helper()
	command := exec.Command(path, args...)
	combined, err := command.CombinedOutput()
	if command.ProcessState.ExitCode() != code || !strings.Contains(string(combined), words) {
		t.Fatalf("%v should end with %d and %q: %v\n%s", args, code, words, err, combined)
	}
	return string(combined)
}

// runAndGetAppDir runs an AppImage and returns the folder that it ran from.
func runAndGetAppDir(t *testing.T, path string) string {
	t.Helper()
	folder, _, _ := strings.Cut(runAndExpect(t, 7, "|"+path+"|two words\n", path, "two words"), "|")
	return folder
}

func useTempCache(t *testing.T) string {
	parent := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", parent)
	return filepath.Join(parent, "holdfast-appimage")
}

func TestAppImage(t *testing.T) {
	path, offset := buildAppImage(t, "one")
	newer, _ := buildAppImage(t, "two")

	t.Run("unpacks once, and again when a file is gone", func(t *testing.T) {
		useTempCache(t)
		folder := runAndGetAppDir(t, path)
		marker := filepath.Join(folder, "mark")
		requireNoError(t, os.WriteFile(marker, nil, 0o600))
		runAndGetAppDir(t, path)
		readFile(t, marker)
		requireNoError(t, os.Remove(filepath.Join(folder, "usr", "version")))
		readFile(t, filepath.Join(runAndGetAppDir(t, path), "usr", "version"))
	})

	t.Run("deletes another version only when it does not run", func(t *testing.T) {
		useTempCache(t)
		old := runAndGetAppDir(t, path)
		running := exec.Command(path)
		input, err := running.StdinPipe()
		requireNoError(t, err)
		defer input.Close()
		output, err := running.StdoutPipe()
		requireNoError(t, err)
		requireNoError(t, running.Start())
		_, err = output.Read(make([]byte, 1))
		requireNoError(t, err)
		requireNoError(t, os.RemoveAll(runAndGetAppDir(t, newer)))
		readFile(t, filepath.Join(old, "AppRun"))
		input.Close()
		_ = running.Wait() // it exits with status 7
		runAndGetAppDir(t, newer)
		if _, err := os.Stat(old); err == nil {
			t.Error("the old version stays")
		}
	})

	t.Run("tells its offset and extracts", func(t *testing.T) {
		t.Chdir(t.TempDir())
		runAndExpect(t, 0, fmt.Sprintln(offset), path, "--appimage-offset")
		runAndExpect(t, 0, extractedFolder, path, "--appimage-extract")
		if got := readFile(t, "squashfs-root/usr/version"); string(got) != "one" {
			t.Errorf("the file holds %q", got)
		}
		runAndExpect(t, 1, "is here already", path, "--appimage-extract")
		runAndExpect(t, 1, "see --appimage-help", path, "--appimage-mount")
	})

	t.Run("refuses a cache that others can write", func(t *testing.T) {
		cache := useTempCache(t)
		runAndGetAppDir(t, path)
		requireNoError(t, os.Chmod(cache, 0o777))
		runAndExpect(t, 1, "only you can write", path)
	})

	t.Run("refuses a file that is cut off", func(t *testing.T) {
		useTempCache(t)
		requireNoError(t, os.Truncate(newer, int64(offset)+100))
		runAndExpect(t, 1, "damaged or incomplete", newer)
	})
}
