package scenario

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"holdfast/backend/core/testtier"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
)

const (
	diskBytes   = 320 << 20
	journalOnly = 110 << 20 // free bytes at which saves reach the journal, but not the database
	mountScript = `mount -t tmpfs -o size=` + "%d" + ` none "$1" && echo mounted && exec sleep infinity`
)

// smallDisk is a file system that only this test's programs see.
type smallDisk struct {
	folder string // the path as those programs see it
	inside string // the same path as the test sees it
}

// mountSmallDisk mounts a file system in a new mount namespace, in which everything that the test starts will run. It returns nil if
// this computer does not allow mounting, in which case no disk can be filled.
func mountSmallDisk(t *testing.T) *smallDisk {
	t.Helper()
	folder := t.TempDir()
	holder := exec.Command("sh", "-c", fmt.Sprintf(mountScript, diskBytes), "sh", folder)
	holder.SysProcAttr = ownProcessGroup()
	holder.SysProcAttr.Unshareflags = syscall.CLONE_NEWNS
	enter := []string{"-m"}
	if os.Geteuid() != 0 {
		holder.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
		holder.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getuid(), Size: 1}}
		holder.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: 0, HostID: os.Getgid(), Size: 1}}
		enter = append(enter, "-U", "--preserve-credentials")
	}
	out, err := holder.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := holder.Start(); err != nil {
		testtier.ReportNotChecked(t, fmt.Sprintf("a full disk: this computer does not allow disks of one's own: %v", err))
		return nil
	}
	t.Cleanup(func() {
		if err := killGroup(holder.Process); err != nil {
			t.Error(err)
		}
		// The error only says that it was killed.
		_ = holder.Wait()
	})
	said := make([]byte, len("mounted"))
	if n, err := out.Read(said); err != nil || string(said[:n]) != "mounted" {
		testtier.ReportNotChecked(t, fmt.Sprintf("a full disk: this computer does not allow disks of one's own: %v", err))
		return nil
	}
	script := filepath.Join(t.TempDir(), "holdfast-there")
	line := fmt.Sprintf(
		"#!/bin/sh\nexec nsenter -t %d %s -- '%s' \"$@\"\n", holder.Process.Pid, strings.Join(enter, " "), os.Getenv(binaryVariable),
	)
	if err := os.WriteFile(script, []byte(line), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv(binaryVariable, script)
	return &smallDisk{folder: folder, inside: filepath.Join("/proc", strconv.Itoa(holder.Process.Pid), "root", folder)}
}

// fill grows a file until at most the given number of bytes is free. It never frees space on the way, because a running program would
// use that moment to commit its pending edits.
func (d *smallDisk) fill(t *testing.T, left uint64) {
	t.Helper()
	path := filepath.Join(d.inside, "ballast")
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	await(t, "the disk is filled", syncTimeout, func() bool {
		var now syscall.Statfs_t
		if err := syscall.Statfs(d.inside, &now); err != nil {
			t.Fatal(err)
		}
		free := observe(t, "free bytes", now.Bavail*uint64(now.Bsize))
		if free <= left {
			return true
		}
		err := syscall.Fallocate(int(file.Fd()), 0, sizeOf(t, path), int64(free-left))
		// The program may have taken some of the space since it was measured.
		if err != nil && !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EINTR) {
			t.Fatal(err)
		}
		return err == nil
	})
}

func (d *smallDisk) empty(t *testing.T) {
	t.Helper()
	if err := os.RemoveAll(filepath.Join(d.inside, "ballast")); err != nil {
		t.Fatal(err)
	}
}

