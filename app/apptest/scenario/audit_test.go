package scenario

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"holdfast/backend/engine/audit"
)

// TestHistoryIsVerifiedWithoutTheDevice exports a site's history, verifies it without a data folder, and then tampers with one outcome.
func TestHistoryIsVerifiedWithoutTheDevice(t *testing.T) {
	t.Parallel()
	folder := filepath.Join(t.TempDir(), "data")
	mustRun(t, "init", "--data", folder, "--site", "LYO", "--name", "Lyon office", "--person", "Ada Lovelace", "--starter", "--sample")
	file := filepath.Join(t.TempDir(), "history.jsonl")
	// The sample contracts renew automatically meanwhile, so the export ends somewhere between two readings of the device's commits.
	before := commitsOf(t, folder)
	mustRun(t, "audit", "export", file, "--data", folder)
	after := commitsOf(t, folder)

	nowhere := filepath.Join(t.TempDir(), "nowhere")
	report := mustRunJSON[audit.Report](t, "audit", "verify", file, "--data", nowhere)
	if len(report.Spaces) != 2 || report.Spaces[0].Commits == 0 || report.Devices != 1 {
		t.Errorf("%+v", report)
	}
	for _, verified := range report.Spaces {
		if space := string(verified.Space); verified.Commits < before[space] || verified.Commits > after[space] {
			t.Errorf("%s: the device stood at %d and then %d, the history at %d", space, before[space], after[space], verified.Commits)
		}
	}
	if _, err := os.Stat(nowhere); !os.IsNotExist(err) {
		t.Error("verifying made a data folder")
	}

	altered := tamperWithOutcome(t, file, 5)
	end := runHoldfast(t, "audit", "verify", altered)
	if end.code != 3 || !strings.Contains(end.stderr, "entry 5 of ") {
		t.Errorf("the altered history ended with %d: %s", end.code, end.stderr)
	}
}

// commitsOf returns the last commit number of each space in a data folder.
func commitsOf(t *testing.T, folder string) map[string]uint64 {
	t.Helper()
	commits := map[string]uint64{}
	for _, s := range statusOf(t, folder).Spaces {
		count, err := strconv.ParseUint(s.Commit, 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		commits[s.Space] = count
	}
	return commits
}

// tamperWithOutcome flips one bit in the outcome of the entry with that number, in the first space that has one, and returns the new
// file.
func tamperWithOutcome(t *testing.T, file string, number uint64) string {
	t.Helper()
	whole, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	lines := bytes.SplitAfter(whole, []byte("\n"))
	for i, raw := range lines {
		var c audit.Commit
		if json.Unmarshal(raw, &c) != nil || c.Number != number {
			continue
		}
		c.Outcome[len(c.Outcome)-1] ^= 1
		again, err := json.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		lines[i] = append(again, '\n')
		altered := filepath.Join(t.TempDir(), "altered.jsonl")
		if err := os.WriteFile(altered, bytes.Join(lines, nil), 0o600); err != nil {
			t.Fatal(err)
		}
		return altered
	}
	t.Fatalf("the history has no entry %d", number)
	return ""
}
