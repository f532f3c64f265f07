package browser

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Control serves the API to commands, through a socket that only the same user can open.
type Control struct {
	server  *http.Server
	stop    context.CancelFunc
	serving sync.WaitGroup
}

// socketBytesMax limits the length of a socket's path. The shortest sun_path on supported systems has 104 bytes.
const socketBytesMax = 100

// errNotPrivate means that another user could replace the control socket in its temporary folder.
var errNotPrivate = errors.New("the temporary folder of the control socket is not private to this user")

// socketPath returns the path of a data folder's control socket. It is inside the folder or, if that path is too long, in a private
// temporary folder named after the path's hash, which socketPath creates. Anyone can predict that name, so it fails with
// errNotPrivate unless the folder is private to this user.
func socketPath(folder string) (string, error) {
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return "", err
	}
	if inside := filepath.Join(absolute, "control.sock"); len(inside) <= socketBytesMax {
		return inside, nil
	}
	sum := sha256.Sum256([]byte(absolute))
	private := filepath.Join(os.TempDir(), "holdfast-"+hex.EncodeToString(sum[:8]))
	mkdirErr := os.MkdirAll(private, 0o700)
	info, err := os.Lstat(private)
	if err != nil {
		return "", errors.Join(mkdirErr, err)
	}
	if !isPrivateFolder(info, absolute) {
		return "", fmt.Errorf("%s: %w", private, errNotPrivate)
	}
	return filepath.Join(private, "control.sock"), nil
}

// ServeControl starts serving commands for a data folder. If the socket cannot be created, it logs why and succeeds without serving.
// The caller holds the folder's lock, so an existing socket is stale and is removed.
func ServeControl(folder string, handler http.Handler, log *slog.Logger) (*Control, error) {
	const op = "browser.ServeControl"
	path, err := socketPath(folder)
	if errors.Is(err, errNotPrivate) { // another user must not be able to prevent the start
		log.Warn("commands cannot reach this running Holdfast", "error", err)
		return &Control{}, nil
	}
	if err != nil {
		return nil, fault.Wrap(
			err, fault.ReadOnly, op, i18n.T("browser.folderNotWritable", "The data folder cannot be written. Check its permissions."),
		)
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.Wrap(
			err, fault.ReadOnly, op, i18n.T("browser.folderNotWritable", "The data folder cannot be written. Check its permissions."),
		)
	}
	listener, err := net.Listen("unix", path)
	if err != nil { // some systems and file systems have no Unix sockets; the application still works without
		log.Warn("commands cannot reach this running Holdfast: its socket could not be created in the data folder", "error", err)
		return &Control{}, nil
	}
	if err := os.Chmod(path, 0o600); err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	c := &Control{}
	c.server, c.stop = newServer(handler, log)
	c.serving.Go(func() { serve(c.server, listener, log) })
	return c, nil
}

// showPath is the path on the control socket that brings the window to the front. It is not part of the API.
const showPath = "/window/show"

// WithWindow adds the route through which a second start of the program asks for the open window. show receives the path of the
// requested screen, or "".
func WithWindow(commands http.Handler, show func(screen string)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != showPath || r.Method != http.MethodPost {
			commands.ServeHTTP(w, r)
			return
		}
		show(r.URL.Query().Get("screen"))
		w.WriteHeader(http.StatusNoContent)
	})
}

// addressPath is the path on the control socket that returns the URL for browsers.
const addressPath = "/browser/address"

// WithAddress adds the route through which a second start of the program learns the URL for browsers.
func WithAddress(commands http.Handler, url string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != addressPath || r.Method != http.MethodGet {
			commands.ServeHTTP(w, r)
			return
		}
		// A failure means that the client has disconnected.
		_, _ = io.WriteString(w, url)
	})
}

// addressBytesMax limits how much of the URL is read.
const addressBytesMax = 1 << 10

// RunningAddress returns the browser URL of the Holdfast that is running on a data folder. It returns "" if none is running or it
// serves no browser.
func RunningAddress(ctx context.Context, folder string) string {
	transport, running := DialControl(ctx, folder)
	if !running {
		return ""
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://holdfast"+addressPath, nil)
	if err != nil {
		return ""
	}
	client := &http.Client{Transport: transport, Timeout: controlTimeout}
	defer client.CloseIdleConnections()
	response, err := client.Do(request)
	if err != nil {
		return ""
	}
	defer response.Body.Close()
	url, err := io.ReadAll(io.LimitReader(response.Body, addressBytesMax))
	if err != nil || response.StatusCode != http.StatusOK || !strings.HasPrefix(string(url), "http://") {
		return ""
	}
	return string(url)
}

// controlTimeout limits how long the running program may take to respond.
const controlTimeout = 10 * time.Second

// ShowRunning asks the Holdfast that is running on a data folder to show its window, on the given screen unless that is "". It returns
// false if none is running, and an error if the running one has no window or does not respond.
func ShowRunning(ctx context.Context, folder, screen string) (running bool, err error) {
	const op = "browser.ShowRunning"
	transport, running := DialControl(ctx, folder)
	if !running {
		return false, nil
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://holdfast"+showPath+"?screen="+url.QueryEscape(screen), nil)
	if err != nil {
		return true, err
	}
	client := &http.Client{Transport: transport, Timeout: controlTimeout}
	defer client.CloseIdleConnections()
	response, err := client.Do(request)
	if err != nil {
		return true, fault.Wrap(
			err,
			fault.Unavailable,
			op,
			i18n.T(
				"browser.notResponding",
				"Holdfast is already running on {{.folder}} but is not responding. Quit it and start it again. No saved data is lost.",
				"folder", folder,
			),
		)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusNoContent {
		return true, fault.New(
			fault.InUse,
			op,
			i18n.T(
				"browser.runningWithoutWindow",
				"Holdfast is already running on {{.folder}} without a window. Open the address that it printed in a browser, or quit it and start it again.",
				"folder", folder,
			),
		)
	}
	return true, nil
}

// Close stops serving and removes the socket.
func (c *Control) Close() error {
	if c.server == nil {
		return nil
	}
	err := shutdown(c.server, c.stop)
	c.serving.Wait()
	return err
}

// DialControl returns a transport to the Holdfast that is running on a data folder, or false if none is. The transport ignores the host
// in URLs.
func DialControl(ctx context.Context, folder string) (http.RoundTripper, bool) {
	path, err := socketPath(folder)
	if err != nil {
		return nil, false
	}
	dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
		var d net.Dialer
		return d.DialContext(ctx, "unix", path)
	}
	probe, err := dial(ctx, "", "")
	if err != nil {
		return nil, false
	}
	if probe.Close() != nil {
		return nil, false
	}
	return &http.Transport{DialContext: dial}, true
}
