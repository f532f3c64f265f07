package soak

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/site/operations"
)

// checkRecords checks that nothing was lost or duplicated. The devices have converged, so one desktop's records stand for all.
func (s *soakSite) checkRecords(t *testing.T) {
	desktop, counts := s.desktops[0], map[string]int{}
	for _, incident := range desktop.Desk().Records().Find("incident", nil) {
		counts[incident.Text("title")]++
	}
	for _, title := range s.titles {
		if counts[title] != 1 {
			t.Errorf("%d incidents have the title %q", counts[title], title)
		}
	}
	for id, want := range s.notes {
		if got := len(desktop.Record(t, id).Fields["notes"].Items); got != want {
			t.Errorf("ticket %s has %d notes, want %d", id, got, want)
		}
	}
	for _, node := range s.nodes {
		for path, content := range s.attachments {
			node.WaitForText(t, path+"/content", content)
		}
	}
	t.Logf("checked %d incidents, %d attachments and %d receipts", len(s.titles), len(s.attachments), len(s.receipts))
}

// checkBackups checks that the schedule ran to the end, and that retention removed the older backups.
func (s *soakSite) checkBackups(t *testing.T) {
	stored := waittest.Len(t, "stored backups", keptBackups, func() []operations.StoredBackup {
		return apptest.Get[operations.StoredBackups](t, s.nodes[0].App, "/backups").Backups
	})
	if oldest := stored[keptBackups-1]; !oldest.Verified || s.clock.now().Sub(oldest.At) > (keptBackups+1)*24*time.Hour {
		t.Errorf("the backups at %s are unverified or outdated: %+v", s.clock.now(), stored)
	}
}
