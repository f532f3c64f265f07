package logfile

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

func TestNoTextReachesTheFile(t *testing.T) {
	data := t.TempDir()
	var terminal strings.Builder
	log := Tee(slog.New(slog.NewTextHandler(&terminal, nil)), data)
	cause := fault.Wrap(
		&fs.PathError{Op: "write", Path: "secret", Err: syscall.ENOSPC}, fault.Invalid, "desk.Create",
		i18n.Verbatim("A secret is too long."),
	)
	log.With("who", "secret").WithGroup("of").Warn(
		"not saved", "error", cause, "count", 3, "fields", map[string]string{"title": "secret"}, "plain", errors.New("secret"),
	)
	log.Error("database: secret")
	kept := strings.Join(Tail(data, 10), "")
	if strings.Contains(kept, "secret") ||
		!strings.Contains(kept, `of.error="invalid in desk.Create: `+syscall.ENOSPC.Error()+`" of.count=3`) {
		t.Errorf("the file says %s", kept)
	}
	if !strings.Contains(terminal.String(), "A secret is too long.") {
		t.Errorf("the terminal is told %s", &terminal)
	}
}

func TestLogIsRotated(t *testing.T) {
	data := t.TempDir()
	log := Tee(slog.New(slog.DiscardHandler), data)
	for n := range 300 {
		log.Info(strings.Repeat("x", 8000), "n", n)
	}
	kept := strings.Join(Tail(data, 300), "")
	if len(kept) < fileBytesMax || len(kept) > 2*fileBytesMax || !strings.HasSuffix(kept, "n=299\n") {
		t.Errorf("%d bytes are kept, which end in %q", len(kept), kept[len(kept)-10:])
	}
}

func TestCrashReportHasOnlySourceLocations(t *testing.T) {
	data := t.TempDir()
	trace := "panic: secret\n\ngoroutine 1 [running]:\nholdfast/backend/desk.Create(0x1)\n\t/secret/backend/desk/create.go:12 +0x1d\n"
	if err := os.WriteFile(filepath.Join(data, CrashFileName), []byte(trace), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := LastCrashLocations(data, 5); !slices.Equal(got, []string{"desk/create.go:12"}) {
		t.Errorf("it tells %q", got)
	}
}

func TestLogNamesThePeerAndTheCause(t *testing.T) {
	data, peer := t.TempDir(), record.DeviceID{7}
	Tee(slog.New(slog.DiscardHandler), data).Warn("failed", "device", peer, "error", errors.New("secret: tls: bad certificate"))
	if kept := strings.Join(Tail(data, 1), ""); !strings.HasSuffix(kept, "device="+peer.String()+` error="internal: bad certificate"`+"\n") {
		t.Errorf("the file says %s", kept)
	}
}
