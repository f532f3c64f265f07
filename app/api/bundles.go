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

type writeBundleInput struct{ Body site.WriteBundleRequest }

type bundlePartInput struct {
	BundlePath
	Number int `path:"number" minimum:"1"`
}

type bundleFileInput struct{ Body site.BundleFile }

type bundleChunkInput struct {
	BundlePath
	Number int `path:"number" minimum:"0"`
	Body   struct {
		Data []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

type readBundleInput struct{ Body site.ReadBundleRequest }

// registerBundles adds the routes that write, upload and import offline bundles, and report their progress.
func (s *routes) registerBundles(router *web.Router) {
	web.Handle(router, http.MethodPost, "/bundles", "write-bundle", "Start writing an offline bundle", s.writeBundle)
	web.Handle(
		router, http.MethodGet, "/bundles/jobs/{id}", "get-bundle-job", "Get the progress of a bundle export or import", s.getBundleJob,
	)
	web.Handle(
		router,
		http.MethodPost,
		"/bundles/jobs/{id}/cancel",
		"cancel-bundle-job",
		"Cancel a bundle job; written parts are discarded, imported data is kept",
		s.cancelBundleJob,
	)
	web.Handle(router, http.MethodPost, "/bundles/files", "announce-bundle-file", "Start the upload of a bundle file", s.announceBundleFile)
	web.Handle(
		router, http.MethodPut, "/bundles/files/{id}/chunks/{number}", "bundle-chunk", "Upload the next chunk of a bundle file",
		s.uploadBundleChunk,
	)
	web.Handle(router, http.MethodPost, "/bundles/read", "read-bundle", "Start importing or inspecting bundle files", s.readBundle)
	web.Handle(router, http.MethodGet, "/bundles/waiting", "waiting-bundles", "List bundles with missing parts", s.listIncompleteBundles)
	web.Handle(
		router, http.MethodPost, "/bundles/waiting/{id}/forget", "forget-bundle", "Discard the parts of an incomplete bundle",
		s.forgetBundle,
	)
	web.HandleStream(
		router, http.MethodGet, "/bundles/jobs/{id}/parts/{number}", "bundle-part", "Download a part of a bundle",
		"application/octet-stream", s.downloadBundlePart,
	)
}

// writeBundle starts writing an offline bundle in the background, discarding the previous one, and responds with the job to poll.
func (s *routes) writeBundle(ctx context.Context, in *writeBundleInput) (*web.Body[site.BundleJob], error) {
	v, err := s.Services(ctx, "api.writeBundle")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Bundles.Write(ctx, in.Body))
}

// getBundleJob responds with the progress or result of writing or reading an offline bundle.
func (s *routes) getBundleJob(ctx context.Context, in *BundlePath) (*web.Body[site.BundleJob], error) {
	v, err := s.Services(ctx, "api.bundleJob")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Bundles.Job(in.ID))
}

// cancelBundleJob cancels a job that writes or reads a bundle, and responds with its state. What was already imported stays.
func (s *routes) cancelBundleJob(ctx context.Context, in *BundlePath) (*web.Body[site.BundleJob], error) {
	v, err := s.Services(ctx, "api.cancelBundle")
	if err != nil {
		return nil, err
	}
	if err := v.Bundles.Cancel(in.ID); err != nil {
		return nil, err
	}
	return web.Respond(v.Bundles.Job(in.ID))
}

// announceBundleFile reserves space for a bundle file that is about to be uploaded, and responds with the id for its chunks.
func (s *routes) announceBundleFile(ctx context.Context, in *bundleFileInput) (*web.Body[site.BundleFile], error) {
	v, err := s.Services(ctx, "api.announceBundle")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Bundles.RegisterUpload(ctx, in.Body))
}

// uploadBundleChunk stores the next chunk of an announced bundle file. Chunks must arrive in order.
func (s *routes) uploadBundleChunk(ctx context.Context, in *bundleChunkInput) (*web.Body[site.BundleFile], error) {
	v, err := s.Services(ctx, "api.bundleChunk")
	if err != nil {
		return nil, err
	}
	return web.Respond(site.BundleFile{ID: in.ID}, v.Bundles.Chunk(ctx, in.ID, in.Number, in.Body.Data))
}

// readBundle starts importing or only inspecting uploaded bundle files in the background, and responds with the job to poll.
func (s *routes) readBundle(ctx context.Context, in *readBundleInput) (*web.Body[site.BundleJob], error) {
	v, err := s.Services(ctx, "api.readBundle")
	if err != nil {
		return nil, err
	}
	return web.Respond(v.Bundles.Read(ctx, in.Body))
}

// listIncompleteBundles responds with the offline bundles of which this device has seen only some parts.
func (s *routes) listIncompleteBundles(ctx context.Context, _ *web.None) (*web.Body[IncompleteBundles], error) {
	v, err := s.Services(ctx, "api.waitingBundles")
	if err != nil {
		return nil, err
	}
	incomplete, err := v.Bundles.Incomplete()
	return web.Respond(IncompleteBundles{incomplete}, err)
}

// forgetBundle deletes the stored parts of an incomplete bundle, and responds with the remaining incomplete bundles.
func (s *routes) forgetBundle(ctx context.Context, in *BundlePath) (*web.Body[IncompleteBundles], error) {
	v, err := s.Services(ctx, "api.forgetBundle")
	if err != nil {
		return nil, err
	}
	if err := v.Bundles.Forget(in.ID); err != nil {
		return nil, err
	}
	incomplete, err := v.Bundles.Incomplete()
	return web.Respond(IncompleteBundles{incomplete}, err)
}

// downloadBundlePart streams one part of a bundle that a job has written.
func (s *routes) downloadBundlePart(ctx context.Context, in *bundlePartInput) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.bundlePart")
	if err != nil {
		return nil, err
	}
	content, size, err := v.Bundles.Part(in.ID, in.Number)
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
