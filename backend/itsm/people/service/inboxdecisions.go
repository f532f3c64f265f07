package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// directApprovalsMax limits the direct approvals in the inbox to the oldest, because everybody with an approver's role has the same ones.
const directApprovalsMax = 5

// decisions holds the beginnings of the inbox items for records that wait for the user's decision.
type decisions struct {
	order []record.ID
	items map[record.ID]*InboxItem
}

// add notes a decision about a record, and returns its item. cause tells it from earlier and later decisions.
func (d *decisions) add(about site.Ref, occasion, cause string) *InboxItem {
	id, _ := uuid.Parse(about.ID) // edits that name no record share the zero id
	if d.items[id] == nil {
		about.ID = id.String()
		d.order, d.items[id] = append(d.order, id), &InboxItem{Record: about, Occasion: occasion}
	}
	item := d.items[id]
	item.Conflict = item.Conflict || occasion == notification.Conflict
	item.Events = append(item.Events, InboxEvent{ID: decisionID(id, cause).String()})
	return item
}

func decisionID(about record.ID, cause string) record.ID { return uuid.NewSHA1(about, []byte(cause)) }

// decisions returns the user's pending approvals, most urgent first, and their sync conflicts.
func (in *inboxReader) decisions(ctx context.Context) (decisions, error) {
	all := decisions{items: map[record.ID]*InboxItem{}}
	approvals, approvalsErr := site.ListApprovals(ctx, in.ReadContext)
	for _, pending := range approvals.Records {
		all.add(pending.Record, notification.Approval, pending.Approval.Round).Approval = &pending
	}
	shown := 0
	for _, pending := range approvals.Direct {
		if shown == directApprovalsMax {
			break
		}
		id, _ := uuid.Parse(pending.ID)
		cause := cmp.Or(in.Cache.Get(id), &record.State{}).Origin(trait.FieldStatus).Edit.String()
		all.add(pending.Ref, notification.Approval, cause).Direct = &pending
		if !in.markOf(id).Cleared.Has(decisionID(id, cause)) {
			shown++
		}
	}
	for _, id := range knowledgeservice.InReview(in.Desk) {
		article, about := in.Cache.Get(id), in.Ref(id)
		if article != nil && about != nil && all.items[id] == nil && slices.Contains(knowledgeservice.Reviewers(in.Desk, article), in.me) {
			all.add(*about, notification.Approval, article.Origin(trait.FieldStatus).Edit.String())
		}
	}
	review, err := conflict.List(ctx, conflict.For(in.Services), &conflict.ReviewInput{Mine: true})
	for _, work := range review.DoubleWork {
		if len(work.Records) > 0 {
			first := work.Records[0]
			all.add(site.Ref{ID: first.ID, Title: first.Title, Number: first.Number, Kind: first.Kind}, notification.Conflict, work.ID)
		}
	}
	for _, conflict := range review.Conflicts {
		all.add(conflict.Record, notification.Conflict, conflict.Field+strings.Join(conflict.Seen, " "))
	}
	for _, parked := range review.Parked {
		all.add(parked.Record, notification.Conflict, parked.Edit)
	}
	return all, cmp.Or(approvalsErr, err)
}
