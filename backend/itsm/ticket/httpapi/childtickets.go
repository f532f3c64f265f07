package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

type ReplyToChildrenInputBody struct {
	Text    string `json:"text" doc:"the reply to the requesters"`
	Resolve string `json:"resolve,omitempty" doc:"a resolution code with which to resolve them; if omitted, they stay open"`
	Itself  bool   `json:"itself,omitempty" doc:"include the parent ticket"`
	Dry     bool   `json:"dry,omitempty" doc:"report what would happen, and change nothing"`
}

// replyToChildren sends one reply on all open child tickets, and optionally on the parent, and resolves them if a resolution code is
// given. A dry run only reports the result.
func replyToChildren(
	ctx context.Context, r *site.ReadContext, state *record.State, in *ReplyToChildrenInputBody,
) (site.BulkEditResult, error) {
	reply := ticketservice.ChildReply{Text: in.Text, Resolve: in.Resolve, IncludeParent: in.Itself}
	result, err := ticketservice.ReplyToChildren(ctx, r.Desk, r.Actor, state.ID, reply, in.Dry)
	if err != nil {
		return site.BulkEditResult{}, err
	}
	return r.BulkResult(result), nil
}
