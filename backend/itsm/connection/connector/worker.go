package connector

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/remote"
	"holdfast/backend/scheduler"
)

// Worker does one job of one connection, such as its incoming or outgoing direction, and records the progress.
type Worker struct {
	ID           record.ID // of the progress record
	Connection   *record.State
	ConfiguredAt clock.Stamp // when the connection or its secret last changed
	// Revision is a further comparable value whose change restarts the worker. It may be nil.
	Revision  any
	Succeeded bool // it has succeeded since it was last started

	runner *Runner
}

// RetryMax is the longest pause that a worker makes after a failed delivery.
const RetryMax = time.Minute

// NewWorker returns the worker for a connection's job. The job's name is that for connection.ProgressID.
func (r *Runner) NewWorker(conn *record.State, job string) *Worker {
	return &Worker{ID: connection.ProgressID(conn.ID, job), Connection: conn, ConfiguredAt: conn.Changed.At, runner: r}
}

// Work serves a connection until that fails or ctx ends.
type Work = func(ctx context.Context) error

// ConnectionJob returns the job that has a worker for one direction of each active connection of some kinds. A worker restarts when its
// connection, secret or revision changes. The job fails while one of the connections shows an error.
func (r *Runner) ConnectionJob(name string, label i18n.Text, direction string, workOf func(*Worker) Work, kinds ...string) scheduler.Job {
	list := func(ctx context.Context) (workers scheduler.Workers, failure error) {
		r.CatchUp(ctx)
		records, workers := r.Desk.CommittedRecords(), scheduler.Workers{}
		for _, state := range connectionservice.Active(records, kinds...) {
			if !slices.Contains(connection.Jobs(state), direction) {
				continue
			}
			w := r.NewWorker(state, direction)
			for _, holder := range connection.SecretHolders(state) {
				if secret := records.Get(connection.SecretID(holder.ID)); secret != nil {
					w.ConfiguredAt = max(w.ConfiguredAt, secret.Changed.At)
				}
			}
			work := workOf(w) // It may set the revision.
			workers[[...]any{w.ID, state.Changed, w.ConfiguredAt, w.Revision}] = w.supervised(work)
			if progress := records.Get(w.ID); progress != nil && progress.Text(connection.FieldError) != "" {
				failure = w.failure(connectionservice.TroubleOf(progress))
			}
		}
		return workers, cmp.Or(records.Err(), failure)
	}
	return scheduler.Job{Name: name, Label: label, Pause: r.PollInterval, Retry: r.PollInterval, Workers: list, SharesCause: true}
}

// failure returns an error that names the connection. It leaves out the server's response, which may repeat a secret.
func (w *Worker) failure(cause i18n.Text) error {
	return scheduler.FailureOf(w.Connection.Text(trait.FieldTitle), fault.Unavailable, cause)
}

// supervised returns work that also records its failure, and pauses if the server asks for that.
func (w *Worker) supervised(work Work) Work {
	return func(ctx context.Context) error {
		w.Succeeded = false
		err := work(ctx)
		if backoff := remote.Backoff(err); backoff > 0 { // retrying sooner would prolong the throttling
			w.reportFailure(ctx, err)
			wakeup.Sleep(ctx, backoff)
			return nil
		}
		// Servers end sessions, for example when a token expires. That is only a problem if the next one fails too.
		if w.Succeeded || ctx.Err() != nil {
			return nil
		}
		w.reportFailure(ctx, err)
		return w.failure(fault.MessageOf(err))
	}
}

// UpdateProgress saves fields on the worker's progress record, creating it if necessary. It adds the connection's id to the given map.
func (w *Worker) UpdateProgress(ctx context.Context, fields map[string]record.Value) error {
	fields[connection.FieldConnection] = record.Ref(w.Connection.ID)
	return w.runner.Upsert(ctx, desk.Creation{ID: w.ID, Kind: connection.KindProgress, Fields: fields})
}

// ReportSuccess clears the last error on the worker's progress record. It also saves position there, which tells the next run where to
// continue, such as the bookmark of a mailbox.
func (w *Worker) ReportSuccess(ctx context.Context, position any) error {
	w.Succeeded = true
	return w.UpdateProgress(ctx, map[string]record.Value{
		connection.FieldError: nil, connection.FieldLastResponse: nil, connection.FieldPosition: connection.EncodePosition(position),
	})
}

// reportFailure stores and logs an error, unless the progress record already shows it.
func (w *Worker) reportFailure(ctx context.Context, failure error) {
	sentence := fault.SentenceOf(failure)
	if before := w.Progress(); before != nil && before.Text(connection.FieldError) == sentence && before.Changed.At >= w.ConfiguredAt {
		return
	}
	fields := map[string]record.Value{
		connection.FieldError: record.Text(sentence), connection.FieldLastResponse: w.SanitiseResponse(errors.Unwrap(failure)),
	}
	if err := w.UpdateProgress(ctx, fields); ctx.Err() == nil {
		w.runner.Log.Warn("a connection failed", "connection", w.Connection.ID, "reason", sentence, "recorded", err == nil)
	}
}

// Progress returns the record in which the worker saves its position and last error, or nil if there is none yet.
func (w *Worker) Progress() *record.State { return w.runner.Desk.Records().Get(w.ID) }

const responseBytesMax = 400

// SanitiseResponse prepares a server's response for storage: it is shortened, and secrets are removed in case the server repeats them.
func (w *Worker) SanitiseResponse(response any) record.Value {
	if response == nil {
		return nil
	}
	words := fmt.Sprint(response)
	for _, holder := range connection.SecretHolders(w.Connection) {
		if secret, err := w.runner.Secret(holder); err == nil {
			words = strings.ReplaceAll(words, secret, "…")
		}
	}
	return record.Text(strings.ToValidUTF8(strings.Join(strings.Fields(words[:min(len(words), responseBytesMax)]), " "), ""))
}
