package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
)

// runTenfoldImport imports ten times as many tickets into another new site, and records how the time and the memory have grown.
func runTenfoldImport(ctx context.Context, r *benchmark) error {
	usual, measured := r.holdfastResult(importFound)
	if !measured {
		return errors.New("it needs the contestant holdfast in the same run")
	}
	large := &benchmark{program: r.program, tickets: 10 * r.tickets, out: json.NewEncoder(io.Discard)}
	data := filepath.Join(r.folder, "tenfold")
	d, file, err := large.prepareImport(ctx, data)
	if err != nil {
		return err
	}
	if err := errors.Join(large.measureImportAndIdle(ctx, d, data, file), d.close()); err != nil {
		return err
	}
	took, _ := large.holdfastResult(importFound)
	peak, _ := large.holdfastResult(memoryPeak)
	r.record(measurement{holdfast, tenfoldImportTime, took.Value / usual.Value, "x", fmt.Sprintf("%.0f s until searchable", took.Value)})
	r.record(measurement{holdfast, tenfoldImportMemory, peak.Value, peak.Unit, peak.Note})
	return nil
}

// holdfastResult returns one of Holdfast's measurements, or false if it was not taken.
func (b *benchmark) holdfastResult(what string) (measurement, bool) {
	at := slices.IndexFunc(b.results, func(m measurement) bool { return m.Who == holdfast && m.What == what })
	if at < 0 {
		return measurement{}, false
	}
	return b.results[at], true
}
