package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/app/api"
	"holdfast/backend/core/porttest"
	governanceservice "holdfast/backend/itsm/governance/service"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
)

// publishFiles writes files to a device's configuration draft and publishes it.
func publishFiles(t *testing.T, d *device, files map[string]func(before string) string) string {
	t.Helper()
	for name, write := range files {
		path := "/config/file?path=" + name
		var file site.ConfigFile
		_ = d.try(http.MethodGet, path, nil, &file) // A file that does not exist yet has no text.
		var edited configedit.ConfigEditResult
		if err := d.try(
			http.MethodPut, path, map[string]any{"text": write(file.Text), "base": file.Commit}, &edited,
		); err != nil || len(edited.Problems) > 0 {
			t.Fatalf("%s: %v %+v", name, err, edited.Problems)
		}
	}
	var publication configedit.Publication
	if err := d.try(
		http.MethodPost, "/config/publish", map[string]any{"message": "What is new"}, &publication,
	); err != nil || publication.Commit == "" {
		t.Fatalf("%v: %+v", err, publication)
	}
	return publication.Commit
}

// hasAllHandsPriority reports whether a kind's priorities include the label that the test publishes.
func hasAllHandsPriority(kind site.KindView) bool {
	return slices.ContainsFunc(kind.Fields, func(f site.FieldMeta) bool {
		return f.Name == "priority" && slices.ContainsFunc(f.Choices, func(c site.Choice) bool { return c.Label == "All hands" })
	})
}

// TestAReleasedDesktopSyncsWithThisVersion runs a desktop of each release in a cluster that uses newer features. It follows the
// configuration, and fields that it does not know survive when it edits the others.
func TestAReleasedDesktopSyncsWithThisVersion(t *testing.T) {
	forEachRelease(t, syncReleasedDesktop)
}

func syncReleasedDesktop(t *testing.T, program string) {
	c := &cluster{}
	node := &device{name: "N1", folder: filepath.Join(t.TempDir(), "data")}
	gateway := porttest.Reserve(t)
	node.args = []string{
		"node", "--listen", porttest.Reserve(t), "--gateway", gateway, "--bootstrap", "--cluster", "Works", "--site", siteCode,
	}
	node.start(t)
	c.nodes = []*device{node}
	c.a = c.join(t, "A", "Ada Lovelace")
	old := newDesktop("old", filepath.Join(t.TempDir(), "data"))
	old.program = program
	old.run(t, "join", "--data", old.folder, node.invite(t, "desktop"), "--person", "Blaise Pascal", "--device", "Old desktop")
	old.start(t)
	await(t, "both know both people", syncTimeout, func() bool {
		return get[site.Page](t, old, "/people").Total == 2 && get[site.Page](t, c.a, "/people").Total == 2
	})

	text := func(content string) func(string) string { return func(string) string { return content } }
	commit := publishFiles(t, c.a, map[string]func(string) string{
		"priorities.yaml":      func(before string) string { return strings.Replace(before, "label: Critical", "label: All hands", 1) },
		"fields/incident.yaml": text("kinds: [incident]\nfields:\n  - {key: floor, label: Floor, type: text}\n"),
		"rights/problems.yaml": text("rights:\n  - role: administrator\n    may: [\"problem.*\"]\n"),
		"workflows/problem.yaml": text(
			"states:\n  - {key: new, label: Noticed, phase: open, initial: true}\n  - {key: done, label: Done, phase: closed}\ntransitions:\n  - {from: new, to: done, label: End}\n",
		),
		"branding/branding.yaml":   text("name: Works\ncolour: teal\n"),
		"templates/kinds/vpn.yaml": text("label: VPN again\nkind: problem\nfields:\n  title: VPN drops\n"),
	})
	for _, d := range []*device{c.a, old} {
		await(t, d.name+" follows the configuration", syncTimeout, func() bool {
			return get[configedit.ConfigStatus](t, d, "/config").Commit == commit
		})
	}
	if !slices.ContainsFunc(get[site.Meta](t, old, "/meta").Kinds, hasAllHandsPriority) {
		t.Error("the old desktop says that it follows, and calls the priority as before")
	}

	ticket := c.a.create(t, map[string]any{"title": "VPN drops", "floor": "Cellar"})
	var problem site.RecordView
	if err := c.a.try(
		http.MethodPost, "/records/problem", map[string]any{"fields": map[string]any{"title": "VPN drops again and again"}}, &problem,
	); err != nil {
		t.Fatal(err)
	}
	if err := c.a.try(
		http.MethodPost, "/records/"+ticket.ID+"/links", map[string]any{"as": "caused_by", "to": problem.ID}, nil,
	); err != nil {
		t.Fatal(err)
	}
	await(t, "the old desktop shows the ticket", syncTimeout, func() bool { return old.hasRecord(ticket.ID) })
	if err := old.try(http.MethodPost, "/records/"+ticket.ID+"/changes", map[string]any{"changes": []any{
		map[string]any{"op": "set", "field": "location", "value": "Building 2"},
	}}, nil); err != nil {
		t.Fatal(err)
	}
	await(t, "the new desktop shows what the old one changed", syncTimeout, func() bool {
		return fieldOf(t, new(c.a.ticket(t, ticket.ID).RecordView), "location").Value == "Building 2"
	})
	if floor := fieldOf(t, new(c.a.ticket(t, ticket.ID).RecordView), "own_floor"); floor.Value != "Cellar" {
		t.Errorf("the field of one's own is %v after the old desktop changed another one", floor.Value)
	}
	if links := get[site.LinkList](t, c.a, "/records/"+ticket.ID+"/links").Links; len(links) != 1 || links[0].Record.ID != problem.ID {
		t.Errorf("the links are %+v", links)
	}
	mine := old.create(t, map[string]any{"title": "From the old desktop"})
	await(t, "the ticket of the old desktop has its number", syncTimeout, func() bool {
		return c.a.hasRecord(mine.ID) && c.a.ticket(t, mine.ID).Number != nil
	})
	awaitConverged(t, node, c.a, old)
	checkReadsNewMailFeatures(t, c.a, old, ticket.ID)
	checkSyncsBesideNewReporting(t, c.a, old)
	checkReceivesPhoneEdits(t, pairPhone(t, c.a, node, gateway), node, c.a, old)
	checkFollowsNewErasures(t, c.a, old)
	awaitConverged(t, node, c.a, old)
	checkSyncsBesideASpareLaptop(t, node, c.a, old)
}

