package operations

import (
	"context"
	"io"
	"time"

	"holdfast/backend/site"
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
	Problem *site.Failure      `json:"problem,omitempty"`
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
	Name    string          `json:"name"`
	State   string          `json:"state" enum:"taken,known,refused"`
	Bundle  string          `json:"bundle,omitempty"`
	Number  int             `json:"number,omitempty"`
	Parts   int             `json:"parts,omitempty"`
	Trouble *site.SyncError `json:"trouble,omitempty"`
}

// BundleInfo describes a bundle, based on the parts that this device has seen.
type BundleInfo struct {
	Bundle  string              `json:"bundle"`
	Made    time.Time           `json:"made"`
	Cluster string              `json:"cluster"`
	Device  site.NamedID        `json:"device"`
	Person  *site.Ref           `json:"person,omitempty"`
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
	NewFiles int             `json:"newFiles"`
	Changed  bool            `json:"changed" doc:"the bundle contained something new"`
	Trouble  *site.SyncError `json:"trouble,omitempty"`
}

// BundleSpaceResult is the result of importing one space from a bundle.
type BundleSpaceResult struct {
	Space            string           `json:"space"`
	New              int              `json:"new" doc:"tentative edits that were new to this device"`
	Known            int              `json:"known"`
	Parked           int              `json:"aside" doc:"edits that were parked for review"`
	Skipped          int              `json:"left" doc:"tentative edits that could not be imported"`
	CommittedNew     int              `json:"agreedNew"`
	CommittedKnown   int              `json:"agreedKnown"`
	CommittedSkipped int              `json:"agreedLeft"`
	Snapshot         bool             `json:"whole"`
	Why              []site.SyncError `json:"why" doc:"why something was not imported"`
}
