//holdfast:serial

package module_test

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testinput"
	"holdfast/backend/core/testtier"
	reportingservice "holdfast/backend/itsm/reporting/service"
)

// resolutionTarget is the SLA target that the test publishes for all priorities, around the clock.
const resolutionTarget = 48 * time.Hour

// expectedMetrics computes metrics directly from the rows of the incident log. It returns the values that count in [from, to), by
// metric and priority.
func expectedMetrics(incidents [][]map[string]string, from, to time.Time) map[string]map[string][]float64 {
	all := map[string]map[string][]float64{}
	when := func(text string) time.Time {
		at, _ := time.Parse("02-01-2006 15:04", text)
		return at
	}
	for _, rows := range incidents {
		note := func(name string, at time.Time, value float64) {
			if all[name] == nil {
				all[name] = map[string][]float64{}
			}
			if priority := rows[len(rows)-1]["priority"][:1]; !at.Before(from) && at.Before(to) {
				all[name][priority], all[name][""] = append(all[name][priority], value), append(all[name][""], value)
			}
		}
		opened := when(rows[0]["opened_at"])
		turns, team, handed := []time.Time{opened}, "?", to.AddDate(99, 0, 0)
		var resolved time.Time
		for _, row := range rows {
			at, done := when(row["sys_updated_at"]), row["incident_state"] == "Resolved" || row["incident_state"] == "Closed"
			if done == (len(turns)%2 == 1) {
				turns = append(turns, at)
				if row["incident_state"] == "Resolved" {
					resolved = at
				}
				note(map[bool]string{true: "resolved", false: "reopened"}[done], at, 1)
			}
			if group := row["assignment_group"]; group != "?" && group != team {
				if team != "?" {
					note("reassigned", at, 1)
					handed = slices.MinFunc([]time.Time{handed, at}, time.Time.Compare)
				}
				team = group
			}
		}
		note("created", opened, 1)
		if passed := slices.DeleteFunc(slices.Clone(turns), func(at time.Time) bool { return !at.Before(to) }); len(passed)%2 == 1 {
			note("backlog", from, 1)
		}
		if last := turns[len(turns)-1]; len(turns)%2 == 0 {
			note("resolution", last, last.Sub(opened).Minutes())
		}
		ended := cmp.Or(resolved, turns[len(turns)-1]) // some are closed without being resolved
		if due := opened.Add(resolutionTarget); len(turns)%2 == 1 || ended.After(due) {
			note("sla", due, 0)
		} else {
			note("sla", ended, 100)
		}
		if len(turns) > 1 {
			first := handed.After(turns[1]) && (len(turns) == 2 || turns[2].Sub(turns[1]).Hours() > 7*24)
			note("first_contact", turns[1], map[bool]float64{true: 100}[first])
		}
	}
	return all
}

func TestMetricsEqualThoseStraightFromTheLog(t *testing.T) {
	testtier.Slow(t)
	raw, err := os.ReadFile(testinput.Shared(t, "data/incident_event_log.csv"))
	if err != nil {
		t.Fatal(err)
	}
	lines, _ := csv.NewReader(bytes.NewReader(raw)).ReadAll()
	byNumber := map[string][][]string{}
	for _, line := range lines[1:] {
		byNumber[line[0]] = append(byNumber[line[0]], line)
	}
	random, numbers := rand.New(rand.NewPCG(19, 1)), slices.Sorted(maps.Keys(byNumber))
	random.Shuffle(len(numbers), func(i, k int) { numbers[i], numbers[k] = numbers[k], numbers[i] })
	p := apptest.New(t, apptest.Frozen())
	policy := "label: Standard\nkind: incident\ndefault: true\ncalendar: always\npromises:\n"
	for priority := range 5 {
		policy += fmt.Sprintf("  - {priority: \"%d\", resolution: %.0f hours}\n", priority+1, resolutionTarget.Hours())
	}
	before, _ := p.Services().Config.File(t.Context(), "sla/standard.yaml", "")
	if _, err := p.Parts().Config.Edit(t.Context(), before.Path, policy, before.Commit); err != nil {
		t.Fatal(err)
	}
	p.Publish(t)
	var incidents [][]map[string]string
	for part := range slices.Chunk(numbers, 300) { // a random third, two thirds, and all
		file := lines[:1:1]
		for _, number := range part {
			var rows []map[string]string
			for _, line := range byNumber[number] {
				rows, file = append(rows, map[string]string{}), append(file, line)
				for i, column := range lines[0] {
					rows[len(rows)-1][column] = line[i]
				}
			}
			step := func(row map[string]string) string { return fmt.Sprintf("%9s", row["sys_mod_count"]) }
			slices.SortStableFunc(rows, func(a, b map[string]string) int { return cmp.Compare(step(a), step(b)) })
			incidents = append(incidents, rows)
		}
		var written bytes.Buffer
		_ = csv.NewWriter(&written).WriteAll(file)
		p.Import(t, written.String())
		compareMetrics(t, p, incidents, time.Date(2016, 1, 1, 0, 0, 0, 0, time.UTC), 900)
		for range 10 {
			compareMetrics(t, p, incidents, time.Date(2016, 2, 29+random.IntN(8), 0, 0, 0, 0, time.UTC), 1+random.IntN(30))
		}
	}
}

func compareMetrics(t *testing.T, p *apptest.App, incidents [][]map[string]string, from time.Time, days int) {
	to := from.AddDate(0, 0, days)
	for name, byPriority := range expectedMetrics(incidents, from, to) {
		path := "/reports/" + name + "?zone=UTC&by=priority&from=" + from.Format(time.DateOnly) + "&to=" + to.Format(time.DateOnly)
		report := apptest.Get[reportingservice.Report](t, p, path+"&explain=true")
		for _, row := range append(report.Rows, reportingservice.ReportRow{Value: report.Total, Count: len(report.Records)}) {
			values := slices.Sorted(slices.Values(byPriority[row.Key]))
			n, want := len(values), 0.0
			for _, value := range values {
				want += value
			}
			if n > 0 && report.Unit == "minutes" {
				want = (values[n/2] + values[(n-1)/2]) / 2
			} else if n > 0 && report.Unit == "percent" {
				want /= float64(n)
			}
			if got := *cmp.Or(row.Value, new(0.0)); row.Count != n || math.Abs(got-want) > 0.051 {
				t.Fatalf("%s, row %q: %v of %d, want %v of %d", path, row.Key, got, row.Count, want, n)
			}
		}
	}
}