// sideMessage is the request for an email that starts a side conversation.
var sideMessage = mailservice.EmailRequest{
	Recipients: site.Recipients{To: []site.Recipient{{Address: "support@supplier.example"}}}, Text: "Is the gateway faulty?",
	Side: &mailservice.SideRequest{Subject: "Gateway"},
}

// checkReadsNewMailFeatures starts a side conversation and adds a Graph mailbox. The old desktop takes the message for an internal note.
func checkReadsNewMailFeatures(t *testing.T, current, old *device, ticket string) {
	t.Helper()
	current.call(t, http.MethodPost, "/tickets/"+ticket+"/emails", sideMessage, nil)
	var mailbox site.RecordView
	current.call(t, http.MethodPost, "/records/mailbox", map[string]any{"fields": map[string]any{
		"title": "IT", "email": "help@works.example", "sign_in": "microsoft_graph", "relay_server": "relay.works.example", "paused": true,
	}}, &mailbox)
	awaitConverged(t, current, old)
	if !slices.ContainsFunc(old.ticket(t, ticket).Conversation, func(entry site.ConversationEntry) bool {
		return entry.Kind == "note" && strings.Contains(entry.Text, sideMessage.Text)
	}) {
		t.Errorf("the old desktop shows the conversation %+v", old.ticket(t, ticket).Conversation)
	}
	if !old.hasRecord(mailbox.ID) {
		t.Error("the old desktop does not open the mailbox")
	}
}

// checkFollowsNewErasures erases what the first release could not (tags, a login, and only the history of a text) and checks the old
// desktop.
func checkFollowsNewErasures(t *testing.T, current, old *device) {
	t.Helper()
	ticket := current.create(t, map[string]any{"title": "Called by " + pastedPassword}).ID
	current.set(t, ticket, "title", "Called by somebody")
	current.tag(t, ticket, "add", pastedPassword)
	var person site.RecordView
	current.call(
		t, http.MethodPost, "/records/person", map[string]any{"fields": map[string]any{"title": "Eva", "login": pastedPassword}}, &person,
	)
	awaitConverged(t, current, old)
	places := []governanceservice.ErasureTarget{
		{Record: ticket, Field: "title", Former: true}, {Record: ticket, Field: "tags"}, {Record: person.ID, Field: "login"},
	}
	current.call(t, http.MethodPost, "/removals", map[string]any{"places": places, "why": "Asked for"}, nil)
	await(t, "it has left the old desktop's disk", syncTimeout, func() bool { return len(filesWithPassword(t, old)) == 0 })
	if title := old.ticket(t, ticket).Title; title != "Called by somebody" {
		t.Errorf("the old desktop shows %q", title)
	}
}

// checkSyncsBesideASpareLaptop kills the node and follows the runbook for a spare laptop. The old desktop keeps syncing meanwhile, and gets
// the spare laptop's work once the node is back.
func checkSyncsBesideASpareLaptop(t *testing.T, node, admin, old *device) {
	t.Helper()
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
	if old.runsRelease(firstRelease, secondRelease) {
		end := runHoldfastWith(t, old.commandPrefix(), "join", "--data", filepath.Join(t.TempDir(), "data"), page.invite)
		if end.code == 0 || !strings.Contains(end.stderr, "Update Holdfast on this device") {
			t.Errorf("the old release joins without a node: %+v", end)
		}
	}
	page.run(t, join)
	spare.start(t)
	fromSpare := spare.create(t, map[string]any{"title": "From the spare laptop"}).ID
	await(t, "the spare laptop's ticket has left it", syncTimeout, func() bool { return admin.hasRecord(fromSpare) })
	fromOld := old.create(t, map[string]any{"title": "From the old desktop, without a node"}).ID
	fromAdmin := admin.create(t, map[string]any{"title": "From the new desktop, without a node"}).ID
	await(t, "the old desktop syncs beside the spare laptop", syncTimeout, func() bool {
		return spare.hasRecord(fromOld) && old.hasRecord(fromAdmin)
	})
	page.run(t, list)
	if said := page.outputs["devices"]; !strings.Contains(
		said, "Spare 1 was admitted by Ada Lovelace on an authorised laptop. It is provisional",
	) {
		t.Errorf("the device list says: %s", said)
	}

	node.start(t)
	awaitConverged(t, node, admin, old, spare)
	if old.ticket(t, fromSpare).Number == nil {
		t.Error("the old desktop shows the spare laptop's ticket without a number")
	}
}
