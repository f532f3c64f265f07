package scenario

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
	"holdfast/backend/site/operations"
)

// This is scenario 25: the edits that two devices made before they were revoked reach the node through a colleague.
func TestDevicesAreRevoked(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace", "--starter"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	colleague, leaver, stolen := c.join(t, "Colleague", "Blaise Pascal"), c.join(t, "Leaver", "Carl Gauss"),
		c.join(t, "Stolen", "Daniel Bernoulli")
	known := stolen.create(t, map[string]any{"title": "Agreed before anything happened"}).ID
	awaitConverged(t, founder, colleague, leaver, stolen)

	founder.running.kill(t)
	left := leaver.create(t, map[string]any{"title": "Handed over on the last day"}).ID
	forged := stolen.create(t, map[string]any{"title": "Please pay this invoice"}).ID
	await(t, "the colleague holds what both wrote", syncTimeout, func() bool {
		return colleague.hasRecord(left) && colleague.hasRecord(forged)
	})
	for _, d := range []*device{colleague, leaver, stolen} {
		d.running.kill(t)
	}

	founder.start(t)
	founder.revokeDeviceOf(t, "Carl Gauss", "left", "He works elsewhere now")
	shut := founder.revokeDeviceOf(t, "Daniel Bernoulli", "compromised", "Stolen on the train", "--wipe")
	colleague.start(t)
	await(t, "what the two wrote is decided", syncTimeout, func() bool { return len(founder.parkedCodes(t)) == 2 })
	for id, code := range map[string]string{left: "device_revoked", forged: "device_compromised"} {
		if got := founder.parkedCodes(t)[id]; got != code {
			t.Errorf("an edit of a device that was revoked is parked as %q, want %s", got, code)
		}
	}
	awaitConverged(t, founder, colleague)
	if theirs := colleague.parkedCodes(t); len(theirs) != 1 || theirs[left] == "" {
		t.Errorf("a technician is shown %v, want the leaver's only", theirs)
	}
	if !founder.hasRecord(known) {
		t.Error("work that was agreed before went with its device")
	}
	for _, card := range get[conflict.ConflictReview](t, founder, "/conflicts").Parked {
		founder.call(t, http.MethodPost, "/conflicts/settle", map[string]any{
			"items": []conflict.SettlementRequest{{Choice: "keep", Edit: card.Edit}},
		}, &conflict.SettlementResults{})
	}
	if settled := get[conflict.SettledConflicts](
		t, founder, "/conflicts/settled",
	).Parked; len(settled) != 1 || settled[0].Record.ID != left {
		t.Errorf("the settled edits are %+v, want the leaver's only", settled)
	}

	leaver.start(t)
	await(t, "the leaver is told", syncTimeout, func() bool { return leaver.isRefusedWith(t, "device_revoked") })
	if !leaver.hasRecord(left) {
		t.Error("the leaver's own work is not on its device any more")
	}
	stolen.start(t)
	await(t, "the stolen laptop is empty", syncTimeout, func() bool { return !get[api.Setup](t, stolen, "/setup").Ready })
	checkWiped(t, stolen, shut)
}

// revokeDeviceOf revokes a person's device and returns its ID.
func (d *device) revokeDeviceOf(t *testing.T, person, as, why string, more ...string) string {
	t.Helper()
	devices := mustRunJSON[api.Devices](t, "devices", "--data", d.folder).Devices
	i := slices.IndexFunc(devices, func(other operations.Device) bool { return other.Person != nil && other.Person.Title == person })
	if i < 0 {
		t.Fatalf("%s has no device among %+v", person, devices)
	}
	args := append([]string{"devices", "--data", d.folder, "--shut-out", devices[i].ID, "--as", as, "--why", why}, more...)
	after := mustRunJSON[api.Devices](t, args...).Devices
	if !slices.ContainsFunc(after, func(other operations.Device) bool {
		return other.ID == devices[i].ID && other.RevokedAs == as && other.Revoked.String() == why
	}) {
		t.Errorf("%s is not listed as revoked: %+v", person, after)
	}
	return devices[i].ID
}

// parkedCodes returns the reason codes of the parked edits that a device lists, by record.
func (d *device) parkedCodes(t *testing.T) map[string]string {
	t.Helper()
	codes := map[string]string{}
	for _, p := range get[conflict.ConflictReview](t, d, "/conflicts").Parked {
		codes[p.Record.ID] = p.Reason.Code
	}
	return codes
}

// isRefusedWith reports whether a peer refuses the device with the error code.
func (d *device) isRefusedWith(t *testing.T, code string) bool {
	t.Helper()
	return slices.ContainsFunc(get[site.SyncStatus](t, d, "/sync").Peers, func(p site.Peer) bool {
		return p.Error != nil && p.Error.Code == code
	})
}

// checkWiped checks the disk of a wiped device, and joins it again as a new device.
func checkWiped(t *testing.T, d *device, before string) {
	t.Helper()
	setup := get[api.Setup](t, d, "/setup")
	if !strings.Contains(setup.Wiped.String(), "Office LYO") {
		t.Errorf("the device says of the wipe: %q", setup.Wiped)
	}
	for _, part := range []string{"store", "search", "configuration.git", "raft", filepath.Join("device", "membership.json")} {
		if _, err := os.Stat(filepath.Join(d.folder, part)); !os.IsNotExist(err) {
			t.Errorf("%s is still there: %v", part, err)
		}
	}
	d.running.kill(t)
	d.start(t)
	if get[api.Setup](t, d, "/setup").Ready {
		t.Error("the device is set up again after a restart")
	}
	d.call(t, http.MethodPost, "/setup/site", map[string]any{"name": "New", "code": "NEW", "person": "Daniel"}, nil)
	var devices []operations.Device
	await(t, "the new site lists its device", syncTimeout, func() bool {
		devices = get[api.Devices](t, d, "/sync/devices").Devices
		return len(devices) > 0
	})
	if len(devices) != 1 || devices[0].ID == before || !get[api.Setup](t, d, "/setup").Wiped.IsZero() {
		t.Errorf("after the wipe the device began again as %+v", devices)
	}
}
