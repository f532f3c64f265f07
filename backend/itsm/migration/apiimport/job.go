// Package apiimport runs the imports by API on the leader. It saves a checkpoint in the replicated store after each page of tickets, so
// that a restarted or new leader continues where the last one stopped.
package apiimport

import (
	"context"
	"fmt"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// node is the leader on which an import runs. Its services provide the configuration and the labels of values.
type node struct {
	*connector.Runner
	Services *site.Services
}

// importer runs the previews and imports of one node.
type importer struct {
	node *node
	// writing is held while a batch of tickets is matched and saved, because two imports may name the same people and tickets.
	writing sync.Mutex
}

type workerKey struct {
	id       record.ID
	job      string
	revision string // of the settings and the secret
	request  migration.Request
}

// Job returns the leader's job that runs the previews and imports that are due, and cancels those whose settings, secret or request change.
func Job(r *connector.Runner, v *site.Services) scheduler.Job {
	return scheduler.Job{
		Name: "api-imports", Label: i18n.T("jobs.apiImports", "Imports by API"),
		Pause: r.PollInterval, Retry: time.Minute, Workers: (&importer{node: &node{r, v}}).workers, SharesCause: true,
	}
}

func sleep(ctx context.Context, pause time.Duration) error {
	wakeup.Sleep(ctx, pause)
	return ctx.Err()
}

// workers returns a worker for each of the latest committed requests. It fails while an import that has not been stopped shows an error.
func (im *importer) workers(ctx context.Context) (_ scheduler.Workers, failure error) {
	wanted, d := scheduler.Workers{}, im.node.Desk
	for _, id := range d.Having(migration.Kind, nil) {
		for _, job := range []string{migration.PreviewRequestJob, migration.RequestJob} {
			records, isRetry := d.CommittedRecords(), scheduler.IsRetry(ctx)
			key, state := currentKey(records, id, job)
			if state == nil {
				continue
			}
			wanted[key] = func(ctx context.Context) error {
				defer func() { isRetry = false }()
				return im.runIfDue(ctx, key, state, isRetry)
			}
			cause := service.Progress[migration.Run](records, id, migration.RunJob).Error.Text()
			if job == migration.RequestJob && !cause.IsZero() {
				failure = scheduler.FailureOf(state.Text(trait.FieldTitle), fault.Unavailable, cause)
			}
		}
	}
	return wanted, failure
}

// runIfDue answers a request, continues an unfinished run or updates an offline copy.
func (im *importer) runIfDue(ctx context.Context, key workerKey, state *record.State, isRetry bool) error {
	if current, _ := currentKey(im.node.Desk.CommittedRecords(), key.id, key.job); current != key {
		return nil // this worker is about to be replaced
	}
	records := im.node.Desk.Records()
	session := &session{node: im.node, state: state, settings: migration.SettingsOf(state)}
	if key.job == migration.PreviewRequestJob {
		if service.Progress[migration.Preview](records, key.id, migration.PreviewJob).Request == key.request.ID {
			return nil
		}
		return session.preview(ctx, key.request)
	}
	saved := service.Progress[migration.Run](records, key.id, migration.RunJob)
	if saved.HasHeld && accessservice.AuthorityOf(records, state).IsConfirmed() {
		saved.HasHeld, saved.Request = false, "" // the request counts as new
	}
	if isRetry {
		saved.RetryAt = time.Time{}
	}
	run, due := saved.Due(&session.settings, key.request, key.revision, im.node.Now())
	if !due {
		return nil
	}
	r := &runner{session: session, run: run, saved: run, revision: key.revision, writing: &im.writing, readers: key.request.Readers}
	return r.execute(ctx)
}

// currentKey returns the key of an import's latest request, and its record. The record is nil if nothing is requested.
func currentKey(records *desk.RecordCache, id record.ID, job string) (workerKey, *record.State) {
	request := service.Progress[migration.Request](records, id, job)
	state := records.Get(id) // read after the request, so that it includes what was saved together with it
	if state == nil || state.Archived || request.ID == "" || request.Action == migration.ActionStop {
		return workerKey{}, nil
	}
	revision := state.Changed.Edit.String()
	if secret := records.Get(connection.SecretID(id)); secret != nil {
		revision = fmt.Sprint(revision, " ", secret.Changed.Edit.String())
	}
	return workerKey{id, job, revision, request}, state
}
