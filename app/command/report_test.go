package command_test

import (
	"strings"
	"testing"

	"holdfast/app/command"
)

func TestReportRefusesFlagsWithoutEffect(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"--top 3": "--top needs the name", "cost --out a.xlsx --fields": "--fields cannot", "cost --title A": "--title needs a file",
		"--by team": "--by needs the name", "cost --out a.csv --explain": "--explain cannot", "cost --out a.pdf --csv": "--csv cannot",
	} {
		expectOutput(t, command.ExitFailed, want, append([]string{"report", "--data", t.TempDir()}, strings.Fields(line)...)...)
	}
}
