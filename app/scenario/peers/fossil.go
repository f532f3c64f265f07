package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const (
	fossil = "fossil"
	// fossilTickets is how many it gets: each costs a process, so its import and its clone are reckoned from what a ticket takes.
	fossilTickets = apart
	served, clone = "all.fossil", "clone.fossil"
)

// fossilHome is a folder with its repositories.
type fossilHome struct {
	*rig
	folder string
}

func (h fossilHome) command(ctx context.Context, words ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, fossil, words...)
	c.Dir = h.folder
	c.Env = append(os.Environ(), "HOME="+h.folder, "FOSSIL_HOME="+h.folder, "FOSSIL_USER=ana", "USER=ana")
	return c
}

func (h fossilHome) do(ctx context.Context, words ...string) error {
	out, err := h.command(ctx, words...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("fossil %s: %w: %.300s", words[0], err, out)
	}
	return nil
}

func (h fossilHome) ask(ctx context.Context, repository, statement string) ([]string, error) {
	said, err := h.command(ctx, "sql", "-R", repository, "--readonly", ".mode list", statement).Output()
	return strings.Fields(string(said)), err
}

// hasAll fails unless a condition is true of all tickets of a repository.
func (h fossilHome) hasAll(ctx context.Context, repository, condition string) error {
	count, err := h.ask(ctx, repository, "SELECT count(*) FROM ticket WHERE "+condition)
	if err == nil && strings.Join(count, "") != strconv.Itoa(fossilTickets) {
		return fmt.Errorf("%s has %v tickets where %s", repository, count, condition)
	}
	return err
}

func (h fossilHome) noteReckoned(what string, took time.Duration) {
	h.note(measurement{fossil, what, took.Seconds() * float64(h.tickets) / fossilTickets, "s", fmt.Sprintf("reckoned from %d tickets", fossilTickets)})
}

func runFossil(ctx context.Context, r *rig) error {
	if _, err := exec.LookPath(fossil); err != nil {
		return errMissing
	}
	h := fossilHome{r, filepath.Join(r.folder, fossil)}
	if err := os.Mkdir(h.folder, 0o700); err != nil {
		return err
	}
	if err := h.fill(ctx); err != nil {
		return err
	}
	port, err := freePort()
	if err != nil {
		return err
	}
	server := h.command(ctx, "server", "--localhost", "--port", port, served)
	if err := server.Start(); err != nil {
		return err
	}
	err = errors.Join(h.share(ctx, "127.0.0.1:"+port), server.Process.Signal(syscall.SIGTERM))
	_, ended := server.Process.Wait()
	return errors.Join(err, ended)
}

func (h fossilHome) fill(ctx context.Context) error {
	if err := errors.Join(h.do(ctx, "init", "--admin-user", "ana", served), h.do(ctx, "user", "password", "ana", "for-this-run", "-R", served)); err != nil {
		return err
	}
	begun := time.Now()
	took, err := repeated(ctx, fossilTickets, func(n int) error {
		t := h.made(n)
		return h.do(ctx, "ticket", "add", "title", t.Title, "comment", t.Description, "status", t.Status, "priority", t.Priority, "--quiet", "-R", served)
	})
	if err != nil {
		return err
	}
	h.noteReckoned(importListed, time.Since(begun))
	h.latencies(fossil, createTypical, createSlow, took, "a process for each")
	took, err = repeated(ctx, searches, func(int) error {
		_, err := h.ask(ctx, served, "SELECT title FROM ticket WHERE status='in_progress' ORDER BY tkt_mtime LIMIT 50")
		return err
	})
	if err == nil {
		h.latencies(fossil, pageTypical, pageSlow, took, fmt.Sprintf("a process for each, among %d tickets only", fossilTickets))
	}
	return err
}

// share measures a clone, which its users know as a first sync, and a sync after both sides have changed every ticket.
func (h fossilHome) share(ctx context.Context, address string) error {
	err := await(ctx, func() (bool, error) {
		connection, err := net.Dial("tcp", address)
		if err != nil {
			return false, nil
		}
		return true, connection.Close()
	})
	url, begun := "http://ana:for-this-run@"+address+"/", time.Now()
	if err := errors.Join(err, h.do(ctx, "clone", "--no-open", url, clone)); err != nil {
		return err
	}
	h.noteReckoned(syncListed, time.Since(begun))
	ids, err := h.ask(ctx, clone, "SELECT tkt_uuid FROM ticket")
	if err := errors.Join(err, h.hasAll(ctx, clone, "true")); err != nil {
		return err
	}
	for _, id := range ids {
		err := errors.Join(h.do(ctx, "ticket", "set", id, "subsystem", "Cellar", "-R", served), h.do(ctx, "ticket", "set", id, "foundin", "Eva", "-R", clone))
		if err != nil {
			return err
		}
	}
	begun = time.Now()
	if err := h.do(ctx, "sync", url, "--once", "-R", clone); err != nil {
		return err
	}
	h.note(measurement{fossil, merging, milliseconds(time.Since(begun)), "ms", fmt.Sprintf("%d tickets, among no others", len(ids))})
	const both = "subsystem='Cellar' AND foundin='Eva'"
	return errors.Join(h.hasAll(ctx, served, both), h.hasAll(ctx, clone, both))
}

func freePort() (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	_, port, err := net.SplitHostPort(listener.Addr().String())
	return port, errors.Join(err, listener.Close())
}
