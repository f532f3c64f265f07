package cluster

import (
	"bufio"
	"context"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// History exports the committed history of every space on this device, in a form that can be verified without the device. Tentative
// edits are left out. It fails with store.Trimmed if this device no longer keeps every commit.
func (r *Replica) History(ctx context.Context, w io.Writer) error {
	out := bufio.NewWriterSize(w, 1<<16)
	head := audit.Head{Cluster: r.Trust.Membership().Cluster.String(), Made: r.wall().UTC()}
	file, err := audit.NewWriter(out, head)
	if err != nil {
		return err
	}
	h := historyWriter{replica: r, file: file, written: map[record.DeviceID]bool{}}
	for _, f := range r.Store.Frontiers() {
		if err := h.writeSpace(ctx, f); err != nil {
			return err
		}
	}
	return out.Flush()
}

// historyWriter writes one audit export.
type historyWriter struct {
	replica *Replica
	file    *audit.Writer
	written map[record.DeviceID]bool
}

// writeSpace writes the commits of a space up to the frontier f, and then the frontier itself. It fails with store.Trimmed if a commit
// is no longer retained.
func (h *historyWriter) writeSpace(ctx context.Context, f record.Frontier) error {
	for next := uint64(1); next <= f.Commit; {
		if err := ctx.Err(); err != nil {
			return err
		}
		commits, err := h.replica.Store.CommitsWithRedacted(f.Space, next, limit.BatchBytes)
		if err != nil {
			return err
		}
		if len(commits) == 0 {
			return fault.New(
				store.Trimmed,
				"program.History",
				i18n.T(
					"cluster.historyTrimmed",
					"This device no longer has the complete history of “{{.space}}”. Export the history on a device that has been in the cluster from the start.",
					"space", f.Space,
				),
			)
		}
		for i := range commits {
			if next > f.Commit {
				break
			}
			if err := h.writeCommit(f.Space, next, &commits[i]); err != nil {
				return err
			}
			next++
		}
	}
	return h.file.WriteEnd(f)
}

// writeCommit writes one signed commit, preceded by its device's key if that is not written yet. It fails with store.Trimmed for an
// erased commit whose resulting hash is unknown.
func (h *historyWriter) writeCommit(space record.Space, number uint64, c *store.Commit) error {
	edit, err := record.Open(c.Sealed)
	if err != nil {
		return err
	}
	if err := h.writeDevice(edit.ID.Device); err != nil {
		return err
	}
	if c.Redacted && c.After == (record.Hash{}) {
		return fault.New(
			store.Trimmed,
			"program.History",
			i18n.T(
				"cluster.historyErased",
				"The content of entry {{.number}} of “{{.space}}” was erased by a node that no longer had the complete history. Export the history on a device that has been in the cluster from the start.",
				"number", number, "space", space,
			),
		)
	}
	return h.file.WriteCommit(&audit.Commit{
		Space: space, Number: number, Generation: c.Generation, Time: c.Time, Outcome: c.Outcome,
		Header: c.Sealed.Header, Payload: c.Sealed.Payload, Signature: c.Sealed.Signature, Removed: c.Redacted,
	}, c.After)
}

// writeDevice writes a device's name and key before its first edit. A device whose key is unknown here is left out, which the
// verification reports.
func (h *historyWriter) writeDevice(device record.DeviceID) error {
	key := h.replica.Roster.KeyOf(device)
	if h.written[device] || key == nil {
		return nil
	}
	h.written[device] = true
	row, _ := h.replica.Tables.Row(record.ID(device))
	return h.file.WriteDevice(audit.Device{ID: device.String(), Name: row.Title, Key: key})
}

// Signer returns this device, which signs audit exports.
func (r *Replica) Signer() audit.Signer { return r.device }
