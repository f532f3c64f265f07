package scenario

import (
	"testing"

	"holdfast/app/api"
)

// TestAMislaidLaptopIsFoundAgain follows the page for a laptop that was shut out as mislaid: it is let in again, and its waiting work comes along.
func TestAMislaidLaptopIsFoundAgain(t *testing.T) {
	t.Parallel()
	founder := desktopOn("Founder", foundSite(t, "LYO", "Ada Lovelace"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	colleague, mislaid := c.join(t, "Colleague", "Blaise Pascal"), c.join(t, "Mislaid", "Carl Gauss")
	founder.create(t, map[string]any{"title": "Known to all"})
	awaitSame(t, founder, colleague, mislaid)
	mislaid.pause(t)
	kept := mislaid.create(t, map[string]any{"title": "Typed on the train"}).ID
	mislaid.running.stop(t)
	founder.shutOut(t, "Carl Gauss", "left", "Mislaid")

	mislaid.start(t)
	mislaid.resume(t)
	await(t, "the laptop is refused", agreeTime, func() bool { return mislaid.toldBy(t, "device_revoked") })
	if founder.shows(kept) {
		t.Fatal("a device that is shut out shares")
	}
	page := &runbook{page: "found-laptop.md", vars: map[string]string{"NODE": colleague.folder, "LOST": "Desktop Mislaid"}}
	letIn := page.commands(t)[0]
	failure(t, "forbidden", page.words(t, letIn)...) // on a technician's device
	page.vars["NODE"] = founder.folder
	page.follow(t)
	await(t, "its work comes along", agreeTime, func() bool { return founder.shows(kept) })
	awaitSame(t, founder, colleague, mislaid)
	if aside := founder.setAside(t); len(aside) != 0 {
		t.Errorf("its work is set aside: %v", aside)
	}
	failure(t, "conflict", page.words(t, letIn)...)
	if status := get[api.SyncStatus](t, mislaid, "/sync"); status.ShutOut {
		t.Errorf("it still says %q", status.Sentence)
	}
}
