package scenario

import (
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote/channels/channelstest"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/conflict"
)

// releasedConfiguration has a file in each folder in which 0.4 keeps rules and dashboards.
var releasedConfiguration = map[string]string{
	"automation/ibis.yaml": "label: Tag the ibis\nwhen: [created]\nif: {title: [ibis]}\nthen:\n  tags: [by-rule]\n",
	"chat-rules/heron.yaml": "label: Announce the heron\nwhen: [created]\nif: {title: [heron]}\nthen:\n  tags: [by-chat-rule]\n" +
		"  chat:\n    - {channel: Operations, text: \"Seen: {title}\"}\n",
	"dashboards/plain.yaml": "label: Plain board\nperiod: month\ntiles:\n- {figure: created, by: team}\n",
	"extended-dashboards/rich.yaml": "label: Rich board\nperiod: quarter\ntiles:\n" +
		"- {figure: count, by: \"site,status\", kind: asset, period: all, title: Assets, chart: pivot}\n",
}

// movedFilesMessage begins the message of the version that empties the former folders.
const movedFilesMessage = "Move all rules to automation/"

// rollingUpgrade is a cluster of the latest release. The administrator's laptop A is upgraded last, and B first.
type rollingUpgrade struct {
	*cluster
	notes map[string]string // the note on each ticket that was logged
}

// Each version leads in turn, while the laptop of the latest release works online and offline.
func TestThreeNodesAreUpgradedOneByOne(t *testing.T) {
	t.Parallel()
	old := releasedProgram(t)
	if old == "" {
		return
	}
	u := &rollingUpgrade{cluster: startNodes(t, old), notes: map[string]string{}}
	u.a, u.b = u.joinWith(t, old, "A"), u.joinWith(t, old, "B")
	chat := channelstest.Start(t, channel.Slack) // A rule does nothing while its channel is missing.
	chat.Config.Name = "Operations"
	u.a.call(t, http.MethodPut, "/channels/"+chat.Config.ID.String(), chat.SaveRequest(), nil)
	for name, text := range releasedConfiguration {
		writeDraft(t, u.a, name, func(string) string { return text })
	}
	commit := publishFiles(t, u.a, nil)
	for _, d := range u.allDevices() {
		await(t, d.name+" follows the rules", syncTimeout, func() bool {
			return get[configedit.ConfigStatus](t, d, "/config").Commit == commit
		})
	}
	u.b.restartWith(t, "")
	u.work(t, "with old nodes")
	await(t, "the new desktop warns of the old nodes", syncTimeout, func() bool { return u.b.notice("older_node") != "" })

	u.nodes[2].restartWith(t, "")
	u.moveLeadershipTo(t, old)
	u.work(t, "under an old leader")

	u.a.pause(t)
	u.logTicket(t, u.a, "offline during the second node's upgrade")
	u.nodes[1].restartWith(t, "")
	u.moveLeadershipTo(t, "")
	u.a.resume(t)
	u.work(t, "under a new leader")

	u.nodes[0].restartWith(t, "")
	u.work(t, "with new nodes")
	u.checkSharedConfiguration(t)

	u.a.pause(t)
	u.logTicket(t, u.a, "offline before the laptop's upgrade")
	u.a.restartWith(t, "")
	if waiting := get[site.SyncStatus](t, u.a, "/sync").Waiting; waiting < 2 {
		t.Errorf("the upgraded laptop has %d unsynced edits", waiting)
	}
	u.a.resume(t)
	u.work(t, "after the upgrade")
	await(t, "the last upgrade lets the leader move the files", syncTimeout, func() bool {
		return strings.Contains(string(u.a.getRaw(t, "/config/log")), movedFilesMessage)
	})
	u.work(t, "after the move")
	u.checkNothingIsLost(t)
}

func (u *rollingUpgrade) joinWith(t *testing.T, program, name string) *device {
	t.Helper()
	d := newDesktop(name, filepath.Join(t.TempDir(), "data"))
	d.program = program
	d.run(t, "join", "--data", d.folder, u.nodes[0].inviteOverAPI(t, "desktop"), "--person", "Person "+name)
	d.start(t)
	await(t, name+" knows its person", syncTimeout, func() bool { return d.hasRecord(d.person) })
	return d
}

