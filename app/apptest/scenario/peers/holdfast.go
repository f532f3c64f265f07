package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/itsm/ticket/tickettest"
)

const (
	holdfast      = "holdfast"
	repetitions   = 500 // repetitions of each interactive operation
	searches      = 200
	mergedTickets = 1000 // tickets that two disconnected replicas both edit, each in a different field
)

// runHoldfast measures the life of a new site: tickets are imported, users work, the program restarts, and a second desktop joins.
func runHoldfast(ctx context.Context, r *benchmark) error {
	first, second := filepath.Join(r.folder, "first"), filepath.Join(r.folder, "second")
	d, file, err := r.prepareImport(ctx, first)
	if err != nil {
		return err
	}
	err = errors.Join(r.measureImportAndIdle(ctx, d, first, file), r.measureDailyWork(ctx, d), d.close())
	if err != nil {
		return err
	}
	if d, err = r.startDesktop(ctx, first); err != nil {
		return err
	}
	if err := d.call(ctx, http.MethodGet, "/tickets?limit=50", nil, nil); err != nil {
		return errors.Join(err, d.close())
	}
	r.record(measurement{holdfast, firstPage, milliseconds(time.Since(d.started)), "ms", "from the start of the process"})
	time.Sleep(3 * time.Second) // Let the background work of the start finish.
	r.record(measurement{holdfast, memoryIdle, memoryMB(d.process.Process.Pid, "VmRSS"), "MB", "of a start, resident"})
	return errors.Join(r.measureFirstSyncAndMerge(ctx, d, first, second), d.close())
}

// prepareImport starts the desktop of a new site in the folder data, and writes the tickets to a file beside it.
func (b *benchmark) prepareImport(ctx context.Context, data string) (d *desktop, file string, err error) {
	file = data + ".jsonl"
	if err := b.writeExport(file); err != nil {
		return nil, "", err
	}
	if err := b.command(ctx, "init", "--encrypt=false", "--data", data, "--site", "LYO", "--name", "Lyon", "--person", "Ana"); err != nil {
		return nil, "", err
	}
	d, err = b.startDesktop(ctx, data)
	return d, file, err
}

// command runs one of the program's commands.
func (b *benchmark) command(ctx context.Context, args ...string) error {
	out, err := exec.CommandContext(ctx, b.program, args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("holdfast %s: %w: %.400s", args[0], err, out)
	}
	return nil
}

// measureImportAndIdle imports the file with the command while a user keeps creating tickets. It records the time until the tickets are
// listed and searchable, the slowest creation, the peak memory, and the idle processor use afterwards.
func (b *benchmark) measureImportAndIdle(ctx context.Context, d *desktop, data, file string) error {
	person, err := d.person(ctx)
	if err != nil {
		return err
	}
	started := time.Now()
	imported := make(chan error, 1)
	go func() { imported <- b.command(ctx, "import", "--data", data, file) }()
	var took []time.Duration
	anonymousMB := 0.0 // memory without mapped files, which the system can reclaim
	for waiting := true; waiting; {
		select {
		case err = <-imported:
			waiting = false
		case <-time.After(200 * time.Millisecond):
			at := time.Now()
			err = d.create(ctx, person, "Made meanwhile")
			took = append(took, time.Since(at))
			anonymousMB = max(anonymousMB, memoryMB(d.process.Process.Pid, "RssAnon"))
		}
		if err != nil {
			return err
		}
	}
	err = await(ctx, func() (bool, error) {
		total, err := d.countTickets(ctx)
		return total >= b.tickets+len(took), err
	})
	if err != nil {
		return err
	}
	b.record(measurement{holdfast, importListed, time.Since(started).Seconds(), "s", "checked, stored, agreed, with counts"})
	if slices.Sort(took); len(took) > 0 {
		b.record(
			measurement{
				holdfast,
				createDuringImport,
				milliseconds(took[len(took)-1]),
				"ms",
				fmt.Sprintf("of %d, half of which took %v at most", len(took), took[len(took)/2]),
			},
		)
	}
	if err := await(ctx, func() (bool, error) { return d.findsLastTicket(ctx, marker) }); err != nil {
		return err
	}
	b.record(measurement{holdfast, importFound, time.Since(started).Seconds(), "s", "the last ticket is found"})
	b.record(
		measurement{
			holdfast,
			memoryPeak,
			memoryMB(d.process.Process.Pid, "VmHWM"),
			"MB",
			fmt.Sprintf("up to the end of the import; without mapped files at most %.0f", anonymousMB),
		},
	)
	err = b.measureIdle(ctx, d)
	b.record(measurement{holdfast, diskAfterImport, diskMB(data), "MB", "the whole data folder of the running program"})
	return err
}

