package scenario

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// calendarsFolder holds the calendars of the worked SLA examples, each under the name that the examples use.
const calendarsFolder = "testdata/levels"

type dueTimeExplanation struct {
	Due     string `json:"due"`
	Paused  bool   `json:"paused"`
	Version string `json:"version"`
	Skipped []struct {
		Date, Name string
		Open       bool
	} `json:"skipped"`
	Pauses []struct {
		OpenSeconds int `json:"openSeconds"`
	} `json:"pauses"`
	Notes []string `json:"notes"`
}

func explainArgs(config, calendar, start, target string, more ...string) []string {
	return append([]string{"sla", "explain", "--config", config, "--calendar", calendar, "--start", start, "--target", target}, more...)
}

func TestEveryWorkedDueTime(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		calendar, start, target, want string
		more                          []string
	}{
		{"A", "2026-03-10T10:00", "4h", "2026-03-10T14:00:00+01:00", nil},
		{"A", "2026-03-13T16:30", "8h", "2026-03-16T14:30:00+01:00", nil},
		{"A", "2026-03-13T18:00", "1h", "2026-03-16T09:00:00+01:00", nil},
		{"A", "2026-03-10T10:00", "8h", "2026-03-10T18:00:00+01:00", nil},
		{"A", "2026-04-02T15:00", "8h", "2026-04-07T13:00:00+02:00", nil},
		{"C", "2026-03-28T23:00", "8h", "2026-03-29T08:00:00+02:00", nil},
		{"B", "2026-10-30T16:00", "2h", "2026-11-02T10:00:00-05:00", nil},
		{"A7", "2026-03-28T23:30", "5h", "2026-03-29T13:00:00+02:00", nil},
		{"B", "2026-03-11T08:30+09:00", "4h", "2026-03-11T13:00:00-04:00", nil},
		{"D", "2026-03-11T11:45", "2h", "2026-03-11T14:45:00+01:00", nil},
		{"E", "2026-03-10T03:00", "6h", "2026-03-11T01:00:00Z", nil},
		{"A", "2026-03-09T09:00", "8h", "2026-03-09T17:00:00+01:00", nil},
		{"A", "2026-03-09T09:00", "8h", "2026-03-10T16:00:00+01:00", []string{"--pause", "2026-03-09T11:00/2026-03-10T10:00"}},
		{"A", "2026-04-02T16:00", "4h", "2026-04-07T10:00:00+02:00", nil},
		{"A", "2026-04-02T16:00", "4h", "2026-04-07T12:00:00+02:00", []string{"--pause", "2026-04-02T17:00/2026-04-07T09:00"}},
		{"A", "2026-03-09T09:00", "24h", "2026-03-11T15:00:00+01:00", []string{"--pause", "2026-03-09T10:00/2026-03-09T12:00"}},
		{"A", "2026-03-09T09:00", "4h", "2026-03-09T15:00:00+01:00", []string{"--pause", "2026-03-09T10:00/2026-03-09T12:00"}},
		{"A", "2026-03-09T13:00", "4h", "2026-03-09T17:00:00+01:00", nil},
		{"A", "2026-03-09T09:00", "24h", "2026-03-11T13:00:00+01:00", nil},
		{"A", "2026-03-09T16:30", "1h", "2026-03-09T17:30:00+01:00", nil},
		{"A", "2026-03-09T17:45", "4h", "2026-03-10T11:45:00+01:00", nil},
		{"A", "2026-03-09T16:30", "16h", "2026-03-11T12:30:00+01:00", nil},
		{"A", "2026-03-09T09:00", "8h", "2026-03-10T15:00:00+01:00", []string{"--pause", "2026-03-09T11:00/2026-03-10T09:00"}},
		{"A", "2026-12-24T10:00", "6h", "2026-12-28T12:00:00+01:00", nil},
		{"F", "2026-12-23T17:00", "3h", "2027-01-04T10:00:00+01:00", nil},
		{"A", "2026-04-02T10:00", "2", "2026-04-08T10:00:00+02:00", []string{"--target-unit", "working-days"}},
		{"A", "2026-04-02T10:00", "2 working days, end of day", "2026-04-08T18:00:00+02:00", nil},
		{"A", "2028-02-28T17:30", "1h", "2028-02-29T08:30:00+01:00", nil},
		{"A", "2028-02-28T17:30", "11h", "2028-03-01T08:30:00+01:00", nil},
		{"A", "2026-05-21T16:00", "18h", "2026-05-26T14:00:00+02:00", nil},
	} {
		out := mustRun(t, explainArgs(calendarsFolder, c.calendar, c.start, c.target, c.more...)...)
		if due, _, _ := strings.Cut(out, "\n"); due != c.want {
			t.Errorf("%s, %s + %s %v: got %s, want %s", c.calendar, c.start, c.target, c.more, due, c.want)
		}
	}
}

