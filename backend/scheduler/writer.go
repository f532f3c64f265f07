package scheduler

import (
	"cmp"
	"context"
	"io"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Writer saves the system's edits on a node. It is safe for concurrent use.
type Writer struct {
	Desk  *desk.Desk
	Store *store.Store
	// CatchUp waits until the query tables reflect everything in the store.
	CatchUp func(context.Context)
	// Site is the code of this device's site.
	Site string
}

// Write stores edits durably and waits until the query tables show them. It does not wait for their commit; pass the ids to Await for that.
func (w *Writer) Write(ctx context.Context, drafts ...record.Draft) (ids []record.EditID, err error) {
	defer w.CatchUp(ctx)
	return w.Append(ctx, drafts)
}

// Append stores edits even if ctx has ended, because a delivery that a server has accepted must be recorded.
func (w *Writer) Append(ctx context.Context, drafts []record.Draft) (ids []record.EditID, err error) {
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		more, err := w.Store.Append(context.WithoutCancel(ctx), batch...)
		if err != nil {
			return nil, err
		}
		ids = append(ids, more...)
	}
	return ids, nil
}

// Await returns when the leader has decided the edits and the query tables show the result, or when ctx ends.
func (w *Writer) Await(ctx context.Context, ids []record.EditID) error {
	if len(ids) == 0 {
		return nil
	}
	changes := w.Store.Subscribe(1)
	defer changes.Close()
	for len(ids) > 0 && ctx.Err() == nil {
		if _, pending := w.Store.PendingEdit(ids[0]); !pending {
			ids = ids[1:]
			continue
		}
		select {
		case <-changes.C():
		case <-ctx.Done():
		}
	}
	w.CatchUp(ctx)
	return ctx.Err()
}

// Commit stores edits and waits until the leader has decided them. An edit that the leader parks instead of applying is not an error.
func (w *Writer) Commit(ctx context.Context, drafts ...record.Draft) error {
	ids, err := w.Append(ctx, drafts)
	if err != nil {
		return err
	}
	return w.Await(ctx, ids)
}

// CommitInBatches is like Commit, but lets the leader decide each batch before it stores the next.
func (w *Writer) CommitInBatches(ctx context.Context, drafts []record.Draft) error {
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err := w.Commit(ctx, batch...); err != nil {
			return err
		}
	}
	return nil
}

// Upsert creates or updates records so that they have the given fields, and waits until that is decided.
func (w *Writer) Upsert(ctx context.Context, all ...desk.Creation) error {
	var drafts []record.Draft
	for _, creation := range all {
		more, err := w.Desk.UpsertDrafts(creation)
		if err != nil {
			return err
		}
		drafts = append(drafts, more...)
	}
	return w.Commit(ctx, drafts...)
}

// StoreFile stores content on this device and returns it as an attachment with a sanitised name and MIME type (media), without attaching
// it to a record. Attachment ids are time-ordered, so the files of one edit keep their order.
func (w *Writer) StoreFile(ctx context.Context, name, media string, content io.Reader) (attachment.File, error) {
	blob, size, err := w.Store.Blobs().Put(ctx, content)
	return attachment.File{
		ID: uuid.Must(uuid.NewV7()), Blob: blob, Size: size, Name: attachment.SanitiseName(name),
		Media: attachment.NormaliseMediaType(media),
	}, err
}

// SiteOrFirst returns the code of the site in which to create records: the named one, which may be zero, or else the organisation's first.
func (w *Writer) SiteOrFirst(records *desk.RecordCache, named record.ID) string {
	if site := cmp.Or(records.Get(named), records.FirstSite()); site != nil {
		return records.OpenSite(cmp.Or(site.Text(identity.FieldCode), w.Site))
	}
	return w.Site
}
