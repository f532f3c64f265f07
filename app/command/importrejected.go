package command

import (
	"context"
	"os"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
)

// checkRejectedFlag refuses to replace the imported file with its rejected rows.
func checkRejectedFlag(path, rejected string) error {
	imported, _ := os.Stat(path) // A file that is missing is the same as no other.
	if target, _ := os.Stat(rejected); os.SameFile(imported, target) {
		return usageError{i18n.T("command.rejectedIsImported", "--rejected would replace the file that is imported. Specify another name.")}
	}
	return nil
}

// reportRejectedRows is failedLinesError for a plan that may be a table's. It writes the rejected rows to path, unless that is empty.
func (e *environment) reportRejectedRows(ctx context.Context, conn *client, plan *imports.ImportPlan, path string) error {
	if plan == nil || plan.RejectedRowsID == "" {
		return failedLinesError(plan)
	}
	if path == "" {
		return fault.New(fault.Invalid, "command.import", i18n.Join(" ", fault.MessageOf(failedLinesError(plan)), i18n.T(
			"command.rejectedHint", "To get only those lines as a file, add --rejected rejected.csv.",
		)))
	}
	if err := conn.download(ctx, "/imports/"+plan.RejectedRowsID+"/rejected-rows", path, e.stderr()); err != nil {
		return err
	}
	return fault.New(fault.Invalid, "command.import", i18n.T(
		"command.rejectedSaved",
		"Lines that cannot be imported: {{.lines}}. The reasons are listed above. Correct them in {{.path}} and import that file.",
		"lines", plan.Failed, "path", path,
	))
}
