package program

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

// BenchmarkResident measures all that stays resident of a program with 100,000 tickets that is left alone, also what is mapped of files and what the Go side
// has not given back, and the most that ever was.
func BenchmarkResident(b *testing.B) {
	folder := stocked(b, 100_000)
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
		shutAt(b, p)
	}
}
