package program

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"

	"holdfast/backend/core/testtier"
)

const (
	// endingPart names the environment variable that makes this test binary a part of the test, endingFolder that of the folder on
	// which a small disk is put.
	endingPart   = "HOLDFAST_PROGRAM_TEST_ENDING"
	endingFolder = endingPart + "_FOLDER"

	smallDiskBytes = 256 << 20
	// notAllowed is the part's exit code where this computer lets nobody mount a disk.
	notAllowed = 4
)

// Scenario 17: other programs fill the disk while a memory-mapped file is written, as during a database compaction. The next start with
// free space reports why the program crashed; the start after that reports nothing.
func TestTheNextStartSaysThatTheDiskWasFull(t *testing.T) {
	dir := os.Getenv(endingFolder)
	switch os.Getenv(endingPart) {
	case "all":
		if err := syscall.Mount("none", dir, "tmpfs", 0, fmt.Sprintf("size=%d", smallDiskBytes)); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(notAllowed)
		}
		endedOnAFullDisk(t, dir)
	case "end":
		crashOnAFullDisk(t, dir)
	default:
		part := endingPartOf(t, t.TempDir(), "all")
		part.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS}
		if os.Geteuid() != 0 {
			part.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
			part.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getuid(), Size: 1}}
			part.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getgid(), Size: 1}}
		}
		said, err := part.CombinedOutput()
		var exit *exec.ExitError
		switch {
		case err != nil && !errors.As(err, &exit), exit != nil && exit.ExitCode() == notAllowed:
			testtier.ReportNotChecked(t, fmt.Sprintf("an end on a full disk: this computer does not allow disks of one's own: %v", err))
		case err != nil:
			t.Fatalf("%v: %s", err, said)
		}
	}
}

func endingPartOf(t *testing.T, dir, part string) *exec.Cmd {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), self, "-test.run=^"+t.Name()+"$")
	command.Env = append(os.Environ(), endingFolder+"="+dir, endingPart+"="+part)
	return command
}

// openWithCrashReporting opens a program that records the runtime's crash output, as the real one does.
func openWithCrashReporting(t *testing.T, folder string) *Program {
	t.Helper()
	p, err := openWith(t, Config{
		Data: folder, Version: "test", Listen: "127.0.0.1:0", Log: slog.New(slog.DiscardHandler),
		Crash: func(file *os.File) error { return debug.SetCrashOutput(file, debug.CrashOptions{}) },
	})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func endedOnAFullDisk(t *testing.T, dir string) {
	folder := filepath.Join(dir, "data")
	closeProgram(t, foundSite(t, folder))
	said, err := endingPartOf(t, dir, "end").CombinedOutput()
	if err == nil || !strings.Contains(string(said), "SIGBUS") {
		t.Fatalf("the program does not end on a full disk: %v, %s", err, said)
	}
	if err := os.Remove(filepath.Join(dir, "ballast")); err != nil {
		t.Fatal(err)
	}
	p := openWithCrashReporting(t, folder)
	if check := checkNamed(t, p, checkCrashedDiskFull); check.OK || !strings.Contains(check.Sentence.String(), "disk was full") {
		t.Errorf("the next start says %+v", check)
	}
	kept, err := os.ReadFile(filepath.Join(folder, lastCrashName))
	if err != nil || !strings.Contains(string(kept), "SIGBUS") || strings.Contains(string(kept), "\x00") {
		t.Errorf("what the runtime said is not kept: %v, %q", err, kept)
	}
	closeProgram(t, p)
	p = openWithCrashReporting(t, folder)
	defer closeProgram(t, p)
	if check := checkNamed(t, p, checkCrashedDiskFull); check.Name != "" {
		t.Errorf("after an end in order it says %+v", check)
	}
}

// crashOnAFullDisk writes to a memory-mapped sparse file after other programs have filled the disk.
func crashOnAFullDisk(t *testing.T, dir string) {
	p := openWithCrashReporting(t, filepath.Join(dir, "data"))
	defer closeProgram(t, p)
	const bytes = 1 << 20
	sparse, err := os.Create(filepath.Join(dir, "sparse"))
	if err == nil {
		err = sparse.Truncate(bytes)
	}
	if err != nil {
		t.Fatal(err)
	}
	mapped, err := syscall.Mmap(int(sparse.Fd()), 0, bytes, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		t.Fatal(err)
	}
	ballast, err := os.Create(filepath.Join(dir, "ballast"))
	for chunk := make([]byte, bytes); err == nil; {
		_, err = ballast.Write(chunk)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
	for at := range mapped {
		mapped[at] = 1
	}
	t.Fatal("it wrote without room")
}
