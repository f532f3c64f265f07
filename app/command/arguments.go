package command

import (
	"cmp"

	"github.com/spf13/cobra"

	"holdfast/backend/core/i18n"
)

// noArgs returns a usage error if a command has any positional argument.
func noArgs(c *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usageError{unexpectedArgumentMessage(c, args[0])}
	}
	return nil
}

func unexpectedArgumentMessage(c *cobra.Command, argument string) i18n.Text {
	return i18n.T(
		"command.unexpectedArgument", "Unexpected argument “{{.argument}}” for “{{.command}}”.", "command", c.CommandPath(), "argument",
		argument,
	)
}

// oneArg returns a usage error unless a command has exactly one positional argument.
func oneArg(c *cobra.Command, args []string) error {
	return cmp.Or(atMostOneArg(c, args), atLeastOneArg(c, args))
}

// atMostOneArg returns a usage error if a command has a second positional argument.
func atMostOneArg(c *cobra.Command, args []string) error {
	return noArgs(c, args[min(1, len(args)):])
}

// atLeastOneArg returns a usage error if a command has no positional argument.
func atLeastOneArg(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return usageError{i18n.T("command.missingArgument", "An argument is missing. Usage: {{.syntax}}", "syntax", commandSyntax(c))}
	}
	return nil
}

// requireFlags returns a usage error if any value is empty. values maps flag names, without the dashes, to what the user gave.
func requireFlags(values map[string]string) error {
	for name, value := range values {
		if value == "" {
			return usageError{i18n.T("command.flagRequired", "--{{.flag}} is required.", "flag", name)}
		}
	}
	return nil
}

// stringFlag defines a flag that is empty by default.
func (e *environment) stringFlag(c *cobra.Command, into *string, name string, usage i18n.Text) {
	c.Flags().StringVar(into, name, "", e.text(usage))
}

// boolFlag defines a flag that is off by default.
func (e *environment) boolFlag(c *cobra.Command, into *bool, name string, usage i18n.Text) {
	c.Flags().BoolVar(into, name, false, e.text(usage))
}

// listFlag defines a flag for values that are separated by commas, with none by default.
func (e *environment) listFlag(c *cobra.Command, into *[]string, name string, usage i18n.Text) {
	c.Flags().StringSliceVar(into, name, nil, e.text(usage))
}
