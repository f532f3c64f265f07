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

//go:embed pouchdb.mjs
var pouchdbScript string

// runPouchDB has a script of its own measure: PouchDB is at home in Node.
func runPouchDB(ctx context.Context, r *rig) error {
	if r.modules == "" {
		return errMissing
	}
	file := filepath.Join(r.folder, "pouchdb.jsonl")
	if err := r.writeExport(file); err != nil {
		return err
	}
	script := exec.CommandContext(ctx, "node", "--max-old-space-size=4096", "--input-type=module", "-", r.modules, filepath.Join(r.folder, "pouchdb"), file,
		strconv.Itoa(apart))
	script.Stdin = strings.NewReader(pouchdbScript)
	var said strings.Builder
	script.Stderr = &said
	out, err := script.Output()
	if err != nil {
		return fmt.Errorf("%w: %.600s", err, said.String())
	}
	for line := range strings.Lines(string(out)) {
		var m measurement
		if err := json.Unmarshal([]byte(line), &m); err != nil {
			return fmt.Errorf("the script said %q: %w", line, err)
		}
		r.note(m)
	}
	return nil
}
