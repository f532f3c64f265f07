//go:build linux

package main

import (
	"image"
	"image/color"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestBlankAndPaintedScreensAreDistinguished(t *testing.T) {
	blank := image.NewRGBA(image.Rect(0, 0, 300, 200))
	for x := 50; x < 250; x++ {
		for y := 50; y < 150; y++ {
			blank.Set(x, y, color.White)
		}
	}
	if p := measurePaint(blank); p.colours != 1 || p.dominantShare != 1 {
		t.Fatalf("got %+v", p)
	}
	if p := measurePaint(image.NewRGBA(image.Rect(0, 0, 9, 9))); p.colours != 0 || p.dominantShare != 0 {
		t.Fatalf("an empty display gave %+v", p)
	}
	for i := range 40 {
		blank.Set(60+i, 60, color.RGBA{uint8(i + 1), 9, 9, 255})
	}
	if p := measurePaint(blank); p.colours != 41 {
		t.Fatalf("got %+v", p)
	}
}

func TestAwaitReadyReturnsTheFileOrAnError(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ready.json")
	exited := make(chan struct{})
	if _, err := awaitReady(t.Context(), file, exited, time.Millisecond); err == nil || !strings.Contains(err.Error(), "no first screen") {
		t.Fatalf("got %v", err)
	}
	close(exited)
	if _, err := awaitReady(t.Context(), file, exited, time.Hour); err == nil || !strings.Contains(err.Error(), "ended before") {
		t.Fatalf("got %v", err)
	}
	if err := os.WriteFile(file, []byte(`{"pid":3,"title":"Holdfast","text":"Start"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if r, err := awaitReady(t.Context(), file, exited, time.Hour); err != nil || r.Title != "Holdfast" {
		t.Fatalf("got %+v %v", r, err)
	}
}

func TestLeftoverProcessesAreFoundAndKilled(t *testing.T) {
	dir := t.TempDir()
	script := filepath.Join(dir, "stays.sh")
	const source = "#!/bin/sh\ntrap 'exit 0' TERM\nsetsid sleep 600 >/dev/null 2>&1 &\nwhile :; do sleep 0.05; done\n"
	if err := os.WriteFile(script, []byte(source), 0o700); err != nil {
		t.Fatal(err)
	}
	p, err := startProgram(options{program: script}, dir, ":0")
	if err != nil {
		t.Fatal(err)
	}
	p.grace = 300 * time.Millisecond
	for len(p.runningPIDs()) < 2 {
		time.Sleep(time.Millisecond)
	}
	if err := p.stop(); err == nil || !strings.Contains(err.Error(), "left running") {
		t.Fatalf("got %v", err)
	}
	for len(p.runningPIDs()) > 0 {
		time.Sleep(time.Millisecond)
	}
}

func TestCleanExitIsNoError(t *testing.T) {
	dir := t.TempDir()
	script := filepath.Join(dir, "ends.sh")
	const source = "#!/bin/sh\ntrap 'exit 0' TERM\ntouch \"$1\"\nwhile :; do sleep 0.05; done\n"
	if err := os.WriteFile(script, []byte(source), 0o700); err != nil {
		t.Fatal(err)
	}
	p, err := startProgram(options{program: script, args: []string{"{dir}/up"}}, dir, ":0")
	if err != nil {
		t.Fatal(err)
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "up")); err == nil {
			break
		}
		time.Sleep(time.Millisecond)
	}
	if err := p.stop(); err != nil {
		t.Fatal(err)
	}
}

func TestSessionVariablesAreRemovedFromTheEnvironment(t *testing.T) {
	got := cleanEnv([]string{"PATH=/bin", "HOME=/x", "DISPLAY=:0", "XDG_RUNTIME_DIR=/run", "LANG=C"})
	if !slices.Equal(got, []string{"PATH=/bin", "LANG=C"}) {
		t.Fatalf("got %v", got)
	}
}
