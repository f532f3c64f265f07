// Package apiimport runs the imports by API on the leader. It saves a checkpoint in the replicated store after each page of tickets, so
// that a restarted or new leader continues where the last one stopped.
package apiimport

import (
	"context"
	"fmt"
	"sync"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/integration/connector"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
)

// supervisor starts the previews and runs that are due, and cancels those whose settings, secret or request have changed.
type supervisor struct {
	node    *connector.Connector
	workers map[workerKey]*worker
	// writing is held while a batch of tickets is matched and saved, because two imports may name the same people and tickets.
	writing sync.Mutex
}

type workerKey struct {
	id       record.ID
	job      string
	revision string // of the settings and the secret
	request  migration.Request
}

type worker struct {
	cancel context.CancelFunc
	done   chan struct{}
}

// Run runs the imports whenever this node is the leader, until ctx ends.
func Run(ctx context.Context, node *connector.Connector) {
	s := &supervisor{node: node, workers: map[workerKey]*worker{}}
	defer s.stopExcept(nil)
	for sleep(ctx, node.PollInterval) == nil {
		wanted := s.requests()
		s.stopExcept(wanted)
		for key, state := range wanted {
			if s.workers[key] == nil {
				s.startIfDue(ctx, key, state)
			}
		}
	}
}

func sleep(ctx context.Context, pause time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(pause):
	}
	return ctx.Err()
}

// requests returns the latest committed requests of all imports, with their records. A follower has none.
func (s *supervisor) requests() map[workerKey]*record.State {
	if !s.node.IsLeader() {
		return nil
	}
	wanted, d := map[workerKey]*record.State{}, s.node.Services.Desk
	for _, id := range d.Having(migration.Kind, nil) {
		for _, job := range []string{migration.PreviewRequestJob, migration.RequestJob} {
			records := d.CommittedRecords()
			request := service.Progress[migration.Request](records, id, job)
			state := records.Get(id) // read after the request, so that it includes what was saved together with it
			if state == nil || state.Archived || request.ID == "" {
				continue
			}
			revision := state.Changed.Edit.String()
			if secret := records.Get(connection.SecretID(id)); secret != nil {
				revision = fmt.Sprint(revision, " ", secret.Changed.Edit.String())
			}
			wanted[workerKey{id, job, revision, request}] = state
		}
	}
	return wanted
}

// stopExcept stops the workers that are not wanted, and forgets those that have ended.
func (s *supervisor) stopExcept(wanted map[workerKey]*record.State) {
	for key, w := range s.workers {
		if wanted[key] == nil {
			w.cancel()
			<-w.done
		}
		select {
		case <-w.done:
			delete(s.workers, key)
		default:
		}
	}
}

// startIfDue starts a worker if a request is unanswered, a run is unfinished, or an offline copy needs its update.
func (s *supervisor) startIfDue(ctx context.Context, key workerKey, state *record.State) {
	records := s.node.Services.Desk.Records()
	session := &session{node: s.node, state: state, settings: migration.SettingsOf(state)}
	var work func(context.Context) error
	if key.job == migration.PreviewRequestJob {
		if service.Progress[migration.Preview](records, key.id, migration.PreviewJob).Request == key.request.ID {
			return
		}
		work = func(ctx context.Context) error { return session.preview(ctx, key.request) }
	} else {
		saved := service.Progress[migration.Run](records, key.id, migration.RunJob)
		if saved.HasHeld && integrationservice.AuthorityOf(records, state).IsConfirmed() {
			saved.HasHeld, saved.Request = false, "" // the request counts as new
		}
		run, due := saved.Due(&session.settings, key.request, key.revision, s.node.Services.Now())
		if !due {
			return
		}
		work = (&runner{session: session, run: run, saved: run, revision: key.revision, writing: &s.writing}).execute
	}
	ctx, cancel := context.WithCancel(ctx)
	w := &worker{cancel, make(chan struct{})}
	s.workers[key] = w
	go func() {
		defer close(w.done)
		defer cancel()
		if err := work(ctx); err != nil && ctx.Err() == nil {
			s.node.Log.Error("the progress of an API import could not be saved", "error", err)
			_ = sleep(ctx, time.Minute) // each attempt contacts the tool
		}
	}()
}
