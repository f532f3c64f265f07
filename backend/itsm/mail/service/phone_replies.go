package service

import (
	"cmp"
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhoneReplyRecipients returns whom a reply to all is mailed to. That is nobody if no mailbox can send.
func PhoneReplyRecipients(records *desk.RecordCache, state *record.State) correspondence.Header {
	if !connectionservice.HasOutgoingMailbox(records) {
		return correspondence.Header{}
	}
	return ReplyRecipients(records, state)
}

// ReplyFromPhone saves a reply to all, and starts work on a new ticket. It addresses the current participants: with those that the phone
// knew, anybody who has joined since would count as removed from the thread.
func ReplyFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *ticketservice.PhoneCommentInput) error {
	job, err := ticketservice.LoadJob(ctx, v, action.Record.String())
	if err != nil {
		return err
	}
	records := v.Desk.Records()
	request := &EmailRequest{
		Recipients: ticketservice.RecipientsView(PhoneReplyRecipients(records, job)), Text: in.Text, Item: action.ID.String(),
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
		mutations[0].Seen, err = phone.UnappliedDecisions(ctx, v, action)
	}
	if err = cmp.Or(err, records.Err()); err == nil {
		_, err = v.Desk.Edit(ctx, v.Actor, desk.Intent{Record: job.ID, Action: "reply", Mutations: mutations, StartsWork: true})
	}
	return err
}
