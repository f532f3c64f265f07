package imports

import (
	"context"
	"errors"
	"io"
	"path"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange"
	"holdfast/backend/site"
)

// rejectedRowsKept is how long the encrypted upload outlasts an import that has rejected rows.
const rejectedRowsKept = time.Hour

// rejectedRows are the rows of a table that the last dry run or import of a job rejected.
type rejectedRows struct {
	original *exchange.OriginalRows
	lines    []int
	until    time.Time // zero until the import is done
}

// noteRejectedRows offers the rows that a complete pass over a table has rejected. The caller holds mu.
func (j *job) noteRejectedRows(plan *ImportPlan, s *source, summary *exchange.Summary) {
	if s.original != nil && len(summary.ProblemLines) > 0 {
		j.rejected, plan.RejectedRowsID = &rejectedRows{original: s.original, lines: summary.ProblemLines}, j.view.ID
	}
}

// releaseUpload deletes the file of a job that has ended, or keeps it a while for its rejected rows. The caller holds mu.
func (im *Imports) releaseUpload(j *job) {
	if j.view.State != "done" || j.rejected == nil {
		j.removeUpload()
		return
	}
	j.rejected.until = im.config.Wall().Add(rejectedRowsKept)
	time.AfterFunc(rejectedRowsKept, (&job{path: j.path}).removeUpload) // The timer must not keep an evicted job in memory.
}

// RejectedRows returns a file name, and a function that writes the header row and all rejected rows of a table as CSV. Only the person who
// uploaded the file gets them, because their cells are subject to no restriction and may hold passwords.
func (im *Imports) RejectedRows(ctx context.Context, id string) (name string, write func(io.Writer) error, err error) {
	const op = "imports.RejectedRows"
	j, err := im.find(id)
	if err != nil {
		return "", nil, err
	}
	if site.ActorFrom(ctx, im.config.Actor).Person != j.uploader {
		return "", nil, fault.New(
			fault.Forbidden, op, i18n.T("imports.otherUploader", "Only the person who uploaded the file can download its rejected rows."),
		)
	}
	im.mu.Lock()
	defer im.mu.Unlock()
	rejected, request := j.rejected, j.request
	if rejected == nil || j.view.State != "planned" && (j.view.State != "done" || im.config.Wall().After(rejected.until)) {
		return "", nil, fault.New(fault.NotFound, op, i18n.T(
			"imports.noRejectedRows",
			"There are no rejected rows to download. They are kept only for tables, until an hour after the import. Check the file again.",
		))
	}
	return strings.TrimSuffix(request.Name, path.Ext(request.Name)) + "-rejected.csv", func(to io.Writer) error {
		file, err := im.box.Open(j.path)
		if err != nil {
			return err
		}
		s := &source{file: file, content: file, name: request.Name}
		if _, err = s.unzipTable(request); err == nil {
			err = rejected.original.Copy(to, s.content, rejected.lines)
		}
		return errors.Join(err, file.Close())
	}, nil
}
