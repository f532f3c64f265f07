package inbound

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/collation"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/site"
)

// spamPageRows is the length of a page of the spam list.
const spamPageRows = 50

// HeldMail is an entry of the spam list.
type HeldMail struct {
	ID       string    `json:"id"`
	Subject  string    `json:"subject"`
	Sender   string    `json:"sender" doc:"the address that would become the requester"`
	Mailbox  string    `json:"mailbox" doc:"its address"`
	At       time.Time `json:"at"`
	Released bool      `json:"released" doc:"it stays listed until the leader has received it"`
	Blocked  bool      `json:"blocked" doc:"its sender is blocked now"`

	SenderFailed bool `json:"senderFailed,omitempty" doc:"it is held because the mail server could not confirm its sender"`
}

// HeldMails is a page of the spam list, newest first.
type HeldMails struct {
	Mails []HeldMail `json:"mails"`
	Total int        `json:"total"`
	Pages int        `json:"pages"`
}

// SpamQuery selects a page of the spam list.
type SpamQuery struct {
	Text string `query:"q" doc:"a part of the subject or the sender's address"`
	Page int    `query:"page" minimum:"0" doc:"counted from 1; a page beyond the end is the last one"`
}

// HeldMailContent is a held mail as text, so that reading it loads nothing and offers no link.
type HeldMailContent struct {
	From  string   `json:"from"`
	Text  string   `json:"text"`
	Files []string `json:"files" doc:"the names of the attachments"`
}

// MailWithOutcome returns the records of received mail that have one of some outcomes, oldest first.
func MailWithOutcome(records *desk.RecordCache, outcomes ...string) []*record.State {
	listed := records.Find(mailmodel.KindMail, map[string][]string{mailmodel.FieldOutcome: outcomes})
	return slices.DeleteFunc(listed, func(one *record.State) bool { return !slices.Contains(outcomes, one.Text(mailmodel.FieldOutcome)) })
}

// ListSpam returns a page of the held mail that the reader may see.
func ListSpam(_ context.Context, r *site.ReadContext, in *SpamQuery) (HeldMails, error) {
	all := MailWithOutcome(r.Cache, mailmodel.HeldAsSpam, mailmodel.HeldAsBlocked, mailmodel.Released)
	wanted := collation.Fold(strings.TrimSpace(in.Text))
	all = slices.DeleteFunc(all, func(held *record.State) bool {
		return !strings.Contains(collation.Fold(held.Text(trait.FieldTitle)+" "+held.Text(mailmodel.FieldSender)), wanted)
	})
	slices.Reverse(all)
	list := HeldMails{Mails: []HeldMail{}, Total: len(all), Pages: (len(all) + spamPageRows - 1) / spamPageRows}
	all = all[max(min(in.Page, list.Pages)-1, 0)*spamPageRows:]
	for _, held := range all[:min(len(all), spamPageRows)] {
		list.Mails = append(list.Mails, heldMailView(r, held))
	}
	return list, nil
}

func heldMailView(r *site.ReadContext, held *record.State) HeldMail {
	sender := held.Text(mailmodel.FieldSender)
	return HeldMail{
		ID: held.ID.String(), Subject: held.Text(trait.FieldTitle), Sender: sender, Mailbox: receivingAddress(r.Cache, held),
		At: held.Created.When().Time(), Released: held.Text(mailmodel.FieldOutcome) == mailmodel.Released,
		Blocked:      len(blocksOf(r.Cache, held.Ref(connection.FieldConnection), sender)) > 0,
		SenderFailed: held.Shown(mailmodel.FieldSenderFailed).AsFlag(),
	}
}

// receivingAddress returns the address of the mailbox that received a mail, or "".
func receivingAddress(records *desk.RecordCache, received *record.State) string {
	return cmp.Or(records.Get(received.Ref(connection.FieldConnection)), &record.State{}).Text(identity.FieldEmail)
}

// ReadSpam returns the content of a held mail. It fails with fault.NotFound if the original is erased, or hidden from the reader.
func ReadSpam(ctx context.Context, r *site.ReadContext, id string) (none HeldMailContent, _ error) {
	held, err := r.Find(ctx, mailmodel.KindMail, id)
	if err != nil {
		return none, err
	}
	originals := attachment.Of(held)
	if len(originals) == 0 {
		return none, fault.New(fault.NotFound, "integration.ReadSpam", spamGoneMessage)
	}
	m, err := ReadMailFile(r.Services, &originals[0])
	if err != nil {
		return none, err
	}
	content := HeldMailContent{From: strings.TrimSpace(m.From.Name + " <" + m.From.Email + ">"), Files: []string{}}
	content.Text = markdown.Unescape(m.Text)
	for _, file := range m.Files {
		content.Files = append(content.Files, file.Name)
	}
	return content, nil
}
