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
