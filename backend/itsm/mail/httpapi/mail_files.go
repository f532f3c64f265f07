package httpapi

import (
	"context"

	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/site"
)

type mailFileChunkInput struct {
	Item string `path:"item" format:"uuid"`
	Body struct {
		Size   int64  `json:"size" minimum:"0" doc:"of the whole file"`
		Offset int64  `json:"offset" minimum:"0"`
		Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

// uploadMailFile appends one chunk to a file. A file that is empty or too large is refused at once.
func uploadMailFile(ctx context.Context, r *site.ReadContext, in *mailFileChunkInput) (site.Upload, error) {
	if err := inbound.CheckMayCreateTickets(r.Services); err != nil {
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
