package api

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/photo"
)

// CodeUploadIncomplete tells a phone to upload an action's file and then to repeat the action.
const CodeUploadIncomplete fault.Code = "upload_incomplete"

const (
	// phoneFileBytesMax limits the files that a phone uploads, and the pictures that are scaled down for it.
	phoneFileBytesMax = 64 << 20
	// smallPictureBytes is the size up to which a picture is sent unchanged.
	smallPictureBytes = 256 << 10
)

// PhoneFile describes the file of an action.
type PhoneFile struct {
	Name   string `json:"name"`
	Media  string `json:"media"`
	Size   int64  `json:"size" minimum:"0"`
	SHA256 string `json:"sha256" minLength:"64" doc:"the hexadecimal hash of the content"`
}

// PhoneUpload is the progress of an upload.
type PhoneUpload struct {
	Received int64 `json:"received" doc:"bytes received so far; resume at this offset"`
}

type phoneUploadInput struct {
	ByID
	Body struct {
		Size   int64  `json:"size" minimum:"0" doc:"of the whole file"`
		Offset int64  `json:"offset" minimum:"0"`
		Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

// phoneUploadID returns the key of an action's upload. It depends on the person, so that nobody can write to a colleague's upload.
func phoneUploadID(v *Services, action record.ID) record.ID {
	return uuid.NewSHA1(v.Actor.Person, action[:])
}

// checkPhoneFileSize refuses a file that is too large for the phone app.
func checkPhoneFileSize(size int64) error {
	if size <= phoneFileBytesMax {
		return nil
	}
	return fault.New(fault.Invalid, "api.phoneFile", i18n.T(
		"api.phoneFileTooLarge", "The phone app supports files of up to {{.max}} MiB. Use a computer for this file.",
		"max", phoneFileBytesMax>>20,
	))
}

// upload stores a chunk if it continues an action's file, and responds with the number of bytes received so far.
func (s phoneRoutes) upload(ctx context.Context, in *phoneUploadInput) (*Body[PhoneUpload], error) {
	const op = "api.phoneUpload"
	v, err := s.Services(ctx, op)
	if err != nil {
		return nil, err
	}
	action, err := ParseID(in.ID)
	if err != nil {
		return nil, err
	}
	id, chunk := phoneUploadID(v, action), &in.Body
	received := v.Files.UploadedBytes(id)
	if err := checkPhoneFileSize(chunk.Size); err != nil || len(chunk.Data) == 0 || chunk.Offset != received {
		return Respond(PhoneUpload{received}, err)
	}
	if received+int64(len(chunk.Data)) > chunk.Size {
		return nil, fault.New(
			fault.Invalid, op, i18n.T("api.phoneUploadTooLong", "The upload is larger than the file's stated size. Attach the file again."),
		)
	}
	if err := v.Files.CheckDiskSpace(chunk.Size - received); err != nil {
		return nil, err
	}
	if received, err = v.Files.AppendUpload(ctx, id, chunk.Offset, chunk.Data); fault.Is(err, fault.Conflict) {
		err = nil // a repetition of this request has stored the chunk meanwhile
	}
	return Respond(PhoneUpload{received}, err)
}

// AttachFromPhone attaches an action's file to its record, under the action's id. signer and signed are set for a signature. It fails with
// CodeUploadIncomplete if the file may be attached but has not arrived yet.
func AttachFromPhone(ctx context.Context, v *Services, action PhoneAction, file PhoneFile, signer, signed string) error {
	const op = "api.attachFromPhone"
	upload := phoneUploadID(v, action.ID)
	f := (&UploadRequest{Name: file.Name, Size: file.Size, Media: file.Media}).toFile(action.ID)
	f.Signer, f.Signed = strings.TrimSpace(signer), signed
	want, err := parseContentHash(op, file.SHA256)
	if err == nil {
		err = checkPhoneFileSize(f.Size)
	}
	if err == nil {
		_, _, err = loadPhoneRecord(v, action)
	}
	if err == nil {
		err = v.Desk.MayAttach(v.Actor, action.Record, f)
	}
	if err != nil {
		return errors.Join(err, v.Files.AbandonUpload(upload))
	}
	if f.Blob, err = v.Files.FinishUpload(ctx, upload, f.Size, want); fault.Is(err, fault.Conflict) {
		return fault.New(CodeUploadIncomplete, op, fault.MessageOf(err))
	}
	if err == nil {
		_, err = v.Desk.Attach(ctx, v.Actor, action.Record, f)
	}
	return err
}

// picture responds with an attached picture, scaled down if it is large. Any other attachment is refused.
func (s phoneRoutes) picture(ctx context.Context, in *ByItem) (*huma.StreamResponse, error) {
	v, _, f, err := attachmentRoutes(s).loadAttachment(ctx, "api.phonePicture", in)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	content, err := s.readPicture(v, &f)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	f.Media = http.DetectContentType(content)
	return &huma.StreamResponse{Body: func(c huma.Context) { streamAttachment(c, &f, bytes.NewReader(content)) }}, nil
}

// readPicture returns the content of a small picture, or a scaled copy of a large one.
func (s phoneRoutes) readPicture(v *Services, f *attachment.File) ([]byte, error) {
	if !attachment.IsSafeImage(f.Media) || f.Size > phoneFileBytesMax {
		return nil, errNotOnPhone()
	}
	s.phonePictures.Lock()
	defer s.phonePictures.Unlock()
	file, err := v.Files.Open(f.Blob)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, phoneFileBytesMax))
	if err != nil || len(content) <= smallPictureBytes && attachment.IsSafeImage(http.DetectContentType(content)) {
		return content, err
	}
	if content, _, err = photo.Downscale(content); err != nil {
		return nil, errNotOnPhone()
	}
	return content, nil
}
