package program

import (
	"slices"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/waittest"
)

// BenchmarkImport measures a file of 20,000 tickets of the real shape brought into a new site as a person does it: the file handed over, checked, then carried
// out; and from there until all of it is agreed.
func BenchmarkImport(b *testing.B) {
	const count = 20_000
	file := exported(b, count)
	for b.Loop() {
		p := founded(b, b.TempDir())
		start := time.Now()
		imported(b, p, file, count)
		done := time.Since(start)
		waitCommitted(b, p)
		b.ReportMetric(count/done.Seconds(), "tickets/s")
		b.ReportMetric(count/time.Since(start).Seconds(), "agreed/s")
		shutAt(b, p)
	}
}

// BenchmarkCreateWhileImporting measures what a person waits for to have a ticket saved while an import runs.
func BenchmarkCreateWhileImporting(b *testing.B) {
	const count = 20_000
	file := exported(b, count)
	for b.Loop() {
		p := founded(b, b.TempDir())
		imports := p.Services().Exchange
		id := begun(b, imports, file)
		if err := imports.Run(b.Context(), id); err != nil {
			b.Fatal(err)
		}
		var waits []time.Duration
		for running := true; running; {
			start := time.Now()
			reportOnly(b, p)
			waits = append(waits, time.Since(start))
			x, err := imports.Import(id)
			if err != nil {
				b.Fatal(err)
			}
			running = x.State == "running"
			time.Sleep(10 * time.Millisecond)
		}
		slices.Sort(waits)
		b.ReportMetric(float64(waits[len(waits)/2].Microseconds())/1000, "p50-ms")
		b.ReportMetric(float64(waits[len(waits)*99/100].Microseconds())/1000, "p99-ms")
		shutAt(b, p)
	}
}

// imported brings a file of JSON Lines in, and checks that so many tickets came of it.
func imported(b testing.TB, p *Program, file []byte, count int) {
	b.Helper()
	imports := p.Services().Exchange
	id := begun(b, imports, file)
	if err := imports.Run(b.Context(), id); err != nil {
		b.Fatal(err)
	}
	if result := came(b, imports, id, "done").Result; result.Create["incident"] != count {
		b.Fatalf("%d tickets were imported, want %d", result.Create["incident"], count)
	}
}

// begun hands a file of JSON Lines over and has it checked.
func begun(b testing.TB, imports api.Exchange, file []byte) (id string) {
	b.Helper()
	x, err := imports.Begin(b.Context(), api.ImportWish{As: api.ImportAuto, Name: "tickets", Size: int64(len(file))})
	if err != nil {
		b.Fatal(err)
	}
	for number := 0; len(file) > 0; number++ {
		piece := file[:min(len(file), 256<<10)]
		if err := imports.Chunk(b.Context(), x.ID, number, piece); err != nil {
			b.Fatal(err)
		}
		file = file[len(piece):]
	}
	if err := imports.Plan(b.Context(), x.ID, "", api.ImportCorrections{}); err != nil {
		b.Fatal(err)
	}
	came(b, imports, x.ID, "planned")
	return x.ID
}

// came waits until an import is in a state.
func came(b testing.TB, imports api.Exchange, id, state string) api.Import {
	b.Helper()
	for {
		x, err := imports.Import(id)
		if err != nil {
			b.Fatal(err)
		}
		switch x.State {
		case state:
			return x
		case "failed", "cancelled":
			b.Fatal(x.State, x.Problem)
		}
		time.Sleep(time.Millisecond)
	}
}

// BenchmarkLookAtOverdue measures the look that a leader takes every minute at the tickets that are overdue, where nothing changed since the last one.
func BenchmarkLookAtOverdue(b *testing.B) {
	const count = 20_000
	p := founded(b, b.TempDir())
	defer shutAt(b, p)
	imported(b, p, exported(b, count), count)
	waitCommitted(b, p)
	waittest.Equal(b, "the number of listed tickets", count, p.site.tables.For("incident").Len)
	for range 2 { // what was proposed at first is looked at once more
		if err := p.RunJob(b.Context(), "sla-breaches"); err != nil {
			b.Fatal(err)
		}
		waitCommitted(b, p)
	}
	for b.Loop() {
		if err := p.RunJob(b.Context(), "sla-breaches"); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(p.site.overdue.Len()), "overdue")
}
