package inbound

import (
	"bytes"
	"context"
	"io"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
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
	Reason  *i18n.Text `json:"reason,omitempty" doc:"why it failed, or why it may not be known after all"`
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
	raw, err := ReadStoredFile(v.Files, *file)
	if err == nil {
		m, file.Media, err = mail.ReadFile(raw)
	}
	return m, err
}

// ReadStoredFile returns the content of a file. It fails if this device does not have it.
func ReadStoredFile(files site.Files, file attachment.File) ([]byte, error) {
	content, err := files.Open(file.Blob)
	if err != nil {
		return nil, err
	}
	defer content.Close()
	return io.ReadAll(content)
}

// MailFileResults has one result for each file, in the order of the request.
type MailFileResults struct {
	Results []MailFileResult `json:"results"`
}

type MailFilesInputBody struct {
	Files []UploadedMailFile `json:"files" minItems:"1" maxItems:"50"`
}

// mailFileLock is held while files become tickets, because what a file becomes depends on those before it.
type mailFileLock struct{ sync.Mutex }

// CheckMayCreateTickets fails with fault.Forbidden unless the actor may create tickets.
func CheckMayCreateTickets(v *site.Services) error {
	may, err := v.Desk.Has(v.Actor.Person, policy.TicketCreate)
	if err == nil && !may {
		err = fault.New(fault.Forbidden, "api.mailFiles", i18n.T(
			"mailFile.forbidden", "You do not have permission to create tickets. Ask an administrator for it.",
		))
	}
	return err
}

// AddMailFiles turns the files into tickets, the oldest mail first, so that an answer finds the ticket of the mail that it answers. A file
// that fails does not affect the others.
func AddMailFiles(ctx context.Context, r *site.ReadContext, in *MailFilesInputBody) (_ MailFileResults, err error) {
	if err := CheckMayCreateTickets(r.Services); err != nil {
		return MailFileResults{}, err
	}
	adding := site.SiteCache[mailFileLock](r.Services)
	adding.Lock()
	defer adding.Unlock()
	type readable struct {
		result *MailFileResult
		file   attachment.File
		date   time.Time
	}
	var waiting []readable
	results := make([]MailFileResult, len(in.Files))
	for i, uploaded := range in.Files {
		results[i].Name = uploaded.Name
		if file, date, err := FinishMailFile(ctx, r.Services, uploaded); err != nil {
			results[i].Fail(err)
		} else {
			waiting = append(waiting, readable{&results[i], file, date})
		}
	}
	slices.SortStableFunc(waiting, func(a, b readable) int { return a.date.Compare(b.date) })
	files := MailFiles{
		Desk: r.Desk, Actor: r.Actor, Numbered: r.RecordByNumber, Configuration: r.Config.Published().Configuration(),
		PutBlob: func(content []byte) (record.Hash, error) {
			blob, _, err := r.Store.Blobs().Put(ctx, bytes.NewReader(content))
			return blob, err
		},
		ReadFile: func(file attachment.File) ([]byte, error) { return ReadStoredFile(r.Files, file) },
	}
	for _, one := range waiting {
		var ticketID record.ID
		m, err := ReadMailFile(r.Services, &one.file) // again, so that only one mail is in memory at a time
		if err == nil {
			one.result.Outcome, ticketID, err = files.Add(ctx, m, one.file)
		}
		if err != nil {
			one.result.Fail(err)
		} else if one.result.Ticket = RefToNewTicket(r.Services, ticketID); one.result.Ticket.Placeholder {
			one.result.Reason = new(i18n.T(
				"mailFile.notCompared",
				"Only the Message-ID could be compared, because the ticket is restricted. If this is another email, ask a member of its team to add it.",
			))
		}
	}
	return MailFileResults{results}, nil
}
