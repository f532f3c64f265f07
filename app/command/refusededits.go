package command

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/conflict"
)

// markEdits saves the ids of the device's newest edits in c.mark before this command's first write, so that later refusals can be told
// from earlier ones. If the request fails, as it does before a site exists or with an older running Holdfast, c.mark stays unset.
func (c *client) markEdits(ctx context.Context) {
	var mark conflict.EditMark
	if c.call(ctx, http.MethodGet, "/sync/edit-mark", nil, &mark) == nil {
		c.mark = &mark
	}
}

// refusedEditsError returns an error with the count and first reason of the edits that the leader refused, or nil if there are none. If
// c.records lists the records that this command edited, edits of other records are ignored, since another command made them.
func (c *client) refusedEditsError(refused []conflict.RefusedEdit) error {
	refused = slices.DeleteFunc(refused, func(edit conflict.RefusedEdit) bool {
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
