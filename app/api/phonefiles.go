package api

import (
	"bytes"
	"context"
	"io"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/format/photo"
	"holdfast/backend/site"
)

// PhoneUpload is the progress of an upload.
type PhoneUpload struct {
	Received int64 `json:"received" doc:"bytes received so far; resume at this offset"`
}

type PhoneUploadInputBody struct {
	Size   int64  `json:"size" minimum:"0" doc:"of the whole file"`
	Offset int64  `json:"offset" minimum:"0"`
	Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
}

// uploadFromPhone stores a chunk if it continues an action's file, and responds with the number of bytes received so far.
func uploadFromPhone(ctx context.Context, r *site.ReadContext, recordID string, chunk *PhoneUploadInputBody) (PhoneUpload, error) {
	const op = "api.phoneUpload"
	action, err := site.ParseID(recordID)
	if err != nil {
		return PhoneUpload{}, err
	}
	id := site.PhoneUploadID(r.Services, action)
	received := r.Files.UploadedBytes(id)
	if err := site.CheckPhoneFileSize(chunk.Size); err != nil || len(chunk.Data) == 0 || chunk.Offset != received {
		return PhoneUpload{received}, err
	}
	if received+int64(len(chunk.Data)) > chunk.Size {
		return PhoneUpload{}, fault.New(
			fault.Invalid, op, i18n.T("api.phoneUploadTooLong", "The upload is larger than the file's stated size. Attach the file again."),
		)
	}
	if err := r.Files.CheckDiskSpace(chunk.Size - received); err != nil {
		return PhoneUpload{}, err
	}
	if received, err = r.Files.AppendUpload(ctx, id, chunk.Offset, chunk.Data); fault.Is(err, fault.Conflict) {
		err = nil // a repetition of this request has stored the chunk meanwhile
	}
	return PhoneUpload{received}, err
}

// picture responds with an attached picture, scaled down if it is large. Any other attachment is refused.
func (s *routes) picture(ctx context.Context, r *site.ReadContext, in *ByItem) (*huma.StreamResponse, error) {
	_, f, err := findAttachment(ctx, r, in.ID, in.Item)
	if err != nil {
		return nil, err
	}
	content, err := s.readPicture(r.Services, &f)
	if err != nil {
		return nil, err
	}
	f.Media = http.DetectContentType(content)
	return &huma.StreamResponse{Body: func(c huma.Context) { streamAttachment(c, &f, bytes.NewReader(content)) }}, nil
}

// readPicture returns the content of a small picture, or a scaled copy of a large one.
func (s *routes) readPicture(v *site.Services, f *attachment.File) ([]byte, error) {
	if !attachment.IsSafeImage(f.Media) || f.Size > site.PhoneFileBytesMax {
		return nil, site.ErrNotOnPhone()
	}
	s.phonePictures.Lock()
	defer s.phonePictures.Unlock()
	file, err := v.Files.Open(f.Blob)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, site.PhoneFileBytesMax))
	if err != nil || len(content) <= site.SmallPictureBytes && attachment.IsSafeImage(http.DetectContentType(content)) {
		return content, err
	}
	if content, _, err = photo.Downscale(content); err != nil {
		return nil, site.ErrNotOnPhone()
	}
	return content, nil
}
