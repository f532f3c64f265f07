package api

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"holdfast/app/prefs"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
)

// Files are the attached files of this device.
type Files interface {
	// Room refuses when a file of size bytes has no room here. Upload, Extend, Adopt and Abandon take a file in, piece by piece, under the id of its item.
	Room(size int64) error
	Upload(item record.ID) int64
	Extend(ctx context.Context, item record.ID, offset int64, chunk []byte) (int64, error)
	Adopt(ctx context.Context, item record.ID, size int64, want record.Hash) (record.Hash, error)
	Abandon(item record.ID) error
	// Open opens a file that is here; Standing tells how far one is, Fetch asks for it now.
	Open(hash record.Hash) (io.ReadSeekCloser, error)
	Standing(hash record.Hash) FileStanding
	Fetch(hash record.Hash) error
	// Policy gives which files this device keeps, and whether that is fixed.
	Policy() (policy prefs.Files, fixed bool)
	SetPolicy(policy prefs.Files) error
	Figures() (FileFigures, error)
}

// The ways in which a file may be here or not.
const (
	FileHere      = "here"      // whole and verified
	FileComing    = "coming"    // a peer sends it now
	FileWaiting   = "waiting"   // it comes as soon as a device that holds it is reached
	FileElsewhere = "elsewhere" // this device does not ask for it by itself
)

// FileStanding is how far a file is here.
type FileStanding struct {
	State    string
	Received int64 // bytes, while it is not whole
}

// FileFigures count the attached files of all records.
type FileFigures struct {
	Files int   `json:"files" doc:"attached to any record"`
	Here  int   `json:"here" doc:"of them on this device"`
	Bytes int64 `json:"bytes" doc:"that those take"`
}

// Attachment is one file that hangs on a record.
type Attachment struct {
	Item     string    `json:"item"`
	Name     string    `json:"name"`
	Media    string    `json:"media"`
	Size     int64     `json:"size"`
	By       *Ref      `json:"by"`
	At       time.Time `json:"at"`
	Device   NamedID   `json:"device" doc:"where it was attached"`
	Pending  bool      `json:"pending" doc:"not yet agreed"`
	State    string    `json:"state" enum:"here,coming,waiting,elsewhere"`
	Received int64     `json:"received" doc:"bytes that are here"`
	Picture  bool      `json:"picture" doc:"may be shown in place"`
	Internal bool      `json:"internal,omitempty" doc:"it belongs to an internal note, and cannot be sent with a reply"`
	Signer   string    `json:"signer,omitempty" doc:"of a signature: who gave it"`
	On       *Ref      `json:"on,omitempty" doc:"the merged ticket on which it hangs; its path is that ticket's"`
}

// Attachments are the files of a record, oldest first.
type Attachments struct {
	Attachments []Attachment `json:"attachments"`
}

// FileWish announces a file to attach.
type FileWish struct {
	Name  string `json:"name"`
	Size  int64  `json:"size" minimum:"0"`
	Media string `json:"media,omitempty" doc:"type and subtype; application/octet-stream when left out"`
}

// Upload is a file on its way in.
type Upload struct {
	Item     string `json:"item"`
	Name     string `json:"name" doc:"the name that it will have"`
	Received int64  `json:"received" doc:"bytes that are here; go on from there"`
	Attached bool   `json:"attached" doc:"it hangs on the record already"`
}

// ByItem names a file of a record in a path.
type ByItem struct {
	ByID
	Item string `path:"item" format:"uuid"`
}

type uploadInput struct {
	ByItem
	Body FileWish
}

