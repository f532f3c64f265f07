package program

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
)

// BenchmarkImport measures importing 20,000 realistic tickets into a new site as a user does it (upload, check, run), and the time
// until all are committed.
func BenchmarkImport(b *testing.B) {
	const count = 20_000
	file := ticketsAsJSONLines(b, count)
	for b.Loop() {
		p := foundSite(b, b.TempDir())
		start := time.Now()
		runImport(b, p, file, count)
		done := time.Since(start)
		waitCommitted(b, p)
		b.ReportMetric(count/done.Seconds(), "tickets/s")
		b.ReportMetric(count/time.Since(start).Seconds(), "agreed/s")
		closeProgram(b, p)
	}
}

// BenchmarkImportTables measures importing 4,000 people, and as many assets of theirs, from spreadsheets until all are committed.
func BenchmarkImportTables(b *testing.B) {
	people := []byte("Name,Email,Login,Department,Job title\n")
	assets := []byte("Name,Serial number,Manufacturer,Model,Status,Location,User,Purchase date,Price\n")
	for i := range 4_000 {
		people = fmt.Appendf(people, "Bo Holt%d,u%[1]d@example.org,u%[1]d,Sales,Accountant\n", i)
		assets = fmt.Appendf(assets, "PC-%d,SN%[1]d,Dell,Latitude,In use,Room %d,u%[1]d@example.org,2024-03-15,900.00\n", i, i%40)
	}
	for b.Loop() {
		p := foundSite(b, b.TempDir())
		imports := p.Imports()
		for _, file := range [][]byte{people, assets} {
			id := prepareImport(b, imports, file)
			if err := imports.Run(b.Context(), id); err != nil {
				b.Fatal(err)
			}
			if result := waitForImportState(b, imports, id, "done").Result; result.Failed > 0 {
				b.Fatal(result.Errors[0])
			}
			waitCommitted(b, p)
		}
		closeProgram(b, p)
	}
}

// BenchmarkCreateWhileImporting measures what a person waits for to have a ticket saved while an import runs.
func BenchmarkCreateWhileImporting(b *testing.B) {
	const count = 20_000
	file := ticketsAsJSONLines(b, count)
	for b.Loop() {
		p := foundSite(b, b.TempDir())
		imports := p.Imports()
		id := prepareImport(b, imports, file)
		if err := imports.Run(b.Context(), id); err != nil {
			b.Fatal(err)
		}
		var waits []time.Duration
		for running := true; running; {
			start := time.Now()
			createTentativeTicket(b, p)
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
		closeProgram(b, p)
	}
}

// runImport imports a JSON Lines file and checks how many tickets it created.
func runImport(b testing.TB, p *Program, file []byte, count int) {
	b.Helper()
	imports := p.Imports()
	id := prepareImport(b, imports, file)
	if err := imports.Run(b.Context(), id); err != nil {
		b.Fatal(err)
	}
	if result := waitForImportState(b, imports, id, "done").Result; result.Create["incident"] != count {
		b.Fatalf("%d tickets were imported, want %d", result.Create["incident"], count)
	}
}

// prepareImport uploads a file and has it checked.
func prepareImport(b testing.TB, importer *imports.Imports, file []byte) (id string) {
	b.Helper()
	x, err := importer.Begin(b.Context(), imports.ImportRequest{As: imports.ImportAuto, Name: "tickets", Size: int64(len(file))})
	if err != nil {
		b.Fatal(err)
	}
	for number := 0; len(file) > 0; number++ {
		piece := file[:min(len(file), 256<<10)]
		if err := importer.Chunk(b.Context(), x.ID, number, piece); err != nil {
			b.Fatal(err)
		}
		file = file[len(piece):]
	}
	for answers, isOpen := map[string]string{}, true; isOpen; { // it confirms what is suggested
		if err := importer.Plan(b.Context(), x.ID, "", imports.ImportCorrections{Answers: maps.Clone(answers)}); err != nil {
			b.Fatal(err)
		}
		table := cmp.Or(waitForImportState(b, importer, x.ID, "planned").Table, &imports.ImportTable{})
		isOpen = false
		for _, question := range table.Questions {
			if question.Answer == "" && question.Suggested != "" && answers[question.Key()] == "" {
				answers[question.Key()], isOpen = question.Suggested, true
			}
		}
	}
	return x.ID
}

// waitForImportState waits until an import reaches a state.
func waitForImportState(b testing.TB, imports *imports.Imports, id, state string) imports.Import {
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

// BenchmarkLookAtOverdue measures the leader's check of overdue tickets, which runs every minute, when nothing has changed.
func BenchmarkLookAtOverdue(b *testing.B) {
	const count = 20_000
	p := foundSite(b, b.TempDir())
	defer closeProgram(b, p)
	runImport(b, p, ticketsAsJSONLines(b, count), count)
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
	b.ReportMetric(float64(p.site.overdue.Len(p.site.config.Rulebook())), "overdue")
}
