package command_test

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"holdfast/app/command"
	"holdfast/app/desktop/browser"
	"holdfast/app/device/datafolder"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

// launch runs the program without a command, as its icon does. It returns the exit code, the text of the message box and how often a
// window was opened.
func launch(t *testing.T, open func() error, args ...string) (code int, message string, opened int) {
	t.Helper()
	code = command.Execute(t.Context(), command.Program{
		Stdout: io.Discard, Stderr: io.Discard, Language: command.UserLanguage(), AllowForeground: func() {},
		ShowError: func(text string) error { message = text; return nil },
		Window: func(context.Context, command.WindowOptions) error {
			opened++
			return open()
		},
	}, args)
	return code, message, opened
}

// serveControl makes it look as if Holdfast were running on a folder.
func serveControl(t *testing.T, folder string, handler http.Handler) {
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
	serveControl(t, folder, first)
	if code, message, opened := launch(t, nil, "--data", folder); code != 0 || message != "" || opened != 0 || shown != 1 {
		t.Errorf("it ends with %d, tells %q, opens %d windows and has %d shown", code, message, opened, shown)
	}

	// Both start at once: the first has locked the folder and is still opening it.
	opening := t.TempDir()
	code, message, _ := launch(t, func() error {
		serveControl(t, opening, first)
		return fault.New(fault.InUse, "test", i18n.Verbatim("It is in use."))
	}, "--data", opening)
	if code != 0 || message != "" || shown != 2 {
		t.Errorf("beside one that opens it ends with %d, tells %q and has %d shown", code, message, shown)
	}
}

func TestStartupErrorsAreShownInAMessageBox(t *testing.T) {
	t.Setenv("HOLDFAST_LANGUAGE", "en_GB.UTF-8")
	fails := func() error {
		return fault.New("passphrase_wrong", "test", i18n.Verbatim("The passphrase does not open this data folder."))
	}
	if code, message, _ := launch(t, fails, "--data", t.TempDir()); code == 0 ||
		message != "The passphrase does not open this data folder." {
		t.Errorf("it ends with %d and tells %q", code, message)
	}
	if code, message, _ := launch(t, fails, "--data", t.TempDir(), "--ready", "ready.json"); code == 0 || message != "" {
		t.Errorf("a script gets %d, and a message that nobody closes: %q", code, message)
	}
	folder := t.TempDir()
	serveControl(t, folder, http.NotFoundHandler())
	if code, message, opened := launch(t, fails, "--data", folder); code == 0 || opened != 0 ||
		!strings.Contains(message, "without a window") {
		t.Errorf("beside a Holdfast without a window it ends with %d and tells %q", code, message)
	}
	const page = "http://127.0.0.1:7400/?token=abc"
	shown := t.TempDir()
	serveControl(t, shown, browser.WithAddress(http.NotFoundHandler(), page))
	for language, want := range map[string]string{
		"en_GB.UTF-8": "Open " + page, "de_DE.UTF-8": "Öffnen Sie " + page + " in einem Browser",
	} {
		t.Setenv("HOLDFAST_LANGUAGE", language)
		if code, message, _ := launch(t, fails, "--data", shown); code == 0 || !strings.Contains(message, want) {
			t.Errorf("beside one in a browser it ends with %d and tells %q, want %q", code, message, want)
		}
	}
}

// By default, Cobra exits when Explorer starts the program, with a hint to use a console.
func TestAnIconOpensTheWindow(t *testing.T) {
	if launch(t, func() error { return nil }, "--data", t.TempDir()); cobra.MousetrapHelpText != "" {
		t.Errorf("Explorer's start ends with %q", cobra.MousetrapHelpText)
	}
}

func TestStartupErrorsAreTranslated(t *testing.T) {
	t.Setenv("HOLDFAST_LANGUAGE", "de")
	fails := func() error {
		return datafolder.ExplainWrongKey(fault.New(store.WrongKey, "test", i18n.Verbatim("Wrong key.")))
	}
	if _, message, _ := launch(t, fails, "--data", t.TempDir()); !strings.HasPrefix(message, "Die Daten in diesem Ordner") {
		t.Errorf("the message box says %q", message)
	}
}
