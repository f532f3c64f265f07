package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"holdfast/backend/itsm/ticket/tickettest"
)

const sqlite = "sqlite"

// sqliteShell drives the sqlite3 shell through a pipe, which adds a few hundredths of a millisecond to each statement.
type sqliteShell struct {
	process *exec.Cmd
	in      io.WriteCloser
	out     *bufio.Scanner
}

// openShell starts the sqlite3 shell on a database file. The caller closes it.
func openShell(ctx context.Context, file string) (*sqliteShell, error) {
	s := &sqliteShell{process: exec.CommandContext(ctx, "sqlite3", "-batch", file)}
	in, err := s.process.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := s.process.StdoutPipe()
	if err != nil {
		return nil, err
	}
	s.in, s.out = in, bufio.NewScanner(out)
	s.out.Buffer(nil, 1<<20)
	return s, s.process.Start()
}

// endOfRows is printed after the rows of a statement.
const endOfRows = "--answered--"

// execute runs statements and counts the rows that they return.
func (s *sqliteShell) execute(statements string) (rows int, err error) {
	if _, err := io.WriteString(s.in, statements+"\n.print "+endOfRows+"\n"); err != nil {
		return 0, err
	}
	for s.out.Scan() {
		if s.out.Text() == endOfRows {
			return rows, nil
		}
		rows++
	}
	return rows, errors.Join(s.out.Err(), errors.New("sqlite3 ended"))
}

// close closes the input of the SQLite process and waits for it to exit.
func (s *sqliteShell) close() error { return errors.Join(s.in.Close(), s.process.Wait()) }

func quoteSQL(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }

// schema supports the list and the search. The text index is contentless.
const schema = `PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;
CREATE TABLE t(n INTEGER PRIMARY KEY, status TEXT, due TEXT, title TEXT, body TEXT); CREATE INDEX due ON t(status, due);
CREATE VIRTUAL TABLE f USING fts5(title, description, content='');`

// insertStatement returns the statement that stores a ticket, as JSON, as an application would.
func insertStatement(n int, t *tickettest.Ticket) string {
	notes := ""
	for _, note := range t.Notes {
		notes += fmt.Sprintf(`{"at":%q,"text":%q},`, note.At, note.Text)
	}
	body := fmt.Sprintf(
		`{"title":%q,"description":%q,"impact":%q,"urgency":%q,"notes":[%s]}`, t.Title, t.Description, t.Impact, t.Urgency, notes,
	)
	return fmt.Sprintf(
		"INSERT INTO t VALUES(%d,%s,%s,%s,%s);\n", n, quoteSQL(t.Status), quoteSQL(t.Created.Format(time.RFC3339)), quoteSQL(t.Title),
		quoteSQL(body),
	)
}

// runSQLite measures SQLite's import, inserts, listing, search and first page after a restart. It returns errNotInstalled without the
// sqlite3 shell.
func runSQLite(ctx context.Context, r *benchmark) error {
	if _, err := exec.LookPath("sqlite3"); err != nil {
		return errNotInstalled
	}
	file := filepath.Join(r.folder, "tickets.db")
	s, err := openShell(ctx, file)
	if err != nil {
		return err
	}
	err = errors.Join(r.measureSQLiteImport(s), r.measureSQLiteDailyWork(ctx, s), s.close())
	if err != nil {
		return err
	}
	r.record(measurement{sqlite, diskAfterImport, diskMB(file), "MB", "closed, without its write-ahead log"})
	begun := time.Now()
	if s, err = openShell(ctx, file); err != nil {
		return err
	}
	if _, err := s.execute(sqlitePage); err != nil {
		return err
	}
	r.record(measurement{sqlite, firstPage, milliseconds(time.Since(begun)), "ms", "a new process and one page"})
	return s.close()
}

// measureSQLiteImport creates the schema and imports the tickets, in one transaction each for the rows and the text index. It records
// the time until they are listed and searchable.
func (b *benchmark) measureSQLiteImport(s *sqliteShell) error {
	var rows, texts strings.Builder
	for n := range b.tickets {
		t := b.ticket(n)
		rows.WriteString(insertStatement(n, &t))
		fmt.Fprintf(&texts, "INSERT INTO f(rowid,title,description) VALUES(%d,%s,%s);\n", n, quoteSQL(t.Title), quoteSQL(t.Description))
	}
	if _, err := s.execute(schema); err != nil {
		return err
	}
	begun := time.Now()
	if _, err := s.execute("BEGIN;\n" + rows.String() + "COMMIT;"); err != nil {
		return err
	}
	b.record(measurement{sqlite, importListed, time.Since(begun).Seconds(), "s", "one transaction, one index"})
	if _, err := s.execute("BEGIN;\n" + texts.String() + "COMMIT;"); err != nil {
		return err
	}
	b.record(measurement{sqlite, importFound, time.Since(begun).Seconds(), "s", "with FTS5"})
	return nil
}

const sqlitePage = "SELECT body FROM t WHERE status='in_progress' ORDER BY due LIMIT 50;"

// measureSQLiteDailyWork records the latencies of inserting a ticket, listing a page and searching.
func (b *benchmark) measureSQLiteDailyWork(ctx context.Context, s *sqliteShell) error {
	execute := func(statement string) error {
		_, err := s.execute(statement)
		return err
	}
	took, err := timeRepeatedly(ctx, repetitions, func(i int) error {
		t := tickettest.Make(b.tickets + i)
		return execute(insertStatement(b.tickets+i, &t))
	})
	if err != nil {
		return err
	}
	b.recordLatencies(sqlite, createTypical, createSlow, took, "durable, without the text index")
	if took, err = timeRepeatedly(ctx, repetitions, func(int) error { return execute(sqlitePage) }); err != nil {
		return err
	}
	b.recordLatencies(sqlite, pageTypical, pageSlow, took, "without counts")
	queries := tickettest.Queries(b.tickets, searches)
	took, err = timeRepeatedly(ctx, searches, func(i int) error {
		words := `"` + strings.Join(queries[i].Words, `" AND "`) + `"`
		return execute("SELECT rowid FROM f WHERE f MATCH " + quoteSQL(words) + " ORDER BY rank LIMIT 20;")
	})
	if err != nil {
		return err
	}
	b.recordLatencies(sqlite, searchTypical, searchSlow, took, "FTS5")
	return nil
}
