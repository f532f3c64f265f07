package command

import (
	"context"
	"net/http"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// mergeCommand builds "holdfast merge", which merges tickets into another one or, with --undo, separates them again.
func (e *environment) mergeCommand() *cobra.Command {
	var into string
	var undo bool
	c := &cobra.Command{
		Use:     "merge NUMBER… --into NUMBER",
		Short:   e.text(i18n.T("command.mergeShort", "Merge tickets into another ticket, or undo a merge")),
		Args:    atLeastOneArg,
		Example: "  holdfast merge INC-LYO-00042 INC-LYO-00043 --into INC-LYO-00040\n  holdfast merge INC-LYO-00042 --undo",
		RunE: func(c *cobra.Command, args []string) error {
			if undo == (into != "") {
				return usageError{i18n.T("command.mergeUsage", "Specify either --into with the ticket to merge into, or --undo.")}
			}
			return e.withClient(c.Context(), func(conn *client) error { return e.merge(c.Context(), conn, args, into) })
		},
	}
	e.stringFlag(c, &into, "into", i18n.T("command.mergeIntoFlag", "ticket to merge into"))
	e.boolFlag(c, &undo, "undo", i18n.T("command.mergeUndoFlag", "separate the tickets from the ticket that they were merged into"))
	return c
}

// merge merges the tickets that words name into another, or separates them if into is "". It then waits for the commit and prints the
// target, or the first separated ticket. A dry run comes first, so nothing changes if any ticket is refused.
func (e *environment) merge(ctx context.Context, conn *client, words []string, into string) error {
	var value any // nil separates them
	shown := words[0]
	confirmation := i18n.N(
		"command.unmerged", len(words), "Undid the merge of {{.count}} ticket.", "Undid the merge of {{.count}} tickets.",
	)
	if into != "" {
		target, err := findRecord(ctx, conn, into, "")
		if err != nil {
			return err
		}
		value, shown = target.ID, target.ID
		confirmation = i18n.N(
			"command.merged", len(words), "Merged {{.count}} ticket into “{{.title}}”.", "Merged {{.count}} tickets into “{{.title}}”.",
			"title", target.Title,
		)
	}
	ids := make([]string, len(words))
	for i, word := range words {
		found, err := findRecord(ctx, conn, word, "")
		if err != nil {
			return err
		}
		if ids[i] = found.ID; into == "" && i == 0 {
			shown = found.ID
		}
	}
	request := map[string]any{
		"records": ids, "action": map[bool]string{true: "merge", false: "unmerge"}[into != ""], "dry": true,
		"changes": []map[string]any{{"op": "set", "field": ticket.FieldMergedInto, "value": value}},
	}
	for _, dry := range []bool{true, false} {
		request["dry"] = dry
		var done site.BulkEditResult
		if err := conn.call(ctx, http.MethodPost, "/records/changes", request, &done); err != nil {
			return err
		}
		if done.Refused > 0 {
			rejection := done.Reasons[0]
			return fault.New(fault.Code(rejection.Code), "command.merge", withSubject(rejection.Records[0].Number, rejection.Sentence))
		}
	}
	conn.records = ids
	return e.printWhenCommitted(ctx, conn, shown, confirmation)
}
