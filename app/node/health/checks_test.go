package health

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

const day = 24 * time.Hour

var start = time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)

// healthyNodes returns the nodes a, b and c. The first leads, and the last makes the backups.
func healthyNodes() (nodes []Node) {
	for _, name := range []string{"a", "b", "c"} {
		nodes = append(nodes, Node{ID: name, Name: name, Joined: start.Add(-30 * day), Observation: Observation{At: start, Sample: Sample{
			HasQuorum: true, Disk: Disk{Free: 5e9, Size: 100e9},
			Certificates: map[string]time.Time{DeviceCertificate: start.Add(300 * day)},
		}}})
	}
	nodes[0].IsLeader, nodes[0].Reachable = true, map[string]bool{"a": true, "b": true, "c": true}
	nodes[2].LastBackup = start.Add(-6 * day)
	return nodes
}

func TestWhichChecksRaiseAlerts(t *testing.T) {
	earlier := start.Add(-time.Hour)
	for _, c := range []struct {
		name, want string
		change     func(a, b, c *Node)
	}{
		{"healthy", "", func(_, _, _ *Node) {}},
		{"a dead node's old values do not count", "reachable c", func(a, _, c *Node) { a.Reachable["c"], c.Disk.Free = false, 0 }},
		{"no quorum", "reachable a, quorum b, reachable c", func(a, b, c *Node) { a.At, b.HasQuorum, c.At = earlier, false, earlier }},
		{"a laptop has heard one node since it woke", "", func(a, _, c *Node) { a.At, c.At = earlier, earlier }},
		{"a node that has not reported makes the backups", "", func(_, _, c *Node) { c.Observation = Observation{} }},
		{"busy", "", func(_, b, _ *Node) { b.Lag, b.Unsynced = Backlog{900, Interval}, Backlog{900, time.Minute} }},
		{"behind", "replication b, replication c", func(_, b, c *Node) { b.Lag.Age, c.Lag.Count = time.Minute, 10_000 }},
		{"stuck", "mail, unsynced a", func(a, _, _ *Node) { a.Mail.Age, a.Unsynced.Age = time.Hour, 15*time.Minute }},
		{"disks", "disk a, disk b", func(a, b, c *Node) {
			a.Disk.Free, b.Disk, c.Disk = 4e9, Disk{Free: 9e8, Size: 2e9}, Disk{Free: 10e9, Size: 4e12}
		}},
		{"damage", "database b", func(_, b, _ *Node) { b.IsDamaged = true }},
		{"certificate", "certificate a", func(a, _, _ *Node) { a.Certificates[GatewayCertificate] = start.Add(13 * day) }},
		{"one of two schedules fails", "backup_schedule b", func(_, b, c *Node) {
			b.Schedule, c.Schedule = Schedule{IsEnabled: true, IsFailing: true}, Schedule{IsEnabled: true}
		}},
		{"old backup", "backup", func(_, _, c *Node) { c.LastBackup = start.Add(-7 * day) }},
		{"no backup", "backup", func(_, _, c *Node) { c.LastBackup = time.Time{} }},
		{"no backup of a new cluster", "", func(a, b, c *Node) {
			c.LastBackup, a.Joined, b.Joined, c.Joined = time.Time{}, earlier, earlier, earlier
		}},
	} {
		nodes := healthyNodes()
		c.change(&nodes[0], &nodes[1], &nodes[2])
		var raised []string
		for _, check := range Evaluate(nodes).Checks {
			if check.State == Failing && !check.IsAdvisory {
				raised = append(raised, check.Series())
			}
		}
		if got := strings.Join(raised, ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestStreaksNeedConsecutiveRoundsWithoutSleep(t *testing.T) {
	// In the input, x is a failing round, . a passing one, and z a failing one after a night's sleep. ! marks a complete streak.
	for rounds, want := range map[string]string{"xxxxxx": "--!--!", "xx.xxx": "-----!", "xxzxx": "----!", "zzzz": "----"} {
		var streaks Streaks
		now, got := start, ""
		for _, round := range rounds {
			if now = now.Add(Interval); round == 'z' {
				now = now.Add(8 * time.Hour)
			}
			if streaks.NextRound(now); round != '.' && streaks.Extend("disk", 3*Interval) {
				got += "!"
			} else {
				got += "-"
			}
		}
		if got != want {
			t.Errorf("%s: got %s, want %s", rounds, got, want)
		}
	}
}

func TestLagGrowsOnlyWhileANodeDoesNotKeepUp(t *testing.T) {
	var meter LagMeter
	for i, step := range []struct {
		held, missing uint64
		want          time.Duration
	}{{10, 5, 0}, {90, 7, 0}, {91, 20, Interval}, {91, 40, 2 * Interval}, {131, 0, 0}} {
		if got := meter.Measure(step.held, step.missing, start.Add(time.Duration(i)*Interval)); got.Age != step.want {
			t.Errorf("step %d: got %v, want %v", i, got.Age, step.want)
		}
	}
}

func FuzzParseSample(f *testing.F) {
	valid, _ := json.Marshal(healthyNodes()[0].Sample)
	for _, seed := range []string{string(valid), "null", "[", `{"leader":true,"disk":{"size":-1},"later":1}`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, encoded string) {
		nodes := healthyNodes()
		nodes[0].Sample, _ = ParseSample(encoded)
		for _, check := range Evaluate(nodes).Checks {
			if check.Value.String() == "" || check.Wording().Problem.IsZero() {
				t.Errorf("%s cannot be shown", check.Series())
			}
		}
	})
}

func TestARestoredNodeAsksForANewBackupSchedule(t *testing.T) {
	check := Evaluate([]Node{{ID: "restored", Joined: start, Observation: Observation{At: start}}}).backupCheck()
	advice := check.Wording().Advice.String()
	if check.State != Failing || check.Value.String() != "None by the current nodes" || !strings.Contains(advice, "needs a new schedule") {
		t.Errorf("the check is %s with %q and the advice %q", check.State, check.Value, advice)
	}
}

func TestAStaleReportClaimsNothingAboutThePresent(t *testing.T) {
	report := Evaluate(healthyNodes())
	if report.ExpireIfStale(start.Add(Interval)); report.Leader == nil || report.Checks[0].State != OK {
		t.Fatal("a current report has expired")
	}
	if report.ExpireIfStale(start.Add(3 * day)); report.Leader != nil {
		t.Error("a silent node still leads")
	}
	values := map[string]string{Reachable: "Unknown", Quorum: "Unknown", Backup: "Last known: 9 days old", Database: "Last known: Intact"}
	for _, check := range report.Checks {
		if want, isListed := values[check.Name]; check.State != Unknown || isListed && check.Value.String() != want {
			t.Errorf("%s is %s with %q", check.Series(), check.State, check.Value)
		}
	}
}

func TestOnlyAMissingScheduleIsUnused(t *testing.T) {
	for schedule, want := range map[Schedule]bool{{}: true, {IsEnabled: true}: false, {IsFailing: true}: false} {
		if got := scheduleCheck(schedule).IsUnused; got != want {
			t.Errorf("%+v: unused is %t", schedule, got)
		}
	}
}
