package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"syscall"
	"time"
)

// desktop is a running Holdfast desktop, called through the same API as its interface.
type desktop struct {
	process *exec.Cmd
	started time.Time
	url     string
	token   string
	client  *http.Client
}

// readyPoll is the interval at which a starting program is polled.
const readyPoll = 2 * time.Millisecond

// startDesktop starts "holdfast serve" on a data folder and waits until it has written its URL and token.
func (b *benchmark) startDesktop(ctx context.Context, data string) (*desktop, error) {
	ready := data + ".ready"
	if err := os.RemoveAll(ready); err != nil {
		return nil, err
	}
	d := &desktop{
		process: exec.CommandContext(ctx, b.program, "serve", "--peers", "127.0.0.1:0", "--data", data, "--ready", ready),
		client:  &http.Client{},
	}
	d.process.Cancel = func() error { return d.process.Process.Signal(syscall.SIGTERM) }
	d.started = time.Now()
	if err := d.process.Start(); err != nil {
		return nil, err
	}
	for {
		var readiness struct{ URL, Token string }
		raw, err := os.ReadFile(ready)
		if err == nil && json.Unmarshal(raw, &readiness) == nil {
			d.url, d.token = readiness.URL, readiness.Token
			return d, nil
		}
		if err := ctx.Err(); err != nil {
			return nil, errors.Join(err, d.process.Wait())
		}
		if d.process.Process.Signal(syscall.Signal(0)) != nil {
			return nil, errors.New("the program ended before it was ready")
		}
		time.Sleep(readyPoll)
	}
}

// close shuts the program down cleanly and waits for it.
func (d *desktop) close() error {
	if err := d.process.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	return d.process.Wait()
}

// call sends a request to the API and decodes the response into result, unless that is nil.
func (d *desktop) call(ctx context.Context, method, path string, body, result any) error {
	var payload io.Reader
	if body != nil {
		raw, err := json.Marshal(body)
		if err != nil {
			return err
		}
		payload = bytes.NewReader(raw)
	}
	request, err := http.NewRequestWithContext(ctx, method, d.url+"/api/v1"+path, payload)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+d.token)
	request.Header.Set("Content-Type", "application/json")
	response, err := d.client.Do(request)
	if err != nil {
		return err
	}
	raw, err := io.ReadAll(response.Body)
	if err = errors.Join(err, response.Body.Close()); err != nil {
		return err
	}
	if response.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s %s: %s: %.300s", method, path, response.Status, raw)
	}
	if result == nil {
		return nil
	}
	return json.Unmarshal(raw, result)
}

// countTickets returns the number of tickets in the list.
func (d *desktop) countTickets(ctx context.Context) (int, error) {
	var page struct{ Total int }
	err := d.call(ctx, http.MethodGet, "/tickets?view=all&limit=1", nil, &page)
	return page.Total, err
}

// findsLastTicket reports whether the top search hit for word is the last ticket that the benchmark imported, which has markedTitle. That
// shows that the search index has caught up.
func (d *desktop) findsLastTicket(ctx context.Context, word string) (bool, error) {
	var found struct {
		Hits []struct{ Title string }
	}
	err := d.call(ctx, http.MethodGet, "/search?limit=20&q="+word, nil, &found)
	return len(found.Hits) > 0 && found.Hits[0].Title == markedTitle, err
}

// await polls until the condition holds or fails, or the context ends.
func await(ctx context.Context, condition func() (bool, error)) error {
	for {
		if done, err := condition(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(10 * time.Millisecond):
		}
	}
}
