//go:build linux

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// readyInfo is the content of the file that the program writes once its first screen is rendered.
type readyInfo struct {
	Pid   int    `json:"pid"`
	Title string `json:"title"`
	Path  string `json:"path"`
	Text  string `json:"text"`
}

// awaitReady polls for the file that the desktop program writes once its first screen is rendered, and returns its parsed content. It
// fails if the program exits or wait has passed.
func awaitReady(ctx context.Context, file string, exited <-chan struct{}, wait time.Duration) (r readyInfo, err error) {
	timeout := time.After(wait)
	poll := time.NewTicker(pollInterval)
	defer poll.Stop()
	for {
		raw, err := os.ReadFile(file)
		if err == nil {
			return r, json.Unmarshal(raw, &r)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return r, err
		}
		select {
		case <-ctx.Done():
			return r, ctx.Err()
		case <-exited:
			return r, errors.New("the program ended before its first screen was rendered")
		case <-timeout:
			return r, fmt.Errorf("no first screen within %v", wait)
		case <-poll.C:
		}
	}
}

// paintStats summarises a screenshot, to distinguish a painted window from a blank one.
type paintStats struct {
	colours       int
	dominantShare float64 // the fraction of pixels that have the most frequent colour
}

const (
	minColours       = 24    // anti-aliased text alone has this many
	maxDominantShare = 0.985 // a page without text is almost entirely one colour
	paintTimeout     = 10 * time.Second
)

// awaitPaint saves screenshots to savePath until the window is not blank, because rendered content reaches the screen a few frames later.
// It returns the colour statistics of the last one, and fails after paintTimeout.
func awaitPaint(ctx context.Context, d *display, savePath string) (p paintStats, err error) {
	for end := time.Now().Add(paintTimeout); ; {
		img, err := takeScreenshot(ctx, d, savePath)
		if err != nil {
			return p, err
		}
		p = measurePaint(img)
		if p.colours >= minColours && p.dominantShare <= maxDominantShare {
			return p, nil
		}
		if time.Now().After(end) {
			return p, fmt.Errorf("the window is blank: %d colours, %.1f %% of it is one of them", p.colours, 100*p.dominantShare)
		}
		time.Sleep(pollInterval)
	}
}

// takeScreenshot captures the whole display with ImageMagick, and also saves the picture if savePath is set.
func takeScreenshot(ctx context.Context, d *display, savePath string) (img image.Image, err error) {
	file := savePath
	if file == "" {
		dir, err := os.MkdirTemp("", "holdfast-shot-")
		if err != nil {
			return nil, err
		}
		defer os.RemoveAll(dir)
		file = filepath.Join(dir, "shot.png")
	}
	shot := exec.CommandContext(ctx, "import", "-display", d.name, "-window", "root", "png:"+file)
	if out, err := shot.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("taking a screenshot (Debian package imagemagick): %w: %s", err, out)
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return png.Decode(f)
}

// measurePaint counts the colours in a screenshot. It ignores black pixels, which are the empty display around the window.
func measurePaint(img image.Image) (p paintStats) {
	count := map[color.Color]int{}
	total := 0
	for y := img.Bounds().Min.Y; y < img.Bounds().Max.Y; y++ {
		for x := img.Bounds().Min.X; x < img.Bounds().Max.X; x++ {
			c := img.At(x, y)
			if r, g, b, _ := c.RGBA(); r|g|b == 0 {
				continue
			}
			count[c]++
			total++
		}
	}
	for _, n := range count {
		p.dominantShare = max(p.dominantShare, float64(n)/float64(total))
	}
	p.colours = len(count)
	return p
}
