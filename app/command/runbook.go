package command

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/finding"
	"holdfast/backend/core/i18n"
	"holdfast/build/docs"
)

// runbookCommand builds "holdfast runbook", which prints a built-in emergency runbook, or their overview.
func (e *environment) runbookCommand() *cobra.Command {
	return &cobra.Command{
		Use: "runbook [PAGE]", Short: e.text(i18n.T("command.runbookShort", "Show step-by-step instructions for an emergency")),
		Long: e.text(i18n.T(
			"command.runbookLong", "Show step-by-step instructions for an emergency. Without PAGE, an overview helps you choose a runbook.",
		)),
		Args: atMostOneArg,
		RunE: func(_ *cobra.Command, args []string) error {
			name := docs.Overview
			if len(args) > 0 {
				name = strings.TrimSuffix(args[0], ".md")
			}
			page, err := runbookPage(e.locale().Tag(), name)
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(e.Stdout, page)
			return err
		},
	}
}

// runbookPage returns a runbook as text for a terminal. For an unknown name, the error suggests the nearest one.
func runbookPage(language, name string) (string, error) {
	text, err := docs.Runbook(language, name)
	if err == nil {
		return text, nil
	}
	message := i18n.T("command.unknownRunbook", "There is no runbook “{{.name}}”. Run “holdfast runbook” to list them.", "name", name)
	if meant := finding.Nearest(name, docs.RunbookNames()); meant != "" {
		message = i18n.T(
			"command.similarRunbook", "There is no runbook “{{.name}}”. Did you mean “holdfast runbook {{.suggestion}}”?", "name", name,
			"suggestion", meant,
		)
	}
	return "", fault.New(fault.NotFound, "command.runbook", message)
}
