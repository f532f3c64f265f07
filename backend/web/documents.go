package web

import (
	"cmp"
	"context"
	"io"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/site"
)

// localizedInput is an operation input that embeds LocaleParams.
type localizedInput interface {
	Localizer(*site.Services) (site.Localizer, error)
}

// WithDownload adapts a function that takes what s gives, usually a ReadContext, to a download handler. An error from the record cache
// fails the request.
func WithDownload[P, I any](
	s Source[P], write func(context.Context, P, I) (*huma.StreamResponse, error),
) func(context.Context, I) (*huma.StreamResponse, error) {
	return func(ctx context.Context, in I) (*huma.StreamResponse, error) {
		r, part, err := s.open(ctx, "api.laidOut")
		if err != nil {
			return nil, err
		}
		file, err := write(ctx, part, in)
		return file, cmp.Or(r.Cache.Err(), err)
	}
}

// WithDocument is like [WithDownload], and also supplies a Localizer.
func WithDocument[P any, I localizedInput](
	s Source[P], write func(context.Context, P, I, site.Localizer) (*huma.StreamResponse, error),
) func(context.Context, I) (*huma.StreamResponse, error) {
	return func(ctx context.Context, in I) (*huma.StreamResponse, error) {
		r, part, err := s.open(ctx, "api.laidOut")
		if err != nil {
			return nil, err
		}
		localizer, err := in.Localizer(r.Services)
		if err != nil {
			return nil, err
		}
		file, err := write(ctx, part, in, localizer)
		return file, cmp.Or(r.Cache.Err(), err)
	}
}

// DownloadBytes returns a response that sends content as a file with the given name.
func DownloadBytes(media, name string, content []byte) *huma.StreamResponse {
	return Download(media, name, func(_ context.Context, w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// Localized supplies a Localizer to a handler. The time zone defaults to the site's, so that colleagues get the same metrics wherever
// they are.
func Localized[I localizedInput, O any](
	handle func(context.Context, *site.ReadContext, I, site.Localizer) (O, error),
) func(context.Context, *site.ReadContext, I) (O, error) {
	return func(ctx context.Context, r *site.ReadContext, in I) (out O, err error) {
		localizer, err := in.Localizer(r.Services)
		if err != nil {
			return out, err
		}
		return handle(ctx, r, in, localizer)
	}
}

// LocalizedByID is the input of an operation that takes a record id and locale parameters.
type LocalizedByID struct {
	ByID
	site.LocaleParams
}
