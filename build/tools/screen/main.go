//go:build linux

// Command screen is the smoke test of the native window. It starts the desktop program on a virtual display with a temporary home folder
// and waits for the first screen. It checks the screen's text and that the window is not blank, stops the program with SIGTERM, and checks
// that none of its processes remain.
//
//	go run ./screen -program ../bin/holdfast-desktop -expect "Create an organisation" -shot ../out/window.png
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// options configure one run of the smoke test.
type options struct {
	program string
	args    []string // "{dir}" is replaced by a temporary folder
	expect  []string // texts that the first screen must show
	shot    string   // file for the screenshot; empty discards it
	wait    time.Duration
}

// main runs the smoke test of the native window: it starts the desktop program on a virtual display and checks its first screen.
func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := runSmokeTest(ctx, parseFlags()); err != nil {
		fmt.Fprintln(os.Stderr, "screen:", err)
		os.Exit(1)
	}
}

// parseFlags parses the command line. Positional arguments go to the desktop program; without any, it gets a data directory and a ready
// file in the temporary directory.
func parseFlags() options {
	var p options
	flag.StringVar(&p.program, "program", "", "the desktop program")
	flag.StringVar(&p.shot, "shot", "", "file that gets the screenshot (PNG)")
	flag.DurationVar(&p.wait, "wait", time.Minute, "how long the first screen may take")
	flag.Func("expect", "a text that the first screen must show (repeatable)", func(text string) error {
		p.expect = append(p.expect, text)
		return nil
	})
	flag.Parse()
	p.args = flag.Args()
	if len(p.args) == 0 {
		p.args = []string{"--data", "{dir}/data", "--ready", "{dir}/ready.json"}
	}
	return p
}

// runSmokeTest starts a virtual display and the desktop program, and checks the first screen and that the program exits cleanly. It stops
// every process that it started before it returns, even on failure.
func runSmokeTest(ctx context.Context, p options) (err error) {
	dir, err := os.MkdirTemp("", "holdfast-screen-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	display, err := startDisplay()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, display.stop()) }()

	program, err := startProgram(p, dir, display.name)
	if err != nil {
		return err
	}
	defer func() {
		if err = errors.Join(err, program.stop()); err != nil {
			err = fmt.Errorf("%w\nwhat the program printed:\n%s", err, program.output())
		}
	}()
	return checkFirstScreen(ctx, p, filepath.Join(dir, "ready.json"), display, program)
}

// checkFirstScreen waits for the first screen, checks that it contains the expected texts and is painted, and prints what it measured.
// It saves a screenshot if p.shot is set.
func checkFirstScreen(ctx context.Context, p options, readyFile string, display *display, program *program) error {
	started := time.Now()
	ready, err := awaitReady(ctx, readyFile, program.exited, p.wait)
	if err != nil {
		return err
	}
	fmt.Printf("screen: first screen %q at %s after %d ms\n", ready.Title, ready.Path, time.Since(started).Milliseconds())
	for _, text := range p.expect {
		if !strings.Contains(ready.Text, text) {
			return fmt.Errorf("the first screen does not say %q; it says:\n%s", text, ready.Text)
		}
	}
	painted, err := awaitPaint(ctx, display, p.shot)
	if err != nil {
		return err
	}
	fmt.Printf("screen: %d colours, %.1f %% of the window is one of them\n", painted.colours, 100*painted.dominantShare)
	return nil
}
