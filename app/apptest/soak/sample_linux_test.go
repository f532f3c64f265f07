package soak

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/pprof"
	"strings"
	"syscall"
	"testing"
	"time"
)

// measure samples the process and the data folders. It takes the lowest of several readings, to leave out work in progress.
func (s *soakSite) measure(t *testing.T) Sample {
	sample := Sample{Goroutines: math.MaxInt64, OpenFiles: math.MaxInt64}
	ticks := time.Tick(30 * time.Millisecond)
	for range 10 {
		<-ticks
		sample.OpenFiles = min(sample.OpenFiles, countOpenFiles(t))
		sample.Goroutines = min(sample.Goroutines, int64(runtime.NumGoroutine()))
	}
	runtime.GC()
	runtime.GC() // a sync.Pool is emptied by the second collection
	var memory runtime.MemStats
	runtime.ReadMemStats(&memory)
	sample.HeapBytes = int64(memory.HeapAlloc)
	for _, space := range spaces {
		sample.Edits += int64(s.nodes[0].Store().Frontier(space).Commit)
	}
	segments := map[int]int64{}
	s.eachFile(t, func(device int, path string, allocated int64) {
		sample.DiskBytes += allocated
		if isSegment(path) {
			segments[device]++
			sample.Segments = max(sample.Segments, segments[device])
		} else if !strings.Contains(path, "/blobs/") {
			sample.Files++
		}
	})
	return sample
}

func isSegment(path string) bool {
	return filepath.Ext(path) == ".sst" || filepath.Ext(path) == ".shelf"
}

// countOpenFiles counts the process's descriptors, apart from the first for each segment. A deleted segment does count, because Linux
// appends " (deleted)" to its name.
func countOpenFiles(t *testing.T) int64 {
	descriptors, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	segments := map[string]bool{}
	for _, descriptor := range descriptors {
		if path, err := os.Readlink("/proc/self/fd/" + descriptor.Name()); err == nil && isSegment(path) {
			segments[path] = true
		}
	}
	return int64(len(descriptors) - len(segments))
}

// eachFile visits the files of all data folders.
func (s *soakSite) eachFile(t *testing.T, visit func(device int, path string, allocated int64)) {
	for i, d := range s.devices() {
		err := filepath.Walk(d.folder, func(path string, info fs.FileInfo, err error) error {
			if errors.Is(err, fs.ErrNotExist) { // the program is running
				return nil
			}
			if err == nil && !info.IsDir() {
				visit(i, strings.TrimPrefix(path, d.folder), info.Sys().(*syscall.Stat_t).Blocks*512)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// writeProfiles saves a day's heap profile, goroutine profile and list of files.
func (s *soakSite) writeProfiles(t *testing.T, folder string, day int) {
	var heap, goroutines, files bytes.Buffer
	err := errors.Join(os.MkdirAll(folder, 0o755), pprof.WriteHeapProfile(&heap), pprof.Lookup("goroutine").WriteTo(&goroutines, 0))
	s.eachFile(t, func(device int, path string, allocated int64) { fmt.Fprintln(&files, device, path, allocated) })
	for name, content := range map[string]*bytes.Buffer{"heap": &heap, "goroutines": &goroutines, "files": &files} {
		err = errors.Join(err, os.WriteFile(filepath.Join(folder, fmt.Sprint(name, "-", day)), content.Bytes(), 0o644))
	}
	if err != nil {
		t.Fatal(err)
	}
}
