package command

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

var updateReference = flag.Bool("update", false, "rewrite the command reference")

const referenceIntroduction = `# Command reference

<!-- Generated from the program's help. To update it, run: go test ./app/command -run TestCommandReference -update -->

Every command also accepts the flags of [holdfast](#holdfast) itself, except for its ` + "`--ready`" + `.
`

func TestCommandReferenceIsUpToDate(t *testing.T) {
	path := filepath.Join("..", "..", "build", "docs", "reference", "commands.md")
	root := (&environment{}).rootCommand()
	root.PersistentFlags().Lookup("data").DefValue = "the Holdfast folder in the user's profile" // the path differs between computers
	var page strings.Builder
	page.WriteString(referenceIntroduction)
	writeReference(&page, root)
	if *updateReference {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(page.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	stored, err := os.ReadFile(path)
	if err != nil || strings.ReplaceAll(string(stored), "\r\n", "\n") != page.String() {
		t.Errorf("%s differs from the help (%v); run: go test ./app/command -run TestCommandReference -update", path, err)
	}
}

// writeReference writes the help of a command and of its subcommands as Markdown.
func writeReference(page *strings.Builder, c *cobra.Command) {
	description := strings.ReplaceAll(cmp.Or(c.Long, c.Short+"."), "\n\n", "\n")
	fmt.Fprintf(page, "\n## %s\n\n    %s\n\n%s\n", c.CommandPath(), commandSyntax(c), strings.ReplaceAll(description, "\n", "\n\n"))
	if c.HasExample() {
		fmt.Fprintf(page, "\nExamples:\n\n  %s\n", strings.ReplaceAll(c.Example, "\n", "\n  "))
	}
	if flags := c.LocalFlags(); flags.HasAvailableFlags() {
		page.WriteString("\n| Flag | Description |\n| --- | --- |\n")
		flags.VisitAll(func(f *pflag.Flag) { fmt.Fprintf(page, "| `%s` | %s |\n", flagSyntax(f), describeFlag(f)) })
	}
	if !c.HasAvailableSubCommands() {
		return
	}
	page.WriteString("\n| Command | Description |\n| --- | --- |\n")
	for _, sub := range c.Commands() {
		fmt.Fprintf(page, "| [%s](#%s) | %s |\n", sub.Name(), strings.ReplaceAll(sub.CommandPath(), " ", "-"), sub.Short)
	}
	for _, sub := range c.Commands() {
		writeReference(page, sub)
	}
}
