package httpapi

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	integrationservice "holdfast/backend/itsm/integration/service"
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
	Ticket  *api.Ref   `json:"ticket,omitempty"`
	Reason  *i18n.Text `json:"reason,omitempty" doc:"why it failed"`
}

// MailFileResults has one result for each file, in the order of the request.
type MailFileResults struct {
	Results []MailFileResult `json:"results"`
}

type mailFileChunkInput struct {
	Item string `path:"item" format:"uuid"`
	Body struct {
		Size   int64  `json:"size" minimum:"0" doc:"of the whole file"`
		Offset int64  `json:"offset" minimum:"0"`
		Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

type mailFilesInput struct {
	Body struct {
		Files []UploadedMailFile `json:"files" minItems:"1" maxItems:"50"`
	}
}

// mailFileRoutes turns saved emails into tickets.
type mailFileRoutes struct {
	routes
	adding *sync.Mutex // what a file becomes depends on those before it
}

// registerMailFiles adds the routes that upload .eml and .msg files and create tickets from them.
func (s routes) registerMailFiles(router *api.Router) {
	m := mailFileRoutes{s, &sync.Mutex{}}
	api.Handle(router, http.MethodPut, "/mail-files/{item}", "upload-mail-file", "Upload the next chunk of an .eml or .msg file", m.upload)
	api.Handle(router, http.MethodPost, "/mail-files", "add-mail-files", "Create tickets from uploaded .eml and .msg files", m.add)
}

// servicesForCreating returns the request's services if its person may create tickets.
func (s mailFileRoutes) servicesForCreating(ctx context.Context, op string) (*api.Services, error) {
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	may, err := v.Desk.May(v.Actor.Person, []string{policy.TicketCreate})
	if err == nil && !may[policy.TicketCreate] {
		err = fault.New(fault.Forbidden, op, i18n.T(
			"mailFile.forbidden", "You do not have permission to create tickets. Ask an administrator for it.",
		))
	}
	return v, err
}

// upload appends one chunk to a file. A file that is empty or too large is refused at once.
func (s mailFileRoutes) upload(ctx context.Context, in *mailFileChunkInput) (*api.Body[api.Upload], error) {
	v, err := s.servicesForCreating(ctx, "api.uploadMailFile")
	if err != nil {
		return nil, err
	}
	item, err := api.ParseID(in.Item)
	if err == nil {
		err = mail.CheckFileSize(max(in.Body.Size, in.Body.Offset+int64(len(in.Body.Data))))
	}
	if err == nil {
		err = v.Files.CheckDiskSpace(in.Body.Size - in.Body.Offset)
	}
	if err != nil {
		return nil, err
	}
	received, err := v.Files.AppendUpload(ctx, item, in.Body.Offset, in.Body.Data)
	return api.Respond(api.Upload{Item: in.Item, Received: received}, err)
}

// add turns the files into tickets, the oldest mail first, so that an answer finds the ticket of the mail that it answers. A file that
// fails does not affect the others.
func (s mailFileRoutes) add(ctx context.Context, in *mailFilesInput) (*api.Body[MailFileResults], error) {
	v, err := s.servicesForCreating(ctx, "api.addMailFiles")
	if err != nil {
		return nil, err
	}
	s.adding.Lock()
	defer s.adding.Unlock()
	type readable struct {
		result *MailFileResult
		file   attachment.File
		date   time.Time
	}
	var waiting []readable
	results := make([]MailFileResult, len(in.Body.Files))
	for i, uploaded := range in.Body.Files {
		results[i].Name = uploaded.Name
		if file, date, err := finishMailFile(ctx, v, uploaded); err != nil {
			results[i].fail(err)
		} else {
			waiting = append(waiting, readable{&results[i], file, date})
		}
	}
	slices.SortStableFunc(waiting, func(a, b readable) int { return a.date.Compare(b.date) })
	files := integrationservice.MailFiles{
		Desk: v.Desk, Actor: v.Actor, Numbered: v.RecordByNumber,
		PutBlob: func(content []byte) (record.Hash, error) {
			blob, _, err := v.Store.Blobs().Put(ctx, bytes.NewReader(content))
			return blob, err
		},
	}
	for _, one := range waiting {
		var ticketID record.ID
		m, err := readMailFile(v, &one.file) // again, so that only one mail is in memory at a time
		if err == nil {
			one.result.Outcome, ticketID, err = files.Add(ctx, m, one.file)
		}
		if err != nil {
			one.result.fail(err)
		} else {
			one.result.Ticket = refToNewTicket(v, ticketID)
		}
	}
	return api.Respond(MailFileResults{results}, nil)
}

// refToNewTicket returns the reference to a ticket that the lists may not have yet.
func refToNewTicket(v *api.Services, id record.ID) *api.Ref {
	ref := v.Ref(id)
	if state := v.Desk.Records().Get(id); ref.Kind == "" && state != nil {
		ref.Kind, ref.Title, ref.Number = state.Kind, state.Text(trait.FieldTitle), v.NumberOf(state)
	}
	return ref
}

// fail records why a file has not become a ticket.
func (r *MailFileResult) fail(err error) { r.Outcome, r.Reason = "failed", new(fault.MessageOf(err)) }

// finishMailFile stores an uploaded file, and returns it with the date of its mail.
func finishMailFile(ctx context.Context, v *api.Services, uploaded UploadedMailFile) (file attachment.File, date time.Time, err error) {
	item, err := api.ParseID(uploaded.Item)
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
	m, err := readMailFile(v, &file)
	if err != nil {
		return file, date, err
	}
	return file, m.Date, nil
}

// readMailFile parses a stored file, and sets its media type.
func readMailFile(v *api.Services, file *attachment.File) (m *mail.Mail, err error) {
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
