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

// desk is a running desktop, spoken to as the interface does.
type desk struct {
	process *exec.Cmd
	begun   time.Time
	url     string
	token   string
	client  *http.Client
}

// readyPoll is how often a starting program is looked at.
const readyPoll = 2 * time.Millisecond

func (r *rig) openDesk(ctx context.Context, data string) (*desk, error) {
	ready := data + ".ready"
	if err := os.RemoveAll(ready); err != nil {
		return nil, err
	}
	d := &desk{process: exec.CommandContext(ctx, r.program, "serve", "--peers", "127.0.0.1:0", "--data", data, "--ready", ready), client: &http.Client{}}
	d.process.Cancel = func() error { return d.process.Process.Signal(syscall.SIGTERM) }
	d.begun = time.Now()
	if err := d.process.Start(); err != nil {
		return nil, err
	}
	for {
		var said struct{ URL, Token string }
		raw, err := os.ReadFile(ready)
		if err == nil && json.Unmarshal(raw, &said) == nil {
			d.url, d.token = said.URL, said.Token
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

// close ends the program as a person does, and waits for it.
func (d *desk) close() error {
	if err := d.process.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	return d.process.Wait()
}

// call sends a request to the API and reads the answer into result, if there is one.
func (d *desk) call(ctx context.Context, method, path string, body, result any) error {
	var sent io.Reader
	if body != nil {
		raw, err := json.Marshal(body)
		if err != nil {
			return err
		}
		sent = bytes.NewReader(raw)
	}
	request, err := http.NewRequestWithContext(ctx, method, d.url+"/api/v1"+path, sent)
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+d.token)
	request.Header.Set("Content-Type", "application/json")
	answer, err := d.client.Do(request)
	if err != nil {
		return err
	}
	raw, err := io.ReadAll(answer.Body)
	if err = errors.Join(err, answer.Body.Close()); err != nil {
		return err
	}
	if answer.StatusCode >= http.StatusMultipleChoices {
		return fmt.Errorf("%s %s: %s: %.300s", method, path, answer.Status, raw)
	}
	if result == nil {
		return nil
	}
	return json.Unmarshal(raw, result)
}

// listed counts the tickets that the list shows.
func (d *desk) listed(ctx context.Context) (int, error) {
	var page struct{ Total int }
	err := d.call(ctx, http.MethodGet, "/tickets?view=all&limit=1", nil, &page)
	return page.Total, err
}

// finds reports whether the last ticket is found by the word that it alone has.
func (d *desk) finds(ctx context.Context, word string) (bool, error) {
	var found struct {
		Hits []struct{ Title string }
	}
	err := d.call(ctx, http.MethodGet, "/search?limit=20&q="+word, nil, &found)
	return len(found.Hits) > 0 && found.Hits[0].Title == markedTitle, err
}

// await looks again and again until it is so.
func await(ctx context.Context, so func() (bool, error)) error {
	for {
		if done, err := so(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(10 * time.Millisecond):
		}
	}
}
