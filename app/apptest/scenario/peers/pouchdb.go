package main

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// pouchdb is the name under which the script reports its measurements.
const pouchdb = "pouchdb"

//go:embed pouchdb.mjs
var pouchdbScript string

// runPouchDB runs the embedded Node.js script on the exported tickets and records the measurements that it prints. It returns
// errNotInstalled if no PouchDB folder was given.
func runPouchDB(ctx context.Context, r *benchmark) error {
	if r.modules == "" {
		return errNotInstalled
	}
	file := filepath.Join(r.folder, "pouchdb.jsonl")
	if err := r.writeExport(file); err != nil {
		return err
	}
	script := exec.CommandContext(ctx, "node", "--max-old-space-size=4096", "--input-type=module", "-", r.modules,
		filepath.Join(r.folder, "pouchdb"), file,
		strconv.Itoa(mergedTickets))
	script.Stdin = strings.NewReader(pouchdbScript)
	var stderr strings.Builder
	script.Stderr = &stderr
	out, err := script.Output()
	if err != nil {
		return fmt.Errorf("%w: %.600s", err, stderr.String())
	}
	for line := range strings.Lines(string(out)) {
		var m measurement
		if err := json.Unmarshal([]byte(line), &m); err != nil {
			return fmt.Errorf("the script said %q: %w", line, err)
		}
		r.record(m)
	}
	return nil
}