// TestFullDisk leaves no byte free under a running program with an encrypted folder. The program must say so and keep showing all data,
// also after a crash and with an upgrade pending. Once there is space it must save again without a restart, and have lost nothing.
func TestFullDisk(t *testing.T) {
	expectFailure(t, "disk_full", "export", "--data", initSite(t, "LYO", "Ada Lovelace"), "/dev/full")
	disk := mountSmallDisk(t)
	if disk == nil {
		return
	}
	withoutKeyring(t)
	t.Setenv("HOLDFAST_PASSPHRASE", "a horse, correctly stapled")
	folder := filepath.Join(disk.folder, "data")
	mustRun(t, "init", "--data", folder, "--site", "LYO", "--name", "Lyon", "--person", "Ada Lovelace", "--encrypt")
	d := newDesktop("desktop", folder)
	d.start(t)
	var plan, event site.RecordView
	d.call(t, "POST", "/plans/from-runbook", map[string]any{"path": "holdfast/lost-majority.md"}, &plan)
	await(t, "the plan has steps", syncTimeout, func() bool {
		return len(get[continuityservice.PlanView](t, d, "/plans/"+plan.ID+"/course").Steps) > 0
	})
	d.call(t, "POST", "/plans/"+plan.ID+"/start", map[string]any{"occasion": "exercise"}, &event)
	committed := d.create(t, map[string]any{"title": "Saved before"}).ID
	d.awaitNumber(t, committed)

	disk.fill(t, journalOnly)
	eventPath := "/continuity/events/" + event.ID
	steps := get[continuityservice.EventView](t, d, eventPath).Steps
	d.call(t, "POST", eventPath+"/ticks", continuityservice.StepUpdateRequest{Step: steps[0].Key, What: "done"}, nil)
	tentative := d.create(t, map[string]any{"title": "Flooded basement"}).ID
	form := d.ticketRequest(map[string]any{"title": "Typed while the disk was full"})
	form["id"] = newID(t)
	expectAllData := func() {
		t.Helper()
		if open := get[continuityservice.EventView](t, d, eventPath).Open; open != len(steps)-1 || !d.hasRecord(committed) {
			t.Errorf("%d of %d steps are open, or the committed ticket is gone", open, len(steps))
		}
		await(t, "the search finds the ticket from the journal", syncTimeout, func() bool {
			hits := get[site.SearchResult](t, d, "/search?q=basement").Hits
			return slices.ContainsFunc(hits, func(hit site.SearchHit) bool { return hit.ID == tentative })
		})
		d.call(t, "GET", "/records/"+plan.ID+"/paper", nil, nil)
	}
	expectReadOnly := func() {
		t.Helper()
		if said := d.expectRefusal(t, "disk_full", "POST", "/records/incident", form); !strings.Contains(said, "Free some space") {
			t.Errorf("a save is refused with: %s", said)
		}
		if status := get[site.SyncStatus](t, d, "/sync"); status.Disk == nil || status.Disk.NeededBytes == 0 || status.Waiting < 2 {
			t.Errorf("the status is %+v", status)
		}
		expectAllData()
	}

	disk.fill(t, 0)
	expectReadOnly()
	d.running.kill(t)
	disk.empty(t)
	writeFile(t, filepath.Join(disk.inside, "data", "release"), []byte("0.1.0\n"))
	disk.fill(t, 0)
	if said := mustRun(t, "status", "--data", folder); !strings.Contains(said, "The disk is full, so Holdfast is read-only") {
		t.Errorf("holdfast status says: %s", said)
	}
	disk.fill(t, 0)
	d.start(t)
	expectReadOnly()

	disk.empty(t)
	await(t, "saving resumes", syncTimeout, func() bool {
		var status site.SyncStatus
		return d.try("GET", "/sync", nil, &status) == nil && status.Disk == nil
	})
	d.call(t, "POST", "/records/incident", form, nil)
	d.awaitNumber(t, tentative)
	d.awaitNumber(t, form["id"].(string))
	expectAllData()
	_, err := os.Stat(filepath.Join(disk.inside, "data", "upgrade", "copy"))
	if err != nil && strings.Contains(mustRun(t, "version"), release) { // a program without a release number makes no copy
		t.Errorf("the data was not copied before the upgrade: %v", err)
	}
}