// logTicket creates a ticket that both rules match, and adds a note.
func (u *rollingUpgrade) logTicket(t *testing.T, d *device, when string) {
	t.Helper()
	id, note := d.create(t, map[string]any{"title": "An ibis and a heron " + when}).ID, d.name+" wrote this "+when
	d.addComment(t, id, "note", note)
	u.notes[id] = note
}

// work logs a ticket on each laptop, and waits until every device has the same data.
func (u *rollingUpgrade) work(t *testing.T, when string) {
	t.Helper()
	u.logTicket(t, u.a, when)
	u.logTicket(t, u.b, when)
	awaitConverged(t, u.allDevices()...)
}

// moveLeadershipTo restarts the leader until a node that runs the given program leads.
func (u *rollingUpgrade) moveLeadershipTo(t *testing.T, program string) {
	t.Helper()
	for range 30 {
		leads, others := u.leader(t)
		if leads.program == program {
			return
		}
		leads.running.stop(t)
		await(t, "another node leads", syncTimeout, func() bool {
			return slices.ContainsFunc(get[site.Members](t, others[0], "/sync/members").Members, func(m site.Member) bool {
				return m.Leader && m.Address != leads.ready.Address
			})
		})
		leads.start(t)
	}
	t.Fatal("the lead never came to such a node")
}

// checkSharedConfiguration checks that the old laptop still follows and publishes the configuration, and that the new one shows no former
// folder.
func (u *rollingUpgrade) checkSharedConfiguration(t *testing.T) {
	t.Helper()
	for _, file := range get[configedit.ConfigStatus](t, u.b, "/config").Files {
		if strings.HasPrefix(file.Path, "chat-rules/") || strings.HasPrefix(file.Path, "extended-dashboards/") {
			t.Errorf("the new laptop shows %s", file.Path)
		}
	}
	commit := publishFiles(t, u.a, map[string]func(string) string{
		"priorities.yaml": func(before string) string { return strings.Replace(before, "label: Critical", "label: All hands", 1) },
	})
	for _, d := range []*device{u.a, u.b} {
		await(t, d.name+" follows the old laptop's publication", syncTimeout, func() bool {
			return get[configedit.ConfigStatus](t, d, "/config").Commit == commit &&
				strings.Contains(string(d.getRaw(t, "/meta")), "All hands")
		})
		boards := string(d.getRaw(t, "/dashboards"))
		if !strings.Contains(boards, "Plain board") || !strings.Contains(boards, "Rich board") {
			t.Errorf("%s has the dashboards %s", d.name, boards)
		}
		if history := string(d.getRaw(t, "/config/log")); strings.Contains(history, movedFilesMessage) {
			t.Errorf("the files were moved before the last laptop's upgrade: %s", history)
		}
	}
}

// checkNothingIsLost checks each ticket's number, note and tags on both laptops, and that no conflict or warning is left.
func (u *rollingUpgrade) checkNothingIsLost(t *testing.T) {
	t.Helper()
	for _, d := range []*device{u.a, u.b} {
		for id, note := range u.notes {
			await(t, "both rules have run for what "+note, syncTimeout, func() bool {
				tags, _ := fieldOf(t, new(d.ticket(t, id).RecordView), "tags").Value.([]any)
				return slices.Contains(tags, "by-rule") && slices.Contains(tags, "by-chat-rule")
			})
			if view := d.ticket(t, id); view.Number == nil || !slices.Contains(commentsOn(&view, "note"), note) {
				t.Errorf("%s shows %q with the number %v and the notes %q", d.name, view.Title, view.Number, commentsOn(&view, "note"))
			}
		}
		if review := get[conflict.ConflictReview](t, d, "/conflicts"); review.Total > 0 {
			t.Errorf("these wait for a decision on %s: %+v", d.name, review)
		}
	}
	if notice := u.b.notice("older_node"); notice != "" {
		t.Errorf("after the upgrade, the desktop warns: %s", notice)
	}
	checkDenseNumbers(t, u.a, siteCode)
}
