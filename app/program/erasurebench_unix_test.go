//go:build unix

package program

import (
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/storewatch"
)

// aftermath is how long the processor time after an operation is counted. It covers the jobs that wait for a quiet moment.
const aftermath = 5 * time.Second

// BenchmarkErasure measures the processor time of erasing and of restricting one ticket, with all that follows within the aftermath, and
// that of a purge. x-idle is the slowest save during a purge or a backup, divided by the 99th percentile of saves without one.
func BenchmarkErasure(b *testing.B) {
	for _, count := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			p := foundSite(b, b.TempDir())
			defer closeProgram(b, p)
			if _, err := p.Parts().Cluster.RecoveryKey(b.Context(), false); err != nil {
				b.Fatal(err)
			}
			fields := map[string]any{"title": "HR", "members": []string{p.site.actor().Person.String()}}
			team, _ := site.ParseID(
				callAPIAndDecode[site.RecordView](b, p, http.MethodPost, "/records/team", map[string]any{"fields": fields}).ID,
			)
			fillWith(b, p, 0, count, realisticTickets)
			awaitQuiet(b, p)
			tickets := p.site.tables.For("incident").Matching(map[string][]string{"status": {"new"}})
			onNextTicket := func(do func(id record.ID) (*record.State, error)) func() {
				return func() {
					before, id := p.Store().Redactions(), tickets[len(tickets)-1]
					tickets = tickets[:len(tickets)-1]
					if _, err := do(id); err != nil {
						b.Fatal(err)
					}
					waittest.True(b, "the erasure", func() bool { return p.Store().Redactions() > before })
				}
			}
			erase := onNextTicket(func(id record.ID) (*record.State, error) {
				return erasure.Erase(b.Context(), p.site.desk, p.site.actor(), id, erasure.Request{Field: "title", Why: "A password"})
			})
			restrict := onNextTicket(func(id record.ID) (*record.State, error) {
				set := record.Mutation{Op: record.OpSet, Field: record.FieldRestrictedTo, Value: record.Ref(team)}
				return p.site.desk.Edit(b.Context(), p.site.actor(), desk.Intent{Record: id, Mutations: []record.Mutation{set}})
			})
			for b.Loop() {
				for _, work := range []struct {
					name string
					do   func()
				}{{"nothing", func() {}}, {"erase", erase}, {"restrict", restrict}} {
					var used []time.Duration
					for range 5 {
						before := processorTime(b)
						work.do()
						<-time.After(aftermath)
						used = append(used, processorTime(b)-before)
					}
					b.Logf("%s: %v", work.name, used)
					b.ReportMetric(float64(slices.Sorted(slices.Values(used))[2].Milliseconds()), work.name+"-cpu-ms")
				}
				compareSaves(b, p, "purge", func() { erase(); purge(b, p) })
				compareSaves(b, p, "backup", func() {
					if _, err := p.Parts().Cluster.Backup(b.Context(), filepath.Join(b.TempDir(), "backup.age")); err != nil {
						b.Error(err)
					}
				})
			}
		})
	}
}

// awaitQuiet waits until the work that follows a bulk save is done. That includes the feed's work when it is idle, and the leader's next
// check of the deadlines, which reads each new ticket once.
func awaitQuiet(b *testing.B, p *Program) {
	p.site.feed.CatchUp(b.Context())
	p.site.feed.FlushIndex(b.Context())
	<-time.After(time.Minute)
	for quiet := 0; quiet < 17; quiet++ {
		before := processorTime(b)
		if <-time.After(time.Second); processorTime(b)-before > 100*time.Millisecond {
			quiet = min(quiet, 13)
		}
	}
}

// purge does the work that a purge causes, without the delay.
func purge(b *testing.B, p *Program) {
	if err := p.Store().Purge(b.Context()); err != nil {
		b.Fatal(err)
	}
	for done := 0; done != p.Store().Redactions(); <-time.After(10 * time.Millisecond) {
		done, _ = storewatch.Progress(p.Store(), "purged/log")
	}
	if err := p.site.metricCache.Update(b.Context()); err != nil {
		b.Fatal(err)
	}
}

// compareSaves reports how long saves take during work, and how that compares with saves just before it.
func compareSaves(b *testing.B, p *Program, name string, work func()) {
	idle := savesDuring(b, p, func() { <-time.After(2 * aftermath) })
	before, start := processorTime(b), time.Now()
	busy := savesDuring(b, p, work)
	p99 := func(sorted []time.Duration) time.Duration { return sorted[len(sorted)*99/100] }
	b.Logf("%s took %v; idle saves: p99 %v, slowest %v; %d saves meanwhile: p99 %v, slowest %v",
		name, time.Since(start), p99(idle), slices.Max(idle), len(busy), p99(busy), slices.Max(busy))
	b.ReportMetric(float64((processorTime(b) - before).Milliseconds()), name+"-cpu-ms")
	b.ReportMetric(float64(slices.Max(busy))/float64(p99(idle)), name+"-x-idle")
}

// savesDuring creates a ticket every 25 ms while work runs, and returns the sorted durations.
func savesDuring(b *testing.B, p *Program, work func()) []time.Duration {
	done, result := make(chan struct{}), make(chan []time.Duration, 1)
	go func() {
		var took []time.Duration
		for {
			start := time.Now()
			resume := p.PauseBulkWork() // as every request does
			if _, err := p.site.desk.Create(b.Context(), p.site.actor(), ticketOf(p)); err != nil {
				b.Error(err)
			}
			resume()
			took = append(took, time.Since(start))
			select {
			case <-done:
				result <- slices.Sorted(slices.Values(took))
				return
			case <-time.After(25 * time.Millisecond):
			}
		}
	}()
	func() {
		defer close(done)
		work()
	}()
	return <-result
}
