package apptest

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"path"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/site"
)

// Attach uploads a file in chunks and attaches it to a record. It returns the attachment's API path and all attachments of the record.
func (a *App) Attach(t testing.TB, id, name, media string, content []byte) (apiPath string, all site.Attachments) {
	t.Helper()
	apiPath = "/records/" + id + "/attachments/" + uuid.NewString()
	file, size := Fields{"name": name, "size": len(content), "media": media}, int64(len(content))
	for at := Call[site.Upload](t, a, http.MethodPut, apiPath+"/upload", file).Received; at < size; {
		chunk := Fields{"offset": at, "data": content[at:min(at+limit.BlobChunkBytes, size)]}
		at = Call[site.Upload](t, a, http.MethodPut, apiPath+"/bytes", chunk).Received
	}
	return apiPath, Post[site.Attachments](t, a, apiPath+"/attach", file)
}

// AttachItem attaches a file to the record id and returns the attachment's id.
func (a *App) AttachItem(t testing.TB, id, name, media string, content []byte) string {
	t.Helper()
	apiPath, _ := a.Attach(t, id, name, media, content)
	return path.Base(apiPath)
}

// ImageMarkdown returns the Markdown that embeds an attached image in a note or a reply.
func ImageMarkdown(recordID, attachmentID string) string {
	return "![shot](" + attachment.Path(uuid.MustParse(recordID), uuid.MustParse(attachmentID)) + ")"
}

// PNG returns a small valid image, the same on every call.
func PNG(t testing.TB) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := png.Encode(&file, image.NewGray(image.Rect(0, 0, 60, 20))); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}
