package soak

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/program"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection/connectiontest"
	monitoringservice "holdfast/backend/itsm/monitoring/service"
	"holdfast/backend/remote/remotetest"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

const (
	siteCode    = "LYO"
	keptBackups = 2
)

var spaces = []record.Space{record.Organisation, record.SiteSpace(siteCode)}

// soakSite is the cluster under test, its mail servers, and what it must hold in the end.
type soakSite struct {
	clock           fastClock
	nodes, desktops []*device
	imap            *remotetest.IMAP
	smtp            *remotetest.SMTP
	alertSource     monitoringservice.SourceToken
	service         string

	titles      []string          // of the incidents that must exist exactly once
	notes       map[string]int    // how many were written, by ticket id
	attachments map[string]string // the content, by API path
	receipts    map[string]string // the Message-ID, by subject
}

func newSite(t *testing.T, desktops int) *soakSite {
	s := &soakSite{
		imap: remotetest.StartIMAP(t), smtp: remotetest.StartSMTP(t),
		notes: map[string]int{}, attachments: map[string]string{}, receipts: map[string]string{},
	}
	backupFolder := t.TempDir() // before the devices, so that it is removed after they have stopped
	founder := newDevice(t, program.Node, &s.clock)
	options := site.SiteOptions{Name: "Lyon office", Code: siteCode, Person: "Ana", BerlinCalendar: true}
	if _, err := founder.CreateSite(t.Context(), options); err != nil {
		t.Fatal(err)
	}
	founder.Settle(t)
	if _, err := founder.Parts().Cluster.RecoveryKey(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	s.nodes = []*device{founder}
	for i := range desktops {
		s.desktops = append(s.desktops, s.enrol(t, program.Desktop, fmt.Sprint("Technician ", i)))
	}
	for range 2 {
		s.nodes = append(s.nodes, s.enrol(t, program.Node, ""))
	}
	s.waitForVoters(t)
	s.converge(t)
	s.configure(t, founder.App, backupFolder)
	s.converge(t)
	return s
}

// configure sets up a service, the mailbox, an alert source and daily backups.
func (s *soakSite) configure(t *testing.T, admin *apptest.App, backupFolder string) {
	s.service = admin.CreateLiveService(t, "Printing")
	connectiontest.Connect(t, admin, "mailbox", apptest.Fields{
		"email": "help@northlake.example", "imap_server": s.imap.Address, "smtp_server": s.smtp.Address,
	})
	source := admin.Create(t, "alert_source", apptest.Fields{"title": "Monitoring"})
	s.alertSource = apptest.Post[monitoringservice.SourceToken](t, admin, "/alert-sources/"+source+"/token", nil)
	apptest.Call[any](t, admin, http.MethodPut, "/backups/schedule", operations.BackupScheduleRequest{Schedule: operations.BackupSchedule{
		Target: operations.BackupTarget{Location: backupFolder}, At: "04:00", EveryHours: 24,
		Keep: operations.BackupRetention{Last: keptBackups},
	}})
}

func (s *soakSite) enrol(t *testing.T, role program.Role, person string) *device {
	var invite operations.Invite
	waittest.For(t, "an invitation", func() (err error, ok bool) {
		invite, err = s.nodes[0].Parts().Cluster.Invite(t.Context(), operations.InviteRequest{Role: string(role)})
		return err, err == nil
	})
	d := newDevice(t, role, &s.clock)
	if _, err := d.Join(t.Context(), api.JoinOptions{Invite: invite.Text, Person: person}); err != nil {
		t.Fatal(err)
	}
	return d
}

func (s *soakSite) devices() []*device { return slices.Concat(s.nodes, s.desktops) }

// leader waits until a node leads, and returns it.
func (s *soakSite) leader(t *testing.T) *device {
	return s.nodes[waittest.For(t, "a leader", func() (int, bool) {
		at := slices.IndexFunc(s.nodes, (*device).isLeader)
		return at, at >= 0
	})]
}

func (s *soakSite) waitForVoters(t *testing.T) {
	waittest.Len(t, "voters", len(s.nodes), func() []site.Member {
		cluster, err := s.leader(t).Services().Sync.Members(t.Context())
		if err != nil {
			return nil
		}
		return slices.DeleteFunc(cluster.Members, func(m site.Member) bool { return !m.Voter })
	})
}

// converge waits until no device has a tentative edit, and all have the same history and the same digest of their records.
func (s *soakSite) converge(t *testing.T) {
	t.Helper()
	waittest.Len(t, "differences between the devices", 0, func() (differences []string) {
		for i, d := range s.devices() {
			if pending := d.Store().PendingCount(); pending > 0 {
				differences = append(differences, fmt.Sprintf("device %d has %d tentative edits", i, pending))
			}
			for _, space := range spaces {
				if got, want := d.Store().Frontier(space), s.nodes[0].Store().Frontier(space); got != want {
					differences = append(differences, fmt.Sprintf("device %d is at %d of %d in %s", i, got.Commit, want.Commit, space))
				}
			}
		}
		return differences
	})
	for _, d := range s.devices() {
		d.AwaitLists(t.Context())
	}
}

// restartDevices restarts a node and a desktop. Restarts hide leaks, so half of the desktops and at least one node never restart, and
// the leader restarts only on the first two days.
func (s *soakSite) restartDevices(t *testing.T, day int) {
	node := s.leader(t)
	if at := slices.IndexFunc(s.nodes, func(d *device) bool { return d.starts > 1 && d != node }); day >= 2 && at >= 0 {
		node = s.nodes[at]
	}
	node.stop(t)
	desktop := s.desktops[day%(len(s.desktops)/2)]
	s.work(t, desktop)
	desktop.stop(t)
	s.leader(t)
	node.start(t)
	desktop.start(t)
	desktop.reopenStream(t)
}