// measureIdle records the idle program's processor use over 10 seconds, after letting it settle for 20.
func (b *benchmark) measureIdle(ctx context.Context, d *desktop) error {
	const settled, watched = 20 * time.Second, 10 * time.Second
	time.Sleep(settled)
	before := processorTime(d.process.Process.Pid)
	time.Sleep(watched)
	used := processorTime(d.process.Process.Pid) - before
	b.record(measurement{holdfast, processorIdle, used.Seconds() / watched.Seconds(), "processors", "from 20 to 30 s after the import"})
	return ctx.Err()
}

// person returns the id of the desktop's user.
func (d *desktop) person(ctx context.Context) (string, error) {
	var me struct{ Person struct{ ID string } }
	err := d.call(ctx, http.MethodGet, "/me", nil, &me)
	return me.Person.ID, err
}

// create creates an incident that requester reported by phone.
func (d *desktop) create(ctx context.Context, requester, title string) error {
	return d.call(ctx, http.MethodPost, "/records/incident", fields{
		"fields": fields{"title": title, "channel": "phone", "caller": requester, "impact": "2", "urgency": "2"},
	}, nil)
}

// measureDailyWork measures creating, listing and searching tickets.
func (b *benchmark) measureDailyWork(ctx context.Context, d *desktop) error {
	person, err := d.person(ctx)
	if err != nil {
		return err
	}
	took, err := timeRepeatedly(ctx, repetitions, func(i int) error {
		return d.create(ctx, person, fmt.Sprintf("Scanner %d does not start", i))
	})
	if err != nil {
		return err
	}
	b.recordLatencies(holdfast, createTypical, createSlow, took, "over HTTP, durable, with the record as answer")
	took, err = timeRepeatedly(ctx, repetitions, func(int) error {
		return d.call(ctx, http.MethodGet, "/tickets?view=all&status=in_progress&sort=due&limit=50", nil, nil)
	})
	if err != nil {
		return err
	}
	b.recordLatencies(holdfast, pageTypical, pageSlow, took, "over HTTP, with the counts of all filters")
	queries := tickettest.Queries(b.tickets, searches)
	took, err = timeRepeatedly(ctx, searches, func(i int) error {
		return d.call(ctx, http.MethodGet, "/search?limit=20&q="+url.QueryEscape(strings.Join(queries[i].Words, " ")), nil, nil)
	})
	if err != nil {
		return err
	}
	b.recordLatencies(holdfast, searchTypical, searchSlow, took, "over HTTP")
	return nil
}

var invitePattern = regexp.MustCompile(`HF1-[A-Za-z0-9-]+`)

// measureFirstSyncAndMerge joins a second desktop and records how long it takes to list and find everything. It then measures the merging
// of offline edits between the two. first is the data folder of the running desktop d, and second that of the new one.
func (b *benchmark) measureFirstSyncAndMerge(ctx context.Context, d *desktop, first, second string) error {
	output, err := exec.CommandContext(ctx, b.program, "invite", "--data", first, "--role", "desktop", "--json").Output()
	if err != nil {
		return err
	}
	all, err := d.countTickets(ctx)
	if err != nil {
		return err
	}
	started := time.Now()
	invite := invitePattern.FindString(string(output))
	if err := b.command(ctx, "join", "--encrypt=false", "--data", second, invite, "--person", "Ben"); err != nil {
		return err
	}
	other, err := b.startDesktop(ctx, second)
	if err != nil {
		return err
	}
	err = await(ctx, func() (bool, error) {
		total, err := other.countTickets(ctx)
		return total >= all, err
	})
	if err == nil {
		b.record(measurement{holdfast, syncListed, time.Since(started).Seconds(), "s", "from the join"})
		err = await(ctx, func() (bool, error) { return other.findsLastTicket(ctx, marker) })
	}
	if err == nil {
		b.record(measurement{holdfast, syncFound, time.Since(started).Seconds(), "s", "from the join"})
	}
	if err == nil {
		err = b.measureMerge(ctx, d, other)
	}
	return errors.Join(err, other.close())
}
