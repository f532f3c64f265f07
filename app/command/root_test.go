package command_test

import (
	"strings"
	"testing"

	"holdfast/app/command"
)

func TestVersionAndHelpAnswerToTheUsualFlags(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"version": "holdfast 1.2.3\n", "--version": "holdfast 1.2.3\n", "--version --json": `"1.2.3"`,
		"-h": "Available Commands:", "--help": "--version", "help": "Available Commands:",
		"list -h": "holdfast list", "bundle export --help": "holdfast bundle export FILE", "help list": "holdfast list",
	} {
		var stdout, stderr strings.Builder
		code := command.Execute(t.Context(), command.Program{Version: "1.2.3", Stdout: &stdout, Stderr: &stderr}, strings.Fields(line))
		if code != command.ExitDone || !strings.Contains(stdout.String(), want) || stderr.Len() > 0 {
			t.Errorf("%s ends with %d, prints %q and warns %q; want %q", line, code, &stdout, &stderr, want)
		}
	}
}

func TestAMisspeltCommandNamesSimilarOnes(t *testing.T) {
	expectOutput(t, command.ExitUsage, "Similar commands: backup, backups.", "bakup")
}
