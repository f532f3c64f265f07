package apiimport

import (
	"bufio"
	"cmp"
	"context"
	"io"
	"net/http"
	"path"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/migration"
)

// downloads holds the files that were downloaded for one ticket, by their id in the tool.
type downloads = map[string]attachment.File

// importBatch brings the records of some listed tickets up to date. During the reconciliation it skips none, and compares them afterwards.
func (r *runner) importBatch(ctx context.Context, listed []*migration.Ticket) error {
	isReconciling := r.run.Phase == migration.PhaseReconciling
	var tickets []*migration.Ticket
	for _, t := range listed {
		state, err := r.tickets.Find(t)
		if err != nil {
			return err
		}
		if r.run.Phase == migration.PhaseImporting && !r.run.IsScheduled && state.Kind != "" &&
			state.Created.At.Time().After(r.run.Started) {
			r.run.Progress.Created++ // it was saved just before an interruption
		}
		if isReconciling || !r.tickets.IsCurrent(t, state) {
			tickets = append(tickets, t)
		}
	}
	tickets, err := r.tool.Complete(ctx, tickets)
	if err != nil {
		return err
	}
	files := map[*migration.Ticket]downloads{}
	for _, t := range tickets {
		if files[t], err = r.downloadFiles(ctx, t); err != nil {
			return err
		}
	}
	if err := r.save(ctx, tickets, files); err != nil || !isReconciling {
		return err
	}
	return r.compare(ctx, tickets)
}

// downloadFiles stores the files that a ticket's record lacks. One that the tool does not deliver whole is left for the next attempt.
func (r *runner) downloadFiles(ctx context.Context, t *migration.Ticket) (downloads, error) {
	state, err := r.tickets.Find(t)
	if err != nil {
		return nil, err
	}
	if !r.tickets.Refusal(t, state).IsZero() {
		r.run.Progress.Failed++
		return nil, nil
	}
	stored, missing := downloads{}, exchange.MissingFiles(t, state)
	for _, file := range missing {
		var content attachment.File
		err := r.tool.Download(ctx, file, func(body io.Reader) (err error) {
			buffered := bufio.NewReader(body)
			start, _ := buffered.Peek(512) // a shorter file is no error
			content.Media = attachment.NormaliseMediaType(cmp.Or(file.Media, http.DetectContentType(start)))
			content.Name = attachment.SanitiseName(cmp.Or(file.Name, file.ID+"."+path.Base(content.Media)))
			content.Blob, content.Size, err = r.node.Store.Blobs().Put(ctx, buffered)
			return err
		})
		if err == nil && cmp.Or(file.Size, content.Size) == content.Size {
			stored[file.ID] = content
		} else if err != nil && !fault.Is(err, fault.NotFound) && !fault.Is(err, fault.Invalid) {
			return nil, err
		}
	}
	if len(stored) < len(missing) {
		r.run.Progress.Failed++
	}
	return stored, nil
}

// editsPerTicketMax ends the rounds for a long ticket even if the leader keeps refusing its edits.
const editsPerTicketMax = 200

// save commits the tickets as edits of the system. A ticket that does not fit into one edit takes several rounds.
func (r *runner) save(ctx context.Context, tickets []*migration.Ticket, files map[*migration.Ticket]downloads) error {
	r.writing.Lock()
	defer r.writing.Unlock()
	space := r.space()
	for round := 0; len(tickets) > 0 && round < editsPerTicketMax; round++ {
		var allowed []exchange.Item
		var unfinished []*migration.Ticket
		drafted := map[record.ID]bool{}
		for _, t := range tickets {
			state, err := r.tickets.Find(t)
			if err != nil {
				return err
			}
			if drafted[state.ID] { // ServiceNow allows two tickets with one number, and the second needs another id
				unfinished = append(unfinished, t)
				continue
			}
			if !r.tickets.Refusal(t, state).IsZero() {
				continue
			}
			items, more, err := r.tickets.Items(t, state, files[t])
			if err != nil {
				return err
			}
			for _, item := range items {
				if !r.allows(item, space) {
					r.reportHeld(t.Number, record.ID{})
					more = false
				} else if allowed = append(allowed, item); !item.Referenced && item.IsNew {
					r.run.Progress.Created++
				} else if !item.Referenced && round == 0 {
					r.run.Progress.Updated++
				}
			}
			if drafted[state.ID] = true; more {
				unfinished = append(unfinished, t)
			}
		}
		if err := r.store(ctx, allowed); err != nil {
			return err
		}
		tickets = unfinished
	}
	return nil
}

// reportHeld counts a ticket whose edit goes beyond the import's authority, and names it in the reconciliation.
func (r *runner) reportHeld(number string, id record.ID) {
	r.run.HasHeld = true
	r.run.Progress.Failed++
	if r.run.Phase != migration.PhaseImporting { // the reconciliation meets it again
		r.addDifference(number, id, connection.ChangesHeld)
	}
}
