package connector

import (
	"bytes"
	"context"
	"strings"

	"holdfast/backend/connection"
	"holdfast/backend/desk"
	"holdfast/backend/mail"
	"holdfast/backend/people"
	"holdfast/backend/record"
)

func (j *job) takeMail(ctx context.Context, a desk.Arrival, raw []byte) (written []record.EditID, err error) {
	a.Mail = mail.Read(raw)
	id := connection.MailCalled(a.ID)
	if known, err := j.Store.View(id); err != nil || known != nil || len(raw) == 0 {
		for _, edit := range j.Store.PendingOf(id) {
			written = append(written, edit.ID)
		}
		return written, err
	}
	if a.Original, err = j.StoreFile(ctx, "original.eml", "message/rfc822", bytes.NewReader(raw)); err != nil {
		return nil, err
	}
	for _, file := range a.Files {
		stored, err := j.StoreFile(ctx, file.Name, file.Media, bytes.NewReader(file.Content))
		if err != nil {
			return nil, err
		}
		a.Stored = append(a.Stored, stored)
	}
	drafts, err := j.desk.Receive(&a)
	if err != nil {
		return nil, err
	}
	return j.append(ctx, drafts)
}

func ownAddresses(shelf *desk.Shelf) (own []string) {
	for _, mailbox := range shelf.All(connection.KindMailbox, nil) {
		own = append(own, strings.ToLower(mailbox.Text(people.FieldEmail)))
	}
	return own
}
