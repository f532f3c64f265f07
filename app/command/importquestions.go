package command

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
)

// openQuestions returns the questions about a table, which may be nil, that must be answered before it is imported.
func openQuestions(table *imports.ImportTable) []imports.ImportQuestion {
	if table == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(table.Questions), func(q imports.ImportQuestion) bool { return q.Answer != "" })
}

// unansweredQuestionError returns an error that names a table's open questions, or nil.
func unansweredQuestionError(table *imports.ImportTable) error {
	var names []string
	for _, question := range openQuestions(table) {
		names = append(names, question.Key())
	}
	if names == nil {
		return nil
	}
	return fault.New(fault.Invalid, "command.import", i18n.T(
		"command.importOpenQuestions",
		"Nothing was imported, because these questions are open: {{.questions}}. Repeat the command with the flags that answer them.",
		"questions", strings.Join(names, ", "),
	))
}

// printQuestions prints a table's open questions, each with the flags that answer it.
func printQuestions(w printer, table *imports.ImportTable) {
	var accepting []string
	for _, question := range openQuestions(table) {
		w.println(i18n.T("command.question", "Question: {{.question}}", "question", describeQuestion(question)))
		switch question.About {
		case exchange.QuestionColumns:
			printDoubtfulColumns(w, table.Columns)
		case exchange.QuestionValues:
			printUnknownValues(w, table.Words)
		default:
			for _, choice := range question.Choices {
				printFlag(w, answerFlag(question, choice.Key), w.text(choice.Sample))
			}
			if question.About == "zone" {
				printFlag(w, answerFlag(question, "Europe/Berlin"), "")
			}
		}
		if question.Suggested != "" {
			accepting = append(accepting, answerFlag(question, question.Suggested))
		}
	}
	if len(accepting) > 0 {
		w.println(i18n.T("command.acceptSuggestions", "To accept the suggestions, add: {{.flags}}", "flags", strings.Join(accepting, " ")))
	}
}

func printFlag(w printer, flag, remark string) {
	fmt.Fprintln(w, strings.TrimRight(fmt.Sprintf("  %-52s %s", flag, remark), " "))
}

func answerFlag(question imports.ImportQuestion, answer string) string {
	return "--answer " + quoteFlagValue(question.Key()+"="+answer)
}

// printDoubtfulColumns prints each doubtful column as the flag that would confirm its suggestion.
func printDoubtfulColumns(w printer, columns []imports.ImportColumn) {
	reasons := map[string]i18n.Text{
		exchange.DoubtGuessed:   i18n.T("command.doubtGuessed", "The header is only partly understood."),
		exchange.DoubtAmbiguous: i18n.T("command.doubtAmbiguous", "The header can mean different things."),
		exchange.DoubtValues:    i18n.T("command.doubtValues", "The values do not suit the header."),
		exchange.DoubtCompeting: i18n.T("command.doubtCompeting", "Another column has the same field."),
	}
	for _, column := range columns {
		if column.Doubt != "" {
			remark := w.text(reasons[column.Doubt]) + " " + strings.Join(column.Samples, " | ")
			printFlag(w, "--column "+quoteFlagValue(column.Name+"="+column.Field), remark)
		}
	}
}

// printUnknownValues prints each unknown value as the flag that would confirm its suggestion, or leave it out if it has none.
func printUnknownValues(w printer, words []imports.ImportValueMapping) {
	for _, word := range words {
		if !word.Known && !word.Kept {
			printFlag(w, "--word "+quoteFlagValue(word.Field+":"+word.Word+"="+word.Suggested), w.text(i18n.T(
				"command.valueChoices", "Rows: {{.rows}}. Choices: {{.choices}}",
				"rows", word.Count, "choices", strings.Join(word.Choices, ", "),
			)))
		}
	}
}

func describeQuestion(question imports.ImportQuestion) i18n.Text {
	switch question.About {
	case exchange.QuestionKind:
		return i18n.T("command.questionKind", "Which type of record is each row? Any type is a valid answer.")
	case exchange.QuestionTitle:
		return i18n.T("command.questionTitle", "Which column names the records?")
	case exchange.QuestionColumns:
		return i18n.T("command.questionColumns", "Which fields do these columns hold? An empty field leaves the column out.")
	case exchange.QuestionValues:
		return i18n.T("command.questionValues", "What do these values mean? A row whose status has no choice is rejected.")
	case exchange.QuestionHeadings:
		return i18n.T("command.questionHeadings", "Which line holds the headers?")
	case "sheet":
		return i18n.T("command.questionSheet", "Which sheet holds the records?")
	case "separator":
		return i18n.T("command.questionSeparator", "Which character separates the columns?")
	case "encoding":
		return i18n.T("command.questionEncoding", "Which encoding does the file have?")
	case "dates":
		return i18n.T("command.questionDates", "Does the day or the month come first?")
	case "zone":
		return i18n.T("command.questionZone", "In which time zone are the times under “{{.column}}”?", "column", question.Column)
	case "unit":
		return i18n.T("command.questionUnit", "In which unit are the numbers under “{{.column}}”?", "column", question.Column)
	case "amounts":
		return i18n.T("command.questionAmounts", "Are the last three digits of such an amount thousands or decimals?")
	case "scale":
		return i18n.T("command.questionScale", "Which number is the highest priority?")
	case "ratings":
		return i18n.T("command.questionRatings", "On which scale are the risks rated?")
	case "status":
		return i18n.T("command.questionStatus", "Which status do the new records get?")
	case "renewal":
		return i18n.T("command.questionRenewal", "For how many months do the contracts renew?")
	case "equal":
		return i18n.T("command.questionEqual", "Are identical rows one record, or is each a record of its own?")
	case "changed":
		return i18n.T(
			"command.questionChanged",
			"Some rows have the number or title of an imported record, but differ from it. Do they update it, or are they added as new records?",
		)
	case "seats":
		return i18n.T("command.questionSeats", "Are rows that differ only in their user the seats of one licence?")
	case "cost":
		return i18n.T("command.questionCost", "Is the cost that of one seat, or the total?")
	case "keys":
		return i18n.T("command.questionKeys", "Which team may read the product keys? It must exist already.")
	case "item":
		return i18n.T("command.questionItem", "To which licence or consumable do these checkouts belong?")
	}
	return i18n.T("command.questionCurrency", "Which currency does the symbol stand for?")
}

// quoteFlagValue makes a file's text safe to paste into a shell.
func quoteFlagValue(pair string) string { return "'" + strings.ReplaceAll(pair, "'", `'\''`) + "'" }
