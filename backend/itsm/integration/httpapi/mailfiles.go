package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/format/mail"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type mailFileChunkInput struct {
	Item string `path:"item" format:"uuid"`
	Body struct {
		Size   int64  `json:"size" minimum:"0" doc:"of the whole file"`
		Offset int64  `json:"offset" minimum:"0"`
		Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

// registerMailFiles adds the routes that upload .eml and .msg files and create tickets from them.
func (s routes) registerMailFiles(router *web.Router) {
	web.Handle(
		router, http.MethodPut, "/mail-files/{item}", "upload-mail-file", "Upload the next chunk of an .eml or .msg file",
		web.WithReadContext(s.Server, uploadMailFile),
	)
	web.Handle(
		router, http.MethodPost, "/mail-files", "add-mail-files", "Create tickets from uploaded .eml and .msg files",
		web.WithBody(s.Server, integrationservice.AddMailFiles),
	)
}

// uploadMailFile appends one chunk to a file. A file that is empty or too large is refused at once.
func uploadMailFile(ctx context.Context, r *site.ReadContext, in *mailFileChunkInput) (site.Upload, error) {
	if err := integrationservice.CheckMayCreateTickets(r.Services); err != nil {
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
