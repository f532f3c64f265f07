package command

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
)

// printProposal prints the proposed mapping of a table's columns and values, and its settings.
func printProposal(w printer, table *imports.ImportTable, kinds kindLabels) {
	if table == nil {
		return
	}
	if table.Kind != "" { // the kind is unknown until the file can be read
		w.println(i18n.T(
			"command.importRowKind", "Each row is imported as a record of type “{{.kind}}”.", "kind", kinds.singular(table.Kind),
		))
	}
	for _, column := range table.Columns {
		into := column.Field
		if column.Name == table.Key && table.Key != "" && into == "" {
			into = w.text(i18n.T("command.columnFormerNumber", "number in the previous tool"))
		}
		if into == "" && table.Kind != "" {
			into = w.text(i18n.T("command.columnSkipped", "not imported"))
		}
		if column.Due {
			into = w.text(i18n.T("command.columnCalculated", "not imported: calculated"))
		}
		fmt.Fprintf(w, "  %-28s %-30s %s\n", column.Name, into, strings.Join(column.Samples, " | "))
	}
	for _, word := range table.Words {
		fmt.Fprintf(
			w, "  %s %q: %s (%d)\n", strings.ReplaceAll(word.Field, "_", " "), word.Word,
			w.text(describeValueMapping(kinds.singular(table.Kind), &word)),
			word.Count,
		)
	}
	for _, question := range table.Questions {
		if question.Answer != "" {
			w.println(i18n.T("command.importSetting", "Setting: {{.flag}}", "flag", answerFlag(question, question.Answer)))
		}
	}
}

// printAssumptions prints what the import supplies or decides for all rows of a table.
func printAssumptions(w printer, table *imports.ImportTable) {
	for _, assumption := range cmp.Or(table, &imports.ImportTable{}).Assumptions {
		w.println(assumption)
	}
}

// printLineErrors prints each reason for rejecting lines once.
func printLineErrors(w printer, rejected []imports.ImportError) {
	lines := map[string][]string{}
	for _, bad := range rejected {
		lines[bad.Reason.String()] = append(lines[bad.Reason.String()], strconv.Itoa(bad.Line))
	}
	for _, bad := range rejected {
		same := lines[bad.Reason.String()]
		if len(same) > 0 {
			w.println(i18n.T("command.importLineError", "Line {{.line}}: {{.reason}}", "line", bad.Line, "reason", bad.Reason))
		}
		if len(same) > 1 {
			others := strings.Join(same[1:], ", ")
			w.println(i18n.T("command.importSameError", "The same applies to these lines: {{.lines}}", "lines", others))
		}
		delete(lines, bad.Reason.String())
	}
}

// printPreview prints the first new records as they would be stored.
func printPreview(w printer, values []imports.ImportDifference, kinds kindLabels) {
	for i, value := range values {
		if i == 0 || value.Record.ID != values[i-1].Record.ID {
			w.println(i18n.T(
				"command.importPreview", "Sample record: {{.title}} ({{.kind}})", "title", value.Record.Title, "kind",
				kinds.singular(value.Record.Kind),
			))
		}
		if value.Day {
			value.There, _, _ = strings.Cut(value.There, "T")
		}
		label := w.text(i18n.Term(value.Label))
		for line := range strings.Lines(value.There + " " + value.ThereCurrency) {
			if words := strings.Fields(line); len(words) > 0 {
				fmt.Fprintf(w, "  %-28s %s\n", label, strings.Join(words, " "))
				label = ""
			}
		}
	}
}

// describeValueMapping says how a value in an imported file is treated: mapped to a choice, kept as a new value, left empty or unknown.
// kind is the label of the import's record type, which is shown for a ticket type value that names no other.
func describeValueMapping(kind i18n.Text, word *imports.ImportValueMapping) i18n.Text {
	switch {
	case word.Key != "":
		return i18n.Verbatim(word.Key)
	case word.Suggested != "":
		return i18n.T("command.valueSuggested", "{{.choice}} (suggested)", "choice", word.Suggested)
	case word.Kept:
		return i18n.T("command.valueKept", "kept as a new value of {{.field}}", "field", word.Field)
	case word.Known:
		return i18n.T("command.valueEmpty", "left empty")
	case word.Field == "ticket_kind":
		return i18n.T("command.valueDefaultKind", "{{.kind}} (the value names no other record type)", "kind", kind)
	case word.Field == "status", word.Field == "stage":
		return i18n.T(
			"command.valueUnknownStatus", "unknown, so these rows are rejected; map it with --word '{{.field}}:{{.word}}=…'", "field",
			word.Field, "word", word.Word,
		)
	}
	return i18n.T("command.valueUnknown", "unknown, so the field stays empty")
}

