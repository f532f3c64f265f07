package program

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

// BenchmarkResident measures the resident and peak memory of an idle program with 100,000 tickets, including mapped files and memory
// that Go has not released.
func BenchmarkResident(b *testing.B) {
	folder := folderWithTickets(b, 100_000)
	for b.Loop() {
		p := openAt(b, folder)
		p.site.feed.FlushIndex(b.Context())
		<-time.After(idleWindow)
		status, err := os.ReadFile("/proc/self/status")
		if err != nil {
			b.Fatal(err)
		}
		for line := range strings.Lines(string(status)) {
			var name string
			var kilobytes float64
			if fmt.Sscan(line, &name, &kilobytes); name == "VmRSS:" || name == "VmHWM:" {
				b.ReportMetric(kilobytes/1024, map[string]string{"VmRSS:": "MiB", "VmHWM:": "most-MiB"}[name])
			}
		}
		closeProgram(b, p)
	}
}
