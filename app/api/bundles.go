package api

import (
	"context"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"
)

// Bundles writes and reads offline bundles: files that carry edits between devices without a network connection. A bundle is signed by
// the device that wrote it and encrypted for the devices that may read it.
type Bundles interface {
	// Write starts writing a bundle and discards the previous one.
	Write(ctx context.Context, request WriteBundleRequest) (BundleJob, error)
	// Part opens a part that was written. The caller closes it.
	Part(id string, number int) (content io.ReadCloser, size int64, err error)
	// RegisterUpload reserves space for a file to upload, and Chunk receives its next chunk.
	RegisterUpload(ctx context.Context, file BundleFile) (BundleFile, error)
	Chunk(ctx context.Context, id string, number int, data []byte) error
	// Read starts importing the uploaded files, or only inspecting them.
	Read(ctx context.Context, request ReadBundleRequest) (BundleJob, error)
	Job(id string) (BundleJob, error)
	Cancel(id string) error
	// Incomplete returns the bundles with missing parts, and Forget discards one of them.
	Incomplete() ([]BundleInfo, error)
	Forget(bundle string) error
}

// WriteBundleRequest selects the content of a bundle. Tentative edits are always included.
type WriteBundleRequest struct {
	For       string `json:"for,omitempty" doc:"the id of the target device; defaults to any device"`
	Commits   string `json:"commits,omitempty" enum:"lacking,all,none" doc:"which committed edits to include: lacking (the default; those that the recipients are not known to have), all or none"`
	NoFiles   bool   `json:"noFiles,omitempty" doc:"exclude attachments"`
	PartBytes int64  `json:"partBytes,omitempty" minimum:"0" doc:"the maximum size of a part, at least 4 MiB; defaults to a single part"`
}

// BundleFile is a bundle file that is being uploaded.
type BundleFile struct {
	ID   string `json:"id,omitempty"`
	Name string `json:"name"`
	Size int64  `json:"size" minimum:"0"`
}

// ReadBundleRequest names the uploaded files to read.
type ReadBundleRequest struct {
	Files       []string `json:"files" minItems:"1" maxItems:"9999" doc:"the ids of uploaded files"`
	InspectOnly bool     `json:"look,omitempty" doc:"only inspect the content, and change nothing"`
}

// BundleJob is the progress of writing or reading a bundle.
type BundleJob struct {
	ID      string             `json:"id"`
	State   string             `json:"state" enum:"running,done,failed,cancelled"`
	Done    int64              `json:"done" doc:"bytes written, or parts read"`
	Problem *Failure           `json:"problem,omitempty"`
	Written *BundleWriteResult `json:"written,omitempty"`
	Read    *BundleReadResult  `json:"read,omitempty"`
}

// BundleWriteResult describes a bundle that was written.
type BundleWriteResult struct {
	Bundle      string        `json:"bundle"`
	Parts       []int64       `json:"parts" nullable:"true" doc:"the size of each part in bytes"`
	Readers     int           `json:"readers" doc:"how many other devices can read some of it"`
	Spaces      []BundleSpace `json:"spaces"`
	Files       int           `json:"files"`
	FilesAbsent int           `json:"filesAbsent" doc:"attached files that are not on this device"`
}

// BundleSpace summarises a bundle's content for one space.
type BundleSpace struct {
	Space      string `json:"space"`
	Generation string `json:"generation"`
	Tentative  int    `json:"waiting" doc:"edits that were tentative when the bundle was written"`
	Committed  int    `json:"agreed" doc:"individual committed edits"`
	From       string `json:"from,omitempty" doc:"the first commit number"`
	To         string `json:"to,omitempty" doc:"the last commit number"`
	Snapshot   bool   `json:"whole" doc:"contains a snapshot of the committed state"`
	Incomplete bool   `json:"incomplete" doc:"the writer no longer had some committed edits that a recipient may need"`
}

// BundleReadResult is the result of reading bundle files.
type BundleReadResult struct {
	Files   []BundleFileResult `json:"files"`
	Bundles []BundleInfo       `json:"bundles"`
}

// BundleFileResult is the result of reading one file.
type BundleFileResult struct {
	Name    string     `json:"name"`
	State   string     `json:"state" enum:"taken,known,refused"`
	Bundle  string     `json:"bundle,omitempty"`
	Number  int        `json:"number,omitempty"`
	Parts   int        `json:"parts,omitempty"`
	Trouble *SyncError `json:"trouble,omitempty"`
}