// describeWarning explains a warning about a column. A cause that only a newer release knows is shown as it is.
func describeWarning(warning imports.ImportWarning) i18n.Text {
	if warning.Kept {
		return i18n.T(
			"command.warningKept",
			"The column “{{.column}}” has values that fit no field (rows: {{.rows}}). They are kept in the additional details or in a note.",
			"column", warning.Column, "rows", warning.Count,
		)
	}
	switch warning.Cause {
	case "unused_text":
		return i18n.T(
			"command.warningUnusedText",
			"The column “{{.column}}” contains text that is not imported (rows: {{.rows}}). To keep it, map it to a field with --column.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "unreadable":
		return i18n.T(
			"command.warningUnreadable",
			"The column “{{.column}}” has values that could not be read and are not imported (rows: {{.rows}}). Correct them, or map them with --word.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "placeholder":
		return i18n.T(
			"command.warningPlaceholder",
			"The column “{{.column}}” has placeholders, which identify no device and are not imported (rows: {{.rows}}).", "column",
			warning.Column, "rows", warning.Count,
		)
	case "shared_tag":
		return i18n.T(
			"command.warningSharedTag",
			"The value of “{{.column}}” already belongs to another device and is not imported (rows: {{.rows}}). Check the asset tag in the BIOS.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "unused_column":
		return i18n.T(
			"command.warningUnusedColumn",
			"The column “{{.column}}” is not imported (rows: {{.rows}}). To keep it, map it to a field.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "secret":
		return i18n.T(
			"command.warningSecret",
			"The column “{{.column}}” holds passwords or keys and is not imported, because every agent could read it (rows: {{.rows}}).",
			"column", warning.Column, "rows", warning.Count,
		)
	case "unresolved":
		return i18n.T(
			"command.warningUnresolved",
			"The column “{{.column}}” has values that match no record or several, and are not imported (rows: {{.rows}}). Import the missing records and then this file again, or enter the values manually.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "product_key":
		return i18n.T(
			"command.warningProductKey",
			"The product keys in the column “{{.column}}” are not imported, because every agent could read them (rows: {{.rows}}). To keep them, create or choose a team that may read them. Restrict existing licences to that team first.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "mixed_currencies":
		return i18n.T(
			"command.warningMixedCurrencies",
			"The column “{{.column}}” names another currency than the rest of its row (rows: {{.rows}}). Its amounts are imported as {{.currency}} without conversion, so check them.",
			"column", warning.Column, "rows", warning.Count, "currency", warning.Currency,
		)
	case "misfit":
		return i18n.T(
			"command.warningMisfit",
			"The column “{{.column}}” is not imported, because its values do not suit its heading (rows: {{.rows}}). To keep it, map it to a field.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "row_numbers":
		return i18n.T(
			"command.warningRowNumbers",
			"The column “{{.column}}” only numbers the rows and is not imported (rows: {{.rows}}). To keep it, map it to a field.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "partial":
		return i18n.T(
			"command.warningPartial",
			"The column “{{.column}}” is only partly used (rows: {{.rows}}). {{.detail}}",
			"column", warning.Column, "rows", warning.Count, "detail", warning.Detail,
		)
	case "public_comments":
		return i18n.T(
			"command.warningPublicComments",
			"The comments in the column “{{.column}}” become replies, which requesters can read (rows: {{.rows}}). To keep them internal, use --column '{{.column}}=notes'.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "third_decimal":
		return i18n.T(
			"command.warningThirdDecimal",
			"The column “{{.column}}” has amounts with more than two decimals, which are rounded (rows: {{.rows}}).",
			"column", warning.Column, "rows", warning.Count,
		)
	case "unknown_class":
		return i18n.T(
			"command.warningUnknownClass",
			"The column “{{.column}}” has values that are not asset classes (rows: {{.rows}}). They are kept in the additional details or in a note. To set the class, create it first or map the value to an existing one.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "rounded":
		return i18n.T(
			"command.warningRounded",
			"The column “{{.column}}” has numbers that a spreadsheet program has rounded (rows: {{.rows}}). To get all digits, import the file as it was exported.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "name_only":
		return i18n.T(
			"command.warningNameOnly",
			"Some rows match an existing record only by the column “{{.column}}”, and differ from it in other values (rows: {{.rows}}). Check that they describe the same record. If not, add a column that tells them apart, such as a number or an email address.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "namesake":
		return i18n.T(
			"command.warningNamesake",
			"The column “{{.column}}” has names of existing records whose location, category or other identifying values differ (rows: {{.rows}}). These rows become new records. Check that they are not duplicates.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "merged_person":
		return i18n.T(
			"command.warningMergedPerson",
			"The column “{{.column}}” is not imported for people who were merged by somebody other than an administrator (rows: {{.rows}}). Check that each merge is right, and then set the team and roles on the page of the person who was kept.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "checked_in":
		return i18n.T(
			"command.warningCheckedIn",
			"The column “{{.column}}” names holders who have returned an item in Snipe-IT but still have it in Holdfast (rows: {{.rows}}). Remove them from the licence or consumable.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "shared_key":
		return i18n.T(
			"command.warningSharedKey",
			"The column “{{.column}}” has the same value for different records (rows: {{.rows}}). The later rows become separate records, with that value in the additional details or in a note. Check that they are not duplicates.",
			"column", warning.Column, "rows", warning.Count,
		)
	case exchange.WarnUnlikelyDate:
		return i18n.T(
			"command.warningUnlikelyDate",
			"The column “{{.column}}” has dates in the future or before the record was created (rows: {{.rows}}). Check them, and the date format.",
			"column", warning.Column, "rows", warning.Count,
		)
	case exchange.WarnUncompared:
		return i18n.T(
			"command.warningUncompared",
			"The rows under “{{.column}}” cannot be compared with restricted records that you cannot read, and become new ones (rows: {{.rows}}). If they may exist already, ask a member of the team to import the file.",
			"column", warning.Column, "rows", warning.Count,
		)
	case exchange.WarnSeveralPeople:
		return i18n.T(
			"command.warningSeveralPeople",
			"The column “{{.column}}” names several people (rows: {{.rows}}). The first gets the field, and the others become watchers.",
			"column", warning.Column, "rows", warning.Count,
		)
	case exchange.WarnOverridden:
		return i18n.T(
			"command.warningOverridden",
			"Holdfast replaces values from the column “{{.column}}” during or right after the import (rows: {{.rows}}), because other fields or today’s date imply another value. Check these rows.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "repeated_key":
		return i18n.T(
			"command.warningRepeatedKey",
			"The column “{{.column}}” repeats a value that identifies an earlier row (rows: {{.rows}}). The later rows are skipped. If they are different records, give them different values.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "circular":
		return i18n.T(
			"command.warningCircular",
			"The column “{{.column}}” would make records their own manager or parent (rows: {{.rows}}). These values are not imported.",
			"column", warning.Column, "rows", warning.Count,
		)
	case "duplicate_name":
		return i18n.T(
			"command.warningDuplicateName",
			"The column “{{.column}}” repeats names (rows: {{.rows}}). Rows that differ become separate records. Give different records different names.",
			"column", warning.Column, "rows", warning.Count,
		)
	}
	return withSubject(warning.Column, i18n.Verbatim(warning.Cause))
}

// printWarnings prints each warning of an import with the first line and value that caused it.
func printWarnings(w printer, warnings []imports.ImportWarning) {
	for _, warning := range warnings {
		w.println(i18n.T(
			"command.importWarning", "Warning: {{.warning}} First in line {{.line}}: “{{.sample}}”", "warning", describeWarning(warning),
			"line", warning.Line, "sample", warning.Sample,
		))
	}
}

// printUnmappedColumns lists the columns that have data but were not imported.
func printUnmappedColumns(w printer, table *imports.ImportTable) {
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
		w.println(i18n.T("command.columnsSkipped", "Columns not imported: {{.columns}}", "columns", strings.Join(names, ", ")))
	}
	if len(due) > 0 {
		w.println(i18n.T(
			"command.dueColumnsSkipped",
			"Not imported: {{.columns}}. Holdfast calculates due dates from each ticket's priority and service.", "columns",
			strings.Join(due, ", "),
		))
	}
}
