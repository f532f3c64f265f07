package config

import "testing"

func TestSLAFingerprintCoversEveryFileThatDeterminesPhasesAndDeadlines(t *testing.T) {
	for file, want := range map[string]bool{
		"calendars/office.yaml": true, "sla/standard.yaml": true, "levels/standard.yaml": true, "workflows/incident.yaml": true,
		"workflows/kinds/problem.yaml": true, "templates/kinds/problem.yaml": false,
	} {
		if changed := slaFingerprint(Tree{file: "before"}) != slaFingerprint(Tree{file: "after"}); changed != want {
			t.Errorf("editing %s changes the fingerprint: %t, want %t", file, changed, want)
		}
	}
}
