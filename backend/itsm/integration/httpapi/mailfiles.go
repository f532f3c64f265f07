package httpapi

import (
	"bytes"
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// MailFileResults has one result for each file, in the order of the request.
type MailFileResults struct {
	Results []integrationservice.MailFileResult `json:"results"`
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
		Files []integrationservice.UploadedMailFile `json:"files" minItems:"1" maxItems:"50"`
	}
}

// mailFileRoutes turns saved emails into tickets.
type mailFileRoutes struct {
	routes
	adding *sync.Mutex // what a file becomes depends on those before it
}

// registerMailFiles adds the routes that upload .eml and .msg files and create tickets from them.
func (s routes) registerMailFiles(router *web.Router) {
	m := mailFileRoutes{s, &sync.Mutex{}}
	web.Handle(router, http.MethodPut, "/mail-files/{item}", "upload-mail-file", "Upload the next chunk of an .eml or .msg file", m.upload)
	web.Handle(router, http.MethodPost, "/mail-files", "add-mail-files", "Create tickets from uploaded .eml and .msg files", m.add)
}

// servicesForCreating returns the request's services if its person may create tickets.
func (s mailFileRoutes) servicesForCreating(ctx context.Context, op string) (*site.Services, error) {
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
func (s mailFileRoutes) upload(ctx context.Context, in *mailFileChunkInput) (*web.Body[site.Upload], error) {
	v, err := s.servicesForCreating(ctx, "api.uploadMailFile")
	if err != nil {
		return nil, err
	}
	item, err := site.ParseID(in.Item)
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
	return web.Respond(site.Upload{Item: in.Item, Received: received}, err)
}

// add turns the files into tickets, the oldest mail first, so that an answer finds the ticket of the mail that it answers. A file that
// fails does not affect the others.
func (s mailFileRoutes) add(ctx context.Context, in *mailFilesInput) (*web.Body[MailFileResults], error) {
	v, err := s.servicesForCreating(ctx, "api.addMailFiles")
	if err != nil {
		return nil, err
	}
	s.adding.Lock()
	defer s.adding.Unlock()
	type readable struct {
		result *integrationservice.MailFileResult
		file   attachment.File
		date   time.Time
	}
	var waiting []readable
	results := make([]integrationservice.MailFileResult, len(in.Body.Files))
	for i, uploaded := range in.Body.Files {
		results[i].Name = uploaded.Name
		if file, date, err := integrationservice.FinishMailFile(ctx, v, uploaded); err != nil {
			results[i].Fail(err)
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
		m, err := integrationservice.ReadMailFile(v, &one.file) // again, so that only one mail is in memory at a time
		if err == nil {
			one.result.Outcome, ticketID, err = files.Add(ctx, m, one.file)
		}
		if err != nil {
			one.result.Fail(err)
		} else {
			one.result.Ticket = integrationservice.RefToNewTicket(v, ticketID)
		}
	}
	return web.Respond(MailFileResults{results}, nil)
}
