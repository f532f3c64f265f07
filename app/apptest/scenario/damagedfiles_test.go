package scenario

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/porttest"
	"holdfast/backend/site"
)

func TestADamagedAttachmentIsNotServedAndComesBackFromAPeer(t *testing.T) {
	t.Parallel()
	a := newDesktop("Founder", initSite(t, siteCode, "Ada Lovelace"))
	a.start(t)
	b := (&cluster{nodes: []*device{a}}).join(t, "Laptop", "Blaise Pascal")
	content := bytes.Repeat([]byte("invoice "), 1000)
	files := "/records/" + a.create(t, map[string]any{"title": "The invoice is wrong"}).ID + "/attachments"
	path := files + "/" + newID(t)
	a.call(t, http.MethodPut, path+"/bytes", map[string]any{"offset": 0, "data": content}, nil)
	a.call(t, http.MethodPost, path+"/attach", map[string]any{"name": "invoice.txt", "size": len(content), "media": "text/plain"}, nil)
	awaitFile := func(d *device) {
		await(t, d.name+" has the file", syncTimeout, func() bool {
			var all site.Attachments
			return d.try(http.MethodGet, files, nil, &all) == nil && len(all.Attachments) == 1 && all.Attachments[0].State == site.FileHere
		})
	}
	awaitFile(b)
	sum := sha256.Sum256(content)
	name := hex.EncodeToString(sum[:])
	for _, d := range []*device{a, b} {
		flipBit(t, filepath.Join(d.folder, "store", "blobs", name[:2], name), 4000)
		if said := d.expectRefusal(t, "not_found", http.MethodGet, path+"/content", nil); !strings.Contains(said, "damaged") {
			t.Errorf("%s says %q", d.name, said)
		}
		awaitFile(d)
		if !bytes.Equal(d.getRaw(t, path+"/content"), content) {
			t.Errorf("%s serves other content", d.name)
		}
	}

	b.running.stop(t)
	flipBit(t, filepath.Join(a.folder, "store", "blobs", name[:2], name), 0)
	mustRun(t, "recovery-key", "--data", a.folder)
	if said := mustRun(
		t, "backup", "--data", a.folder, filepath.Join(t.TempDir(), "backup.age"),
	); !strings.Contains(said, "1 damaged attachment") {
		t.Errorf("the backup says %q", said)
	}
	doctor := runHoldfast(t, "doctor", "--data", a.folder)
	if doctor.code == 0 || !strings.Contains(doctor.stdout, "“invoice.txt” of INC-") || strings.Contains(doctor.stdout, "is intact") {
		t.Errorf("the doctor exits with %d and says %q", doctor.code, doctor.stdout)
	}
	b.start(t)
	awaitFile(a)
	mustRun(t, "doctor", "--data", a.folder)
}

func TestTheOnlyNodeRepairsAFlippedBitInItsRaftLog(t *testing.T) {
	t.Parallel()
	server := &device{name: "Server", folder: initSite(t, siteCode, "Ada Lovelace")}
	server.args = []string{"node", "--listen", porttest.Reserve(t)}
	for _, d := range []*device{newDesktop("Desktop", initSite(t, siteCode, "Ada Lovelace")), server} {
		d.start(t)
		d.createNumbered(t, "Before the damage")
		d.running.stop(t)
		path := filepath.Join(d.folder, "raft", "log")
		raw := readFile(t, path) // Free pages hold stale copies of the entry, so every copy gets a flipped bit.
		writeFile(t, path, bytes.ReplaceAll(raw, []byte("Before the damage"), []byte("Cefore the damage")))
		d.start(t)
		if number := d.createNumbered(t, "After the damage"); !strings.HasSuffix(number, "02") {
			t.Errorf("%s: the second ticket is %s", d.name, number)
		}
	}
}

// createNumbered creates a ticket and waits for its number.
func (d *device) createNumbered(t *testing.T, title string) string {
	t.Helper()
	return d.awaitNumber(t, d.create(t, map[string]any{"title": title}).ID)
}

func (d *device) awaitNumber(t *testing.T, id string) string {
	t.Helper()
	await(t, "the ticket has a number on "+d.name, syncTimeout, func() bool { return d.hasRecord(id) && d.ticket(t, id).Number != nil })
	return *d.ticket(t, id).Number
}
