package command

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"

	"github.com/spf13/cobra"

	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/site"
)

// importsCommand builds "holdfast imports", which lists past imports, and "holdfast imports undo".
func (e *environment) importsCommand() *cobra.Command {
	list := &cobra.Command{
		Use: "imports", Short: e.text(i18n.T("command.importsShort", "List past imports on this device, or undo one")),
		Args: noArgs, RunE: e.connected(e.listImports),
	}
	var dryRun bool
	undo := &cobra.Command{
		Use:   "undo ID",
		Short: e.text(i18n.T("command.importsUndoShort", "Undo an import, and keep what has been edited or used since")),
		Args:  oneArg,
		RunE: e.connected(func(ctx context.Context, conn *client, args []string) error {
			return e.undoImport(ctx, conn, args[0], dryRun)
		}),
	}
	e.boolFlag(undo, &dryRun, "dry-run", i18n.T("command.importsUndoDryRunFlag", "preview the undo without changing anything"))
	list.AddCommand(undo)
	return list
}

func (e *environment) listImports(ctx context.Context, conn *client, _ []string) error {
	var past imports.PastImports
	if err := conn.call(ctx, http.MethodGet, "/imports", nil, &past); err != nil {
		return err
	}
	interrupted := i18n.T("command.importsInterrupted", "interrupted")
	return e.print(past, func(w printer) {
		if len(past.Imports) == 0 {
			w.println(i18n.T("command.importsNone", "This device has no imports that you can undo."))
		}
		for _, x := range past.Imports {
			result := i18n.T(
				"command.importsCounts", "created: {{.created}}, changed: {{.changed}}", "created", x.Created, "changed", x.Changed,
			)
			switch {
			case x.PartlyUndone:
				result = i18n.T("command.importsPartlyUndone", "partly undone")
			case x.UndoneAt != nil:
				result = i18n.T("command.importsUndone", "undone")
			case x.ByAPI:
				result = i18n.T("command.importsByAPI", "API import")
			case !x.Ended && x.Created+x.Changed > 0:
				result = i18n.Join(", ", interrupted, result)
			case !x.Ended:
				result = interrupted
			}
			fmt.Fprintf(w, "%s  %s  %s  (%s)\n", x.ID, x.At.Format("2006-01-02 15:04 MST"), cmp.Or(x.Name, "-"), w.text(result))
		}
		w.println(i18n.T(
			"command.importsWhere",
			"A file import can be undone only on the device that ran it. The history of an imported record names that device.",
		))
	})
}

func (e *environment) undoImport(ctx context.Context, conn *client, id string, dryRun bool) error {
	method, heading := http.MethodPost, i18n.T("command.importsUndoDone", "The import was undone.")
	if dryRun {
		method, heading = http.MethodGet, i18n.T("command.importsUndoPreview", "Nothing was changed. An undo would have this result:")
	}
	var undo imports.ImportUndo
	err := conn.call(ctx, method, "/imports/"+url.PathEscape(id)+"/undo", nil, &undo)
	if err == nil && !dryRun {
		err = e.awaitCommit(ctx, conn)
	}
	if err != nil {
		return err
	}
	return e.print(undo, func(w printer) {
		w.println(heading)
		kinds := fetchKindLabels(ctx, e, conn)
		for _, kind := range slices.Sorted(maps.Keys(undo.Archived)) {
			w.println(i18n.T(
				"command.importsArchived", "{{.kinds}} archived: {{.number}}", "kinds", kinds.plural(kind), "number", undo.Archived[kind],
			))
		}
		w.println(i18n.T(
			"command.importsReverted", "Reverted: {{.reverted}}, kept: {{.kept}}", "reverted", undo.Reverted, "kept", undo.KeptCount,
		))
		if undo.Runbooks > 0 {
			w.println(i18n.T("command.importsRunbooks", "Runbooks removed or reverted: {{.number}}", "number", undo.Runbooks))
			w.println(runbooksInDraft)
		}
		for _, kept := range undo.Kept {
			name := site.JoinNonEmpty(" ", kept.Record.Number, kept.Record.Title)
			fmt.Fprintf(w, "  %s: %s\n", site.JoinNonEmpty(", ", name, w.text(i18n.Term(kept.Field))), w.text(kept.Reason))
		}
		if undo.Restricted > 0 {
			w.println(i18n.T(
				"command.importsRestricted",
				"Restricted records that you cannot read are kept: {{.number}}. Archived records that they use become active again.",
				"number", undo.Restricted,
			))
		}
	})
}
