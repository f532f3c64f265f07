//go:build unix

package browser

import (
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheControlSocketNeedsAPrivateTemporaryFolder(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	folder := filepath.Join(t.TempDir(), strings.Repeat("x", socketBytesMax))
	path, err := socketPath(folder)
	check(err)
	private := filepath.Dir(path)
	t.Cleanup(func() { check(os.RemoveAll(private)) })

	check(os.Chmod(private, 0o750))
	if _, err := socketPath(folder); !errors.Is(err, errNotPrivate) {
		t.Errorf("a folder that others can access gives %v", err)
	}
	control, err := ServeControl(folder, http.NotFoundHandler(), slog.New(slog.DiscardHandler))
	check(err)
	if control.server != nil {
		t.Error("commands are served in a folder that others can access")
	}
	check(control.Close())

	check(os.Remove(private))
	target := filepath.Join(t.TempDir(), "target")
	check(os.Mkdir(target, 0o700))
	check(os.Symlink(target, private))
	if _, err := socketPath(folder); !errors.Is(err, errNotPrivate) {
		t.Errorf("a symbolic link gives %v", err)
	}
}
