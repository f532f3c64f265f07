package command

import (
	"context"
	"net/http"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// markEdits notes which edits the device had made before this command's first write. There is no mark before a site exists, or when an
// older Holdfast runs on the folder. Any other cause of failure also fails the write, which reports it.
func (c *client) markEdits(ctx context.Context) {
	var mark api.EditMark
	if c.call(ctx, http.MethodGet, "/sync/edit-mark", nil, &mark) == nil {
		c.mark = &mark
	}
}

// refusedEditsError returns an error if the leader parked any of the command's edits. Commands that name their records do not fail
// because of edits that another command makes at the same time.
func (c *client) refusedEditsError(refused []api.RefusedEdit) error {
	refused = slices.DeleteFunc(refused, func(edit api.RefusedEdit) bool {
		return len(c.records) > 0 && !slices.ContainsFunc(edit.Records, func(id string) bool { return slices.Contains(c.records, id) })
	})
	if len(refused) == 0 {
		return nil
	}
	reason := refused[0].Reason
	return fault.New(
		fault.Code(reason.Code), "command.settled",
		i18n.N(
			"command.editsNotApplied", len(refused), "{{.count}} edit was not applied and is kept for review. {{.reason}}",
			"{{.count}} edits were not applied and are kept for review. {{.reason}}", "reason", reason.Sentence,
		),
	)
}
