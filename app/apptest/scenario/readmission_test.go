package scenario

import (
	"testing"

	"holdfast/backend/site"
)

// TestAMislaidLaptopIsFoundAgain follows the runbook for a laptop that was revoked as lost. It is readmitted, and its pending edits
// sync.
func TestAMislaidLaptopIsFoundAgain(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	colleague, mislaid := c.join(t, "Colleague", "Blaise Pascal"), c.join(t, "Mislaid", "Carl Gauss")
	founder.create(t, map[string]any{"title": "Known to all"})
	awaitConverged(t, founder, colleague, mislaid)
	mislaid.pause(t)
	kept := mislaid.create(t, map[string]any{"title": "Typed on the train"}).ID
	mislaid.running.stop(t)
	founder.revokeDeviceOf(t, "Carl Gauss", "left", "Mislaid")
	awaitConverged(t, founder, colleague) // A colleague who has not heard of the revocation would relay the laptop's edit.

	mislaid.start(t)
	mislaid.resume(t)
	await(t, "the laptop is refused", syncTimeout, func() bool { return mislaid.isRefusedWith(t, "device_revoked") })
	if founder.hasRecord(kept) {
		t.Fatal("a device that is revoked syncs")
	}
	page := &runbook{page: "found-laptop.md", vars: map[string]string{"NODE": colleague.folder, "LOST": "Desktop Mislaid"}}
	readmit := page.commands(t)[0]
	expectFailure(t, "forbidden", page.words(t, readmit)...) // on a technician's device
	page.vars["NODE"] = founder.folder
	page.follow(t)
	await(t, "its work comes along", syncTimeout, func() bool { return founder.hasRecord(kept) })
	awaitConverged(t, founder, colleague, mislaid)
	if aside := founder.parkedCodes(t); len(aside) != 0 {
		t.Errorf("its work is set aside: %v", aside)
	}
	expectFailure(t, "conflict", page.words(t, readmit)...)
	if status := get[site.SyncStatus](t, mislaid, "/sync"); status.Revoked {
		t.Errorf("it still says %q", status.Sentence)
	}
}
