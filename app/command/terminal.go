package command

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"holdfast/backend/core/i18n"
)

// isTerminal reports whether a writer is a character device. That is usually a terminal, but /dev/null also counts.
func isTerminal(to io.Writer) bool {
	if _, is := to.(terminalWriter); is {
		return true
	}
	file, ok := to.(*os.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// terminalWriter shows control characters instead of sending them. An escape sequence in a requester's text could otherwise rewrite the
// screen or set the clipboard.
type terminalWriter struct{ terminal io.Writer }

// controlCharacter also matches the two characters that override the direction of text.
var controlCharacter = regexp.MustCompile(`[^\P{Cc}\t\n\r]|[\x{202d}\x{202e}]`)

func (w terminalWriter) Write(p []byte) (int, error) {
	_, err := w.terminal.Write(controlCharacter.ReplaceAllFunc(p, func(character []byte) []byte {
		r, _ := utf8.DecodeRune(character)
		return fmt.Appendf(nil, `\u%04x`, r)
	}))
	if err != nil {
		return 0, err
	}
	return len(p), nil
}

// textWriter escapes the control characters in output for people, wherever it goes, because a pipe or a file often ends on a terminal.
// Unlike terminalWriter, which must let the progress line through, it also escapes a carriage return that does not end a line.
type textWriter struct{ to io.Writer }

var carriageReturns = strings.NewReplacer("\r\n", "\n", "\r", `\u000d`)

func (w textWriter) Write(p []byte) (int, error) {
	if _, err := io.WriteString(terminalWriter{w.to}, carriageReturns.Replace(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}

// guardTerminal wraps a terminal in a terminalWriter. Files and pipes get every byte of data, such as JSON or CSV, unchanged.
func guardTerminal(to io.Writer) io.Writer {
	if isTerminal(to) {
		return terminalWriter{to}
	}
	return to
}

// progress reports on long work. On a terminal it rewrites one line, which is cleared at the end. Elsewhere it prints a new line
// periodically.
type progress struct {
	to     io.Writer // nil for no output
	locale i18n.Locale
	width  int
	every  time.Duration // the time between lines; zero to rewrite one line
	next   time.Time     // when the next line is due
}

// progressLineInterval is the time between progress lines outside a terminal. Work that ends sooner prints none.
const progressLineInterval = 5 * time.Second

// newProgress returns a progress display on standard error: one rewritten line on a terminal, periodic lines elsewhere, and none with
// --json.
func (e *environment) newProgress() *progress {
	switch {
	case e.asJSON:
		return &progress{}
	case isTerminal(e.Stderr):
		return &progress{to: e.Stderr, locale: e.locale()}
	}
	return &progress{to: e.Stderr, locale: e.locale(), every: progressLineInterval, next: time.Now().Add(progressLineInterval)}
}

// show rewrites the progress line on a terminal. Elsewhere it prints a new line if one is due.
func (p *progress) show(now time.Time, text i18n.Text) {
	switch {
	case p.to == nil || now.Before(p.next):
	case p.every > 0:
		fmt.Fprintln(p.to, p.locale.Text(text))
		p.next = now.Add(p.every)
	default:
		line := p.locale.Text(text)
		fmt.Fprintf(p.to, "\r%-*s", p.width, line)
		p.width = max(p.width, utf8.RuneCountInString(line))
	}
}

// clear erases the progress line from the terminal, if one is shown.
func (p *progress) clear() {
	if p.width > 0 {
		fmt.Fprintf(p.to, "\r%s\r", strings.Repeat(" ", p.width))
		p.width = 0
	}
}
