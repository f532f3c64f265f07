package bundles

import (
	"context"
	"errors"
	"os"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/operations"
	"holdfast/sync/bundle"
)

// RegisterUpload registers a bundle file for upload and returns it with a new id, under which its chunks can be sent. It fails if filesMax
// files are already registered.
func (b *Bundles) RegisterUpload(_ context.Context, file operations.BundleFile) (operations.BundleFile, error) {
	id, err := uuid.NewRandom()
	if err != nil {
		return file, err
	}
	file.ID = id.String()
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.files) >= filesMax {
		return file, fault.New(
			fault.Unavailable, "bundles.Announce",
			i18n.T("bundles.tooManyUploads", "Too many files are being uploaded. Restart Holdfast and import them again."),
		)
	}
	b.files[file.ID] = &upload{file: file, path: b.path(uploadDir, file.ID)}
	return file, nil
}

// Chunk appends a chunk to the upload id. number counts the chunks from 0: one that has already arrived is ignored, and one that skips
// ahead is fault.Conflict.
func (b *Bundles) Chunk(_ context.Context, id string, number int, data []byte) error {
	const op = "bundles.Chunk"
	b.mu.Lock()
	defer b.mu.Unlock()
	a := b.files[id]
	switch {
	case a == nil || a.claimed:
		return fault.New(
			fault.NotFound, op,
			i18n.T("bundles.unknownUpload", "This upload was never started, or the file has already been imported. Select the file again."),
		)
	case number < a.chunks:
		return nil
	case number > a.chunks:
		return fault.New(
			fault.Conflict, op, i18n.T("bundles.chunkOrder", "The chunks of the file arrived out of order. Select the file again."),
		)
	case a.bytes+int64(len(data)) > a.file.Size:
		return fault.New(
			fault.Invalid, op, i18n.T("bundles.largerThanDeclared", "The file is larger than its declared size. Select it again."),
		)
	}
	if err := writeAt(a.path, a.bytes, data); err != nil {
		return folderFault(err, op)
	}
	a.chunks++
	a.bytes += int64(len(data))
	return nil
}

// writeAt writes a chunk at an offset, replacing whatever a failed attempt left there.
func writeAt(path string, offset int64, data []byte) error {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	err = file.Truncate(offset)
	if err == nil {
		_, err = file.WriteAt(data, offset)
	}
	return errors.Join(err, file.Close())
}

// Read starts a job that imports uploaded files, or only inspects them. Either way the job deletes the uploads, so inspected files must be
// uploaded again to import them.
func (b *Bundles) Read(_ context.Context, request operations.ReadBundleRequest) (operations.BundleJob, error) {
	files, err := b.claim(request.Files)
	if err != nil {
		return operations.BundleJob{}, err
	}
	job, err := b.start(func(ctx context.Context, j *job) error {
		b.reading.Lock()
		defer b.reading.Unlock()
		defer b.release(files)
		r := &importer{bundles: b, job: j, result: operations.BundleReadResult{
			Files: []operations.BundleFileResult{}, Bundles: []operations.BundleInfo{},
		}}
		step := r.addToInbox
		if request.InspectOnly {
			step = r.inspect
		}
		for _, file := range files {
			if err := step(ctx, file); err != nil {
				return err
			}
		}
		if err := r.importAll(ctx); err != nil {
			return err
		}
		b.update(j, func(view *operations.BundleJob) { view.Read = &r.result })
		return nil
	})
	if err != nil {
		b.mu.Lock()
		defer b.mu.Unlock()
		for _, a := range files {
			a.claimed = false // they can be imported later
		}
	}
	return job, err
}

// claim reserves uploads for one import job. If any is unknown or already claimed, it claims none and returns fault.NotFound.
func (b *Bundles) claim(ids []string) ([]*upload, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	var files []*upload
	for _, id := range ids {
		a := b.files[id]
		if a == nil || a.claimed {
			return nil, fault.New(
				fault.NotFound, "bundles.Read",
				i18n.T("bundles.fileMissing", "A file is missing or has already been imported. Select the files again."),
			)
		}
		files = append(files, a)
	}
	for _, a := range files {
		a.claimed = true
	}
	return files, nil
}

// release forgets the uploads and deletes their files.
func (b *Bundles) release(files []*upload) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, a := range files {
		delete(b.files, a.file.ID)
		// The file has been moved into the inbox or is no longer needed.
		_ = os.Remove(a.path)
	}
}

// importer holds the state of one import job.
type importer struct {
	bundles *Bundles
	job     *job
	result  operations.BundleReadResult
	found   []bundle.ID
}

