package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// restrictedSite is a node, the desktops of Ada (A) and Blaise (B) of the team HR, and desktops of people outside it.
type restrictedSite struct {
	*cluster
	team      string
	outsider  *device
	outsiders []*device // the outsider and, if it can be built, a desktop of the latest release
}

// TestRestrictedRecordsStayWithTheirTeam plants a marker in a restricted ticket's title, note and file, and looks for it on every disk.
func TestRestrictedRecordsStayWithTheirTeam(t *testing.T) {
	t.Parallel()
	s := &restrictedSite{cluster: startSingleNodeCluster(t)}
	s.outsider = s.join(t, "C", "Carl Gauss")
	s.outsiders = []*device{s.outsider}
	if program := releasedProgram(t); program != "" {
		old := newDesktop("D", filepath.Join(t.TempDir(), "data"))
		old.program = program
		old.run(t, "join", "--data", old.folder, s.nodes[0].invite(t, "desktop"), "--person", "Denis Papin", "--device", "Desktop D")
		old.start(t)
		s.outsiders = append(s.outsiders, old)
	}
	var team site.RecordView
	s.a.call(t, http.MethodPost, "/records/team", map[string]any{"fields": map[string]any{"title": "HR"}}, &team)
	s.team = team.ID
	s.setMember(t, "add", s.a)
	s.setMember(t, "add", s.b)
	awaitConverged(t, append(s.allDevices(), s.outsiders...)...)

	id := s.workWithoutTheNode(t)
	s.restrictAnExistingTicket(t)
	for _, old := range s.outsiders[1:] {
		s.upgradeAnAuthorWhoWasAway(t, old)
	}
	s.joinByBundle(t, id)

	s.setMember(t, "remove", s.b)
	s.awaitNoMarker(t, s.b)
	s.awaitOutsidersUpToDate(t, s.b)
}

// setMember adds the person of a desktop to the team, or removes them.
func (s *restrictedSite) setMember(t *testing.T, op string, d *device) {
	t.Helper()
	s.a.call(t, http.MethodPost, "/records/"+s.team+"/changes", map[string]any{"changes": []any{
		map[string]any{"op": op, "field": "members", "value": d.person},
	}}, nil)
}

// plantMarker adds a note and a file with the marker to a ticket.
func plantMarker(t *testing.T, d *device, id string) {
	t.Helper()
	d.addComment(t, id, "note", "A note about "+foldertest.Marker)
	path, content := "/records/"+id+"/attachments/"+newID(t), []byte(id+" "+foldertest.Marker)
	d.call(t, http.MethodPut, path+"/bytes", map[string]any{"offset": 0, "data": content}, nil)
	d.call(t, http.MethodPost, path+"/attach", map[string]any{"name": "letter.txt", "size": len(content), "media": "text/plain"}, nil)
}

// hasFile reports whether the device has the only attachment of a record.
func (d *device) hasFile(id string) bool {
	var all site.Attachments
	return d.try(http.MethodGet, "/records/"+id+"/attachments", nil, &all) == nil && len(all.Attachments) == 1 &&
		all.Attachments[0].State == site.FileHere
}

// workWithoutTheNode creates the team's first ticket during an outage, and carries work on it between the members' laptops over the
// network and in a bundle, which the outsiders read too.
func (s *restrictedSite) workWithoutTheNode(t *testing.T) string {
	t.Helper()
	s.nodes[0].running.kill(t)
	id := s.a.create(t, map[string]any{"title": "Dismissal of " + foldertest.Marker, record.FieldRestrictedTo: s.team}).ID
	plantMarker(t, s.a, id)
	await(t, "the other member has the ticket and its file", syncTimeout, func() bool { return s.b.hasFile(id) })

	s.b.pause(t)
	const carried = "Carried by hand, " + foldertest.Marker
	s.b.addComment(t, id, "note", carried)
	open := s.b.create(t, map[string]any{"title": "Not restricted"}).ID
	file := filepath.Join(t.TempDir(), "work.bundle")
	mustRun(t, "bundle", "export", "--data", s.b.folder, file)
	for _, d := range s.outsiders {
		d.run(t, "bundle", "import", "--data", d.folder, file)
		if !d.hasRecord(open) {
			t.Errorf("%s did not import the unrestricted part of the bundle", d.name)
		}
	}
	if seen := mustRunJSON[operations.BundleReadResult](
		t, "bundle", "inspect", "--data", s.outsider.folder, file,
	); seen.Bundles[0].Closed != 1 {
		t.Errorf("the outsider can decrypt %+v", seen.Bundles[0])
	}
	mustRun(t, "bundle", "import", "--data", s.a.folder, file)
	if notes := commentsOn(new(s.a.ticket(t, id)), "note"); !slices.Contains(notes, carried) {
		t.Errorf("after the bundle, the member has the notes %q", notes)
	}

	s.b.resume(t)
	s.nodes[0].start(t)
	awaitConverged(t, s.a, s.b)
	s.awaitOutsidersUpToDate(t, s.outsiders...)
	for _, d := range s.outsiders {
		if found := foldertest.FilesWith(t, d.folder, foldertest.Marker); len(found) > 0 {
			t.Fatalf("%s has the marker in %v", d.name, found)
		}
	}
	return id
}