// BundleInfo describes a bundle, based on the parts that this device has seen.
type BundleInfo struct {
	Bundle  string              `json:"bundle"`
	Made    time.Time           `json:"made"`
	Cluster string              `json:"cluster"`
	Device  NamedID             `json:"device"`
	Person  *Ref                `json:"person,omitempty"`
	Site    string              `json:"site,omitempty"`
	Trust   string              `json:"trust,omitempty" enum:"trusted,expired,revoked"`
	Parts   int                 `json:"parts"`
	Read    []int               `json:"read" doc:"parts that were read"`
	Here    []int               `json:"here" doc:"parts that are stored until the missing ones arrive"`
	Missing []int               `json:"missing"`
	Spaces  []BundleSpace       `json:"spaces" doc:"the content of the parts that were just read"`
	Files   int                 `json:"files"`
	Closed  int                 `json:"closed" doc:"sections that are encrypted for other devices"`
	Taken   []BundleSpaceResult `json:"taken"`
	// NewFiles counts the attachments that this device did not have before.
	NewFiles int        `json:"newFiles"`
	Changed  bool       `json:"changed" doc:"the bundle contained something new"`
	Trouble  *SyncError `json:"trouble,omitempty"`
}

// BundleSpaceResult is the result of importing one space from a bundle.
type BundleSpaceResult struct {
	Space            string      `json:"space"`
	New              int         `json:"new" doc:"tentative edits that were new to this device"`
	Known            int         `json:"known"`
	Parked           int         `json:"aside" doc:"edits that were parked for review"`
	Skipped          int         `json:"left" doc:"tentative edits that could not be imported"`
	CommittedNew     int         `json:"agreedNew"`
	CommittedKnown   int         `json:"agreedKnown"`
	CommittedSkipped int         `json:"agreedLeft"`
	Snapshot         bool        `json:"whole"`
	Why              []SyncError `json:"why" doc:"why something was not imported"`
}

// IncompleteBundles lists the bundles with missing parts.
type IncompleteBundles struct {
	Bundles []BundleInfo `json:"bundles"`
}

// BundlePath is the path parameter that identifies a bundle, a bundle file or a job.
type BundlePath struct {
	ID string `path:"id"`
}

type writeBundleInput struct{ Body WriteBundleRequest }

type bundlePartInput struct {
	BundlePath
	Number int `path:"number" minimum:"1"`
}

type bundleFileInput struct{ Body BundleFile }

type bundleChunkInput struct {
	BundlePath
	Number int `path:"number" minimum:"0"`
	Body   struct {
		Data []byte `json:"data" doc:"at most 256 KiB, base64" maxLength:"349528"`
	}
}

type readBundleInput struct{ Body ReadBundleRequest }

// registerBundles adds the routes that write, upload and import offline bundles, and report their progress.
func (s syncRoutes) registerBundles(router *Router) {
	Handle(router, http.MethodPost, "/bundles", "write-bundle", "Start writing an offline bundle", s.writeBundle)
	Handle(router, http.MethodGet, "/bundles/jobs/{id}", "get-bundle-job", "Get the progress of a bundle export or import", s.getBundleJob)
	Handle(
		router,
		http.MethodPost,
		"/bundles/jobs/{id}/cancel",
		"cancel-bundle-job",
		"Cancel a bundle job; written parts are discarded, imported data is kept",
		s.cancelBundleJob,
	)
	Handle(router, http.MethodPost, "/bundles/files", "announce-bundle-file", "Start the upload of a bundle file", s.announceBundleFile)
	Handle(
		router, http.MethodPut, "/bundles/files/{id}/chunks/{number}", "bundle-chunk", "Upload the next chunk of a bundle file",
		s.uploadBundleChunk,
	)
	Handle(router, http.MethodPost, "/bundles/read", "read-bundle", "Start importing or inspecting bundle files", s.readBundle)
	Handle(router, http.MethodGet, "/bundles/waiting", "waiting-bundles", "List bundles with missing parts", s.listIncompleteBundles)
	Handle(
		router, http.MethodPost, "/bundles/waiting/{id}/forget", "forget-bundle", "Discard the parts of an incomplete bundle",
		s.forgetBundle,
	)
	registerStream(
		router, http.MethodGet, "/bundles/jobs/{id}/parts/{number}", "bundle-part", "Download a part of a bundle",
		"application/octet-stream", s.downloadBundlePart,
	)
}

