package command

import (
	"io"
	"strings"
	"testing"
)

func TestReportRefusesFlagsWithoutEffect(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--by team": "--by needs the name", "cost --out a.xlsx --explain": "--explain cannot", "cost --out a.pdf --csv": "--csv cannot",
	} {
		c := (&environment{}).reportCommand()
		c.SetArgs(strings.Fields(line))
		c.SetOut(io.Discard)
		c.SetErr(io.Discard)
		if err := c.Execute(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("report %s: %v, want %q", line, err, want)
		}
	}
}
