// Package soak holds the soak test, which runs a cluster through a simulated week, and the rules that decide whether its use of resources
// levels off. build/docs/contributing/soak-test.md describes the method.
package soak

import (
	"fmt"
	"slices"
)

// MinDays is the shortest run that can be judged: a day to warm up, and two halves of three days.
const MinDays = 7

// Sample is what all devices together use at the end of a day.
type Sample struct {
	Edits      int64 // committed since the site was founded
	Goroutines int64
	OpenFiles  int64 // including sockets, but without one descriptor for each existing segment
	Files      int64 // in the data folders, without attachments and segments
	Segments   int64 // database tables and search index segments of the device that has most
	HeapBytes  int64 // live after a garbage collection
	DiskBytes  int64 // allocated in the data folders
}

// The allowances for each device.
const (
	goroutineSlack = 2
	openFileSlack  = 1
	fileSlack      = 4 // some files appear once and late, such as the snapshots of lists and reports
	maxSegments    = 50
	heapPerEdit    = 8 << 10
	diskPerEdit    = 8 << 10
)

// Verdict returns a sentence for each resource that does not level off in the daily samples of a number of devices.
func Verdict(days []Sample, devices int64) []string {
	if len(days) < MinDays {
		return []string{fmt.Sprintf("a verdict needs %d days, but the run had %d", MinDays, len(days))}
	}
	return slices.Concat(
		checkFlat("goroutines", days, devices*goroutineSlack, func(s Sample) int64 { return s.Goroutines }),
		checkFlat("open files", days, devices*openFileSlack, func(s Sample) int64 { return s.OpenFiles }),
		checkFlat("files on disk", days, devices*fileSlack, func(s Sample) int64 { return s.Files }),
		checkSegments(days[len(days)-1]),
		checkLinear("live heap", days, heapPerEdit, func(s Sample) int64 { return s.HeapBytes / devices }),
		checkLinear("disk use", days, diskPerEdit, func(s Sample) int64 { return s.DiskBytes / devices }),
	)
}

// checkFlat compares the last two days with the second and third. A leak raises both, whereas work in progress raises a single sample.
func checkFlat(name string, days []Sample, slack int64, value func(Sample) int64) []string {
	early := max(value(days[1]), value(days[2]))
	late := min(value(days[len(days)-2]), value(days[len(days)-1]))
	if late > early+slack {
		return []string{fmt.Sprintf("%s: rose from %d to %d, but may rise by only %d", name, early, late, slack)}
	}
	return nil
}

// checkSegments applies a ceiling, because segments accumulate until they are merged, which can take longer than a run.
func checkSegments(last Sample) []string {
	if last.Segments > maxSegments {
		return []string{fmt.Sprintf("segments: a device has %d, but the limit is %d", last.Segments, maxSegments)}
	}
	return nil
}

// checkLinear requires the daily growth per edit in the second half of the run to stay within a limit, and not to outpace the first half.
// No single day decides, because the database allocates and frees in large steps.
func checkLinear(name string, days []Sample, limit int64, value func(Sample) int64) []string {
	var rates []int64
	for i := 1; i < len(days); i++ {
		rates = append(rates, (value(days[i])-value(days[i-1]))/max(days[i].Edits-days[i-1].Edits, 1))
	}
	early, late := max(slices.Max(rates[:len(rates)/2]), 0), rates[len(rates)/2:]
	slices.Sort(late)
	switch sustained := late[len(late)/4]; {
	case sustained > limit:
		return []string{fmt.Sprintf("%s: grows by %d bytes per edit and device, but the limit is %d", name, sustained, limit)}
	case sustained > early+limit/4:
		return []string{fmt.Sprintf("%s: growth accelerated from %d to %d bytes per edit and device", name, early, sustained)}
	}
	return nil
}