// writeBundle starts writing an offline bundle in the background, discarding the previous one, and responds with the job to poll.
func (s syncRoutes) writeBundle(ctx context.Context, in *writeBundleInput) (*Body[BundleJob], error) {
	v, err := s.Services(ctx, "api.writeBundle")
	if err != nil {
		return nil, err
	}
	return Respond(v.Bundles.Write(ctx, in.Body))
}

// getBundleJob responds with the progress or result of writing or reading an offline bundle.
func (s syncRoutes) getBundleJob(ctx context.Context, in *BundlePath) (*Body[BundleJob], error) {
	v, err := s.Services(ctx, "api.bundleJob")
	if err != nil {
		return nil, err
	}
	return Respond(v.Bundles.Job(in.ID))
}

// cancelBundleJob cancels a job that writes or reads a bundle, and responds with its state. What was already imported stays.
func (s syncRoutes) cancelBundleJob(ctx context.Context, in *BundlePath) (*Body[BundleJob], error) {
	v, err := s.Services(ctx, "api.cancelBundle")
	if err != nil {
		return nil, err
	}
	if err := v.Bundles.Cancel(in.ID); err != nil {
		return nil, err
	}
	return Respond(v.Bundles.Job(in.ID))
}

// announceBundleFile reserves space for a bundle file that is about to be uploaded, and responds with the id for its chunks.
func (s syncRoutes) announceBundleFile(ctx context.Context, in *bundleFileInput) (*Body[BundleFile], error) {
	v, err := s.Services(ctx, "api.announceBundle")
	if err != nil {
		return nil, err
	}
	return Respond(v.Bundles.RegisterUpload(ctx, in.Body))
}

// uploadBundleChunk stores the next chunk of an announced bundle file. Chunks must arrive in order.
func (s syncRoutes) uploadBundleChunk(ctx context.Context, in *bundleChunkInput) (*Body[BundleFile], error) {
	v, err := s.Services(ctx, "api.bundleChunk")
	if err != nil {
		return nil, err
	}
	return Respond(BundleFile{ID: in.ID}, v.Bundles.Chunk(ctx, in.ID, in.Number, in.Body.Data))
}

// readBundle starts importing or only inspecting uploaded bundle files in the background, and responds with the job to poll.
func (s syncRoutes) readBundle(ctx context.Context, in *readBundleInput) (*Body[BundleJob], error) {
	v, err := s.Services(ctx, "api.readBundle")
	if err != nil {
		return nil, err
	}
	return Respond(v.Bundles.Read(ctx, in.Body))
}

// listIncompleteBundles responds with the offline bundles of which this device has seen only some parts.
func (s syncRoutes) listIncompleteBundles(ctx context.Context, _ *None) (*Body[IncompleteBundles], error) {
	v, err := s.Services(ctx, "api.waitingBundles")
	if err != nil {
		return nil, err
	}
	incomplete, err := v.Bundles.Incomplete()
	return Respond(IncompleteBundles{incomplete}, err)
}

// forgetBundle deletes the stored parts of an incomplete bundle, and responds with the remaining incomplete bundles.
func (s syncRoutes) forgetBundle(ctx context.Context, in *BundlePath) (*Body[IncompleteBundles], error) {
	v, err := s.Services(ctx, "api.forgetBundle")
	if err != nil {
		return nil, err
	}
	if err := v.Bundles.Forget(in.ID); err != nil {
		return nil, err
	}
	incomplete, err := v.Bundles.Incomplete()
	return Respond(IncompleteBundles{incomplete}, err)
}

// downloadBundlePart streams one part of a bundle that a job has written.
func (s syncRoutes) downloadBundlePart(ctx context.Context, in *bundlePartInput) (*huma.StreamResponse, error) {
	v, err := s.Services(ctx, "api.bundlePart")
	if err != nil {
		return nil, ProblemFrom(err)
	}
	content, size, err := v.Bundles.Part(in.ID, in.Number)
	if err != nil {
		return nil, ProblemFrom(err)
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
