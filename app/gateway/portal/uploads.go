package portal

import (
	"bufio"
	"context"
	"errors"
	"mime/multipart"
	"net/http"

	"holdfast/app/gateway/signin"
	"holdfast/backend/engine/attachment"
)

// sniffBytes is how much of a file http.DetectContentType looks at.
const sniffBytes = 512

// storeUpload stores a file that was sent with a form. One that only claims to be a picture becomes a download.
func storeUpload(ctx context.Context, node *signin.Node, sent *multipart.FileHeader) (attachment.File, error) {
	opened, err := sent.Open()
	if err != nil {
		return attachment.File{}, err
	}
	content, media := bufio.NewReader(opened), attachment.NormaliseMediaType(sent.Header.Get("Content-Type"))
	if attachment.IsSafeImage(media) {
		start, _ := content.Peek(sniffBytes) // a file may be shorter
		if media = http.DetectContentType(start); !attachment.IsSafeImage(media) {
			media = attachment.OctetStream
		}
	}
	file, err := node.StoreFile(ctx, sent.Filename, media, content)
	return file, errors.Join(err, opened.Close())
}

// DroppedFiles returns the names of the files of a form that is shown again. Without scripts, the visitor must choose them again.
func (v *visit) DroppedFiles() (names []string) {
	for _, sent := range v.uploads() {
		names = append(names, sent.Filename)
	}
	return names
}
