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
	// fossilTickets is how many tickets Fossil gets. Each costs a process, so its import and clone times are extrapolated.
	fossilTickets                     = mergedTickets
	serverRepository, cloneRepository = "all.fossil", "clone.fossil"
)

// fossilHome is the folder that holds Fossil's repositories.
type fossilHome struct {
	*benchmark
	folder string
}

// command returns a fossil command that runs as the user ana, with the benchmark's folder as its home. It is not started.
func (h fossilHome) command(ctx context.Context, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, fossil, args...)
	c.Dir = h.folder
	c.Env = append(os.Environ(), "HOME="+h.folder, "FOSSIL_HOME="+h.folder, "FOSSIL_USER=ana", "USER=ana")
	return c
}

// run runs a fossil command. An error includes the start of its output.
func (h fossilHome) run(ctx context.Context, args ...string) error {
	out, err := h.command(ctx, args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("fossil %s: %w: %.300s", args[0], err, out)
	}
	return nil
}

// query runs a read-only SQL statement on a repository and returns its output, split at white space.
func (h fossilHome) query(ctx context.Context, repository, statement string) ([]string, error) {
	output, err := h.command(ctx, "sql", "-R", repository, "--readonly", ".mode list", statement).Output()
	return strings.Fields(string(output)), err
}

// checkAllTickets fails unless an SQL condition is true of all tickets of a repository.
func (h fossilHome) checkAllTickets(ctx context.Context, repository, condition string) error {
	count, err := h.query(ctx, repository, "SELECT count(*) FROM ticket WHERE "+condition)
	if err == nil && strings.Join(count, "") != strconv.Itoa(fossilTickets) {
		return fmt.Errorf("%s has %v tickets where %s", repository, count, condition)
	}
	return err
}

// recordExtrapolated records, in seconds and under the label what, a duration that was measured on fossilTickets tickets, scaled linearly
// to the benchmark's ticket count.
func (h fossilHome) recordExtrapolated(what string, took time.Duration) {
	h.record(measurement{
		fossil, what, took.Seconds() * float64(h.tickets) / fossilTickets, "s", fmt.Sprintf("extrapolated from %d tickets", fossilTickets),
	})
}

// runFossil measures Fossil's import, listing, clone and merge, the last two against a server on a loopback port. It returns
// errNotInstalled without Fossil.
func runFossil(ctx context.Context, r *benchmark) error {
	if _, err := exec.LookPath(fossil); err != nil {
		return errNotInstalled
	}
	h := fossilHome{r, filepath.Join(r.folder, fossil)}
	if err := os.Mkdir(h.folder, 0o700); err != nil {
		return err
	}
	if err := h.measureImportAndListing(ctx); err != nil {
		return err
	}
	port, err := freePort()
	if err != nil {
		return err
	}
	server := h.command(ctx, "server", "--localhost", "--port", port, serverRepository)
	if err := server.Start(); err != nil {
		return err
	}
	err = errors.Join(h.measureSync(ctx, "127.0.0.1:"+port), server.Process.Signal(syscall.SIGTERM))
	_, ended := server.Process.Wait()
	return errors.Join(err, ended)
}

// measureImportAndListing creates the server's repository and adds fossilTickets tickets one by one. It records the extrapolated import
// time and the latencies of creating a ticket and of listing a page.
func (h fossilHome) measureImportAndListing(ctx context.Context) error {
	if err := errors.Join(
		h.run(ctx, "init", "--admin-user", "ana", serverRepository),
		h.run(ctx, "user", "password", "ana", "for-this-run", "-R", serverRepository),
	); err != nil {
		return err
	}
	started := time.Now()
	took, err := timeRepeatedly(ctx, fossilTickets, func(n int) error {
		t := h.ticket(n)
		return h.run(
			ctx, "ticket", "add", "title", t.Title, "comment", t.Description, "status", t.Status, "priority", t.Priority, "--quiet", "-R",
			serverRepository,
		)
	})
	if err != nil {
		return err
	}
	h.recordExtrapolated(importListed, time.Since(started))
	h.recordLatencies(fossil, createTypical, createSlow, took, "a process for each")
	took, err = timeRepeatedly(ctx, searches, func(int) error {
		_, err := h.query(ctx, serverRepository, "SELECT title FROM ticket WHERE status='in_progress' ORDER BY tkt_mtime LIMIT 50")
		return err
	})
	if err == nil {
		h.recordLatencies(fossil, pageTypical, pageSlow, took, fmt.Sprintf("a process for each, among %d tickets only", fossilTickets))
	}
	return err
}

// measureSync measures a clone, which is Fossil's first sync, and a sync after both sides have edited every ticket.
func (h fossilHome) measureSync(ctx context.Context, address string) error {
	err := await(ctx, func() (bool, error) {
		connection, err := net.Dial("tcp", address)
		if err != nil {
			return false, nil
		}
		return true, connection.Close()
	})
	url, started := "http://ana:for-this-run@"+address+"/", time.Now()
	if err := errors.Join(err, h.run(ctx, "clone", "--no-open", url, cloneRepository)); err != nil {
		return err
	}
	h.recordExtrapolated(syncListed, time.Since(started))
	ids, err := h.query(ctx, cloneRepository, "SELECT tkt_uuid FROM ticket")
	if err := errors.Join(err, h.checkAllTickets(ctx, cloneRepository, "true")); err != nil {
		return err
	}
	for _, id := range ids {
		err := errors.Join(
			h.run(ctx, "ticket", "set", id, "subsystem", "Cellar", "-R", serverRepository),
			h.run(ctx, "ticket", "set", id, "foundin", "Eva", "-R", cloneRepository),
		)
		if err != nil {
			return err
		}
	}
	started = time.Now()
	if err := h.run(ctx, "sync", url, "--once", "-R", cloneRepository); err != nil {
		return err
	}
	h.record(measurement{
		fossil, mergeOffline, milliseconds(time.Since(started)), "ms", fmt.Sprintf("%d tickets, among no others", len(ids)),
	})
	const both = "subsystem='Cellar' AND foundin='Eva'"
	return errors.Join(h.checkAllTickets(ctx, serverRepository, both), h.checkAllTickets(ctx, cloneRepository, both))
}

// freePort returns a loopback TCP port that was free a moment ago.
func freePort() (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	_, port, err := net.SplitHostPort(listener.Addr().String())
	return port, errors.Join(err, listener.Close())
}
