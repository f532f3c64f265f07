package site

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
)

// Files stores the content of attachments on this device.
type Files interface {
	// CheckDiskSpace fails if this device has no space for size bytes. The next four methods receive a file in chunks, keyed by its
	// item id.
	CheckDiskSpace(size int64) error
	UploadedBytes(item record.ID) int64
	AppendUpload(ctx context.Context, item record.ID, offset int64, chunk []byte) (int64, error)
	FinishUpload(ctx context.Context, item record.ID, size int64, want record.Hash) (record.Hash, error)
	AbandonUpload(item record.ID) error
	// MarkTransient is called with each chunk of an upload that is never resumed, so that it is discarded if its sender disappears.
	MarkTransient(item record.ID)
	// Open opens a file that is stored locally. Status reports its download progress, and Fetch requests it now.
	Open(hash record.Hash) (io.ReadSeekCloser, error)
	Status(hash record.Hash) FileStatus
	Fetch(hash record.Hash) error
}

// The download states of a file.
const (
	FileHere        = "here"      // complete and verified
	FileDownloading = "coming"    // a peer is sending it
	FileWaiting     = "waiting"   // it is downloaded as soon as a device that has it is reachable
	FileElsewhere   = "elsewhere" // this device downloads it only on request
)

// FileStatus is the download status of a file.
type FileStatus struct {
	State    string
	Received int64 // bytes received so far, while the file is incomplete
}

// Attachment is a file attached to a record.
type Attachment struct {
	Item     string    `json:"item"`
	Name     string    `json:"name"`
	Media    string    `json:"media"`
	Size     int64     `json:"size"`
	By       *Ref      `json:"by"`
	At       time.Time `json:"at"`
	Device   NamedID   `json:"device" doc:"where it was attached"`
	Pending  bool      `json:"pending" doc:"not committed yet"`
	State    string    `json:"state" enum:"here,coming,waiting,elsewhere"`
	Received int64     `json:"received" doc:"bytes downloaded so far"`
	Picture  bool      `json:"picture" doc:"an image that can be shown inline"`
	Internal bool      `json:"internal,omitempty" doc:"it belongs to an internal note, and cannot be sent with a reply"`
	Earlier  bool      `json:"earlier,omitempty" doc:"an imported document now uses another file of this name"`
	Withheld bool      `json:"withheld,omitempty" doc:"the readers of the article do not get it"`
	Signer   string    `json:"signer,omitempty" doc:"for a signature: the person who signed"`
	On       *Ref      `json:"on,omitempty" doc:"the merged ticket to which it is attached; use that ticket's id in its path"`
}

// Attachments lists the files of a record, oldest first.
type Attachments struct {
	Attachments []Attachment `json:"attachments"`
}

// UploadRequest describes a file that is about to be attached.
type UploadRequest struct {
	Name  string `json:"name"`
	Size  int64  `json:"size" minimum:"0"`
	Media string `json:"media,omitempty" doc:"type and subtype; defaults to application/octet-stream"`
}

// Upload is the progress of an upload.
type Upload struct {
	Item     string `json:"item"`
	Name     string `json:"name" doc:"the attachment's file name"`
	Received int64  `json:"received" doc:"bytes received so far; resume at this offset"`
	Attached bool   `json:"attached" doc:"the file is already attached to the record"`
}

// AttachmentList returns a record's own attachments with their download status on this device. Those of merged tickets are not
// included.
func AttachmentList(v *Services, state *record.State) Attachments {
	tentative := map[record.EditID]bool{}
	for _, edit := range v.Store.PendingOf(state.ID) {
		tentative[edit.ID] = true
	}
	view, entries, earlier := Attachments{Attachments: []Attachment{}}, entryfile.Of(state), earlierVersions(v, state)
	published := entries.Current()
	if own := v.Presenter(state.Kind).PublishedFiles; own != nil {
		published = own(v.Desk, state)
	}
	for _, f := range entries.Current() {
		status := v.Files.Status(f.Blob)
		view.Attachments = append(view.Attachments, Attachment{
			Item: f.ID.String(), Name: f.Name, Media: f.Media, Size: f.Size, By: v.Ref(f.Origin.Author), At: f.Origin.When().Time(),
			Device: v.DeviceName(f.Origin.Edit.Device), Pending: tentative[f.Origin.Edit],
			State: status.State, Received: status.Received, Picture: attachment.IsSafeImage(f.Media), Signer: f.Signer,
			Internal: entries.Internal(f.ID), Earlier: earlier[f.ID], Withheld: !slices.Contains(published, f),
		})
	}
	return view
}

// ToFile converts the request to an attachment with a sanitised name and media type.
func (r *UploadRequest) ToFile(item record.ID) attachment.File {
	return attachment.File{ID: item, Name: attachment.SanitiseName(r.Name), Size: r.Size, Media: attachment.NormaliseMediaType(r.Media)}
}

