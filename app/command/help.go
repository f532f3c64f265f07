package command

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"holdfast/backend/core/i18n"
)

// translateHelp replaces the headings, help entries and flag errors of cobra and pflag, which exist only in English.
func (e *environment) translateHelp(root *cobra.Command) {
	root.PersistentFlags().BoolP("help", "h", false, e.text(i18n.T("command.helpFlag", "show help for the command")))
	root.InitDefaultHelpCmd()
	for _, c := range root.Commands() {
		if c.Name() == "help" {
			c.Use, c.Short, c.Long = "help [COMMAND]", e.text(i18n.T("command.helpShort", "Show help for a command")), ""
		}
	}
	root.SetUsageFunc(func(c *cobra.Command) error { return printUsage(printer{c.OutOrStderr(), e.Language}, c) })
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return usageError{describeFlagError(err)} })
}

// printUsage prints the part of a command's help that follows its description.
func printUsage(w printer, c *cobra.Command) error {
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	heading := func(text i18n.Text) { fmt.Fprintf(table, "\n%s\n", w.text(text)) }
	flags := func(title i18n.Text, set *pflag.FlagSet) {
		if !set.HasAvailableFlags() {
			return
		}
		heading(title)
		set.VisitAll(func(flag *pflag.Flag) { fmt.Fprintf(table, "  %s\t%s\n", flagSyntax(flag), w.text(describeFlag(flag))) })
	}
	w.println(i18n.T("command.helpUsage", "Usage:"))
	w.printIndented(i18n.T("command.helpSyntax", "{{.command}} [flags]", "command", commandSyntax(c)))
	if c.HasAvailableSubCommands() {
		w.printIndented(i18n.T("command.helpSubcommandSyntax", "{{.command}} [command]", "command", c.CommandPath()))
		// Scripts find the list of commands by this heading, which is cobra's.
		heading(i18n.T("command.helpCommands", "Available Commands:"))
		for _, sub := range c.Commands() {
			if !sub.Hidden {
				fmt.Fprintf(table, "  %s\t%s\n", sub.Name(), sub.Short)
			}
		}
	}
	if c.HasExample() {
		heading(i18n.T("command.helpExamples", "Examples:"))
		fmt.Fprintln(table, c.Example)
	}
	flags(i18n.T("command.helpFlags", "Flags:"), c.LocalFlags())
	flags(i18n.T("command.helpGlobalFlags", "Global flags:"), c.InheritedFlags())
	if c.HasAvailableSubCommands() {
		heading(i18n.T("command.helpMore", "Run “{{.command}} [command] --help” for help on a command.", "command", c.CommandPath()))
	}
	return table.Flush()
}

// commandSyntax returns a command's full name and its arguments, such as "holdfast bundle export FILE".
func commandSyntax(c *cobra.Command) string {
	return c.CommandPath() + strings.TrimPrefix(c.Use, c.Name())
}

// valuePlaceholders replaces pflag's type names in the help.
var valuePlaceholders = map[string]string{
	"string": "VALUE", "stringArray": "VALUE", "stringSlice": "VALUE,...", "stringToString": "KEY=VALUE", "int": "NUMBER",
	"int64": "NUMBER", "uint32": "NUMBER", "duration": "DURATION",
}

// flagSyntax returns a flag's names and a placeholder for its value, such as "--limit NUMBER".
func flagSyntax(flag *pflag.Flag) string {
	syntax := "--" + flag.Name
	if flag.Shorthand != "" {
		syntax += ", -" + flag.Shorthand
	}
	return strings.TrimSpace(syntax + " " + valuePlaceholders[flag.Value.Type()])
}

// describeFlag returns a flag's description, with its default unless that is a zero value.
func describeFlag(flag *pflag.Flag) i18n.Text {
	if slices.Contains([]string{"", "0", "false", "[]"}, flag.DefValue) {
		return i18n.Verbatim(flag.Usage)
	}
	return i18n.T("command.helpDefault", "{{.description}} (default: {{.value}})", "description", flag.Usage, "value", flag.DefValue)
}

// describeFlagError turns pflag's error for an unknown flag, a missing value or an invalid value into a translatable message.
func describeFlagError(err error) i18n.Text {
	if unknown, is := errors.AsType[*pflag.NotExistError](err); is {
		dashes := "--"
		if unknown.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		return i18n.T("command.unknownFlag", "Unknown flag {{.flag}}.", "flag", dashes+unknown.GetSpecifiedName())
	}
	if missing, is := errors.AsType[*pflag.ValueRequiredError](err); is {
		return i18n.T("command.flagNeedsValue", "--{{.flag}} needs a value.", "flag", missing.GetFlag().Name)
	}
	if invalid, is := errors.AsType[*pflag.InvalidValueError](err); is {
		return describeInvalidFlag(invalid.GetFlag(), invalid.GetValue())
	}
	if malformed, is := errors.AsType[*pflag.InvalidSyntaxError](err); is {
		return i18n.T("command.unknownFlag", "Unknown flag {{.flag}}.", "flag", malformed.GetSpecifiedFlag())
	}
	return i18n.T("command.invalidFlags", "The flags could not be read ({{.cause}}).", "cause", err)
}
