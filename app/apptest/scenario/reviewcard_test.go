package scenario

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/backend/site/conflict"
)

func TestAParkedEditListsItsCurrentAndProposedValues(t *testing.T) {
	t.Parallel()
	founder := newDesktop("Founder", initSite(t, "LYO", "Ada Lovelace", "--starter"))
	founder.start(t)
	c := &cluster{nodes: []*device{founder}}
	leaver := c.join(t, "Leaver", "Carl Gauss")
	id := founder.create(t, map[string]any{"title": "Printer jams"}).ID
	mustRun(t, "change", "--data", founder.folder, "Carl Gauss", "roles=administrator") // adds the role
	awaitConverged(t, founder, leaver)

	leaver.running.kill(t)
	mustRun(t, "change", "--data", founder.folder, "Carl Gauss", "active=no")
	founder.running.kill(t)
	mustRun(t, "change", "--data", leaver.folder, "--wait", "0s", "Carl Gauss", "active=yes", "roles-=technician")
	mustRun(t, "change", "--data", leaver.folder, "--wait", "0s", id, "assignee=me")
	founder.start(t)
	leaver.start(t)
	await(t, "his edits are in review", syncTimeout, func() bool { return len(founder.parkedCodes(t)) == 2 })

	var listed []string
	for _, parked := range get[conflict.ConflictReview](t, founder, "/conflicts").Parked {
		for _, one := range parked.Proposed {
			slices.Sort(one.Current)
			listed = append(listed, fmt.Sprint(one.Field, one.Current, one.Proposed))
		}
	}
	for _, want := range []string{"active[false] [true]", "roles[Administrator Technician] [Administrator]", "assignee[] [Carl Gauss]"} {
		if !slices.Contains(listed, want) {
			t.Errorf("the review lists %q, without %q", listed, want)
		}
	}
}
