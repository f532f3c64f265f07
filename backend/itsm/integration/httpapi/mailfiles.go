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

type MailFilesInputBody struct {
	Files []integrationservice.UploadedMailFile `json:"files" minItems:"1" maxItems:"50"`
}

// mailFileLock is held while files become tickets, because what a file becomes depends on those before it.
type mailFileLock struct{ sync.Mutex }

// registerMailFiles adds the routes that upload .eml and .msg files and create tickets from them.
func (s routes) registerMailFiles(router *web.Router) {
	web.Handle(
		router, http.MethodPut, "/mail-files/{item}", "upload-mail-file", "Upload the next chunk of an .eml or .msg file",
		web.WithReadContext(s.Server, uploadMailFile),
	)
	web.Handle(
		router, http.MethodPost, "/mail-files", "add-mail-files", "Create tickets from uploaded .eml and .msg files",
		web.WithBody(s.Server, addMailFiles),
	)
}

// checkMayCreateTickets fails with fault.Forbidden unless the actor may create tickets.
func checkMayCreateTickets(v *site.Services) error {
	may, err := v.Desk.May(v.Actor.Person, []string{policy.TicketCreate})
	if err == nil && !may[policy.TicketCreate] {
		err = fault.New(fault.Forbidden, "api.mailFiles", i18n.T(
			"mailFile.forbidden", "You do not have permission to create tickets. Ask an administrator for it.",
		))
	}
	return err
}

// uploadMailFile appends one chunk to a file. A file that is empty or too large is refused at once.
func uploadMailFile(ctx context.Context, r *site.ReadContext, in *mailFileChunkInput) (site.Upload, error) {
	if err := checkMayCreateTickets(r.Services); err != nil {
		return site.Upload{}, err
	}
	item, err := site.ParseID(in.Item)
	if err == nil {
		err = mail.CheckFileSize(max(in.Body.Size, in.Body.Offset+int64(len(in.Body.Data))))
	}
	if err == nil {
		err = r.Files.CheckDiskSpace(in.Body.Size - in.Body.Offset)
	}
	if err != nil {
		return site.Upload{}, err
	}
	received, err := r.Files.AppendUpload(ctx, item, in.Body.Offset, in.Body.Data)
	return site.Upload{Item: in.Item, Received: received}, err
}

// addMailFiles turns the files into tickets, the oldest mail first, so that an answer finds the ticket of the mail that it answers. A file
// that fails does not affect the others.
func addMailFiles(ctx context.Context, r *site.ReadContext, in *MailFilesInputBody) (_ MailFileResults, err error) {
	if err := checkMayCreateTickets(r.Services); err != nil {
		return MailFileResults{}, err
	}
	adding := site.SiteCache[mailFileLock](r.Services)
	adding.Lock()
	defer adding.Unlock()
	type readable struct {
		result *integrationservice.MailFileResult
		file   attachment.File
		date   time.Time
	}
	var waiting []readable
	results := make([]integrationservice.MailFileResult, len(in.Files))
	for i, uploaded := range in.Files {
		results[i].Name = uploaded.Name
		if file, date, err := integrationservice.FinishMailFile(ctx, r.Services, uploaded); err != nil {
			results[i].Fail(err)
		} else {
			waiting = append(waiting, readable{&results[i], file, date})
		}
	}
	slices.SortStableFunc(waiting, func(a, b readable) int { return a.date.Compare(b.date) })
	files := integrationservice.MailFiles{
		Desk: r.Desk, Actor: r.Actor, Numbered: r.RecordByNumber,
		PutBlob: func(content []byte) (record.Hash, error) {
			blob, _, err := r.Store.Blobs().Put(ctx, bytes.NewReader(content))
			return blob, err
		},
	}
	for _, one := range waiting {
		var ticketID record.ID
		m, err := integrationservice.ReadMailFile(r.Services, &one.file) // again, so that only one mail is in memory at a time
		if err == nil {
			one.result.Outcome, ticketID, err = files.Add(ctx, m, one.file)
		}
		if err != nil {
			one.result.Fail(err)
		} else {
			one.result.Ticket = integrationservice.RefToNewTicket(r.Services, ticketID)
		}
	}
	return MailFileResults{results}, nil
}
