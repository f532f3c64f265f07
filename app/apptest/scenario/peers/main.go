// Command peers benchmarks Holdfast against alternatives (SQLite with FTS5, PouchDB and Fossil) on the same tickets in one run. It
// prints a JSON line for each measurement and then a table of ratios. Compare only ratios within one run, because machines and their
// load differ. Usage:
//
//	./build/bench.sh --peers [-tickets 100000] [-only holdfast,sqlite]
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
)

// benchmark holds the settings and results that all contestants share.
type benchmark struct {
	folder  string // temporary, removed at the end
	program string // Holdfast's executable
	modules string // where npm put PouchDB
	tickets int
	out     *json.Encoder
	results []measurement
}

// measurement is one result of one contestant.
type measurement struct {
	Who   string  `json:"who"`
	What  string  `json:"what"`
	Value float64 `json:"value"`
	Unit  string  `json:"unit"`
	Note  string  `json:"note,omitempty"`
}

// record keeps a measurement for the final table and prints it as a JSON line.
func (b *benchmark) record(m measurement) {
	b.results = append(b.results, m)
	if err := b.out.Encode(m); err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
	}
}

// contestants run in this order. One that is not installed is reported and skipped.
var contestants = []struct {
	name string
	run  func(context.Context, *benchmark) error
}{
	{"sqlite", runSQLite}, {"holdfast", runHoldfast}, {"pouchdb", runPouchDB}, {"fossil", runFossil}, {"tenfold", runTenfoldImport},
}

var errNotInstalled = errors.New("it is not installed")

// main benchmarks Holdfast against SQLite, PouchDB and Fossil on the same tickets, and prints the results.
func main() {
	r := benchmark{out: json.NewEncoder(os.Stdout)}
	flag.StringVar(&r.program, "program", "build/bin/holdfast", "the program to measure")
	flag.StringVar(&r.modules, "modules", "", "folder in which npm installed PouchDB; empty: it is left out")
	flag.IntVar(&r.tickets, "tickets", 100_000, "how many tickets")
	only := flag.String("only", "", "contestants, separated by commas; empty: all")
	flag.Parse()
	if err := run(&r, *only); err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
}

// run runs all contestants, or those in the comma-separated list only, in a temporary folder, and prints the table. One that fails does
// not stop the others; the errors are joined.
func run(r *benchmark, only string) (err error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if r.program, err = filepath.Abs(r.program); err != nil {
		return err
	}
	if r.folder, err = os.MkdirTemp("", "holdfast-peers"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(r.folder)) }()
	var failed []error
	for _, c := range contestants {
		if only != "" && !slices.Contains(strings.Split(only, ","), c.name) {
			continue
		}
		switch err := c.run(ctx, r); {
		case errors.Is(err, errNotInstalled):
			fmt.Fprintf(os.Stderr, "%s is left out: %v\n", c.name, err)
		case err != nil:
			failed = append(failed, fmt.Errorf("%s: %w", c.name, err))
		}
	}
	printTable(os.Stdout, r.results)
	return errors.Join(failed...)
}
