package scenario

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"holdfast/app/desktop/browser"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// device is a data folder and the Holdfast process that runs on it.
type device struct {
	name       string
	folder     string
	args       []string // the arguments that start it
	hostPrefix []string // the command prefix that runs it on a host of its own; nil means this one
	program    string   // the executable; "" means the program under test
	running    *process
	ready      readiness
	observed   *observations // of the test that started it
	http       *http.Client
	person     string // the user's ID, once the device belongs to a site
}

// commandPrefix returns the words that precede the arguments of the device's commands.
func (d *device) commandPrefix() []string {
	if d.program != "" {
		return append(slices.Clip(d.hostPrefix), d.program)
	}
	return programUnderTest(d.hostPrefix)
}

// start starts the device and waits until it can be used.
func (d *device) start(t *testing.T) {
	t.Helper()
	file := readyFile(t)
	d.running = launchWith(t, d.commandPrefix(), append(append([]string{}, d.args...), "--data", d.folder, "--ready", file)...)
	d.connect(t, file)
}

// connect waits for the --ready file and sets up the HTTP client.
func (d *device) connect(t *testing.T, file string) {
	t.Helper()
	d.ready, d.observed = d.running.awaitReady(t, file), observationsOf(t)
	d.http = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 16}}
	if d.hostPrefix != nil { // Its loopback address is in another network namespace.
		transport, running := browser.DialControl(t.Context(), d.folder)
		if !running {
			t.Fatalf("%s is ready and cannot be reached", d.name)
		}
		d.http.Transport = transport
	}
	t.Cleanup(d.http.CloseIdleConnections)
	var me site.Me
	if err := d.try(http.MethodGet, "/me", nil, &me); err == nil && me.Person != nil {
		d.person = me.Person.ID
	}
}

// run runs a command on the device's host and fails the test unless it succeeds.
func (d *device) run(t *testing.T, args ...string) string {
	t.Helper()
	end := runHoldfastWith(t, d.commandPrefix(), args...)
	if end.code != 0 {
		t.Fatalf("%s: holdfast %q ended with %d: %s", d.name, args, end.code, end.stderr)
	}
	return end.stdout
}

// ticketRequest returns the body that creates a ticket with the given fields and a default requester and channel.
func (d *device) ticketRequest(fields map[string]any) map[string]any {
	all := map[string]any{"caller": d.person, "channel": "phone"}
	maps.Copy(all, fields)
	return map[string]any{"fields": all}
}

// apiError is an error response of the API.
type apiError struct{ site.Failure }

func (e *apiError) Error() string { return e.Code + ": " + e.Detail }

// try calls the API. It returns an error response as an *apiError.
func (d *device) try(method, path string, in, out any) error {
	var content io.Reader
	if in != nil {
		raw, err := json.Marshal(in)
		if err != nil {
			return err
		}
		content = bytes.NewReader(raw)
	}
	request, err := http.NewRequest(method, d.ready.URL+web.Base+path, content)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+d.ready.Token)
	request.Header.Set("Content-Type", "application/json")
	source := d.name + ": " + method + " " + path
	response, err := d.http.Do(request)
	if err != nil {
		d.observed.record(source, err)
		return err
	}
	defer response.Body.Close()
	raw, err := io.ReadAll(response.Body)
	if err != nil {
		d.observed.record(source, err)
		return err
	}
	d.observed.record(source, response.Status+" "+string(raw))
	if response.StatusCode >= http.StatusBadRequest {
		refusal := &apiError{}
		if err := json.Unmarshal(raw, &refusal.Failure); err != nil {
			return err
		}
		return refusal
	}
	if out == nil {
		return nil
	}
	return json.Unmarshal(raw, out)
}

// call calls the API and fails the test on any error.
func (d *device) call(t *testing.T, method, path string, in, out any) {
	t.Helper()
	if err := d.try(method, path, in, out); err != nil {
		t.Fatalf("%s: %s %s: %v", d.name, method, path, err)
	}
}

// get decodes the response to a GET request and fails the test on any error.
func get[T any](t *testing.T, d *device, path string) T {
	t.Helper()
	var value T
	d.call(t, http.MethodGet, path, nil, &value)
	return value
}

// expectRefusal calls the API, fails the test unless it is refused with the code, and returns the error's detail.
func (d *device) expectRefusal(t *testing.T, code, method, path string, in any) string {
	t.Helper()
	err := d.try(method, path, in, nil)
	var refusal *apiError
	if !errors.As(err, &refusal) || refusal.Code != code {
		t.Fatalf("%s: %s %s gave %v, want the problem %s", d.name, method, path, err, code)
	}
	return refusal.Detail
}

func (d *device) pause(t *testing.T) {
	t.Helper()
	d.call(t, http.MethodPost, "/sync/pause", nil, nil)
	if state := get[site.SyncStatus](t, d, "/sync").State; state != "paused" {
		t.Fatalf("%s works offline and says %q", d.name, state)
	}
}

func (d *device) resume(t *testing.T) {
	t.Helper()
	d.call(t, http.MethodPost, "/sync/resume", nil, nil)
}

// initSite creates a data folder with a new site.
func initSite(t *testing.T, code, person string, more ...string) string {
	t.Helper()
	folder := filepath.Join(t.TempDir(), "data")
	args := []string{"init", "--data", folder, "--site", code, "--name", "Office " + code, "--person", person}
	mustRun(t, append(args, more...)...)
	return folder
}

// newDesktop returns a desktop for a data folder, without starting it.
func newDesktop(name, folder string) *device {
	return &device{name: name, folder: folder, args: []string{"serve", "--listen", "127.0.0.1:0", "--peers", "127.0.0.1:0"}}
}

func writeFile(t *testing.T, path string, content []byte) {
	t.Helper()
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
}

func readFile(t *testing.T, path string) []byte {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return raw
}