func TestADueTimeIsExplainedAsJSON(t *testing.T) {
	t.Parallel()
	pause := []string{"--pause", "2026-04-02T17:00/2026-04-07T09:00"}
	got := mustRunJSON[dueTimeExplanation](t, explainArgs(calendarsFolder, "A", "2026-04-02T16:00", "4h", pause...)...)
	if len(got.Skipped) != 2 || got.Skipped[0].Name != "Good Friday" || got.Skipped[0].Open || len(got.Pauses) != 1 ||
		got.Pauses[0].OpenSeconds != 2*60*60 {
		t.Errorf("explained by %+v", got)
	}
	if got.Version == "" {
		t.Error("no version is named")
	}
	open := mustRunJSON[dueTimeExplanation](
		t, explainArgs(calendarsFolder, "A", "2026-03-09T09:00", "4h", "--pause", "2026-03-09T10:00/")...,
	)
	if !open.Paused || open.Due != "" {
		t.Errorf("an ongoing pause is due at %q", open.Due)
	}
	for start, due := range map[string]string{
		"2026-03-29T02:30": "2026-03-29T04:00:00+02:00", "2026-10-25T02:30": "2026-10-25T02:30:00+01:00",
	} {
		if got := mustRunJSON[dueTimeExplanation](
			t, explainArgs(calendarsFolder, "C", start, "1h")...,
		); got.Due != due || len(got.Notes) != 1 {
			t.Errorf("%s: due %s, notes %q; want %s and a note", start, got.Due, got.Notes, due)
		}
	}
}

// This uses a site's built-in calendars, for which nobody wrote a file.
func TestADueTimeByTheConfigurationOfASite(t *testing.T) {
	t.Parallel()
	data := filepath.Join(t.TempDir(), "data")
	mustRun(t, "--data", data, "init", "--site", "LYO", "--name", "Lyon office", "--person", "Ada Lovelace", "--zone", "Europe/Berlin")
	for _, folder := range []string{data, filepath.Join(data, "configuration.git")} {
		got := mustRunJSON[dueTimeExplanation](t, explainArgs(folder, "office", "2026-12-18T14:00", "6h")...)
		if got.Due != "2026-12-21T10:00:00+01:00" || len(got.Version) != 40 {
			t.Errorf("by %s: due %s, version %q", folder, got.Due, got.Version)
		}
	}
}

func TestInvalidDueTimeArguments(t *testing.T) {
	t.Parallel()
	broken := t.TempDir()
	if err := os.Mkdir(filepath.Join(broken, "calendars"), 0o755); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(broken, "calendars", "never.yaml")
	if err := os.WriteFile(file, []byte("label: Never\nzone: Europe/Berlin\nweek: {monday: [8-18]}\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	const start = "2026-03-09T09:00"
	for _, c := range []struct {
		args []string
		exit int
		says string
	}{
		{[]string{"sla", "explain"}, 2, "--config is required"},
		{explainArgs(calendarsFolder, "A", "tomorrow", "4h"), 2, "is not a time like"},
		{explainArgs(calendarsFolder, "A", start, "2d"), 2, "--target-unit working-days"},
		{explainArgs(calendarsFolder, "A", start, "4"), 2, "has no unit"},
		{explainArgs(calendarsFolder, "A", start, "4h", "--target-unit", "days"), 2, "--target-unit must be open or working-days"},
		{explainArgs(calendarsFolder, "A", start, "4h", "--pause", "2026-03-09T12:00/2026-03-09T11:00"), 2, "is not a valid pause"},
		{explainArgs(calendarsFolder, "Z", start, "4h"), 1, "Available calendars: A, A7, B, C, D, E, F."},
		{explainArgs(filepath.Join(broken, "nothing"), "A", start, "4h"), 1, "does not exist"},
		{explainArgs(t.TempDir(), "A", start, "4h"), 1, "There is no calendar in this folder"},
		{explainArgs(broken, "never", start, "4h"), 1, "line 3"},
	} {
		if got := runHoldfast(t, c.args...); got.code != c.exit || !strings.Contains(got.stderr, c.says) || got.stdout != "" {
			t.Errorf("%q ended with %d and said %q; want %d and %q", c.args, got.code, got.stderr, c.exit, c.says)
		}
	}
}