// addToInbox checks an uploaded part of an offline bundle, moves it into the inbox (the folder where parts are collected) and notes its
// bundle for importAll. An invalid file is listed as refused in the job's result and does not end the job.
func (i *importer) addToInbox(ctx context.Context, a *upload) error {
	part, fresh, err := bundle.Part{}, false, a.checkComplete()
	if err == nil {
		part, fresh, err = i.bundles.inbox.Add(ctx, a.path, i.bundles.config.Bundle.Credentials.Identity().Cluster.String())
	}
	if err != nil {
		return i.recordRefusal(ctx, a, err)
	}
	fileResult := fileView(a, &part)
	if !fresh {
		fileResult.State = "known"
	}
	i.result.Files = append(i.result.Files, fileResult)
	if !slices.Contains(i.found, part.Bundle) {
		i.found = append(i.found, part.Bundle)
	}
	return nil
}

// checkComplete returns an error if the upload is truncated or empty.
func (u *upload) checkComplete() error {
	if u.bytes != u.file.Size {
		return fault.New(
			bundle.Truncated, "bundles.Read", i18n.T("bundles.uploadIncomplete", "The file was not uploaded completely. Select it again."),
		)
	}
	if u.chunks == 0 {
		return fault.New(bundle.NotABundle, "bundles.Read", i18n.T("bundles.empty", "This file is empty."))
	}
	return nil
}

// recordRefusal notes that a file cannot be read. It returns the error instead if that would affect every file, which ends the job.
func (i *importer) recordRefusal(ctx context.Context, a *upload, err error) error {
	switch fault.CodeOf(err) {
	case fault.DiskFull, fault.ReadOnly, fault.Internal:
		return err
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	i.result.Files = append(i.result.Files, operations.BundleFileResult{Name: a.file.Name, State: "refused", Trouble: errorView(err)})
	return nil
}

// fileView returns the API result for an uploaded file that was accepted as a part of a bundle.
func fileView(a *upload, part *bundle.Part) operations.BundleFileResult {
	return operations.BundleFileResult{
		Name: a.file.Name, State: "taken", Bundle: part.Bundle.String(), Number: part.Number, Parts: part.Parts,
	}
}

// importAll imports every offline bundle of which this job has received a part, and adds each outcome to the job's result. A bundle
// that fails does not stop the others; only cancellation or an internal error does.
func (i *importer) importAll(ctx context.Context) error {
	done := int64(0)
	for _, id := range i.found {
		result, err := bundle.Read(ctx, i.bundles.config.Bundle, i.bundles.inbox, id, func(int) {
			done++
			i.bundles.update(i.job, func(view *operations.BundleJob) { view.Done = done })
		})
		if err != nil && (ctx.Err() != nil || fault.CodeOf(err) == fault.Internal) {
			return err
		}
		info := i.bundles.importView(&result)
		if err != nil {
			info.Trouble = errorView(err)
		}
		i.result.Bundles = append(i.result.Bundles, info)
	}
	return nil
}

// inspect adds an uploaded part and a summary of its content to the job's result, without importing it. An invalid file is recorded as
// refused and does not end the job.
func (i *importer) inspect(ctx context.Context, a *upload) error {
	if err := a.checkComplete(); err != nil {
		return i.recordRefusal(ctx, a, err)
	}
	file, err := os.Open(a.path)
	if err != nil {
		return folderFault(err, "bundles.look")
	}
	defer file.Close()
	part, inside, err := bundle.Inspect(ctx, i.bundles.config.Bundle, file)
	if part.Parts == 0 {
		return i.recordRefusal(ctx, a, err)
	}
	i.result.Files = append(i.result.Files, fileView(a, &part))
	at := slices.IndexFunc(i.result.Bundles, func(info operations.BundleInfo) bool { return info.Bundle == part.Bundle.String() })
	if at < 0 {
		at = len(i.result.Bundles)
		info := i.bundles.info(&bundle.PendingBundle{Part: part})
		for number := 1; number <= part.Parts; number++ {
			info.Missing = append(info.Missing, number)
		}
		i.result.Bundles = append(i.result.Bundles, info)
	}
	info := &i.result.Bundles[at]
	info.Missing = slices.DeleteFunc(info.Missing, func(n int) bool { return n == part.Number })
	info.Here = append(info.Here, part.Number)
	slices.Sort(info.Here)
	if err != nil {
		info.Trouble = errorView(err)
		return nil
	}
	info.Closed += inside.Closed
	i.bundles.addInspected(info, &inside)
	return nil
}
