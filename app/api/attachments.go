package api

import (
	"context"
	"io"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"holdfast/app/device/prefs"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// FileCache decides which attachments this device stores.
type FileCache interface {
	// Policy returns which files this device stores, and whether the user is barred from changing that.
	Policy() (policy prefs.Files, fixed bool)
	SetPolicy(policy prefs.Files) error
	Stats() (FileStats, error)
}

// FileStats counts the attachments of all records.
type FileStats struct {
	Files int   `json:"files" doc:"the number of attachments on all records"`
	Here  int   `json:"here" doc:"how many of them are stored on this device"`
	Bytes int64 `json:"bytes" doc:"the size of those stored on this device"`
}

// ByItem holds the path parameters that identify an attachment.
type ByItem struct {
	web.ByID
	Item string `path:"item" format:"uuid"`
}

type uploadInput struct {
	ByItem
	Body site.UploadRequest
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
		site.UploadRequest
		SHA256 string `json:"sha256,omitempty" doc:"the hexadecimal hash of the content; content that does not match is rejected"`
		Signer string `json:"signer,omitempty" doc:"for a signature: the person who signs"`
		Signed string `json:"signed,omitempty" doc:"for a signature: the statement returned with the visits"`
	}
}

// registerAttachments adds the routes that list, upload and download attachments, and those of this device's file policy.
func (s *routes) registerAttachments(router *web.Router) {
	const itemPath = "/records/{id}/attachments/{item}"
	web.Handle(
		router, http.MethodGet, "/records/{id}/attachments", "list-attachments", "List a record's attachments with their download progress",
		s.listAttachments,
	)
	web.Handle(router, http.MethodPut, itemPath+"/upload", "begin-upload", "Start an upload, or get its progress", s.beginUpload)
	web.Handle(router, http.MethodPut, itemPath+"/bytes", "upload-bytes", "Upload the next chunk of a file", s.uploadBytes)
	web.Handle(router, http.MethodPost, itemPath+"/attach", "attach", "Attach the uploaded file in one edit", s.attach)
	web.Handle(router, http.MethodPost, itemPath+"/cancel", "cancel-upload", "Cancel an upload", s.cancelUpload)
	web.Handle(router, http.MethodPost, itemPath+"/fetch", "fetch-attachment", "Fetch an attachment from another device", s.fetchAttachment)
	web.HandleStream(
		router, http.MethodGet, itemPath+"/content", "attachment-content", "Download an attachment, whole or by range",
		attachment.OctetStream, s.attachmentContent,
	)
	web.Handle(
		router, http.MethodGet, "/prefs/files", "get-file-policy", "Get the policy for storing attachments on this device", s.getFilePolicy,
	)
	web.Handle(
		router, http.MethodPut, "/prefs/files", "put-file-policy", "Set the policy for storing attachments on this device", s.putFilePolicy,
	)
}

// listAttachments responds with the files of a record and of the tickets merged into it, oldest first.
func (s *routes) listAttachments(ctx context.Context, in *web.ByID) (*web.Body[site.Attachments], error) {
	v, state, err := s.LoadRecord(ctx, "api.listAttachments", in.ID)
	if err != nil {
		return nil, err
	}
	view := site.AttachmentList(v, state)
	merged, err := v.Desk.MergedFrom(state)
	if err != nil {
		return nil, err
	}
	for _, other := range merged {
		on := v.Ref(other.ID)
		for _, file := range site.AttachmentList(v, other).Attachments {
			file.On = on
			view.Attachments = append(view.Attachments, file)
		}
	}
	slices.SortStableFunc(view.Attachments, func(a, b site.Attachment) int { return a.At.Compare(b.At) })
	return web.Respond(view, nil)
}

// loadUploadTarget returns the site's services, the record and the attachment's item id that a request names. The attachment need not
// exist yet, but a zero item id is fault.Invalid.
func (s *routes) loadUploadTarget(ctx context.Context, op string, in *ByItem) (*site.Services, *record.State, record.ID, error) {
	v, state, err := s.LoadRecord(ctx, op, in.ID)
	if err != nil {
		return nil, nil, record.ID{}, err
	}
	item, err := site.ParseID(in.Item)
	if err == nil && item == (record.ID{}) {
		err = fault.New(fault.Invalid, op, i18n.T("api.attachmentID", "The attachment needs its own ID."))
	}
	return v, state, item, err
}

