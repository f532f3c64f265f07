package service

import (
	"context"
	"io"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/site"
)

// UploadedMailFile names a file that has been uploaded completely.
type UploadedMailFile struct {
	Item string `json:"item" format:"uuid"`
	Name string `json:"name"`
	Size int64  `json:"size" minimum:"0"`
}

// MailFileResult says what a file has become.
type MailFileResult struct {
	Name    string     `json:"name"`
	Outcome string     `json:"outcome" enum:"created,added,known,failed" doc:"added: it answers a ticket; known: the ticket had it already"`
	Ticket  *site.Ref  `json:"ticket,omitempty"`
	Reason  *i18n.Text `json:"reason,omitempty" doc:"why it failed"`
}

// RefToNewTicket returns the reference to a ticket that the lists may not have yet.
func RefToNewTicket(v *site.Services, id record.ID) *site.Ref {
	ref := v.Ref(id)
	if state := v.Desk.Records().Get(id); ref.Kind == "" && state != nil {
		ref.Kind, ref.Title, ref.Number = state.Kind, state.Text(trait.FieldTitle), v.NumberOf(state)
	}
	return ref
}

// Fail records why a file has not become a ticket.
func (r *MailFileResult) Fail(err error) { r.Outcome, r.Reason = "failed", new(fault.MessageOf(err)) }

// FinishMailFile stores an uploaded file, and returns it with the date of its mail.
func FinishMailFile(ctx context.Context, v *site.Services, uploaded UploadedMailFile) (file attachment.File, date time.Time, err error) {
	item, err := site.ParseID(uploaded.Item)
	if err == nil {
		err = mail.CheckFileSize(uploaded.Size)
	}
	if err != nil {
		return file, date, err
	}
	file = attachment.File{Name: attachment.SanitiseName(uploaded.Name), Size: uploaded.Size}
	if file.Blob, err = v.Files.FinishUpload(ctx, item, file.Size, record.Hash{}); err != nil {
		return file, date, err
	}
	m, err := ReadMailFile(v, &file)
	if err != nil {
		return file, date, err
	}
	return file, m.Date, nil
}

// ReadMailFile parses a stored file, and sets its media type.
func ReadMailFile(v *site.Services, file *attachment.File) (m *mail.Mail, err error) {
	content, err := v.Files.Open(file.Blob)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	raw, err := io.ReadAll(content)
	if err == nil {
		m, file.Media, err = mail.ReadFile(raw)
	}
	return m, err
}
