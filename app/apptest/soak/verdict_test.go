package soak

import (
	"strings"
	"testing"
)

func TestVerdict(t *testing.T) {
	const devices, dailyEdits = 10, 100
	for name, c := range map[string]struct {
		change func(s *Sample, day int64)
		want   string
	}{
		"steady growth":           {func(*Sample, int64) {}, ""},
		"a warm-up":               {func(s *Sample, day int64) { s.Goroutines += 500 * min(day, 1) }, ""},
		"a spike on the last day": {func(s *Sample, day int64) { s.OpenFiles += day / 6 * 500 }, ""},
		"one large allocation":    {func(s *Sample, day int64) { s.HeapBytes += day / 5 << 30 }, ""},
		"leaked goroutines":       {func(s *Sample, day int64) { s.Goroutines += day * devices }, "goroutines: rose"},
		"leaked descriptors":      {func(s *Sample, day int64) { s.OpenFiles += day * devices }, "open files: rose"},
		"leftover files":          {func(s *Sample, day int64) { s.Files += day * dailyEdits }, "files on disk: rose"},
		"unmerged segments":       {func(s *Sample, day int64) { s.Segments = day * 10 }, "segments:"},
		"leaked memory":           {func(s *Sample, _ int64) { s.HeapBytes += s.Edits * devices * heapPerEdit }, "live heap: grows"},
		"accelerating disk use": {
			func(s *Sample, day int64) { s.DiskBytes += max(day-3, 0) * dailyEdits * devices * diskPerEdit / 2 },
			"disk use: growth accelerated",
		},
	} {
		var days []Sample
		for day := range int64(MinDays) {
			s := Sample{Edits: day * dailyEdits, Goroutines: 900, OpenFiles: 200, Files: 400, HeapBytes: day << 20, DiskBytes: day << 20}
			c.change(&s, day)
			days = append(days, s)
		}
		got := Verdict(days, devices)
		if len(got) != min(len(c.want), 1) || !strings.HasPrefix(strings.Join(got, ""), c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
	if len(Verdict(make([]Sample, MinDays-1), devices)) == 0 {
		t.Error("a run that is too short passes")
	}
}