// ParseContentHash parses the hexadecimal SHA-256 hash of a file.
func ParseContentHash(op, text string) (record.Hash, error) {
	raw, err := hex.DecodeString(text)
	if err != nil || len(raw) != sha256.Size {
		return record.Hash{}, fault.New(
			fault.Invalid, op, i18n.T("api.attachmentHash", "The SHA-256 hash of the content must have 64 hexadecimal digits."),
		)
	}
	return record.Hash(raw), nil
}

type AttachInputBody struct {
	UploadRequest
	SHA256 string `json:"sha256,omitempty" doc:"the hexadecimal hash of the content; content that does not match is rejected"`
	Inline bool   `json:"inline,omitempty" doc:"it is a picture in a text; an article's readers get it only while the text shows it"`
	Signer string `json:"signer,omitempty" doc:"for a signature: the person who signs"`
	Signed string `json:"signed,omitempty" doc:"for a signature: the statement returned with the visits"`
}

// ListAttachments returns the files of a record and of the tickets merged into it, oldest first.
func ListAttachments(_ context.Context, r *ReadContext, state *record.State) (Attachments, error) {
	view := AttachmentList(r.Services, state)
	merged, err := r.Desk.MergedFrom(state)
	if err != nil {
		return Attachments{}, err
	}
	for _, other := range merged {
		on := r.Ref(other.ID)
		for _, file := range AttachmentList(r.Services, other).Attachments {
			file.On = on
			view.Attachments = append(view.Attachments, file)
		}
	}
	slices.SortStableFunc(view.Attachments, func(a, b Attachment) int { return a.At.Compare(b.At) })
	return view, nil
}

// FindUploadTarget returns a record and the item id of an attachment. The attachment need not exist yet, but a zero item id is
// fault.Invalid.
func FindUploadTarget(ctx context.Context, r *ReadContext, id, itemID string) (*record.State, record.ID, error) {
	state, err := r.FindAny(ctx, id)
	if err != nil {
		return nil, record.ID{}, err
	}
	item, err := ParseID(itemID)
	if err == nil && item == (record.ID{}) {
		err = fault.New(fault.Invalid, "api.upload", i18n.T("api.attachmentID", "The attachment needs its own ID."))
	}
	return state, item, err
}

// BeginUpload checks that the actor may attach a file and that it fits on the disk, and returns the offset at which to start or
// resume. It stores nothing. A file that is already attached is reported as complete.
func BeginUpload(ctx context.Context, r *ReadContext, id string, itemID string, in *UploadRequest) (Upload, error) {
	state, item, err := FindUploadTarget(ctx, r, id, itemID)
	if err != nil {
		return Upload{}, err
	}
	f := in.ToFile(item)
	view := Upload{Item: itemID, Name: f.Name, Received: r.Files.UploadedBytes(item)}
	if _, view.Attached = attachment.Find(state, item); view.Attached {
		view.Received = f.Size
		return view, nil
	}
	if err := r.Desk.MayAttach(r.Actor, state.ID, f); err != nil {
		return Upload{}, err
	}
	return view, r.Files.CheckDiskSpace(f.Size - view.Received)
}

// AttachUpload finishes an upload, verifies its size and optional SHA-256, attaches the file in one edit and returns the record's
// attachments. Repeating it for an attached file changes nothing.
func AttachUpload(ctx context.Context, r *ReadContext, id string, itemID string, in *AttachInputBody) (Attachments, error) {
	const op = "api.attach"
	state, item, err := FindUploadTarget(ctx, r, id, itemID)
	if err != nil {
		return Attachments{}, err
	}
	if _, exists := attachment.Find(state, item); exists {
		return AttachmentList(r.Services, state), nil
	}
	f := in.ToFile(item)
	f.Signer, f.Signed, f.Inline = strings.TrimSpace(in.Signer), in.Signed, in.Inline
	if err := r.Desk.MayAttach(r.Actor, state.ID, f); err != nil {
		return Attachments{}, err
	}
	var want record.Hash
	if in.SHA256 != "" {
		if want, err = ParseContentHash(op, in.SHA256); err != nil {
			return Attachments{}, err
		}
	}
	if f.Blob, err = r.Files.FinishUpload(ctx, item, f.Size, want); err != nil {
		return Attachments{}, err
	}
	if state, err = r.Desk.Attach(ctx, r.Actor, state.ID, f); err != nil {
		return Attachments{}, err
	}
	return AttachmentList(r.Services, state), nil
}

// FindAttachment returns a record and one of its attachments. It fails with fault.NotFound if either is missing.
func FindAttachment(ctx context.Context, r *ReadContext, id, itemID string) (*record.State, attachment.File, error) {
	state, item, err := FindUploadTarget(ctx, r, id, itemID)
	if err != nil {
		return nil, attachment.File{}, err
	}
	f, found := attachment.Find(state, item)
	if !found {
		err = fault.New(
			fault.NotFound, "api.attachment",
			i18n.T("api.attachmentNotFound", "The record has no such attachment. It may not have synced yet."),
		)
	}
	return state, f, err
}