// restrictAnExistingTicket lets everybody have a ticket with the marker, and then restricts it.
func (s *restrictedSite) restrictAnExistingTicket(t *testing.T) {
	t.Helper()
	id := s.a.create(t, map[string]any{"title": "Complaint about " + foldertest.Marker}).ID
	plantMarker(t, s.a, id)
	for _, d := range append([]*device{s.b}, s.outsiders...) {
		await(t, d.name+" has the unrestricted ticket", syncTimeout, func() bool { return d.hasFile(id) })
		if len(foldertest.FilesWith(t, d.folder, foldertest.Marker)) == 0 {
			t.Fatalf("the marker is not found on %s, so this test would notice nothing", d.name)
		}
	}
	s.a.set(t, id, record.FieldRestrictedTo, s.team)
	s.awaitNoMarker(t, s.outsiders...)
	s.awaitOutsidersUpToDate(t, s.outsiders...)
	awaitConverged(t, s.a, s.b)
	await(t, "the member keeps the file", syncTimeout, func() bool { return s.b.hasFile(id) })
}

// upgradeAnAuthorWhoWasAway restricts a ticket while its author's desktop of the latest release is offline. Nothing of its user's
// own edits may be left once it is upgraded.
func (s *restrictedSite) upgradeAnAuthorWhoWasAway(t *testing.T, old *device) {
	t.Helper()
	id := old.create(t, map[string]any{"title": "Grievance of " + foldertest.Marker}).ID
	s.awaitOutsidersUpToDate(t, old)
	for _, d := range []*device{s.a, s.outsider} {
		await(t, d.name+" has the ticket", syncTimeout, func() bool { return d.hasRecord(id) })
	}
	old.pause(t)
	old.addComment(t, id, "note", "Written offline about "+foldertest.Marker)
	s.a.set(t, id, record.FieldRestrictedTo, s.team)
	s.awaitNoMarker(t, s.outsider)
	old.resume(t)
	await(t, "the note reaches the team", syncTimeout, func() bool { return len(commentsOn(new(s.a.ticket(t, id)), "note")) == 1 })
	s.awaitOutsidersUpToDate(t, old)
	old.running.stop(t)
	old.program = ""
	old.start(t)
	s.awaitNoMarker(t, old)
}

// joinByBundle adds the outsider to the team while he is offline. One bundle brings him both the membership and the records.
func (s *restrictedSite) joinByBundle(t *testing.T, id string) {
	t.Helper()
	s.outsider.pause(t)
	s.setMember(t, "add", s.outsider)
	awaitConverged(t, s.a, s.b)
	file := filepath.Join(t.TempDir(), "welcome.bundle")
	mustRun(t, "bundle", "export", "--data", s.a.folder, file)
	mustRun(t, "bundle", "import", "--data", s.outsider.folder, file)
	if title := s.outsider.ticket(t, id).Title; !strings.Contains(title, foldertest.Marker) || !s.outsider.hasFile(id) {
		t.Errorf("the new member sees %q, and has its file: %t", title, s.outsider.hasFile(id))
	}
}

// awaitNoMarker waits until the marker has left the devices' data folders.
func (s *restrictedSite) awaitNoMarker(t *testing.T, devices ...*device) {
	t.Helper()
	for _, d := range devices {
		await(t, "the marker has left "+d.name, syncTimeout, func() bool {
			return len(observe(t, "files with the marker", foldertest.FilesWith(t, d.folder, foldertest.Marker))) == 0
		})
	}
}

// awaitOutsidersUpToDate waits until each device gets a ticket of its own committed, and reports that it is up to date.
func (s *restrictedSite) awaitOutsidersUpToDate(t *testing.T, devices ...*device) {
	t.Helper()
	for _, d := range devices {
		id := d.create(t, map[string]any{"title": "From " + d.name}).ID
		await(t, d.name+" is up to date", syncTimeout, func() bool {
			return d.ticket(t, id).Number != nil && get[site.SyncStatus](t, d, "/sync").State == "up_to_date"
		})
	}
}
