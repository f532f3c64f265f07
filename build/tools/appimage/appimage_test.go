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

// appRun says how it was started, and waits for its input to end.
const appRun = "#!/bin/sh\nexec 9</dev/null\necho \"$APPDIR|$APPIMAGE|$1\"\ncat\nexit 7\n"

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func content(t *testing.T, path string) []byte {
	t.Helper()
	raw, err := os.ReadFile(path)
	succeeds(t, err)
	return raw
}

// made gives an AppImage and the length of its runtime.
func made(t *testing.T, version string) (path string, offset int) {
	t.Helper()
	folder := t.TempDir()
	const room = 1 << 16
	storage, err := file.CreateFromPath(filepath.Join(folder, "image"), room)
	succeeds(t, err)
	defer storage.Close()
	files, err := squashfs.Create(storage, room, 0, 0)
	succeeds(t, err)
	defer files.Close()
	succeeds(t, os.WriteFile(filepath.Join(files.Workspace(), "AppRun"), []byte(appRun), 0o755))
	succeeds(t, os.Mkdir(filepath.Join(files.Workspace(), "usr"), 0o755))
	succeeds(t, os.WriteFile(filepath.Join(files.Workspace(), "usr", "version"), []byte(version), 0o644))
	succeeds(t, files.Finalize(squashfs.FinalizeOptions{}))
	packed := content(t, filepath.Join(folder, "image"))
	build := exec.Command("go", "build", "-ldflags", fmt.Sprintf("-s -w -X main.digest=%x", sha256.Sum256(packed)), "-o", filepath.Join(folder, "runtime"))
	if said, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	runtime := content(t, filepath.Join(folder, "runtime"))
	copy(runtime[8:], "AI\x02")
	path = filepath.Join(folder, "my Holdfast.AppImage")
	succeeds(t, os.WriteFile(path, append(runtime, packed...), 0o755))
	return path, len(runtime)
}

// answers starts an AppImage, which has to end with a code and to say some words.
func answers(t *testing.T, code int, words, path string, args ...string) string {
	t.Helper()
	command := exec.Command(path, args...)
	said, err := command.CombinedOutput()
	if command.ProcessState.ExitCode() != code || !strings.Contains(string(said), words) {
		t.Fatalf("%v should end with %d and %q: %v\n%s", args, code, words, err, said)
	}
	return string(said)
}

// ranFrom starts an AppImage and gives the folder that it ran from.
func ranFrom(t *testing.T, path string) string {
	t.Helper()
	folder, _, _ := strings.Cut(answers(t, 7, "|"+path+"|two words\n", path, "two words"), "|")
	return folder
}

func ownCache(t *testing.T) string {
	around := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", around)
	return filepath.Join(around, "holdfast-appimage")
}

func TestAppImage(t *testing.T) {
	path, offset := made(t, "one")
	newer, _ := made(t, "two")

	t.Run("unpacks once, and again when a file is gone", func(t *testing.T) {
		ownCache(t)
		folder := ranFrom(t, path)
		mark := filepath.Join(folder, "mark")
		succeeds(t, os.WriteFile(mark, nil, 0o600))
		ranFrom(t, path)
		content(t, mark)
		succeeds(t, os.Remove(filepath.Join(folder, "usr", "version")))
		content(t, filepath.Join(ranFrom(t, path), "usr", "version"))
	})

	t.Run("deletes another version only when it does not run", func(t *testing.T) {
		ownCache(t)
		old := ranFrom(t, path)
		running := exec.Command(path)
		input, err := running.StdinPipe()
		succeeds(t, err)
		defer input.Close()
		output, err := running.StdoutPipe()
		succeeds(t, err)
		succeeds(t, running.Start())
		_, err = output.Read(make([]byte, 1))
		succeeds(t, err)
		succeeds(t, os.RemoveAll(ranFrom(t, newer)))
		content(t, filepath.Join(old, "AppRun"))
		input.Close()
		_ = running.Wait() // it ends with 7
		ranFrom(t, newer)
		if _, err := os.Stat(old); err == nil {
			t.Error("the old version stays")
		}
	})

	t.Run("tells its offset and extracts", func(t *testing.T) {
		t.Chdir(t.TempDir())
		answers(t, 0, fmt.Sprintln(offset), path, "--appimage-offset")
		answers(t, 0, extractedFolder, path, "--appimage-extract")
		if got := content(t, "squashfs-root/usr/version"); string(got) != "one" {
			t.Errorf("the file holds %q", got)
		}
		answers(t, 1, "is here already", path, "--appimage-extract")
		answers(t, 1, "see --appimage-help", path, "--appimage-mount")
	})

	t.Run("refuses a cache that others can write", func(t *testing.T) {
		cache := ownCache(t)
		ranFrom(t, path)
		succeeds(t, os.Chmod(cache, 0o777))
		answers(t, 1, "only you can write", path)
	})

	t.Run("refuses a file that is cut off", func(t *testing.T) {
		ownCache(t)
		succeeds(t, os.Truncate(newer, int64(offset)+100))
		answers(t, 1, "damaged or incomplete", newer)
	})
}
