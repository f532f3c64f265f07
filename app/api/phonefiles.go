package api

import (
	"bytes"
	"context"
	"io"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/format/photo"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// picture responds with an attached picture, scaled down if it is large. Any other attachment is refused.
func (s *routes) picture(ctx context.Context, r *site.ReadContext, in *ByItem) (*huma.StreamResponse, error) {
	_, f, err := site.FindAttachment(ctx, r, in.ID, in.Item)
	if err != nil {
		return nil, err
	}
	content, err := s.readPicture(r.Services, &f)
	if err != nil {
		return nil, err
	}
	if f.Media != attachment.SVG {
		f.Media = http.DetectContentType(content)
	}
	return &huma.StreamResponse{Body: func(c huma.Context) { streamAttachment(c, &f, bytes.NewReader(content), "image/*") }}, nil
}

// readPicture returns the content of a small picture or an SVG file, or a scaled copy of a large one.
func (s *routes) readPicture(v *site.Services, f *attachment.File) ([]byte, error) {
	if !attachment.IsShownInText(f.Media) || f.Size > phone.FileBytesMax {
		return nil, phone.ErrNotOnPhone()
	}
	s.phonePictures.Lock()
	defer s.phonePictures.Unlock()
	file, err := v.Files.Open(f.Blob)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, phone.FileBytesMax))
	if err != nil || f.Media == attachment.SVG ||
		len(content) <= phone.SmallPictureBytes && attachment.IsSafeImage(http.DetectContentType(content)) {
		return content, err
	}
	if content, _, err = photo.Downscale(content); err != nil {
		return nil, phone.ErrNotOnPhone()
	}
	return content, nil
}
