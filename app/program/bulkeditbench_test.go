package program

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"holdfast/backend/site"
)

func editInBulk(t testing.TB, p *Program, path string, in any) site.BulkEditResult {
	t.Helper()
	answer := callAPI(t, p, "POST", path, in)
	var out site.BulkEditResult
	if err := json.Unmarshal(answer.Body.Bytes(), &out); err != nil || answer.Code != 200 {
		t.Fatalf("%s answered %d: %s", path, answer.Code, answer.Body)
	}
	return out
}

// BenchmarkChangeTogether measures what a person waits for who changes 10,000 tickets at once, against as many changes one by one.
func BenchmarkChangeTogether(b *testing.B) {
	const tickets, count, alone = 100_000, 10_000, 200
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	fillWith(b, p, 0, tickets, realisticTickets)
	p.site.feed.FlushIndex(b.Context())
	chosen := p.site.tables.For("incident").Matching(nil)[:count]
	words := []string{"one", "two", "three", "four", "five", "six", "seven", "eight"}
	for i := 0; b.Loop(); i++ {
		start := time.Now()
		done := editInBulk(b, p, "/records/changes", map[string]any{
			"records": chosen,
			"changes": []map[string]any{{"op": "add", "field": "tags", "value": words[i%len(words)]}},
		})
		whole := time.Since(start)
		if done.Changed != count {
			b.Fatalf("%d were changed", done.Changed)
		}
		start = time.Now()
		for _, made := range slices.Clone(done.Edits[:alone]) {
			callAPI(b, p, "POST", "/records/"+made.Record+"/changes", map[string]any{
				"changes": []map[string]any{{"op": "add", "field": "tags", "value": "alone"}},
			})
		}
		single := time.Since(start) * count / alone
		b.ReportMetric(whole.Seconds(), "s/10,000")
		b.ReportMetric(float64(single)/float64(whole), "times-one-by-one")
		waitCommitted(b, p)
	}
}
