package program

import (
	"math"
	"runtime"
	"runtime/metrics"
	"testing"

	"holdfast/backend/core/testtier"
)

const (
	// memoryBytesMax is the memory budget of the desktop's Go side with memoryTickets tickets.
	memoryBytesMax = 300 << 20
	memoryTickets  = 100_000
)

// Scenario 31, memory: the Go side's use with a few tickets, and what 8,000 more add, is extrapolated to 100,000.
//
//holdfast:exhaustive
func TestWhatATicketTakesInMemory(t *testing.T) {
	testtier.Slow(t)
	const few, more = 2_000, 8_000
	folder := t.TempDir()
	closeProgram(t, foundSite(t, folder))
	var taken []int64
	for i, count := range []int{few, more} {
		p := openAt(t, folder)
		fillWith(t, p, i*few, count, realisticTickets)
		p.site.feed.FlushIndex(t.Context())
		closeProgram(t, p)
		taken = append(taken, leastMemory(t, folder))
	}
	each := (taken[1] - taken[0]) / more
	all := taken[0] + each*(memoryTickets-few)
	t.Logf("%d KiB with %d tickets, %d bytes for each one more, %d MiB with %d", taken[0]>>10, few, each, all>>20, memoryTickets)
	if all > memoryBytesMax || each < memoryBytesMax/memoryTickets/20 {
		t.Errorf(
			"%d tickets would take %d MiB of memory, at most %d are allowed; each one more takes %d bytes",
			memoryTickets,
			all>>20,
			memoryBytesMax>>20,
			each,
		)
	}
}

// leastMemory returns the lowest memory use of an idle program. Right after the start its database may be compacting.
func leastMemory(t *testing.T, folder string) int64 {
	t.Helper()
	least := int64(math.MaxInt64)
	for range 5 {
		least = min(least, openMemory(t, folder))
	}
	return least
}

// openMemory returns the Go side's memory use after opening a folder, without garbage.
func openMemory(t *testing.T, folder string) int64 {
	t.Helper()
	p := openAt(t, folder)
	defer closeProgram(t, p)
	p.site.feed.FlushIndex(t.Context())
	for range 2 { // what a pool holds goes with the second
		runtime.GC()
	}
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	alive := []metrics.Sample{{Name: "/gc/heap/live:bytes"}} // without what was used since by whatever the start set going
	metrics.Read(alive)
	return int64(alive[0].Value.Uint64() + memory.StackInuse)
}
