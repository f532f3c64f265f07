// Package bundles exports and imports offline bundles for the API. Files are uploaded in chunks, and the work runs in background jobs
// that report progress and can be cancelled.
package bundles

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"sync"

	"github.com/google/uuid"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/backend/web"
	"holdfast/sync/bundle"
)

// Config holds the dependencies of Bundles.
type Config struct {
	Dir    string // the working folder; parts of incomplete bundles survive restarts, everything else is deleted at start
	Bundle bundle.Config
	// BeforeExport is called before a bundle is written. It records the progress of the devices that are connected.
	BeforeExport func(ctx context.Context)
	// Device and Person look up display names. Person returns nil for an unknown id.
	Device func(id record.DeviceID) string
	Person func(id record.ID) *site.Ref
	Log    *slog.Logger
}

// Bundles manages the bundle jobs of this process. Close cancels them and waits.
type Bundles struct {
	config  Config
	inbox   *bundle.Inbox
	ctx     context.Context
	stop    context.CancelFunc
	running sync.WaitGroup
	reading sync.Mutex // one import at a time

	mu         sync.Mutex
	jobs       map[string]*job
	files      map[string]*upload
	lastExport string // the export job whose parts are on disk
}

type job struct {
	view   operations.BundleJob // guarded by Bundles.mu
	cancel context.CancelFunc
}

// upload is a file that is being uploaded.
type upload struct {
	file    operations.BundleFile
	path    string
	chunks  int
	bytes   int64
	claimed bool // an import job has claimed it
}

const (
	// jobsMax limits the jobs that are remembered, runningMax those that run at once, and filesMax the uploads in progress.
	jobsMax    = 256
	runningMax = 8
	filesMax   = bundle.PartsMax

	uploadDir = "arriving"
	exportDir = "leaving"
	inboxDir  = "inbox"
)

// New creates the working folders, deletes the uploads and exports of an earlier run, and opens the inbox of incomplete bundles.
func New(c Config) (*Bundles, error) {
	b := &Bundles{config: c, jobs: map[string]*job{}, files: map[string]*upload{}}
	if err := b.removeTemporaryFiles(); err != nil {
		return nil, err
	}
	for _, folder := range []string{uploadDir, exportDir} {
		if err := diskfile.MakeFolderIfRoom(b.path(folder)); err != nil {
			return nil, folderFault(err, "bundles.New")
		}
	}
	var err error
	if b.inbox, err = bundle.OpenInbox(b.path(inboxDir)); err != nil {
		return nil, err
	}
	b.ctx, b.stop = context.WithCancel(context.Background())
	return b, nil
}

// path returns a path inside the working folder for bundles.
func (b *Bundles) path(parts ...string) string {
	return filepath.Join(append([]string{b.config.Dir}, parts...)...)
}

// removeTemporaryFiles deletes the folders of uploaded files and exported parts. The inbox stays.
func (b *Bundles) removeTemporaryFiles() error {
	return folderFault(errors.Join(os.RemoveAll(b.path(uploadDir)), os.RemoveAll(b.path(exportDir))), "bundles.sweep")
}

// folderFault wraps a file error with the advice to check the data folder's permissions and free space. It returns nil for nil.
func folderFault(err error, op string) error {
	return fault.Wrap(
		err, diskfile.Code(err), op,
		i18n.T("bundles.folderFailed", "The data folder cannot be written. Check its permissions and the free disk space, then try again."),
	)
}

// Close cancels running jobs, waits for them, and deletes uploads and exported parts. Data that was already imported stays.
func (b *Bundles) Close() error {
	b.stop()
	b.running.Wait()
	return b.removeTemporaryFiles()
}

