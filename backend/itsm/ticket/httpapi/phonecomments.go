package httpapi

import (
	"cmp"
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// PhoneCommentInput is the input of the actions "note" and "reply".
type PhoneCommentInput struct {
	Text string `json:"text"`

	SawConflict bool `json:"sawConflict,omitempty" doc:"the author of a reply knew that their change of status was parked"`
}

func noteFromPhone(ctx context.Context, v *site.Services, action site.PhoneAction, in *PhoneCommentInput) error {
	job, err := LoadJob(ctx, v, action.Record.String())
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
func replyFromPhone(ctx context.Context, v *site.Services, action site.PhoneAction, in *PhoneCommentInput) error {
	job, err := LoadJob(ctx, v, action.Record.String())
	if err != nil {
		return err
	}
	records := v.Desk.Records()
	request := &EmailRequest{
		Recipients: ticketservice.RecipientsView(phoneReplyRecipients(records, job)), Text: in.Text, Item: action.ID.String(),
	}
	e := &outgoingEmail{records: records, ticket: job, request: request}
	if err := e.parse(); err != nil {
		return err
	}
	mutations := e.ordinaryReply()
	if len(e.header.Recipients()) > 0 {
		mutations, err = e.reply()
	}
	if err == nil && !in.SawConflict {
		mutations[0].Seen, err = site.UnappliedPhoneDecisions(ctx, v, action)
	}
	if err = cmp.Or(err, records.Err()); err == nil {
		_, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: job.ID, Action: "reply", Mutations: mutations, StartsWork: true})
	}
	return err
}
