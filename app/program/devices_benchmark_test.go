package program

import (
	"fmt"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"holdfast/backend/engine/record"
)

// BenchmarkManyDevices runs desktops and their node on this machine's processors. Work that grows faster than their number shows as
// more time per device.
func BenchmarkManyDevices(b *testing.B) {
	for _, count := range []int{20, 200} {
		b.Run(fmt.Sprint(count), func(b *testing.B) {
			node, begun := foundSite(b, b.TempDir()), time.Now()
			desktops := make([]*Program, count)
			defer func() {
				var closing sync.WaitGroup
				for _, p := range append(desktops, node) {
					closing.Go(func() { closeProgram(b, p) })
				}
				closing.Wait()
			}()
			for i := range desktops {
				desktops[i] = joinDesktopAs(b, node, b.TempDir(), fmt.Sprint("Person ", i))
			}
			everywhere := func(made ...record.ID) {
				for _, p := range desktops {
					awaitStore(b, p, func() bool {
						return !slices.ContainsFunc(made, func(id record.ID) bool {
							state, err := p.site.store.Committed(id)
							return err != nil || state == nil
						})
					})
				}
			}
			for _, p := range desktops {
				awaitStore(b, p, func() bool { return known(p, desktops[count-1].site.actor().Person) })
			}
			joining := time.Since(begun)
			write := func(p *Program) record.ID {
				state, err := p.site.desk.Create(b.Context(), p.site.actor(), ticketOf(p))
				if err != nil {
					b.Fatal(err)
				}
				return state.ID
			}
			var took []time.Duration
			for b.Loop() {
				begun = time.Now()
				everywhere(write(desktops[len(took)%count]))
				took = append(took, time.Since(begun))
			}
			begun = time.Now()
			var made []record.ID
			for _, p := range desktops {
				made = append(made, write(p))
			}
			everywhere(made...)
			b.ReportMetric(float64(time.Since(begun).Milliseconds()), "ms/one-from-each")
			slices.Sort(took)
			b.ReportMetric(float64(took[len(took)/2].Microseconds())/1000, "ms/ticket")
			b.ReportMetric(float64(joining.Milliseconds())/float64(count), "ms/join")
			b.ReportMetric(float64(runtime.NumGoroutine())/float64(count), "goroutines/device")
		})
	}
}
