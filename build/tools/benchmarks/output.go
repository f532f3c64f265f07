package main

import (
	"regexp"
	"strconv"
	"strings"
)

// gomaxprocsSuffix matches the suffix that Go appends to a benchmark's name when GOMAXPROCS is above 1.
var gomaxprocsSuffix = regexp.MustCompile(`-\d+$`)

// parseMetric returns the value with the given unit from a benchmark's result line, such as
//
//	BenchmarkPage-2   1203   812345 ns/op   0.81 p50-ms
func parseMetric(text, bench, unit string) (value float64, found bool) {
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		if len(fields) < 4 || (fields[0] != bench && gomaxprocsSuffix.ReplaceAllString(fields[0], "") != bench) {
			continue
		}
		for i := 2; i+1 < len(fields); i += 2 {
			if fields[i+1] != unit {
				continue
			}
			value, err := strconv.ParseFloat(fields[i], 64)
			return value, err == nil
		}
	}
	return 0, false
}

// maxErrorLines limits how many lines of a failed run's output are included in its error.
const maxErrorLines = 6

// describeFailure returns the error followed by the last lines of the output, on one line.
func describeFailure(text string, err error) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	if len(lines) > maxErrorLines {
		lines = lines[len(lines)-maxErrorLines:]
	}
	return err.Error() + ": " + strings.Join(lines, " | ")
}
