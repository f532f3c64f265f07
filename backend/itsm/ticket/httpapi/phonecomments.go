package httpapi

import (
	"cmp"
	"context"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/ticket/correspondence"
)

// PhoneCommentInput is the input of the actions "note" and "reply".
type PhoneCommentInput struct {
	Text string `json:"text"`
}

func (s routes) noteFromPhone(ctx context.Context, v *api.Services, action api.PhoneAction, in *PhoneCommentInput) error {
	job, err := LoadJob(ctx, s.Server, action.Record.String())
	if err == nil {
		_, err = v.Desk.AddComment(ctx, v.Actor, job.ID, trait.FieldNotes, in.Text, action.ID)
	}
	return err
}

// phoneReplyRecipients returns whom a reply to all is mailed to. That is nobody if no mailbox can send.
func phoneReplyRecipients(records *desk.RecordCache, state *record.State) correspondence.Header {
	if len(integrationservice.OutgoingMailboxes(records)) == 0 {
		return correspondence.Header{}
	}
	return integrationservice.ReplyRecipients(records, state)
}

// replyFromPhone saves a reply to all, and starts work on a new ticket. It addresses the current participants: with those that the phone
// knew, anybody who has joined since would count as removed from the thread.
func (s routes) replyFromPhone(ctx context.Context, v *api.Services, action api.PhoneAction, in *PhoneCommentInput) error {
	job, err := LoadJob(ctx, s.Server, action.Record.String())
	if err != nil {
		return err
	}
	records := v.Desk.Records()
	request := &EmailRequest{Recipients: recipientsView(phoneReplyRecipients(records, job)), Text: in.Text, Item: action.ID.String()}
	e := &outgoingEmail{records: records, ticket: job, request: request}
	if err := e.parse(); err != nil {
		return err
	}
	mutations := e.ordinaryReply()
	if len(e.header.Recipients()) > 0 {
		mutations, err = e.reply()
	}
	if err = cmp.Or(err, records.Err()); err == nil {
		_, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: job.ID, Action: "reply", Mutations: mutations, StartsWork: true})
	}
	return err
}
