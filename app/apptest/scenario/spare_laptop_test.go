package scenario

import (
	"path/filepath"
	"strings"
	"testing"

	"holdfast/app/api"
)

// This kills the node and follows the runbook for a spare laptop. The other desktop keeps syncing meanwhile.
func TestASpareLaptopJoinsWithoutANode(t *testing.T) {
	t.Parallel()
	c := startSingleNodeCluster(t)
	node, admin, other := c.nodes[0], c.a, c.b
	spare := newDesktop("spare", filepath.Join(t.TempDir(), "data"))
	page := &runbook{page: "spare-laptop.md", outputs: map[string]string{}, vars: map[string]string{
		"ADMIN": "Desktop A", "LAPTOP": admin.folder, "SPARE": spare.folder, "PERSON": "Blaise Pascal",
		"KEY": filepath.Join(t.TempDir(), "key"),
	}}
	commands := page.commands(t)
	authorise, inviteAsAuthorised, inviteWithKey, join, list := commands[0], commands[1], commands[2], commands[3], commands[4]
	mustRun(t, "recovery-key", "--data", node.folder, "--recovery-key", page.vars["KEY"])
	page.run(t, authorise)
	await(t, "the laptop has its grant", syncTimeout, func() bool {
		return get[api.Invites](t, admin, "/sync/invites").Method == "authorised_device"
	})
	node.running.kill(t)

	page.run(t, inviteWithKey)
	page.run(t, inviteAsAuthorised)
	page.run(t, join)
	spare.start(t)
	fromSpare := spare.create(t, map[string]any{"title": "From the spare laptop"}).ID
	await(t, "the spare laptop's ticket has left it", syncTimeout, func() bool { return admin.hasRecord(fromSpare) })
	fromOther := other.create(t, map[string]any{"title": "From the other desktop, without a node"}).ID
	fromAdmin := admin.create(t, map[string]any{"title": "From the administrator, without a node"}).ID
	await(t, "the other desktop syncs beside the spare laptop", syncTimeout, func() bool {
		return spare.hasRecord(fromOther) && other.hasRecord(fromAdmin)
	})
	page.run(t, list)
	if said := page.outputs["devices"]; !strings.Contains(
		said, "Spare 1 was admitted by Ada Lovelace on an authorised laptop. It is provisional",
	) {
		t.Errorf("the device list says: %s", said)
	}

	node.start(t)
	awaitConverged(t, node, admin, other, spare)
	if other.ticket(t, fromSpare).Number == nil {
		t.Error("the other desktop shows the spare laptop's ticket without a number")
	}
}
