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
	holdfast = "holdfast"
	byHand   = 500 // so often is done what people do one by one
	searches = 200
	apart    = 1000 // so many tickets are changed on two replicas that are cut off, in another field on each
)

// runHoldfast goes the way of a new site: its tickets come in from a file, people work, the program is started anew, and a second desktop joins.
func runHoldfast(ctx context.Context, r *rig) error {
	first, second, file := filepath.Join(r.folder, "first"), filepath.Join(r.folder, "second"), filepath.Join(r.folder, "tickets.jsonl")
	if err := r.writeExport(file); err != nil {
		return err
	}
	if err := r.command(ctx, "init", "--data", first, "--site", "LYO", "--name", "Lyon", "--person", "Ana"); err != nil {
		return err
	}
	d, err := r.openDesk(ctx, first)
	if err != nil {
		return err
	}
	err = errors.Join(r.importing(ctx, d, first, file), r.working(ctx, d), d.close())
	if err != nil {
		return err
	}
	if d, err = r.openDesk(ctx, first); err != nil {
		return err
	}
	if err := d.call(ctx, http.MethodGet, "/tickets?limit=50", nil, nil); err != nil {
		return errors.Join(err, d.close())
	}
	r.note(measurement{holdfast, firstPage, milliseconds(time.Since(d.begun)), "ms", "from the start of the process"})
	time.Sleep(3 * time.Second) // what a start leaves to be done is done
	r.note(measurement{holdfast, memoryIdle, resident(d.process.Process.Pid, "VmRSS"), "MB", "of a start, resident"})
	return errors.Join(r.joining(ctx, d, first, second), d.close())
}

// command runs one of the program's commands.
func (r *rig) command(ctx context.Context, words ...string) error {
	out, err := exec.CommandContext(ctx, r.program, words...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("holdfast %s: %w: %.400s", words[0], err, out)
	}
	return nil
}

// importing brings the file in through the command, while somebody goes on making tickets.
func (r *rig) importing(ctx context.Context, d *desk, data, file string) error {
	person, err := d.person(ctx)
	if err != nil {
		return err
	}
	begun := time.Now()
	brought := make(chan error, 1)
	go func() { brought <- r.command(ctx, "import", "--data", data, file) }()
	var took []time.Duration
	own := 0.0 // memory that is not a mapped file, which the system takes back when it needs it
	for waiting := true; waiting; {
		select {
		case err = <-brought:
			waiting = false
		case <-time.After(200 * time.Millisecond):
			at := time.Now()
			err = d.create(ctx, person, "Made meanwhile")
			took = append(took, time.Since(at))
			own = max(own, resident(d.process.Process.Pid, "RssAnon"))
		}
		if err != nil {
			return err
		}
	}
	err = await(ctx, func() (bool, error) {
		total, err := d.listed(ctx)
		return total >= r.tickets+len(took), err
	})
	if err != nil {
		return err
	}
	r.note(measurement{holdfast, importListed, time.Since(begun).Seconds(), "s", "checked, stored, agreed, with counts"})
	if slices.Sort(took); len(took) > 0 {
		r.note(
			measurement{
				holdfast,
				createMeanwhile,
				milliseconds(took[len(took)-1]),
				"ms",
				fmt.Sprintf("of %d, half of which took %v at most", len(took), took[len(took)/2]),
			},
		)
	}
	if err := await(ctx, func() (bool, error) { return d.finds(ctx, marker) }); err != nil {
		return err
	}
	r.note(measurement{holdfast, importFound, time.Since(begun).Seconds(), "s", "the last ticket is found"})
	r.note(
		measurement{
			holdfast,
			memoryPeak,
			resident(d.process.Process.Pid, "VmHWM"),
			"MB",
			fmt.Sprintf("up to the end of the import; without mapped files at most %.0f", own),
		},
	)
	return r.resting(ctx, d)
}

// resting measures what the program does when nobody asks anything of it.
func (r *rig) resting(ctx context.Context, d *desk) error {
	const settled, watched = 20 * time.Second, 10 * time.Second
	time.Sleep(settled)
	before := processorTime(d.process.Process.Pid)
	time.Sleep(watched)
	used := processorTime(d.process.Process.Pid) - before
	r.note(measurement{holdfast, processorIdle, used.Seconds() / watched.Seconds(), "processors", "from 20 to 30 s after the import"})
	return ctx.Err()
}

func (d *desk) person(ctx context.Context) (string, error) {
	var me struct{ Person struct{ ID string } }
	err := d.call(ctx, http.MethodGet, "/me", nil, &me)
	return me.Person.ID, err
}

func (d *desk) create(ctx context.Context, caller, title string) error {
	return d.call(ctx, http.MethodPost, "/records/incident", fields{
		"fields": fields{"title": title, "channel": "phone", "caller": caller, "impact": "2", "urgency": "2"},
	}, nil)
}

// working measures what people do all day.
func (r *rig) working(ctx context.Context, d *desk) error {
	person, err := d.person(ctx)
	if err != nil {
		return err
	}
	took, err := repeated(ctx, byHand, func(i int) error { return d.create(ctx, person, fmt.Sprintf("Scanner %d does not start", i)) })
	if err != nil {
		return err
	}
	r.latencies(holdfast, createTypical, createSlow, took, "over HTTP, durable, with the record as answer")
	took, err = repeated(ctx, byHand, func(int) error {
		return d.call(ctx, http.MethodGet, "/tickets?view=all&status=in_progress&sort=due&limit=50", nil, nil)
	})
	if err != nil {
		return err
	}
	r.latencies(holdfast, pageTypical, pageSlow, took, "over HTTP, with the counts of all filters")
	queries := tickettest.Queries(r.tickets, searches)
	took, err = repeated(ctx, searches, func(i int) error {
		return d.call(ctx, http.MethodGet, "/search?limit=20&q="+url.QueryEscape(strings.Join(queries[i].Words, " ")), nil, nil)
	})
	if err != nil {
		return err
	}
	r.latencies(holdfast, searchTypical, searchSlow, took, "over HTTP")
	return nil
}

var invite = regexp.MustCompile(`HF1-[A-Za-z0-9-]+`)

// joining measures how long a new desktop takes until it shows and finds everything.
func (r *rig) joining(ctx context.Context, d *desk, first, second string) error {
	said, err := exec.CommandContext(ctx, r.program, "invite", "--data", first, "--role", "desktop", "--json").Output()
	if err != nil {
		return err
	}
	all, err := d.listed(ctx)
	if err != nil {
		return err
	}
	begun := time.Now()
	if err := r.command(ctx, "join", "--data", second, invite.FindString(string(said)), "--person", "Ben"); err != nil {
		return err
	}
	other, err := r.openDesk(ctx, second)
	if err != nil {
		return err
	}
	err = await(ctx, func() (bool, error) {
		total, err := other.listed(ctx)
		return total >= all, err
	})
	if err == nil {
		r.note(measurement{holdfast, syncListed, time.Since(begun).Seconds(), "s", "from the join"})
		err = await(ctx, func() (bool, error) { return other.finds(ctx, marker) })
	}
	if err == nil {
		r.note(measurement{holdfast, syncFound, time.Since(begun).Seconds(), "s", "from the join"})
	}
	if err == nil {
		err = r.merging(ctx, d, other)
	}
	return errors.Join(err, other.close())
}
