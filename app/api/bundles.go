package api

import (
	"context"
	"io"
	"net/http"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/site"
	"holdfast/backend/web"
)

// IncompleteBundles lists the bundles with missing parts.
type IncompleteBundles struct {
	Bundles []site.BundleInfo `json:"bundles"`
}

// BundlePath is the path parameter that identifies a bundle, a bundle file or a job.
type BundlePath struct {
	ID string `path:"id"`
}

type bundlePartInput struct {
	BundlePath
	Number int `path:"number" minimum:"1"`
}

type bundleChunkInput struct {
	BundlePath
	Number int `path:"number" minimum:"0"`
	Body   struct {
		Data []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

// registerBundles adds the routes that write, upload and import offline bundles, and report their progress.
func (s *routes) registerBundles(router *web.Router) {
	web.Handle(router, http.MethodPost, "/bundles", "write-bundle", "Start writing an offline bundle", web.WithBody(s.Server, writeBundle))
	web.Handle(
		router, http.MethodGet, "/bundles/jobs/{id}", "get-bundle-job", "Get the progress of a bundle export or import",
		web.WithReadContext(s.Server, getBundleJob),
	)
	web.Handle(
		router,
		http.MethodPost,
		"/bundles/jobs/{id}/cancel",
		"cancel-bundle-job",
		"Cancel a bundle job; written parts are discarded, imported data is kept",
		web.WithReadContext(s.Server, cancelBundleJob),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/files", "announce-bundle-file", "Start the upload of a bundle file",
		web.WithBody(s.Server, announceBundleFile),
	)
	web.Handle(
		router, http.MethodPut, "/bundles/files/{id}/chunks/{number}", "bundle-chunk", "Upload the next chunk of a bundle file",
		web.WithReadContext(s.Server, uploadBundleChunk),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/read", "read-bundle", "Start importing or inspecting bundle files",
		web.WithBody(s.Server, readBundle),
	)
	web.Handle(
		router, http.MethodGet, "/bundles/waiting", "waiting-bundles", "List bundles with missing parts",
		web.WithoutInput(s.Server, listIncompleteBundles),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/waiting/{id}/forget", "forget-bundle", "Discard the parts of an incomplete bundle",
		web.WithReadContext(s.Server, forgetBundle),
	)
	web.HandleStream(
		router, http.MethodGet, "/bundles/jobs/{id}/parts/{number}", "bundle-part", "Download a part of a bundle",
		"application/octet-stream", web.WithDownload(s.Server, downloadBundlePart),
	)
}

// writeBundle starts writing an offline bundle in the background, discarding the previous one, and responds with the job to poll.
func writeBundle(ctx context.Context, r *site.ReadContext, in *site.WriteBundleRequest) (site.BundleJob, error) {
	return r.Bundles.Write(ctx, *in)
}

// getBundleJob responds with the progress or result of writing or reading an offline bundle.
func getBundleJob(_ context.Context, r *site.ReadContext, in *BundlePath) (site.BundleJob, error) {
	return r.Bundles.Job(in.ID)
}

// cancelBundleJob cancels a job that writes or reads a bundle, and responds with its state. What was already imported stays.
func cancelBundleJob(_ context.Context, r *site.ReadContext, in *BundlePath) (site.BundleJob, error) {
	if err := r.Bundles.Cancel(in.ID); err != nil {
		return site.BundleJob{}, err
	}
	return r.Bundles.Job(in.ID)
}

// announceBundleFile reserves space for a bundle file that is about to be uploaded, and responds with the id for its chunks.
func announceBundleFile(ctx context.Context, r *site.ReadContext, in *site.BundleFile) (site.BundleFile, error) {
	return r.Bundles.RegisterUpload(ctx, *in)
}

// uploadBundleChunk stores the next chunk of an announced bundle file. Chunks must arrive in order.
func uploadBundleChunk(ctx context.Context, r *site.ReadContext, in *bundleChunkInput) (site.BundleFile, error) {
	return site.BundleFile{ID: in.ID}, r.Bundles.Chunk(ctx, in.ID, in.Number, in.Body.Data)
}

// readBundle starts importing or only inspecting uploaded bundle files in the background, and responds with the job to poll.
func readBundle(ctx context.Context, r *site.ReadContext, in *site.ReadBundleRequest) (site.BundleJob, error) {
	return r.Bundles.Read(ctx, *in)
}

// listIncompleteBundles responds with the offline bundles of which this device has seen only some parts.
func listIncompleteBundles(_ context.Context, r *site.ReadContext) (IncompleteBundles, error) {
	incomplete, err := r.Bundles.Incomplete()
	return IncompleteBundles{incomplete}, err
}

// forgetBundle deletes the stored parts of an incomplete bundle, and responds with the remaining incomplete bundles.
func forgetBundle(ctx context.Context, r *site.ReadContext, in *BundlePath) (IncompleteBundles, error) {
	if err := r.Bundles.Forget(in.ID); err != nil {
		return IncompleteBundles{}, err
	}
	return listIncompleteBundles(ctx, r)
}

// downloadBundlePart streams one part of a bundle that a job has written.
func downloadBundlePart(_ context.Context, r *site.ReadContext, in *bundlePartInput) (*huma.StreamResponse, error) {
	content, size, err := r.Bundles.Part(in.ID, in.Number)
	if err != nil {
		return nil, err
	}
	return &huma.StreamResponse{Body: func(stream huma.Context) {
		defer content.Close()
		stream.SetHeader("Content-Type", "application/octet-stream")
		stream.SetHeader("Content-Length", strconv.FormatInt(size, 10))
		stream.SetHeader("Content-Disposition", "attachment")
		if _, err := io.Copy(stream.BodyWriter(), content); err != nil {
			// The headers are already sent. Aborting is the only way to tell the client that the file is incomplete.
			panic(http.ErrAbortHandler)
		}
	}}, nil
}
