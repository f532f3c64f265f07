package command

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
)

// unansweredQuestionError returns an error for the first question that must be answered before a table can be imported, or nil.
func unansweredQuestionError(table *api.ImportTable) error {
	if table == nil {
		return nil
	}
	for _, question := range table.Questions {
		if question.Answer == "" && question.About == "kind" {
			return fault.Newf(fault.Invalid, "command.import",
				"The headings do not show which kind of record the rows are. Name the kind, for example with --kind %s.",
				question.Choices[0].Key)
		}
		if question.Answer == "" {
			return fault.Newf(
				fault.Invalid,
				"command.import",
				"The file can be read in more than one way. Say which is meant, for example with --answer '%s=%s'.",
				question.About,
				question.Choices[0].Key,
			)
		}
	}
	return nil
}

// printProposal prints the proposed mapping of a table's columns and values, and the questions about it.
func printProposal(w io.Writer, table *api.ImportTable) {
	if table == nil {
		return
	}
	if table.Kind != "" { // the kind is unknown until the file can be read
		fmt.Fprintf(w, "Each line becomes one record of kind %s.\n", table.Kind)
	}
	for _, column := range table.Columns {
		into := column.Field
		if column.Name == table.Key && into == "" {
			into = "the number in the former tool"
		}
		if into == "" && table.Kind != "" {
			into = "left out"
		}
		if column.Due {
			into = "left out: reckoned here"
		}
		fmt.Fprintf(w, "  %-28s %-30s %s\n", column.Name, into, strings.Join(column.Samples, " | "))
	}
	for _, word := range table.Words {
		fmt.Fprintf(
			w, "  %s %q: %s (%d)\n", strings.ReplaceAll(word.Field, "_", " "), word.Word, describeValueMapping(table, &word), word.Count,
		)
	}
	for _, question := range table.Questions {
		fmt.Fprintf(w, "Question: %s", question.About)
		if question.Answer != "" {
			fmt.Fprintf(w, " (taken as %s)", question.Answer)
		}
		fmt.Fprintln(w)
		for _, choice := range question.Choices {
			fmt.Fprintf(w, "  --answer '%s=%s'   %s\n", question.About, choice.Key, choice.Sample)
		}
	}
}

// describeValueMapping says how a value in the file is imported.
func describeValueMapping(table *api.ImportTable, word *api.ImportValueMapping) string {
	switch {
	case word.Key != "":
		return word.Key
	case word.Kept:
		return "kept as it is, a " + word.Field + " of the site"
	case word.Known:
		return "nothing"
	case word.Field == "ticket_kind":
		return table.Kind + ", as this word says nothing else"
	case word.Field == "status":
		return fmt.Sprintf("unknown, so these lines are refused; --word '%s:%s=…' says what it stands for", word.Field, word.Word)
	}
	return "unknown, and left out"
}

// warningFormats are format strings that take the column and the number of rows.
var warningFormats = map[string]string{
	"unused_text": "The column %q holds text that is not imported (rows: %d). To keep it, map it to a field with --column.",
	"unreadable":  "The column %q has values that could not be read and are not imported (rows: %d). Correct them, or map them with --word.",
	"placeholder": "The column %q has placeholders, which identify no device and are not imported (rows: %d).",
	"shared_tag":  "The value of %q already belongs to another device and is not imported (rows: %d). Check the asset tag in the BIOS.",
	"duplicate_name": "The column %q repeats names (rows: %d). Rows that differ in no imported column are skipped. " +
		"Give different records different names.",
}

// printWarnings prints each warning of an import with the first line and value that caused it.
func printWarnings(w io.Writer, warnings []api.ImportWarning) {
	for _, warning := range warnings {
		sentence := fmt.Sprintf(warningFormats[warning.Cause], warning.Column, warning.Count)
		fmt.Fprintf(w, "Warning: %s First in line %d: %q\n", sentence, warning.Line, warning.Sample)
	}
}

// printUnmappedColumns lists the columns that have data but were not imported.
func printUnmappedColumns(w io.Writer, table *api.ImportTable) {
	if table == nil {
		return
	}
	var names, due []string
	for _, column := range table.Columns {
		switch {
		case column.Field != "" || column.Name == table.Key || len(column.Samples) == 0 || slices.Contains(names, column.Name):
		case column.Due:
			due = append(due, column.Name)
		default:
			names = append(names, column.Name)
		}
	}
	if len(names) > 0 {
		fmt.Fprintf(w, "Columns left out: %s\n", strings.Join(names, ", "))
	}
	if len(due) > 0 {
		fmt.Fprintf(w, "Left out: %s. When a ticket is due, Holdfast reckons from its priority and service.\n", strings.Join(due, ", "))
	}
}
