// Package heap keeps a large organisation within a laptop's memory. Go lets garbage grow to the size of all that is in use before it collects; that is quick,
// and with a million tickets more than half a gigabyte for nothing.
package heap

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"
)

const (
	usualPercent = 100
	// garbageMax is how much may lie about while people work.
	garbageMax = 128 << 20
	// busyGarbageMax is the same during heavy work.
	busyGarbageMax = 256 << 20
	// busyBytes is how much is allocated in a look's time when collecting that often would hold up the work: an import, a first sync, a first figure.
	busyBytes = 100 << 20
	lookEvery = 2 * time.Second
)

// percent gives the collector's setting for the bytes in use, and those allocated since the last look.
func percent(live, allocated uint64) int {
	garbage := uint64(garbageMax)
	if allocated > busyBytes {
		garbage = busyGarbageMax
	}
	if live <= garbage {
		return usualPercent
	}
	return int(max(garbage*100/live, 10))
}

// KeepTight sets the process's collector until ctx ends, unless GOGC says how it is wanted.
func KeepTight(ctx context.Context) {
	if os.Getenv("GOGC") != "" {
		return
	}
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/heap/allocs:bytes"}}
	looks := time.NewTicker(lookEvery)
	defer looks.Stop()
	for before := uint64(0); ; before = samples[1].Value.Uint64() {
		select {
		case <-ctx.Done():
			return
		case <-looks.C:
		}
		metrics.Read(samples)
		wanted := percent(samples[0].Value.Uint64(), samples[1].Value.Uint64()-before)
		if was := debug.SetGCPercent(wanted); wanted*3 <= was*2 {
			debug.FreeOSMemory() // by itself the runtime takes minutes
		}
	}
}
