package browser

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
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
)

// Control serves the API to commands of the same person, through a socket that only they can open.
type Control struct {
	server  *http.Server
	stop    context.CancelFunc
	serving sync.WaitGroup
}

// socketBytesMax is how long a socket's path may be: the system's sun_path has 104 bytes where it is shortest.
const socketBytesMax = 100

// socketPath gives the socket of a data folder: inside it, or, where that path is too long, under the folder's hash in a private temporary folder.
func socketPath(folder string) (string, error) {
	whole, err := filepath.Abs(folder)
	if err != nil {
		return "", err
	}
	if inside := filepath.Join(whole, "control.sock"); len(inside) <= socketBytesMax {
		return inside, nil
	}
	sum := sha256.Sum256([]byte(whole))
	private := filepath.Join(os.TempDir(), "holdfast-"+hex.EncodeToString(sum[:8]))
	return filepath.Join(private, "control.sock"), os.MkdirAll(private, 0o700)
}

// ServeControl starts serving commands for a data folder; where the socket cannot be made, none reach it and the log says why. The caller holds the folder's lock, so a socket that lies there is left over.
func ServeControl(folder string, handler http.Handler, log *slog.Logger) (*Control, error) {
	const op = "browser.ServeControl"
	path, err := socketPath(folder)
	if err != nil {
		return nil, fault.Wrap(err, fault.ReadOnly, op, "The data folder cannot be written. Check its permissions.")
	}
	if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.Wrap(err, fault.ReadOnly, op, "The data folder cannot be written. Check its permissions.")
	}
	listener, err := net.Listen("unix", path)
	if err != nil { // some systems and disks have no such sockets, and people work all the same
		log.Warn("commands cannot reach this Holdfast while it runs: its socket could not be made in the data folder", "error", err)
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

// showPath is where a data folder's socket is asked to bring the window to the front. It is no operation of the API: nobody else has such a window.
const showPath = "/window/show"

// WithWindow lets whoever starts the program once more have the window shown that is open already. show is told the path of the screen that
// is wanted, or "".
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

// addressPath is where a data folder's socket tells the address of the page in a browser.
const addressPath = "/browser/address"

// WithAddress lets whoever starts the program once more learn where its page is open.
func WithAddress(commands http.Handler, url string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != addressPath || r.Method != http.MethodGet {
			commands.ServeHTTP(w, r)
			return
		}
		// The client may be gone; there is nobody else to tell.
		_, _ = io.WriteString(w, url)
	})
}

// addressBytesMax bounds what is read of an address.
const addressBytesMax = 1 << 10

// RunningAddress gives where the page of the Holdfast that runs on a data folder is open; "" where none runs, or none in a browser.
func RunningAddress(ctx context.Context, folder string) string {
	way, running := DialControl(ctx, folder)
	if !running {
		return ""
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://holdfast"+addressPath, nil)
	if err != nil {
		return ""
	}
	client := &http.Client{Transport: way, Timeout: showTime}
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

// showTime bounds how long a running program may take to say that it shows its window.
const showTime = 10 * time.Second

// ShowRunning has the Holdfast that runs on a data folder show its window, on the screen with a path unless that is "". It is false where none runs; one that
// has no window is a fault.
func ShowRunning(ctx context.Context, folder, screen string) (running bool, err error) {
	const op = "browser.ShowRunning"
	way, running := DialControl(ctx, folder)
	if !running {
		return false, nil
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://holdfast"+showPath+"?screen="+url.QueryEscape(screen), nil)
	if err != nil {
		return true, err
	}
	client := &http.Client{Transport: way, Timeout: showTime}
	defer client.CloseIdleConnections()
	response, err := client.Do(request)
	if err != nil {
		return true, fault.Wrap(
			err,
			fault.Unavailable,
			op,
			"Holdfast runs on "+folder+" already, but it does not answer. End it, then start it again; nothing that was saved is lost.",
		)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusNoContent {
		return true, fault.New(
			fault.InUse,
			op,
			"Holdfast runs on "+folder+" already, without a window. Open the address that it printed in a browser, or end it and start again.",
		)
	}
	return true, nil
}

// Close ends serving and removes the socket.
func (c *Control) Close() error {
	if c.server == nil {
		return nil
	}
	err := shut(c.server, c.stop)
	c.serving.Wait()
	return err
}

// DialControl gives a way to the Holdfast that runs on a data folder; false when none does. URLs' hosts are ignored.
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
