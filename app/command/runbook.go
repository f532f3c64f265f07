package command

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/build/docs"
)

// runbookCommand builds "holdfast runbook", which prints a built-in emergency runbook, or their overview.
func (e *environment) runbookCommand() *cobra.Command {
	return &cobra.Command{
		Use: "runbook [PAGE]", Short: "Show what to do in an emergency, step by step",
		Long: "Show what to do in an emergency, step by step. Without a page it says which one helps.",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 1 {
				return usageError{fmt.Errorf("%s takes one page, not %q too", c.Name(), args[1])}
			}
			return nil
		},
		RunE: func(_ *cobra.Command, args []string) error {
			name := docs.Overview
			if len(args) > 0 {
				name = strings.TrimSuffix(args[0], ".md")
			}
			page, err := runbookPage(name)
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(e.Stdout, page)
			return err
		},
	}
}

// runbookPage returns a runbook as text for a terminal. For an unknown name, the error suggests the nearest one.
func runbookPage(name string) (string, error) {
	text, err := docs.Runbook(name)
	if err == nil {
		return text, nil
	}
	sentence := fmt.Sprintf("There is no page %q. \"holdfast runbook\" lists them.", name)
	if meant := finding.Nearest(name, docs.RunbookNames()); meant != "" {
		sentence = fmt.Sprintf("There is no page %q. Did you mean \"holdfast runbook %s\"?", name, meant)
	}
	return "", fault.New(fault.NotFound, "command.runbook", sentence)
}
