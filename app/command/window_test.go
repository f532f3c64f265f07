package command_test

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"holdfast/app/browser"
	"holdfast/app/command"
	"holdfast/backend/core/fault"
)

// started runs the program without a command, as its icon does. It gives the exit code, what was told in a message, and how often a window was opened.
func started(t *testing.T, open func() error, args ...string) (code int, told string, opened int) {
	t.Helper()
	code = command.Execute(t.Context(), command.Program{
		Stdout: io.Discard, Stderr: io.Discard, GiveWay: func() {},
		Tell: func(text string) error { told = text; return nil },
		Window: func(context.Context, command.WindowWish) error {
			opened++
			return open()
		},
	}, args)
	return code, told, opened
}

// serving has a Holdfast run on a folder.
func serving(t *testing.T, folder string, handler http.Handler) {
	t.Helper()
	control, err := browser.ServeControl(folder, handler, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := control.Close(); err != nil {
			t.Error(err)
		}
	})
}

func TestASecondStartShowsTheFirstOnesWindow(t *testing.T) {
	folder, shown := t.TempDir(), 0
	first := browser.WithWindow(http.NotFoundHandler(), func(string) { shown++ })
	serving(t, folder, first)
	if code, told, opened := started(t, nil, "--data", folder); code != 0 || told != "" || opened != 0 || shown != 1 {
		t.Errorf("it ends with %d, tells %q, opens %d windows and has %d shown", code, told, opened, shown)
	}

	// Both start at once: the first has the folder and is still reading it.
	opening := t.TempDir()
	code, told, _ := started(t, func() error {
		serving(t, opening, first)
		return fault.New(fault.InUse, "test", "It is in use.")
	}, "--data", opening)
	if code != 0 || told != "" || shown != 2 {
		t.Errorf("beside one that opens it ends with %d, tells %q and has %d shown", code, told, shown)
	}
}

func TestWhatKeepsTheWindowFromOpeningIsTold(t *testing.T) {
	t.Setenv("LC_ALL", "en_GB.UTF-8")
	fails := func() error {
		return fault.New("passphrase_wrong", "test", "The passphrase does not open this data folder.")
	}
	if code, told, _ := started(t, fails, "--data", t.TempDir()); code == 0 || told != "The passphrase does not open this data folder." {
		t.Errorf("it ends with %d and tells %q", code, told)
	}
	if code, told, _ := started(t, fails, "--data", t.TempDir(), "--ready", "ready.json"); code == 0 || told != "" {
		t.Errorf("a script gets %d, and a message that nobody closes: %q", code, told)
	}
	folder := t.TempDir()
	serving(t, folder, http.NotFoundHandler())
	if code, told, opened := started(t, fails, "--data", folder); code == 0 || opened != 0 || !strings.Contains(told, "without a window") {
		t.Errorf("beside a Holdfast without a window it ends with %d and tells %q", code, told)
	}
	const page = "http://127.0.0.1:7400/?token=abc"
	shown := t.TempDir()
	serving(t, shown, browser.WithAddress(http.NotFoundHandler(), page))
	for language, want := range map[string]string{"en_GB.UTF-8": "Open " + page, "de_DE.UTF-8": "Öffnen Sie in einem Browser " + page} {
		t.Setenv("LC_ALL", language)
		if code, told, _ := started(t, fails, "--data", shown); code == 0 || !strings.Contains(told, want) {
			t.Errorf("beside one in a browser it ends with %d and tells %q, want %q", code, told, want)
		}
	}
}

// Cobra ends a program that Explorer starts, with a hint to use a console.
func TestAnIconOpensTheWindow(t *testing.T) {
	if started(t, func() error { return nil }, "--data", t.TempDir()); cobra.MousetrapHelpText != "" {
		t.Errorf("Explorer's start ends with %q", cobra.MousetrapHelpText)
	}
}
