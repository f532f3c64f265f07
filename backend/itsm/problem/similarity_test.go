package problem_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"pgregory.net/rapid"

	"holdfast/backend/itsm/problem"
)

var begin = time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC)

func reports(titles ...string) []problem.Report {
	var list []problem.Report
	for i, title := range titles {
		list = append(list, problem.Report{ID: uuid.UUID{15: byte(i + 1)}, Title: title, At: begin.Add(time.Duration(i) * time.Hour)})
	}
	return list
}

// formatClusters formats the clusters as "1+2, 3+4", numbering the reports in input order.
func formatClusters(list []problem.Report) string {
	var groups []string
	for _, group := range problem.Clusters(list) {
		var members []string
		for _, r := range group {
			members = append(members, fmt.Sprint(r.ID[15]))
		}
		groups = append(groups, strings.Join(members, "+"))
	}
	return strings.Join(groups, ", ")
}

func TestSimilarIncidents(t *testing.T) {
	apart := reports("Printer jam", "Printer jam")
	apart[1].At = begin.Add(25 * time.Hour)
	elsewhere := reports("Printer jam", "Printer jam")
	elsewhere[1].Service = uuid.UUID{1}
	for _, c := range []struct {
		name string
		list []problem.Report
		want string
	}{
		{"case 39", reports("Outlook cannot connect to server", "Cannot connect to Outlook server since 9:00", "Printer paper jam"), "1+2"},
		{"case 40", reports("VPN drops every hour", "VPN drops when moving office", "Moving office phones"), "1+2"},
		{"a day apart", apart, ""},
		{"of two services", elsewhere, ""},
		{"German", reports("Drucker druckt nicht", "Der Drucker druckt seit heute nicht"), "1+2"},
		{"nothing but fill words", reports("It is not there", "Is it there?"), ""},
		{"three of one", reports("VPN drops", "VPN drops", "Phone dead", "VPN drops", "Phone dead"), "1+2+4, 3+5"},
	} {
		if got := formatClusters(c.list); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

// All pairs in a cluster are similar, and the clusters do not depend on the input order.
func TestClustersAreCohesiveAndOrderIndependent(t *testing.T) {
	words := []string{"vpn", "printer", "outlook", "slow", "down", "office"}
	rapid.Check(t, func(t *rapid.T) {
		var list []problem.Report
		for i := range rapid.IntRange(0, 12).Draw(t, "count") {
			title := strings.Join(rapid.SliceOfN(rapid.SampledFrom(words), 1, 4).Draw(t, "title"), " ")
			list = append(list, problem.Report{ID: uuid.UUID{15: byte(i + 1)}, Title: title, At: begin.Add(time.Duration(i*5) * time.Hour)})
		}
		for _, group := range problem.Clusters(list) {
			for _, a := range group {
				for _, b := range group {
					if problem.Similarity(problem.Keywords(a.Title), problem.Keywords(b.Title)) < 0.4 ||
						a.At.Sub(b.At).Abs() > 24*time.Hour {
						t.Fatalf("%q and %q are one group", a.Title, b.Title)
					}
				}
			}
		}
		turned := slices.Clone(list)
		slices.Reverse(turned)
		if formatClusters(list) != formatClusters(turned) {
			t.Fatalf("%s one way, %s the other", formatClusters(list), formatClusters(turned))
		}
	})
}

func BenchmarkClusters(b *testing.B) {
	var list []problem.Report
	for i := range 2_000 {
		list = append(
			list,
			problem.Report{
				Title: fmt.Sprintf("Device %s%d of floor %d is slow", string(rune('a'+i%26)), i%400, i%7),
				At:    begin.Add(time.Duration(i) * 10 * time.Minute),
			},
		)
	}
	for b.Loop() {
		problem.Clusters(list)
	}
}
