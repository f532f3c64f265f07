package connector

import (
	"cmp"
	"context"
	"io"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/scheduler"
)

// Source decides which deliveries the edits of records trigger for one kind of connection.
type Source struct {
	// Connections returns the connections through which it sends.
	Connections func(*desk.RecordCache) []*record.State
	// Add adds the deliveries for a change. It gets those of its connections that existed at the time.
	Add func(b *Batch, change *Change, connections []*record.State)
	// AddOvertaken, if set, adds the deliveries for the edits that a record's transfer to another space has erased from the log.
	AddOvertaken func(b *Batch, id record.ID, transferred clock.Stamp)
}

// Change is a committed edit of one record.
type Change struct {
	State     *record.State // as it is now
	Edit      *record.Edit
	Outcome   *record.Outcome
	Committed clock.Stamp
}

// DeliveriesJob returns the job that reads the committed log and creates the deliveries that the sources ask for.
func DeliveriesJob(p *scheduler.Poller, sources ...Source) scheduler.Job {
	d := &dispatcher{Poller: p, sources: sources}
	job := p.Task("deliveries", i18n.T("jobs.deliveries", "Preparing emails, webhook calls and chat messages"), d.dispatchNewCommits)
	job.Stopped = func() { d.next = nil } // The next leader moves the saved position.
	return job
}

// dispatcher is the state of the DeliveriesJob. Delivery ids are derived from the edit, so reading the log twice creates no duplicates.
type dispatcher struct {
	*scheduler.Poller
	sources     []Source
	connections [][]*record.State       // of each source, in the current run
	next        map[record.Space]uint64 // the next commit to read in each space
}

const logBatchBytes = 256 << 10

// dispatchNewCommits creates the deliveries for the unread commits of all spaces. It does nothing while no source has a connection.
func (d *dispatcher) dispatchNewCommits(ctx context.Context, _ *scheduler.Poller) error {
	records := d.Desk.CommittedRecords()
	d.connections = nil
	for _, source := range d.sources {
		d.connections = append(d.connections, source.Connections(records))
	}
	connections := slices.Concat(d.connections...)
	if d.next == nil || len(connections) == 0 {
		d.next = map[record.Space]uint64{}
	}
	for _, frontier := range d.Store.Frontiers() {
		for len(connections) > 0 && d.next[frontier.Space] <= frontier.Commit && ctx.Err() == nil {
			if err := d.readBatch(ctx, frontier.Space, connections); err != nil {
				delete(d.next, frontier.Space)
				return err
			}
		}
	}
	return records.Err()
}

// readBatch commits the deliveries that the next commits of a space trigger, and saves its position at most once a minute. The first
// call for a space only finds where to start: at the saved position, but no earlier than the oldest connection or lookbackMax ago.
func (d *dispatcher) readBatch(ctx context.Context, space record.Space, connections []*record.State) (err error) {
	progressID := connection.ProgressID(uuid.Nil, string(space))
	savedPosition := connection.DecodePosition[clock.Stamp](d.Desk.Records().Get(progressID))
	if d.next[space] == 0 {
		oldest := slices.MinFunc(connections, func(a, b *record.State) int { return cmp.Compare(a.Created.At, b.Created.At) })
		// A mailbox that only received mail for a year must not send that year's replies now.
		d.next[space], err = d.Store.LogSince(
			space, max(savedPosition, clock.At(oldest.Created.At.Time()), clock.At(d.Now().Add(-lookbackMax))),
		)
		return err
	}
	commits, err := d.Store.CommitsWithRedacted(space, d.next[space], logBatchBytes)
	if err != nil || len(commits) == 0 {
		return cmp.Or(err, io.ErrNoProgress)
	}
	d.CatchUp(ctx)
	batch, hasRelevantEdits := NewBatch(d.Desk.CommittedRecords(), d.Site), false
	for i := range commits {
		hasRelevantEdits = d.addCommit(batch, &commits[i]) || hasRelevantEdits
	}
	if err := cmp.Or(batch.Err(), d.Commit(ctx, batch.Drafts()...)); err != nil {
		return err
	}
	d.next[space] += uint64(len(commits))
	if at := commits[len(commits)-1].Time; hasRelevantEdits && at.Time().Sub(savedPosition.Time()) > time.Minute {
		return d.Upsert(ctx, desk.Creation{
			ID: progressID, Kind: connection.KindProgress,
			Fields: map[string]record.Value{connection.FieldPosition: connection.EncodePosition(at)},
		})
	}
	return nil
}

// lookbackMax is how far back the log is read at most.
const lookbackMax = 7 * 24 * time.Hour

// addCommit adds the deliveries for each record that a commit changed, and reports whether the commit may trigger any. Redacted commits,
// silent edits and internal kinds trigger none.
func (d *dispatcher) addCommit(b *Batch, commit *store.Commit) (isRelevant bool) {
	var outcome record.Outcome
	edit, err := record.Open(commit.Sealed)
	if commit.Redacted || err != nil {
		return false
	}
	for _, source := range d.sources {
		if source.AddOvertaken != nil && edit.IsTransfer() {
			source.AddOvertaken(b, edit.Mutations[0].Record, commit.Time)
		}
	}
	if delivery, isDelivered := record.DeliveryIn(edit.Mutations); isDelivered {
		edit = delivery.AsOriginal(edit) // notices name the edit of its author
	}
	if connectionservice.IsSilent(edit) || record.DecodeOutcome(commit.Outcome, &outcome) != nil {
		return false
	}
	isLater := func(conn *record.State) bool { return commit.Time.Time().Before(conn.Created.At.Time()) }
	for _, id := range outcome.Records() {
		state := b.Records.Get(id)
		if state == nil || d.Desk.Kinds().Has(state.Kind, trait.Internal) {
			continue
		}
		change := &Change{State: state, Edit: edit, Outcome: &outcome, Committed: commit.Time}
		for i, source := range d.sources {
			source.Add(b, change, slices.DeleteFunc(slices.Clone(d.connections[i]), isLater))
		}
	}
	return true
}
