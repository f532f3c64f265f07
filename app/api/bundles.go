package api

import (
	"context"
	"io"
	"net/http"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/site/operations"
	"holdfast/backend/web"
)

// IncompleteBundles lists the bundles with missing parts.
type IncompleteBundles struct {
	Bundles []operations.BundleInfo `json:"bundles"`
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
	web.Handle(router, http.MethodPost, "/bundles", "write-bundle", "Start writing an offline bundle", methodWithBody(
		s.bundles, operations.Bundles.Write,
	))
	web.Handle(
		router, http.MethodGet, "/bundles/jobs/{id}", "get-bundle-job", "Get the progress of a bundle export or import",
		web.WithReadContext(s.bundles, getBundleJob),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/jobs/{id}/cancel", "cancel-bundle-job",
		"Cancel a bundle job; written parts are discarded, imported data is kept", web.WithReadContext(s.bundles, cancelBundleJob),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/files", "announce-bundle-file", "Start the upload of a bundle file",
		methodWithBody(s.bundles, operations.Bundles.RegisterUpload),
	)
	web.Handle(
		router, http.MethodPut, "/bundles/files/{id}/chunks/{number}", "bundle-chunk", "Upload the next chunk of a bundle file",
		web.WithReadContext(s.bundles, uploadBundleChunk),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/read", "read-bundle", "Start importing or inspecting bundle files",
		methodWithBody(s.bundles, operations.Bundles.Read),
	)
	web.Handle(
		router, http.MethodGet, "/bundles/waiting", "waiting-bundles", "List bundles with missing parts",
		web.WithoutInput(s.bundles, listIncompleteBundles),
	)
	web.Handle(
		router, http.MethodPost, "/bundles/waiting/{id}/forget", "forget-bundle", "Discard the parts of an incomplete bundle",
		web.WithReadContext(s.bundles, forgetBundle),
	)
	web.HandleStream(
		router, http.MethodGet, "/bundles/jobs/{id}/parts/{number}", "bundle-part", "Download a part of a bundle",
		"application/octet-stream", web.WithDownload(s.bundles, downloadBundlePart),
	)
}

// getBundleJob responds with the progress or result of writing or reading an offline bundle.
func getBundleJob(_ context.Context, bundles operations.Bundles, in *BundlePath) (operations.BundleJob, error) {
	return bundles.Job(in.ID)
}

// cancelBundleJob cancels a job that writes or reads a bundle, and responds with its state. What was already imported stays.
func cancelBundleJob(_ context.Context, bundles operations.Bundles, in *BundlePath) (operations.BundleJob, error) {
	if err := bundles.Cancel(in.ID); err != nil {
		return operations.BundleJob{}, err
	}
	return bundles.Job(in.ID)
}

// uploadBundleChunk stores the next chunk of an announced bundle file. Chunks must arrive in order.
func uploadBundleChunk(ctx context.Context, bundles operations.Bundles, in *bundleChunkInput) (operations.BundleFile, error) {
	return operations.BundleFile{ID: in.ID}, bundles.Chunk(ctx, in.ID, in.Number, in.Body.Data)
}

// listIncompleteBundles responds with the offline bundles of which this device has seen only some parts.
func listIncompleteBundles(_ context.Context, bundles operations.Bundles) (IncompleteBundles, error) {
	incomplete, err := bundles.Incomplete()
	return IncompleteBundles{incomplete}, err
}

// forgetBundle deletes the stored parts of an incomplete bundle, and responds with the remaining incomplete bundles.
func forgetBundle(ctx context.Context, bundles operations.Bundles, in *BundlePath) (IncompleteBundles, error) {
	if err := bundles.Forget(in.ID); err != nil {
		return IncompleteBundles{}, err
	}
	return listIncompleteBundles(ctx, bundles)
}

// downloadBundlePart streams one part of a bundle that a job has written.
func downloadBundlePart(_ context.Context, bundles operations.Bundles, in *bundlePartInput) (*huma.StreamResponse, error) {
	content, size, err := bundles.Part(in.ID, in.Number)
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