type bytesInput struct {
	ByItem
	Body struct {
		Offset int64  `json:"offset" minimum:"0"`
		Data   []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

type attachInput struct {
	ByItem
	Body struct {
		FileWish
		SHA256 string `json:"sha256,omitempty" doc:"of the content, in hexadecimal; other content is refused"`
		Signer string `json:"signer,omitempty" doc:"of a signature: who gives it"`
		Signed string `json:"signed,omitempty" doc:"of a signature: what is signed, as the visits' statement says"`
	}
}

func (s attachmentRoutes) registerAttachments(router huma.API) {
	const one = "/records/{id}/attachments/{item}"
	Handle(router, http.MethodGet, "/records/{id}/attachments", "list-attachments", "The files of a record and how far they are here", s.listAttachments)
	Handle(router, http.MethodPut, one+"/upload", "begin-upload", "Announce a file, or ask how much of it is here", s.beginUpload)
	Handle(router, http.MethodPut, one+"/bytes", "upload-bytes", "Hand in the next piece of a file", s.uploadBytes)
	Handle(router, http.MethodPost, one+"/attach", "attach", "Attach the file that was handed in, in one change", s.attach)
	Handle(router, http.MethodPost, one+"/cancel", "cancel-upload", "Drop what was handed in", s.cancelUpload)
	Handle(router, http.MethodPost, one+"/fetch", "fetch-attachment", "Fetch a file from whoever holds it", s.fetchAttachment)
	huma.Register(router, huma.Operation{
		OperationID: "attachment-content", Method: http.MethodGet, Path: Base + one + "/content", Summary: "A file's content, whole or by range",
		Responses: map[string]*huma.Response{"200": {Description: "The content", Content: map[string]*huma.MediaType{attachment.Anything: {}}}},
	}, s.attachmentContent)
	Handle(router, http.MethodGet, "/prefs/files", "get-file-policy", "Which attached files this device keeps", s.getFilePolicy)
	Handle(router, http.MethodPut, "/prefs/files", "put-file-policy", "Choose which attached files this device keeps", s.putFilePolicy)
}

func (s attachmentRoutes) listAttachments(ctx context.Context, in *ByID) (*Body[Attachments], error) {
	v, state, err := s.LoadRecord(ctx, "api.listAttachments", in.ID)
	if err != nil {
		return nil, err
	}
	view := attachmentList(v, state)
	merged, err := v.Desk.MergedFrom(state)
	if err != nil {
		return nil, err
	}
	for _, other := range merged {
		on := v.Ref(other.ID)
		for _, file := range attachmentList(v, other).Attachments {
			file.On = on
			view.Attachments = append(view.Attachments, file)
		}
	}
	slices.SortStableFunc(view.Attachments, func(a, b Attachment) int { return a.At.Compare(b.At) })
	return Respond(view, nil)
}

func attachmentList(v *Services, state *record.State) Attachments {
	tentative := map[record.EditID]bool{}
	for _, edit := range v.Store.PendingOf(state.ID) {
		tentative[edit.ID] = true
	}
	view, entries := Attachments{Attachments: []Attachment{}}, entryfile.Of(state)
	for _, f := range attachment.Of(state) {
		standing := v.Files.Standing(f.Blob)
		view.Attachments = append(view.Attachments, Attachment{
			Item: f.ID.String(), Name: f.Name, Media: f.Media, Size: f.Size, By: v.Ref(f.Origin.Author), At: OriginTime(f.Origin),
			Device: v.device(f.Origin.Edit.Device), Pending: tentative[f.Origin.Edit],
			State: standing.State, Received: standing.Received, Picture: attachment.Picture(f.Media), Signer: f.Signer,
			Internal: entries.Internal(f.ID),
		})
	}
	return view
}

// uploading finds record and item of a path.
func (s attachmentRoutes) uploading(ctx context.Context, op string, in *ByItem) (*Services, *record.State, record.ID, error) {
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, nil, record.ID{}, err
	}
	item, err := ParseID(in.Item)
	if err == nil && item == (record.ID{}) {
		err = fault.New(fault.Invalid, op, "The file needs an id of its own.")
	}
	return v, state, item, err
}

// file gives the file that a wish describes, with a harmless name and type.
func (w *FileWish) file(item record.ID) attachment.File {
	return attachment.File{ID: item, Name: attachment.Name(w.Name), Size: w.Size, Media: attachment.Media(w.Media)}
}

func (s attachmentRoutes) beginUpload(ctx context.Context, in *uploadInput) (*Body[Upload], error) {
	v, state, item, err := s.uploading(ctx, "api.beginUpload", &in.ByItem)
	if err != nil {
		return nil, err
	}
	f := in.Body.file(item)
	view := Upload{Item: in.Item, Name: f.Name, Received: v.Files.Upload(item)}
	if _, view.Attached = attachment.Find(state, item); view.Attached {
		view.Received = f.Size
		return Respond(view, nil)
	}
	if err := v.Desk.MayAttach(v.Actor, state.ID, f); err != nil {
		return nil, err
	}
	return Respond(view, v.Files.Room(f.Size-view.Received))
}

func (s attachmentRoutes) uploadBytes(ctx context.Context, in *bytesInput) (*Body[Upload], error) {
	v, _, item, err := s.uploading(ctx, "api.uploadBytes", &in.ByItem)
	if err != nil {
		return nil, err
	}
	received, err := v.Files.Extend(ctx, item, in.Body.Offset, in.Body.Data)
	return Respond(Upload{Item: in.Item, Received: received}, err)
}

func (s attachmentRoutes) attach(ctx context.Context, in *attachInput) (*Body[Attachments], error) {
	const op = "api.attach"
	v, state, item, err := s.uploading(ctx, op, &in.ByItem)
	if err != nil {
		return nil, err
	}
	if _, there := attachment.Find(state, item); there {
		return Respond(attachmentList(v, state), nil)
	}
	f := in.Body.file(item)
	f.Signer, f.Signed = strings.TrimSpace(in.Body.Signer), in.Body.Signed
	if err := v.Desk.MayAttach(v.Actor, state.ID, f); err != nil {
		return nil, err
	}
	var want record.Hash
	if in.Body.SHA256 != "" {
		raw, err := hex.DecodeString(in.Body.SHA256)
		if err != nil || len(raw) != sha256.Size {
			return nil, fault.New(fault.Invalid, op, "The SHA-256 of the content takes 64 hexadecimal digits.")
		}
		want = record.Hash(raw)
	}
	if f.Blob, err = v.Files.Adopt(ctx, item, f.Size, want); err != nil {
		return nil, err
	}
	if state, err = v.Desk.Attach(ctx, v.Actor, state.ID, f); err != nil {
		return nil, err
	}
	return Respond(attachmentList(v, state), nil)
}

func (s attachmentRoutes) cancelUpload(ctx context.Context, in *ByItem) (*Body[Upload], error) {
	v, _, item, err := s.uploading(ctx, "api.cancelUpload", in)
	if err != nil {
		return nil, err
	}
	return Respond(Upload{Item: in.Item}, v.Files.Abandon(item))
}

// attached finds a file of a record.
func (s attachmentRoutes) attached(ctx context.Context, op string, in *ByItem) (*Services, *record.State, attachment.File, error) {
	v, state, item, err := s.uploading(ctx, op, in)
	if err != nil {
		return nil, nil, attachment.File{}, err
	}
	f, found := attachment.Find(state, item)
	if !found {
		err = fault.New(fault.NotFound, op, "This file does not hang on the record. It may be on its way.")
	}
	return v, state, f, err
}

func (s attachmentRoutes) fetchAttachment(ctx context.Context, in *ByItem) (*Body[Attachments], error) {
	v, state, f, err := s.attached(ctx, "api.fetchAttachment", in)
	if err != nil {
		return nil, err
	}
	if err := v.Files.Fetch(f.Blob); err != nil {
		return nil, err
	}
	return Respond(attachmentList(v, state), nil)
}

func (s attachmentRoutes) attachmentContent(ctx context.Context, in *ByItem) (*huma.StreamResponse, error) {
	v, _, f, err := s.attached(ctx, "api.attachmentContent", in)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	content, err := v.Files.Open(f.Blob)
	if err != nil {
		return nil, ProblemFrom(err)
	}
	return &huma.StreamResponse{Body: func(c huma.Context) {
		defer content.Close()
		r, w := humago.Unwrap(c)
		if err := serve(w, r, &f, content); err != nil {
			// Nothing of the file was sent yet; only a broken answer tells the caller so.
			panic(http.ErrAbortHandler)
		}
	}}, nil
}

// sniffBytes is how much of a file tells its type.
const sniffBytes = 512

// serve answers with a file such that nothing in it can run: a picture is shown in place if its bytes are one, everything else is for saving.
func serve(w http.ResponseWriter, r *http.Request, f *attachment.File, content io.ReadSeeker) error {
	head := make([]byte, sniffBytes)
	n, err := io.ReadFull(content, head)
	if err != nil && n == 0 && f.Size > 0 {
		return err
	}
	if _, err := content.Seek(0, io.SeekStart); err != nil {
		return err
	}
	disposition, media := "attachment", attachment.Served(f.Media)
	if attachment.Picture(f.Media) {
		if http.DetectContentType(head[:n]) == f.Media {
			disposition = "inline"
		} else {
			media = attachment.Anything
		}
	}
	h := w.Header()
	h.Set("Content-Type", media)
	h.Set("Content-Disposition", mime.FormatMediaType(disposition, map[string]string{"filename": f.Name}))
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Security-Policy", "default-src 'none'; sandbox")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Cache-Control", "private, no-store")
	h.Set("ETag", `"`+f.Blob.String()+`"`)
	http.ServeContent(w, r, "", time.Time{}, content)
	return nil
}

