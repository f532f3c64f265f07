package recordtests_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
)

const asideStamp = "20261023T120000.000"

// copyStopped copies parts of a stopped device's data folder to another folder.
func copyStopped(t *testing.T, from, to string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err := os.CopyFS(filepath.Join(to, part), os.DirFS(filepath.Join(from, part))); err != nil {
			t.Fatal(err)
		}
	}
}

// rollBackAfter leaves a device as a rollback does that undoes work, and returns it with the folder that was set aside.
func rollBackAfter(t *testing.T, a *apptest.App, work func(*apptest.App)) (*apptest.App, string) {
	t.Helper()
	earlier, aside := t.TempDir(), filepath.Join(a.Folder, "rolled-back-"+asideStamp)
	parts := []string{"store"}
	a.Stop(t)
	if exists(filepath.Join(a.Folder, "raft")) {
		parts = append(parts, "raft")
	}
	copyStopped(t, a.Folder, earlier, parts...)
	a = a.OpenFolder(t, a.Folder)
	work(a)
	a.Stop(t)
	copyStopped(t, a.Folder, aside, "device")
	for _, part := range parts {
		if err := os.Rename(filepath.Join(a.Folder, part), filepath.Join(aside, part)); err != nil {
			t.Fatal(err)
		}
	}
	copyStopped(t, earlier, a.Folder, parts...)
	return a.OpenFolder(t, a.Folder), aside
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func eraseTitle(t *testing.T, a *apptest.App, id record.ID) {
	t.Helper()
	if _, err := erasure.Erase(t.Context(), a.Desk(), a.Actor(), id, erasure.Request{Field: "title", Why: "Personal data"}); err != nil {
		t.Fatal(err)
	}
	a.WaitCommitted(t)
}

func TestAnErasureDeletesTheCopiesThatWereSetAside(t *testing.T) {
	a := apptest.New(t)
	id := newTicket(t, a, confidentialWord, record.ID{})
	a.WaitCommitted(t)
	a.Stop(t)
	rejoined := "before-" + asideStamp
	copyStopped(t, a.Folder, filepath.Join(a.Folder, rejoined), "store", "device", "raft")
	own := filepath.Join(rejoined, "notes.txt")
	copies := []string{
		"raft.before-" + asideStamp + "/log", "raft.alone-" + asideStamp + "/log", "store/db/9.damaged-20261023T120000/000001.sst",
		"store/journal/00000009.log.damaged-0", rejoined + "/raft.before-" + asideStamp + "/log",
	}
	for _, name := range append(copies, own) {
		path := filepath.Join(a.Folder, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(confidentialWord), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	copies = append(copies, rejoined+"/store", rejoined+"/raft", rejoined+"/device")
	remaining := func() (names []string) {
		for _, name := range copies {
			if exists(filepath.Join(a.Folder, name)) {
				names = append(names, name)
			}
		}
		return names
	}
	a = a.OpenFolder(t, a.Folder)
	if runJob(t, a, "old-copies"); len(remaining()) != len(copies) {
		t.Errorf("before anything was erased, only %v are left", remaining())
	}
	eraseTitle(t, a, id)
	waittest.Len(t, "copies that were set aside", 0, remaining)
	if !exists(filepath.Join(a.Folder, own)) {
		t.Error("a file that somebody kept in the data folder was deleted")
	}
}

func TestARestrictionDeletesARolledBackFolderAndKeepsItsUnsyncedWork(t *testing.T) {
	o := newBackedUpOffice(t)
	id := newTicket(t, o.ben, confidentialWord, record.ID{})
	o.settle(t, id, record.ID{})
	var unsynced record.ID
	var file record.Hash
	var aside string
	o.cem.GoOffline(t)
	o.cem, aside = rollBackAfter(t, o.cem, func(cem *apptest.App) {
		unsynced = newTicket(t, cem, "Typed offline", record.ID{})
		file = attachFile(t, cem, unsynced, "Scanned offline")
	})
	o.cem.GoOnline(t)
	o.restrictAndSettle(t, id, o.hr)
	waittest.True(t, "the folder to be deleted", func() bool { return !exists(aside) })
	o.node.WaitForField(t, unsynced.String(), "title", "Typed offline")
	waittest.True(t, "the file to reach the node", func() bool { return o.node.Store().HasBlob(file) })
}

func TestARolledBackFolderWithTheOnlyCopyOfWorkIsKeptAndReported(t *testing.T) {
	a := apptest.New(t)
	id := newTicket(t, a, confidentialWord, record.ID{})
	a.WaitCommitted(t)
	a, aside := rollBackAfter(t, a, func(a *apptest.App) {
		newTicket(t, a, "After the upgrade", record.ID{})
		a.WaitCommitted(t)
	})
	eraseTitle(t, a, id)
	if ran := runJob(t, a, "old-copies"); ran.Cause == nil || !strings.Contains(ran.Cause.String(), aside) || !exists(aside+"/store") {
		t.Errorf("the job is %+v; the store is kept: %v", ran, exists(aside+"/store"))
	}
}