// beginUpload checks that the actor may attach a file and that it fits on the disk, and responds with the offset at which to start or
// resume. It stores nothing. A file that is already attached is reported as complete.
func (s *routes) beginUpload(ctx context.Context, in *uploadInput) (*web.Body[site.Upload], error) {
	v, state, item, err := s.loadUploadTarget(ctx, "api.beginUpload", &in.ByItem)
	if err != nil {
		return nil, err
	}
	f := in.Body.ToFile(item)
	view := site.Upload{Item: in.Item, Name: f.Name, Received: v.Files.UploadedBytes(item)}
	if _, view.Attached = attachment.Find(state, item); view.Attached {
		view.Received = f.Size
		return web.Respond(view, nil)
	}
	if err := v.Desk.MayAttach(v.Actor, state.ID, f); err != nil {
		return nil, err
	}
	return web.Respond(view, v.Files.CheckDiskSpace(f.Size-view.Received))
}

// uploadBytes appends one chunk to an unfinished upload and responds with the number of bytes received so far.
func (s *routes) uploadBytes(ctx context.Context, in *bytesInput) (*web.Body[site.Upload], error) {
	v, _, item, err := s.loadUploadTarget(ctx, "api.uploadBytes", &in.ByItem)
	if err != nil {
		return nil, err
	}
	received, err := v.Files.AppendUpload(ctx, item, in.Body.Offset, in.Body.Data)
	return web.Respond(site.Upload{Item: in.Item, Received: received}, err)
}

// attach finishes an upload, verifies its size and optional SHA-256, attaches the file in one edit and responds with the record's
// attachments. Repeating it for an attached file changes nothing.
func (s *routes) attach(ctx context.Context, in *attachInput) (*web.Body[site.Attachments], error) {
	const op = "api.attach"
	v, state, item, err := s.loadUploadTarget(ctx, op, &in.ByItem)
	if err != nil {
		return nil, err
	}
	if _, exists := attachment.Find(state, item); exists {
		return web.Respond(site.AttachmentList(v, state), nil)
	}
	f := in.Body.ToFile(item)
	f.Signer, f.Signed = strings.TrimSpace(in.Body.Signer), in.Body.Signed
	if err := v.Desk.MayAttach(v.Actor, state.ID, f); err != nil {
		return nil, err
	}
	var want record.Hash
	if in.Body.SHA256 != "" {
		if want, err = site.ParseContentHash(op, in.Body.SHA256); err != nil {
			return nil, err
		}
	}
	if f.Blob, err = v.Files.FinishUpload(ctx, item, f.Size, want); err != nil {
		return nil, err
	}
	if state, err = v.Desk.Attach(ctx, v.Actor, state.ID, f); err != nil {
		return nil, err
	}
	return web.Respond(site.AttachmentList(v, state), nil)
}

// cancelUpload discards the chunks received for an unfinished upload.
func (s *routes) cancelUpload(ctx context.Context, in *ByItem) (*web.Body[site.Upload], error) {
	v, _, item, err := s.loadUploadTarget(ctx, "api.cancelUpload", in)
	if err != nil {
		return nil, err
	}
	return web.Respond(site.Upload{Item: in.Item}, v.Files.AbandonUpload(item))
}

// loadAttachment loads the record and the attachment that a request names. It fails with fault.NotFound if either is missing.
func (s *routes) loadAttachment(ctx context.Context, op string, in *ByItem) (*site.Services, *record.State, attachment.File, error) {
	v, state, item, err := s.loadUploadTarget(ctx, op, in)
	if err != nil {
		return nil, nil, attachment.File{}, err
	}
	f, found := attachment.Find(state, item)
	if !found {
		err = fault.New(
			fault.NotFound, op, i18n.T("api.attachmentNotFound", "The record has no such attachment. It may not have synced yet."),
		)
	}
	return v, state, f, err
}

// fetchAttachment asks peers for an attachment's content. It responds at once with the record's attachments and their download status.
func (s *routes) fetchAttachment(ctx context.Context, in *ByItem) (*web.Body[site.Attachments], error) {
	v, state, f, err := s.loadAttachment(ctx, "api.fetchAttachment", in)
	if err != nil {
		return nil, err
	}
	if err := v.Files.Fetch(f.Blob); err != nil {
		return nil, err
	}
	return web.Respond(site.AttachmentList(v, state), nil)
}