// start runs work as a background job. It fails with fault.Unavailable if too many are running.
func (b *Bundles) start(work func(ctx context.Context, j *job) error) (operations.BundleJob, error) {
	id, err := uuid.NewRandom()
	if err != nil {
		return operations.BundleJob{}, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.countRunning() >= runningMax {
		return operations.BundleJob{}, fault.New(
			fault.Unavailable,
			"bundles.start",
			i18n.T(
				"bundles.tooManyJobs", "Several bundles are already being exported or imported. Wait until one has finished, or cancel it.",
			),
		)
	}
	if len(b.jobs) >= jobsMax {
		b.pruneJobs()
	}
	ctx, cancel := context.WithCancel(b.ctx)
	j := &job{view: operations.BundleJob{ID: id.String(), State: "running"}, cancel: cancel}
	b.jobs[j.view.ID] = j
	b.running.Go(func() {
		defer cancel()
		err := work(ctx, j)
		b.update(j, func(view *operations.BundleJob) { setFinalState(view, err) })
	})
	return j.view, nil
}

// countRunning counts the running jobs. The caller holds mu.
func (b *Bundles) countRunning() (n int) {
	for _, j := range b.jobs {
		if j.view.State == "running" {
			n++
		}
	}
	return n
}

// pruneJobs forgets the finished import and export jobs, except the latest export, whose files can still be downloaded. The caller
// holds mu.
func (b *Bundles) pruneJobs() {
	for id, j := range b.jobs {
		if j.view.State != "running" && id != b.lastExport {
			delete(b.jobs, id)
		}
	}
}

// setFinalState marks a job as done, cancelled or failed according to err.
func setFinalState(view *operations.BundleJob, err error) {
	switch {
	case err == nil:
		view.State = "done"
	case errors.Is(err, context.Canceled):
		view.State = "cancelled"
	default:
		view.State = "failed"
		view.Problem = web.FailureFrom(err)
		view.Problem.Title, view.Problem.Status, view.Problem.Op = "Bundle failed", 0, "bundles"
	}
}

// update calls change, with mu held, to modify the state and progress that the API reports for a bundle import or export job.
func (b *Bundles) update(j *job, change func(*operations.BundleJob)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	change(&j.view)
}

// find returns the job with the id, or fault.NotFound.
func (b *Bundles) find(id string) (*job, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if j, ok := b.jobs[id]; ok {
		return j, nil
	}
	return nil, fault.New(
		fault.NotFound, "bundles.find",
		i18n.T("bundles.unknownJob", "This export or import has ended or was never started. Start it again."),
	)
}

// Job returns the state and progress of a job.
func (b *Bundles) Job(id string) (operations.BundleJob, error) {
	j, err := b.find(id)
	if err != nil {
		return operations.BundleJob{}, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return j.view, nil
}

// Cancel stops a job. The parts of a finished export are deleted, and data that was already imported stays.
func (b *Bundles) Cancel(id string) error {
	j, err := b.find(id)
	if err != nil {
		return err
	}
	j.cancel()
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.lastExport == id && j.view.State != "running" {
		b.lastExport = ""
		return folderFault(os.RemoveAll(b.path(exportDir, id)), "bundles.Cancel")
	}
	return nil
}

// Write starts a job that exports a bundle and deletes the parts of the previous export. It fails for an unknown target device or a
// part size below the minimum.
func (b *Bundles) Write(_ context.Context, request operations.WriteBundleRequest) (operations.BundleJob, error) {
	const op = "bundles.Write"
	options := bundle.ExportRequest{Commits: bundle.CommitSelection(request.Commits), Files: !request.NoFiles, PartBytes: request.PartBytes}
	if request.PartBytes != 0 && request.PartBytes < bundle.PartBytesMin {
		return operations.BundleJob{}, fault.New(
			fault.Invalid, op,
			i18n.T("bundles.partTooSmall", "A part must have at least {{.min}} bytes (4 MiB).", "min", bundle.PartBytesMin),
		)
	}
	if request.For != "" {
		device, err := record.ParseDevice(request.For)
		if err != nil {
			return operations.BundleJob{}, err
		}
		if b.config.Bundle.Devices.KeyOf(device) == nil {
			return operations.BundleJob{}, fault.New(
				fault.NotFound, op, i18n.T("bundles.unknownDevice", "There is no such device. Check the list of devices."),
			)
		}
		options.For = device
	}
	return b.start(func(ctx context.Context, j *job) error { return b.write(ctx, j, options) })
}

// write runs an export job: it replaces the previous export, writes the parts into the job's folder and reports progress. The folder is
// removed on failure.
func (b *Bundles) write(ctx context.Context, j *job, request bundle.ExportRequest) error {
	if err := b.replaceLastExport(j); err != nil {
		return err
	}
	b.config.BeforeExport(ctx)
	folder := b.path(exportDir, j.view.ID)
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return folderFault(err, "bundles.write")
	}
	request.Progress = func(bytes int64) { b.update(j, func(view *operations.BundleJob) { view.Done = bytes }) }
	written, err := bundle.Export(ctx, b.config.Bundle, folder, request)
	if err != nil {
		return errors.Join(err, os.RemoveAll(folder))
	}
	b.update(j, func(view *operations.BundleJob) { view.Written = exportView(&written) })
	return nil
}

// replaceLastExport makes j the latest export and deletes the parts of the previous one, which have been saved by now or can be written
// again. It fails if that export is still running.
func (b *Bundles) replaceLastExport(j *job) error {
	const op = "bundles.makeRoom"
	b.mu.Lock()
	defer b.mu.Unlock()
	before := b.jobs[b.lastExport]
	if before != nil && before.view.State == "running" {
		return fault.New(
			fault.Unavailable, op,
			i18n.T("bundles.exportRunning", "Another bundle is being exported. Wait until it has finished, or cancel it."),
		)
	}
	b.lastExport = j.view.ID
	if before == nil {
		return nil
	}
	return folderFault(os.RemoveAll(b.path(exportDir, before.view.ID)), op)
}

// Part opens a part of a finished export, numbered from 1, and returns its size.
func (b *Bundles) Part(id string, number int) (io.ReadCloser, int64, error) {
	const op = "bundles.Part"
	view, err := b.Job(id)
	if err != nil {
		return nil, 0, err
	}
	if view.State != "done" || view.Written == nil || number < 1 || number > len(view.Written.Parts) {
		return nil, 0, fault.New(fault.NotFound, op, i18n.T("bundles.unknownPart", "There is no such part."))
	}
	file, err := os.Open(b.path(exportDir, id, bundle.PartName("part", number, 0)))
	if err != nil {
		return nil, 0, fault.Wrap(
			err, fault.NotFound, op, i18n.T("bundles.partsGone", "The parts of this bundle are no longer available. Export it again."),
		)
	}
	return file, view.Written.Parts[number-1], nil
}

// Incomplete returns the bundles that still lack parts.
func (b *Bundles) Incomplete() ([]operations.BundleInfo, error) {
	pending, err := b.inbox.Pending()
	if err != nil {
		return nil, err
	}
	infos := make([]operations.BundleInfo, 0, len(pending))
	for i := range pending {
		infos = append(infos, b.info(&pending[i]))
	}
	return infos, nil
}

// Forget deletes the stored parts of an incomplete bundle.
func (b *Bundles) Forget(id string) error {
	raw, err := hex.DecodeString(id)
	if err != nil || len(raw) != len(bundle.ID{}) {
		return fault.New(fault.Invalid, "bundles.Forget", i18n.T("bundles.invalidID", "“{{.id}}” is not a valid bundle ID.", "id", id))
	}
	b.reading.Lock()
	defer b.reading.Unlock()
	return b.inbox.Discard(bundle.ID(raw))
}
