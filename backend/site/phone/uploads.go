package site

import (
	"context"
	"errors"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// CodeUploadIncomplete tells a phone to upload an action's file and then to repeat the action.
const CodeUploadIncomplete fault.Code = "upload_incomplete"

const (
	// PhoneFileBytesMax limits the files that a phone uploads, and the pictures that are scaled down for it.
	PhoneFileBytesMax = 64 << 20
	// SmallPictureBytes is the size up to which a picture is sent unchanged.
	SmallPictureBytes = 256 << 10
)

// PhoneFile describes the file of an action.
type PhoneFile struct {
	Name   string `json:"name"`
	Media  string `json:"media"`
	Size   int64  `json:"size" minimum:"0"`
	SHA256 string `json:"sha256" minLength:"64" doc:"the hexadecimal hash of the content"`
}

// PhoneUploadID returns the key of an action's upload. It depends on the person, so that nobody can write to a colleague's upload.
func PhoneUploadID(v *Services, action record.ID) record.ID {
	return uuid.NewSHA1(v.Actor.Person, action[:])
}

// CheckPhoneFileSize refuses a file that is too large for the phone app.
func CheckPhoneFileSize(size int64) error {
	if size <= PhoneFileBytesMax {
		return nil
	}
	return fault.New(fault.Invalid, "api.phoneFile", i18n.T(
		"api.phoneFileTooLarge", "The phone app supports files of up to {{.max}} MiB. Use a computer for this file.",
		"max", PhoneFileBytesMax>>20,
	))
}

// AttachFromPhone attaches an action's file to its record, under the action's id. signer and signed are set for a signature. It fails with
// CodeUploadIncomplete if the file may be attached but has not arrived yet.
func AttachFromPhone(ctx context.Context, v *Services, action PhoneAction, file PhoneFile, signer, signed string) error {
	const op = "api.attachFromPhone"
	upload := PhoneUploadID(v, action.ID)
	f := (&UploadRequest{Name: file.Name, Size: file.Size, Media: file.Media}).ToFile(action.ID)
	f.Signer, f.Signed = strings.TrimSpace(signer), signed
	want, err := ParseContentHash(op, file.SHA256)
	if err == nil {
		err = CheckPhoneFileSize(f.Size)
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

// PhoneUpload is the progress of an upload.
type PhoneUpload struct {
	Received int64 `json:"received" doc:"bytes received so far; resume at this offset"`
}

type PhoneUploadInputBody struct {
	Size   int64  `json:"size" minimum:"0" doc:"of the whole file"`
	Offset int64  `json:"offset" minimum:"0"`
	Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
}

// UploadFromPhone stores a chunk if it continues an action's file, and returns the number of bytes received so far.
func UploadFromPhone(ctx context.Context, r *ReadContext, recordID string, chunk *PhoneUploadInputBody) (PhoneUpload, error) {
	const op = "api.phoneUpload"
	action, err := ParseID(recordID)
	if err != nil {
		return PhoneUpload{}, err
	}
	id := PhoneUploadID(r.Services, action)
	received := r.Files.UploadedBytes(id)
	if err := CheckPhoneFileSize(chunk.Size); err != nil || len(chunk.Data) == 0 || chunk.Offset != received {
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
