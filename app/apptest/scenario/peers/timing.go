package main

import (
	"context"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

// timeRepeatedly calls do the given number of times in sequence and returns the durations, shortest first.
func timeRepeatedly(ctx context.Context, times int, do func(i int) error) ([]time.Duration, error) {
	took := make([]time.Duration, 0, times)
	for i := range times {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		begun := time.Now()
		if err := do(i); err != nil {
			return nil, err
		}
		took = append(took, time.Since(begun))
	}
	slices.Sort(took)
	return took, nil
}

// recordLatencies records two results, in milliseconds, for the product named who: the median of the sorted durations under the label
// typical, and their 99th percentile under the label slow. note is a remark stored with both.
func (b *benchmark) recordLatencies(who, typical, slow string, took []time.Duration, note string) {
	b.record(measurement{who, typical, milliseconds(took[len(took)/2]), "ms", note})
	b.record(measurement{who, slow, milliseconds(took[len(took)*99/100]), "ms", note})
}

func milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// memoryMB returns a value of a process's status in MB, such as VmRSS or VmHWM, or 0 if the system does not report it.
func memoryMB(pid int, name string) float64 {
	raw, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/status")
	if err != nil {
		return 0
	}
	for line := range strings.Lines(string(raw)) {
		if value, found := strings.CutPrefix(line, name+":"); found {
			kilobytes, err := strconv.ParseFloat(strings.Fields(value)[0], 64)
			if err != nil {
				return 0
			}
			return kilobytes / 1024
		}
	}
	return 0
}

// ticksPerSecond is the unit of processor time in Linux's /proc.
const ticksPerSecond = 100

// processorTime returns the processor time that a process has used so far, or 0 if the system does not report it.
func processorTime(pid int) time.Duration {
	raw, err := os.ReadFile("/proc/" + strconv.Itoa(pid) + "/stat")
	if err != nil {
		return 0
	}
	_, rest, _ := strings.Cut(string(raw), ") ")
	fields := strings.Fields(rest)
	if len(fields) < 13 {
		return 0
	}
	ticks := 0
	for _, field := range fields[11:13] {
		n, err := strconv.Atoi(field)
		if err != nil {
			return 0
		}
		ticks += n
	}
	return time.Duration(ticks) * time.Second / ticksPerSecond
}
