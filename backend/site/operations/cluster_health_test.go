//holdfast:serial

package operations

import (
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// failedChecks returns the names of the checks that failed.
func failedChecks(checks []site.Check) (names []string) {
	for _, check := range checks {
		if !check.OK {
			names = append(names, check.Name)
		}
		if check.Sentence.IsZero() {
			names = append(names, check.Name+" says nothing")
		}
	}
	return names
}

func TestAnotherNodesBackupCounts(t *testing.T) {
	now := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	recent, old := now.AddDate(0, 0, -1), now.AddDate(0, 0, -9)
	for name, c := range map[string]struct {
		own      *Backup
		reported time.Time
		want     []string
	}{
		"no node has one":          {nil, time.Time{}, []string{checkBackup}},
		"only the other has one":   {nil, recent, nil},
		"the other's is old":       {nil, old, []string{checkBackupAge}},
		"the other's is the newer": {&Backup{At: old}, recent, nil},
		"its own is the newer":     {&Backup{At: recent}, old, nil},
	} {
		node := ClusterHealth{Node: true, RecoveryKey: &now, Backup: c.own}
		if got := failedChecks(node.recoveryChecks(now, &c.reported)); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestHealthChecksReportProblems(t *testing.T) {
	now := time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)
	before := func(days int) *Backup { return &Backup{At: now.AddDate(0, 0, -days)} }
	for name, c := range map[string]struct {
		care ClusterHealth
		want []string
	}{
		"a desktop that agrees on nothing": {ClusterHealth{}, nil},
		"a new node":                       {ClusterHealth{Node: true}, []string{checkRecoveryKey, checkBackup}},
		"a node that is looked after":      {ClusterHealth{Node: true, RecoveryKey: &now, Backup: before(6)}, nil},
		"a node with an old backup":        {ClusterHealth{Node: true, RecoveryKey: &now, Backup: before(7)}, []string{checkBackupAge}},
	} {
		if got := failedChecks(c.care.recoveryChecks(now, nil)); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
	members := site.Members{
		Members: []site.Member{{ID: "1", Name: "N1", Healthy: true, Leader: true}, {ID: "2", Name: "N2"}},
		Warning: i18n.Verbatim("An even number."),
	}
	if got := failedChecks(memberChecks(&members, "1")); !slices.Equal(got, []string{checkNode, checkNodes}) {
		t.Errorf("nodes, as their leader sees them: %v", got)
	}
	if got := failedChecks(memberChecks(&members, "2")); !slices.Equal(got, []string{checkNodes}) {
		t.Errorf("nodes, as one sees them that does not lead: %v", got)
	}
	members.Members[0].Leader = false
	if got := failedChecks(memberChecks(&members, "1")); !slices.Equal(got, []string{checkLeader}) {
		t.Errorf("nodes without a leader: %v", got)
	}
	members.Starting = true
	if got := failedChecks(memberChecks(&members, "1")); len(got) > 0 {
		t.Errorf("nodes without a leader yet: %v", got)
	}
	members.Starting = false
	members.ObservedOnly = true
	if got := failedChecks(memberChecks(&members, "1")); len(got) > 0 {
		t.Errorf("nodes that are only seen: %v", got)
	}
	if got := failedChecks(DeviceChecks(&store.Health{})); len(got) > 0 {
		t.Errorf("a device that is well: %v", got)
	}
	ill := store.Health{
		ClockSuspicion: i18n.Verbatim("It is 1970."), FolderWarning: i18n.Verbatim("It is away."), Rebuilt: "/old", DiskFull: true,
	}
	if got := failedChecks(DeviceChecks(&ill)); !slices.Equal(got, []string{"clock", "folder", "rebuilt", checkDisk}) {
		t.Errorf("a device that is ill: %v", got)
	}
}
