package command

import (
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

func TestStatusStatesAnOutageOnceAndExplainsUnconnectedDesktops(t *testing.T) {
	printed := func(status *api.Status) string {
		var out strings.Builder
		var labels kindLabels
		printStatus(printer{Writer: &out}, status, time.UTC, labels)
		return out.String()
	}
	var status api.Status
	status.Peers = []site.Peer{{Role: "node", Connected: true}, {Role: "desktop"}}
	if out := printed(&status); !strings.Contains(out, "desktops sync through it") {
		t.Errorf("with a node, the status is:\n%s", out)
	}
	status.Peers[0].Connected, status.Outage, status.Sentence = false, &site.Outage{}, i18n.Verbatim("No node.")
	status.Checks = []site.Check{{Name: "disk", OK: true}, {Name: "node_contact", Sentence: i18n.Verbatim("No node. Email is delayed.")}}
	out := printed(&status)
	if !strings.Contains(out, "Failed health checks: node_contact\n") {
		t.Errorf("the failed check is not named:\n%s", out)
	}
	if strings.Count(out, "No node.") != 1 || !strings.Contains(out, "Email is delayed.") || strings.Contains(out, "sync through it") {
		t.Errorf("without a node, the status is:\n%s", out)
	}
}

func TestStatusAccountsForAllPendingEditsAndDelayedWork(t *testing.T) {
	var out strings.Builder
	var labels kindLabels
	var status api.Status
	status.Waiting, status.Spaces = 29, []site.SpaceStatus{{Label: i18n.Verbatim("Organisation"), Pending: 2}}
	printStatus(printer{Writer: &out}, &status, time.UTC, labels)
	printDelays(printer{Writer: &out}, &operations.Delays{
		Delays: []site.Delay{
			{Label: i18n.Verbatim("Unsent pages"), Count: new(3)}, {Label: i18n.Verbatim("Webhooks"), Count: new(0)},
			{Label: i18n.Verbatim("Webhooks")},
		},
		Capabilities: []site.Capability{{Key: "emergency_sender", Sentence: i18n.Verbatim("No sender.")}},
	})
	got := strings.Join(strings.Fields(out.String()), " ")
	if !strings.Contains(got, "(new spaces) - - 27 -") || !strings.HasSuffix(got, "DELAYED COUNT Unsent pages 3 No sender.") {
		t.Errorf("the status is:\n%s", &out)
	}
}
