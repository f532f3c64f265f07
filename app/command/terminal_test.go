package command

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/i18n"
)

func TestProgressOnTerminalsAndInFiles(t *testing.T) {
	var file, screen strings.Builder
	begun := time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)
	lines := progress{to: &file, every: 5 * time.Second, next: begun.Add(5 * time.Second)}
	line := progress{to: &screen}
	for second := range 12 {
		lines.show(begun.Add(time.Duration(second)*time.Second), i18n.Verbatim(fmt.Sprint(second, " rows")))
		line.show(begun, i18n.Verbatim(fmt.Sprint(second, " rows")))
	}
	lines.clear()
	line.clear()
	if got := file.String(); got != "5 rows\n10 rows\n" {
		t.Errorf("a file holds %q", got)
	}
	if got := screen.String(); !strings.HasPrefix(got, "\r0 rows\r1 rows") || !strings.HasSuffix(got, "\r       \r") {
		t.Errorf("people see %q", got)
	}
}

func TestATerminalGetsNoEscapeSequences(t *testing.T) {
	const text = "Störung\t\x1b]52;c;eA==\a\u009b2J\n"
	var screen, pipe strings.Builder
	fmt.Fprint(terminalWriter{&screen}, text)
	fmt.Fprint(guardTerminal(&pipe), text)
	if screen.String() != "Störung\t"+`\u001b]52;c;eA==\u0007\u009b2J`+"\n" || pipe.String() != text {
		t.Errorf("the terminal got %q and the pipe %q", screen.String(), pipe.String())
	}
}

func TestTextForPeopleIsEscapedInAPipeTooAndDataIsNot(t *testing.T) {
	const title = "Paid\rUnpaid\x1b[2J\r\n"
	var text, data strings.Builder
	show := func(w printer) { fmt.Fprint(w, title) }
	_ = (&environment{Program: Program{Stdout: &text}}).print(title, show)
	_ = (&environment{Program: Program{Stdout: &data}, asJSON: true}).print(title, show)
	if text.String() != `Paid\u000dUnpaid\u001b[2J`+"\n" || data.String() != `"Paid\rUnpaid\u001b[2J\r\n"`+"\n" {
		t.Errorf("people get %q and scripts %q", text.String(), data.String())
	}
}
