package scenario

import (
	"bytes"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/engine/audit"
	"holdfast/backend/site"
)

// pastedPassword is a password that a user pasted into a ticket.
const pastedPassword = "Xk7qPastedPasswordVw"

// filesWithPassword lists the devices' files that contain the password.
func filesWithPassword(t *testing.T, devices ...*device) (found []string) {
	t.Helper()
	for _, d := range devices {
		found = append(found, diskfiletest.FilesContaining(t, d.folder, pastedPassword)...)
	}
	return observe(t, "files with the password", found)
}

// leakPassword creates a ticket with the password twice in its description, in a note and in an attachment. It returns the IDs of the
// ticket and of those two entries.
func (c *cluster) leakPassword(t *testing.T) (id, note, file string) {
	t.Helper()
	id, note, file = c.a.create(t, map[string]any{
		"title": "Router does not answer", "description": "The password is " + pastedPassword + ".",
	}).ID,
		newID(t), newID(t)
	awaitConverged(t, c.allDevices()...)
	c.b.rewrite(t, id, "description", func(was string) string { return was + "\nTried it: " + pastedPassword })
	c.b.call(t, http.MethodPost, "/tickets/"+id+"/note", map[string]any{"text": "It is " + pastedPassword, "item": note}, nil)
	path, content := "/records/"+id+"/attachments/"+file, []byte("admin "+pastedPassword+"\n")
	c.a.call(t, http.MethodPut, path+"/bytes", map[string]any{"offset": 0, "data": content}, nil)
	c.a.call(t, http.MethodPost, path+"/attach", map[string]any{"name": "login.txt", "size": len(content), "media": "text/plain"}, nil)
	awaitConverged(t, c.allDevices()...)
	await(t, "B has the file", syncTimeout, func() bool {
		var all site.Attachments
		return c.b.try(http.MethodGet, "/records/"+id+"/attachments", nil, &all) == nil && len(all.Attachments) == 1 &&
			all.Attachments[0].State == site.FileHere
	})
	return id, note, file
}

// The password is erased while a node and a desktop are off. Once they have synced, no disk may contain it.
func TestAPastedPasswordIsErasedEverywhere(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	id, note, file := c.leakPassword(t)
	if found := filesWithPassword(t, c.allDevices()...); len(found) < len(c.allDevices()) {
		t.Fatalf("the password stands in %v only: this test would notice nothing", found)
	}
	removal := func(d *device, field, item string) []string {
		return []string{"redact", id, "--data", d.folder, "--field", field, "--item", item, "--why", "A password was pasted.", "--for-good"}
	}
	if sentence := expectFailure(t, "forbidden", removal(c.b, "description", "")...); !strings.Contains(
		sentence, "erase content permanently",
	) {
		t.Errorf("a technician is told: %s", sentence)
	}
	_, followers := c.leader(t)
	away := followers[0]
	if away == c.nodes[0] {
		away = followers[1] // The first node issues the invites.
	}
	away.running.kill(t)
	c.b.running.kill(t)
	mustRun(t, removal(c.a, "description", "")...)
	mustRun(t, removal(c.a, "notes", note)...)
	mustRun(t, removal(c.a, "attachments", file)...)
	c.b.start(t)
	away.start(t)
	awaitConverged(t, c.allDevices()...)
	await(t, "the password has left every disk", syncTimeout, func() bool { return len(filesWithPassword(t, c.allDevices()...)) == 0 })
	for _, d := range c.allDevices() {
		c.checkErased(t, d, id)
	}
	for _, d := range c.allDevices() {
		d.running.stop(t)
		d.start(t)
	}
	awaitConverged(t, c.allDevices()...)
	if found := filesWithPassword(t, c.allDevices()...); len(found) > 0 {
		t.Errorf("after a new start the password stands in %v", found)
	}
	c.checkHistory(t)
}

// checkErased checks what users see: the text is gone, the history says who erased it and why, and search does not find it.
func (c *cluster) checkErased(t *testing.T, d *device, id string) {
	t.Helper()
	view := d.ticket(t, id)
	if text := fieldOf(t, &view.RecordView, "description").Value; text != "[removed]" ||
		!slices.Equal(commentsOn(&view, "note"), []string{"[removed]"}) {
		t.Errorf("%s shows %v and %v", d.name, text, commentsOn(&view, "note"))
	}
	if files := get[site.Attachments](t, d, "/records/"+id+"/attachments").Attachments; len(files) != 0 {
		t.Errorf("%s still has %+v", d.name, files)
	}
	raw := string(d.getRaw(t, "/records/"+id+"/history"))
	if strings.Count(raw, `"action":"redact"`) != 3 || strings.Count(raw, "A password was pasted.") < 3 ||
		!strings.Contains(raw, "Ada Lovelace") ||
		strings.Contains(raw, pastedPassword) {
		t.Errorf("%s has the history %s", d.name, raw)
	}
	if found := string(d.getRaw(t, "/search?q="+pastedPassword)); strings.Contains(found, id) {
		t.Errorf("%s finds it: %s", d.name, found)
	}
}

// checkHistory verifies the whole history, as an auditor would.
func (c *cluster) checkHistory(t *testing.T) {
	t.Helper()
	history := filepath.Join(t.TempDir(), "history.jsonl")
	mustRun(t, "audit", "export", history, "--data", c.nodes[0].folder)
	report := mustRunJSON[audit.Report](t, "audit", "verify", history)
	redacted := 0
	for _, space := range report.Spaces {
		redacted += space.Redacted
	}
	if redacted < 4 || bytes.Contains(readFile(t, history), []byte(pastedPassword)) {
		t.Errorf("%+v", report)
	}
}