// FilePolicy says which attached files this device keeps.
type FilePolicy struct {
	Keep      string      `json:"keep" enum:"all,recent,demand"`
	Days      int         `json:"days" minimum:"1" maximum:"3650" doc:"recent: how far back"`
	Megabytes int         `json:"megabytes" minimum:"1" maximum:"1024" doc:"recent: how large a file may be"`
	Fixed     bool        `json:"fixed" doc:"others rely on this device to keep all files"`
	Figures   FileFigures `json:"figures"`
}

type filePolicyInput struct {
	Body struct {
		Keep      string `json:"keep" enum:"all,recent,demand"`
		Days      int    `json:"days" minimum:"1" maximum:"3650"`
		Megabytes int    `json:"megabytes" minimum:"1" maximum:"1024"`
	}
}

func filePolicyView(v *Services) (FilePolicy, error) {
	policy, fixed := v.Files.Policy()
	figures, err := v.Files.Figures()
	view := FilePolicy{Keep: policy.Keep, Days: max(policy.Days, 1), Megabytes: max(policy.Megabytes, 1), Fixed: fixed, Figures: figures}
	if view.Keep != prefs.KeepRecent && view.Keep != prefs.KeepDemand {
		view.Keep = prefs.KeepAll
	}
	return view, err
}

func (s attachmentRoutes) getFilePolicy(_ context.Context, _ *None) (*Body[FilePolicy], error) {
	v, err := s.Services("api.getFilePolicy")
	if err != nil {
		return nil, err
	}
	return Respond(filePolicyView(v))
}

func (s attachmentRoutes) putFilePolicy(_ context.Context, in *filePolicyInput) (*Body[FilePolicy], error) {
	v, err := s.Services("api.putFilePolicy")
	if err != nil {
		return nil, err
	}
	if err := v.Files.SetPolicy(prefs.Files{Keep: in.Body.Keep, Days: in.Body.Days, Megabytes: in.Body.Megabytes}); err != nil {
		return nil, err
	}
	return Respond(filePolicyView(v))
}