// attachmentContent streams an attachment, whole or by range. It fails if the content is not on this device.
func (s *routes) attachmentContent(ctx context.Context, in *ByItem) (*huma.StreamResponse, error) {
	v, _, f, err := s.loadAttachment(ctx, "api.attachmentContent", in)
	if err != nil {
		return nil, err
	}
	return fileResponse(v, &f)
}

// fileResponse opens a file for streaming.
func fileResponse(v *site.Services, f *attachment.File) (*huma.StreamResponse, error) {
	content, err := v.Files.Open(f.Blob)
	if err != nil {
		return nil, err
	}
	return &huma.StreamResponse{Body: func(c huma.Context) {
		defer content.Close()
		streamAttachment(c, f, content)
	}}, nil
}

// streamAttachment writes a file as the response of an operation.
func streamAttachment(c huma.Context, f *attachment.File, content io.ReadSeeker) {
	r, w := humago.Unwrap(c)
	if err := serveAttachment(w, r, f, content); err != nil {
		// No content was sent yet. Aborting the response is the only way left to signal the error.
		panic(http.ErrAbortHandler)
	}
}

// sniffBytes is the number of leading bytes used to detect a file's media type.
const sniffBytes = 512

// serveAttachment sends a file so that no active content can run. An image is shown inline if its bytes match its media type;
// everything else is a download.
func serveAttachment(w http.ResponseWriter, r *http.Request, f *attachment.File, content io.ReadSeeker) error {
	head := make([]byte, sniffBytes)
	n, err := io.ReadFull(content, head)
	if err != nil && n == 0 && f.Size > 0 {
		return err
	}
	if _, err := content.Seek(0, io.SeekStart); err != nil {
		return err
	}
	disposition, media := "attachment", attachment.ServedType(f.Media)
	if attachment.IsSafeImage(f.Media) {
		if http.DetectContentType(head[:n]) == f.Media {
			disposition = "inline"
		} else {
			media = attachment.OctetStream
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

// FilePolicy says which attachments this device stores.
type FilePolicy struct {
	Keep      string    `json:"keep" enum:"all,recent,demand"`
	Days      int       `json:"days" minimum:"1" maximum:"3650" doc:"for recent: the maximum age in days"`
	Megabytes int       `json:"megabytes" minimum:"1" maximum:"1024" doc:"for recent: the maximum file size"`
	Fixed     bool      `json:"fixed" doc:"the policy cannot be changed, because other devices rely on this one to store all files"`
	Figures   FileStats `json:"figures"`
}

type filePolicyInput struct {
	Body struct {
		Keep      string `json:"keep" enum:"all,recent,demand"`
		Days      int    `json:"days" minimum:"1" maximum:"3650"`
		Megabytes int    `json:"megabytes" minimum:"1" maximum:"1024"`
	}
}

// filePolicyView returns which attachments this device stores, with counts and sizes. An unset or unknown policy is shown as keeping
// all.
func filePolicyView(files FileCache) (FilePolicy, error) {
	policy, fixed := files.Policy()
	stats, err := files.Stats()
	view := FilePolicy{Keep: policy.Keep, Days: max(policy.Days, 1), Megabytes: max(policy.Megabytes, 1), Fixed: fixed, Figures: stats}
	if view.Keep != prefs.KeepRecent && view.Keep != prefs.KeepDemand {
		view.Keep = prefs.KeepAll
	}
	return view, err
}

// getFilePolicy responds with which attachments this device stores (all, recent ones, or only on request), with counts and sizes.
func (s *routes) getFilePolicy(ctx context.Context, _ *web.None) (*web.Body[FilePolicy], error) {
	if _, err := s.Services(ctx, "api.getFilePolicy"); err != nil {
		return nil, err
	}
	return web.Respond(filePolicyView(s.program.FileCache()))
}

// putFilePolicy saves which attachments this device stores, and responds with the policy now in effect.
func (s *routes) putFilePolicy(ctx context.Context, in *filePolicyInput) (*web.Body[FilePolicy], error) {
	if _, err := s.Services(ctx, "api.putFilePolicy"); err != nil {
		return nil, err
	}
	if err := s.program.FileCache().SetPolicy(
		prefs.Files{Keep: in.Body.Keep, Days: in.Body.Days, Megabytes: in.Body.Megabytes},
	); err != nil {
		return nil, err
	}
	return web.Respond(filePolicyView(s.program.FileCache()))
}
