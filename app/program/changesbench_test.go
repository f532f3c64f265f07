package program

import (
	"fmt"
	"testing"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	changeservice "holdfast/backend/itsm/change/service"
)

// BenchmarkChanges asks for what the schedule and the page of a change show, with 5,000 open changes in a year and with ten times as many.
func BenchmarkChanges(b *testing.B) {
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	first := time.Now().UTC().Truncate(time.Hour)
	changes := draftsOfKind(p, func(n int) desk.Creation {
		start := clock.At(first.Add(time.Duration(n*7%(365*24)) * time.Hour))
		return desk.Creation{
			Kind: "change", Elements: map[string][]record.Value{"assets": {record.Ref(record.ID{1, byte(n % 200)})}},
			Fields: map[string]record.Value{
				"title": record.Text(fmt.Sprint("Change ", n)), "type": record.Text("normal"), "start": record.Instant(start),
				"end":         record.Instant(start.Add(2 * time.Hour)),
				"implementer": record.Ref(record.ID{2, byte(n % 10)}),
			},
		}
	})
	quarter := "from=" + first.Format(time.RFC3339) + "&to=" + first.AddDate(0, 3, 0).Format(time.RFC3339)
	made := 0
	for _, count := range []int{5_000, 50_000} {
		fillWith(b, p, made, count-made, changes)
		made = count
		p.site.feed.CatchUp(b.Context())
		b.Run(fmt.Sprint(count, "/quarter"), benchmarkPath(p, "/changes/schedule?by=assets&"+quarter))
		b.Run(fmt.Sprint(count, "/clashes"), benchmarkPath(p, "/changes/"+p.site.tables.For("change").Matching(nil)[0].String()+"/clashes"))
		b.Run(fmt.Sprint(count, "/calendar"), benchmarkPath(p, changeservice.ChangeCalendarPath))
	}
}
