package phone

import (
	"context"
	"errors"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// CodeUploadIncomplete tells a phone to upload an action's file and then to repeat the action.
const CodeUploadIncomplete fault.Code = "upload_incomplete"

const (
	// FileBytesMax limits the files that a phone uploads, and the pictures that are scaled down for it.
	FileBytesMax = 64 << 20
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

// Uploads receives the files of one person's actions.
type Uploads struct {
	Files  Files
	Person record.ID
}

// Files receives files in chunks. site.Files documents its methods.
type Files interface {
	CheckDiskSpace(size int64) error
	UploadedBytes(item record.ID) int64
	AppendUpload(ctx context.Context, item record.ID, offset int64, chunk []byte) (int64, error)
	FinishUpload(ctx context.Context, item record.ID, size int64, want record.Hash) (record.Hash, error)
	AbandonUpload(item record.ID) error
}

// UploadsOf returns the uploads of the actor of v.
func UploadsOf(v *site.Services) Uploads { return Uploads{v.Files, v.Actor.Person} }

// key returns the key of an action's upload. It depends on the person, so that nobody can write to a colleague's upload.
func (u Uploads) key(action record.ID) record.ID { return uuid.NewSHA1(u.Person, action[:]) }

// checkFileSize refuses a file that is too large for the phone app.
func checkFileSize(size int64) error {
	if size <= FileBytesMax {
		return nil
	}
	return fault.New(fault.Invalid, "api.phoneFile", i18n.T(
		"api.phoneFileTooLarge", "The phone app supports files of up to {{.max}} MiB. Use a computer for this file.",
		"max", FileBytesMax>>20,
	))
}

// Attach attaches an action's file to its record, under the action's id. signer and signed are set for a signature. It fails with
// CodeUploadIncomplete if the file may be attached but has not arrived yet.
func Attach(ctx context.Context, v *site.Services, action Action, file PhoneFile, signer, signed string) error {
	const op = "api.attachFromPhone"
	upload := UploadsOf(v).key(action.ID)
	f := (&site.UploadRequest{Name: file.Name, Size: file.Size, Media: file.Media}).ToFile(action.ID)
	f.Signer, f.Signed = strings.TrimSpace(signer), signed
	want, err := site.ParseContentHash(op, file.SHA256)
	if err == nil {
		err = checkFileSize(f.Size)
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

// UploadChunk stores a chunk if it continues an action's file, and returns the number of bytes received so far.
func UploadChunk(ctx context.Context, u Uploads, recordID string, chunk *PhoneUploadInputBody) (PhoneUpload, error) {
	const op = "api.phoneUpload"
	action, err := site.ParseID(recordID)
	if err != nil {
		return PhoneUpload{}, err
	}
	id := u.key(action)
	received := u.Files.UploadedBytes(id)
	if err := checkFileSize(chunk.Size); err != nil || len(chunk.Data) == 0 || chunk.Offset != received {
		return PhoneUpload{received}, err
	}
	if received+int64(len(chunk.Data)) > chunk.Size {
		return PhoneUpload{}, fault.New(
			fault.Invalid, op, i18n.T("api.phoneUploadTooLong", "The upload is larger than the file's stated size. Attach the file again."),
		)
	}
	if err := u.Files.CheckDiskSpace(chunk.Size - received); err != nil {
		return PhoneUpload{}, err
	}
	if received, err = u.Files.AppendUpload(ctx, id, chunk.Offset, chunk.Data); fault.Is(err, fault.Conflict) {
		err = nil // a repetition of this request has stored the chunk meanwhile
	}
	return PhoneUpload{received}, err
}

// PhonePhoto is one of several files of an action.
type PhonePhoto struct {
	ID string `json:"id" format:"uuid" doc:"the id of its upload"`
	PhoneFile
}

// abandonPhotos deletes what was uploaded of some photos.
func (u Uploads) abandonPhotos(photos []PhonePhoto) (err error) {
	for _, photo := range photos {
		if id, invalid := site.ParseID(photo.ID); invalid == nil {
			err = errors.Join(err, u.Files.AbandonUpload(u.key(id)))
		}
	}
	return err
}

// ReceivePhotos stores uploaded photos and returns their entries for the field of attachments. It fails with CodeUploadIncomplete, and
// keeps all uploads, until the last one has arrived.
func (u Uploads) ReceivePhotos(ctx context.Context, photos []PhonePhoto) (entries []record.Value, err error) {
	const op = "api.receivePhotos"
	uploads := make([]record.ID, len(photos))
	for i, photo := range photos {
		id, err := site.ParseID(photo.ID)
		if err == nil {
			err = checkFileSize(photo.Size)
		}
		if err != nil {
			return nil, err
		}
		if uploads[i] = u.key(id); u.Files.UploadedBytes(uploads[i]) < photo.Size {
			return nil, fault.New(CodeUploadIncomplete, op, i18n.T(
				"api.phonePhotoMissing", "The photo “{{.name}}” has not been uploaded completely. Try again.", "name", photo.Name,
			))
		}
	}
	for i, photo := range photos {
		f := (&site.UploadRequest{Name: photo.Name, Size: photo.Size, Media: photo.Media}).ToFile(record.ID{})
		want, err := site.ParseContentHash(op, photo.SHA256)
		if err == nil {
			f.Blob, err = u.Files.FinishUpload(ctx, uploads[i], f.Size, want)
		}
		if err != nil {
			return nil, err
		}
		entries = append(entries, f.Value())
	}
	return entries, nil
}
