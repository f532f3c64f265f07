package mailer

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/inbound"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/remote"
	"holdfast/backend/site"
)

// missingFileWarning is how long a reply waits for its files before the assignee is told.
const missingFileWarning = time.Hour

// filesFor returns the files to attach to the mail for a notice: those of the reply that it announces. Other notices have none. to is the
// recipient's person record; an agent who is notified of a reply on a ticket gets no files, and opens them in Holdfast.
func (s *mailSender) filesFor(records *desk.RecordCache, n *notification.Notice, to *record.State) []attachment.File {
	source := records.Get(n.Source)
	if n.Occasion != notification.Answer && (n.Occasion != notification.Reply || ticket.IsTicket(source.Kind) && s.Desk.IsAgent(to.ID)) {
		return nil
	}
	return entryfile.Of(source).Files(n.Item)
}

// withFilesPresent returns the notices whose files are all on this node. For the others it requests the files and records the delay with
// awaitFiles. They wait without using up their retries, because the author's laptop may be offline for days.
func (s *mailSender) withFilesPresent(
	ctx context.Context, records *desk.RecordCache, notices []pendingNotice,
) (ready []pendingNotice, err error) {
	for _, notice := range notices {
		missing := slices.DeleteFunc(slices.Clone(notice.files), func(f attachment.File) bool {
			return s.Files.Status(f.Blob).State == site.FileHere
		})
		if len(missing) == 0 {
			ready = append(ready, notice)
		} else if err := s.awaitFiles(ctx, records, &notice, missing); err != nil {
			return nil, err
		}
	}
	return ready, nil
}

// awaitFiles requests missing files, notes the reason for the delay on the delivery, and eventually warns the assignee.
func (s *mailSender) awaitFiles(ctx context.Context, records *desk.RecordCache, notice *pendingNotice, missing []attachment.File) error {
	for _, f := range missing {
		if s.Files.Status(f.Blob).State == site.FileElsewhere {
			if err := s.Files.Fetch(f.Blob); err != nil {
				return err
			}
		}
	}
	missingFile := connection.AttachmentMissing.String()
	waited := s.Now().Sub(notice.delivery.Created.At.Time())
	if waited >= batchDelay && notice.delivery.Text(connection.FieldLastResponse) != missingFile {
		return s.Upsert(ctx, desk.Creation{
			ID: notice.delivery.ID, Fields: map[string]record.Value{connection.FieldLastResponse: record.Text(missingFile)},
		})
	}
	source, warning := records.Get(notice.Source), uuid.NewSHA1(notice.Item, []byte("missing file"))
	if waited < missingFileWarning || mailservice.HasNote(s.Desk.Records().Get(source.ID), warning) {
		return nil
	}
	text := mailservice.FileDelayNote(s.Desk.LocaleFor(s.Connection), missing[0].Name)
	return s.Commit(ctx, inbound.AssigneeNote(source, warning, text))
}

// split divides the notices meant for one mail into several mails, so that the attachments of each stay within entryfile.BytesMax. It
// also separates replies for different requesters of merged tickets, because an answer to a mail goes to only one of them.
func (e envelope) split() (parts []envelope) {
	var size int64
	for _, notice := range e {
		more := entryfile.Size(notice.files)
		mixes := len(parts) > 0 && notice.Occasion == notification.Reply &&
			slices.ContainsFunc(parts[len(parts)-1], func(other pendingNotice) bool {
				return other.Occasion == notification.Reply && other.about == notice.about && !slices.Equal(other.Audience, notice.Audience)
			})
		if size += more; len(parts) == 0 || size > entryfile.BytesMax || mixes {
			parts, size = append(parts, nil), more
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], notice)
	}
	return parts
}

// attachFiles adds the files of an envelope to its mail, each once. Pictures that the text shows are embedded. It returns a
// *remote.Rejection if a file cannot be read, and a permanent one if the files of one notice exceed entryfile.BytesMax.
func (s *mailSender) attachFiles(message *mail.Outgoing, e envelope) error {
	attached := map[record.ID]bool{}
	for _, notice := range e {
		if entryfile.Size(notice.files) > entryfile.BytesMax {
			tooLarge := i18n.T("connector.attachmentsTooLarge", "The attachments are larger than 25 MiB in total. Send smaller files.")
			return &remote.Rejection{Response: s.Desk.LocaleFor(s.Connection).Text(tooLarge), Permanent: true}
		}
		for _, file := range notice.files {
			if attached[file.ID] {
				continue
			}
			attached[file.ID] = true
			content, err := s.readFile(file)
			if err != nil {
				return &remote.Rejection{Response: s.Desk.LocaleFor(s.Connection).Text(fault.MessageOf(err))}
			}
			part := mail.File{Name: file.Name, Media: file.Media, Content: content}
			// The path names the record on which the picture was pasted, which is another one after a move.
			if address := "/attachments/" + file.ID.String() + "/content"; attachment.IsSafeImage(file.Media) &&
				strings.Contains(notice.Text, address) {
				part.Placeholder = address
			}
			message.Files = append(message.Files, part)
		}
	}
	return nil
}

// readFile returns the whole content of an attachment that is on this node.
func (c *Mailer) readFile(file attachment.File) ([]byte, error) {
	return inbound.ReadStoredFile(c.Files, file)
}
