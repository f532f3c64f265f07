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

// shell is SQLite's own, spoken to by a pipe: that adds some hundredths of a millisecond to each statement.
type shell struct {
	process *exec.Cmd
	in      io.WriteCloser
	out     *bufio.Scanner
}

func openShell(ctx context.Context, file string) (*shell, error) {
	s := &shell{process: exec.CommandContext(ctx, "sqlite3", "-batch", file)}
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

// answered follows the rows of a statement.
const answered = "--answered--"

// do carries statements out and counts the rows that come back.
func (s *shell) do(statements string) (rows int, err error) {
	if _, err := io.WriteString(s.in, statements+"\n.print "+answered+"\n"); err != nil {
		return 0, err
	}
	for s.out.Scan() {
		if s.out.Text() == answered {
			return rows, nil
		}
		rows++
	}
	return rows, errors.Join(s.out.Err(), errors.New("sqlite3 ended"))
}

func (s *shell) close() error { return errors.Join(s.in.Close(), s.process.Wait()) }

func quoted(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }

// schema has what a list and a search need. The text index keeps no text of its own.
const schema = `PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;
CREATE TABLE t(n INTEGER PRIMARY KEY, status TEXT, due TEXT, title TEXT, body TEXT); CREATE INDEX due ON t(status, due);
CREATE VIRTUAL TABLE f USING fts5(title, description, content='');`

// row gives the statement that stores a ticket: as JSON, like a program would.
func row(n int, t *tickettest.Ticket) string {
	notes := ""
	for _, note := range t.Notes {
		notes += fmt.Sprintf(`{"at":%q,"text":%q},`, note.At, note.Text)
	}
	body := fmt.Sprintf(`{"title":%q,"description":%q,"impact":%q,"urgency":%q,"notes":[%s]}`, t.Title, t.Description, t.Impact, t.Urgency, notes)
	return fmt.Sprintf("INSERT INTO t VALUES(%d,%s,%s,%s,%s);\n", n, quoted(t.Status), quoted(t.Created.Format(time.RFC3339)), quoted(t.Title), quoted(body))
}

func runSQLite(ctx context.Context, r *rig) error {
	if _, err := exec.LookPath("sqlite3"); err != nil {
		return errMissing
	}
	file := filepath.Join(r.folder, "tickets.db")
	s, err := openShell(ctx, file)
	if err != nil {
		return err
	}
	err = errors.Join(r.fillSQLite(s), r.askSQLite(ctx, s), s.close())
	if err != nil {
		return err
	}
	begun := time.Now()
	if s, err = openShell(ctx, file); err != nil {
		return err
	}
	if _, err := s.do(sqlitePage); err != nil {
		return err
	}
	r.note(measurement{sqlite, firstPage, milliseconds(time.Since(begun)), "ms", "a new process and one page"})
	return s.close()
}

// fillSQLite imports in one transaction each for rows and text index.
func (r *rig) fillSQLite(s *shell) error {
	var rows, texts strings.Builder
	for n := range r.tickets {
		t := r.made(n)
		rows.WriteString(row(n, &t))
		fmt.Fprintf(&texts, "INSERT INTO f(rowid,title,description) VALUES(%d,%s,%s);\n", n, quoted(t.Title), quoted(t.Description))
	}
	if _, err := s.do(schema); err != nil {
		return err
	}
	begun := time.Now()
	if _, err := s.do("BEGIN;\n" + rows.String() + "COMMIT;"); err != nil {
		return err
	}
	r.note(measurement{sqlite, importListed, time.Since(begun).Seconds(), "s", "one transaction, one index"})
	if _, err := s.do("BEGIN;\n" + texts.String() + "COMMIT;"); err != nil {
		return err
	}
	r.note(measurement{sqlite, importFound, time.Since(begun).Seconds(), "s", "with FTS5"})
	return nil
}

const sqlitePage = "SELECT body FROM t WHERE status='in_progress' ORDER BY due LIMIT 50;"

func (r *rig) askSQLite(ctx context.Context, s *shell) error {
	ask := func(statement string) error {
		_, err := s.do(statement)
		return err
	}
	took, err := repeated(ctx, byHand, func(i int) error {
		t := tickettest.Make(r.tickets + i)
		return ask(row(r.tickets+i, &t))
	})
	if err != nil {
		return err
	}
	r.latencies(sqlite, createTypical, createSlow, took, "durable, without the text index")
	if took, err = repeated(ctx, byHand, func(int) error { return ask(sqlitePage) }); err != nil {
		return err
	}
	r.latencies(sqlite, pageTypical, pageSlow, took, "without counts")
	queries := tickettest.Queries(r.tickets, searches)
	took, err = repeated(ctx, searches, func(i int) error {
		words := `"` + strings.Join(queries[i].Words, `" AND "`) + `"`
		return ask("SELECT rowid FROM f WHERE f MATCH " + quoted(words) + " ORDER BY rank LIMIT 20;")
	})
	if err != nil {
		return err
	}
	r.latencies(sqlite, searchTypical, searchSlow, took, "FTS5")
	return nil
}
