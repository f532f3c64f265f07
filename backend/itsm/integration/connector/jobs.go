package connector

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/remote"
	"holdfast/backend/remote/clouddirectory"
)

// supervisor runs the jobs of all connections, and restarts a job when its connection or secret changes.
type supervisor struct {
	*Connector
	jobs map[record.ID]*job // by the id of the job's progress record
}

// job handles one direction, incoming or outgoing, of one connection.
type job struct {
	*Connector
	id           record.ID
	connection   *record.State
	configuredAt clock.Stamp
	isConfirmed  bool      // whether an administrator had confirmed the directory when the job started
	responsible  record.ID // on whose behalf the current directory sync writes
	succeeded    bool      // it has succeeded since it was last started
	cancel       context.CancelFunc
	done         sync.WaitGroup
	entraCache   clouddirectory.EntraCache
}

const retryMax = time.Minute

// reconcileJobs starts and stops jobs so that they match the committed connections that are active. It restarts a job whose connection or
// secret has changed, and a directory that has been confirmed.
func (s *supervisor) reconcileJobs(ctx context.Context) error {
	records, wanted := s.desk.CommittedRecords(), map[record.ID]*job{}
	for _, state := range slices.DeleteFunc(integrationservice.Connections(records), func(conn *record.State) bool {
		return !connection.IsActive(conn)
	}) {
		changed := state.Changed.At
		for _, holder := range connection.SecretHolders(state) {
			if secret := records.Get(connection.SecretID(holder.ID)); secret != nil {
				changed = max(changed, secret.Changed.At)
			}
		}
		isConfirmed := connection.IsDirectory(state.Kind) && integrationservice.AuthorityOf(records, state).IsConfirmed()
		for _, direction := range connection.Jobs(state) {
			id := connection.ProgressID(state.ID, direction)
			j := s.jobs[id]
			if j == nil || j.configuredAt != changed || j.connection.Changed != state.Changed || j.isConfirmed != isConfirmed {
				j.stopAndWait()
				j = &job{Connector: s.Connector, id: id, connection: state, configuredAt: changed, isConfirmed: isConfirmed}
				if previous := s.jobs[id]; previous != nil {
					j.entraCache = previous.entraCache // editing a setting does not read the whole tenant again
				}
				j.start(ctx, direction)
			}
			wanted[id] = j
			delete(s.jobs, id)
		}
	}
	s.stopAll()
	s.jobs = wanted
	return records.Err()
}

// stopAll stops the connector's background jobs one by one, and waits for each to end.
func (s *supervisor) stopAll() {
	for _, j := range s.jobs {
		j.stopAndWait()
	}
}

// stopAndWait stops the job and waits for its goroutine. It does nothing for a nil job.
func (j *job) stopAndWait() {
	if j != nil {
		j.cancel()
		j.done.Wait()
	}
}

// start runs a connection's mail, directory, webhook or channel worker in a goroutine, and restarts it with increasing delays whenever it
// fails. direction is connection.Inbound or connection.Outbound, and selects for example whether a mailbox receives or sends.
func (j *job) start(ctx context.Context, direction string) {
	work := map[string]func(context.Context) error{
		connection.KindMailbox + connection.Inbound:  newMailReader(j).run,
		connection.KindMailbox + connection.Outbound: newMailSender(j).run,
		connection.KindWebhook + connection.Outbound: j.runWebhook,
		connection.KindChannel + connection.Outbound: j.runChannel,
	}[j.connection.Kind+direction]
	if connection.IsDirectory(j.connection.Kind) {
		work = j.runDirectorySync
	}
	ctx, j.cancel = context.WithCancel(ctx)
	j.done.Go(func() {
		for wait := time.Duration(0); sleep(ctx, wait); wait = min(4*wait+j.PollInterval, retryMax) {
			j.succeeded = false
			err := work(ctx)
			if backoff := remote.Backoff(err); backoff > 0 { // retrying sooner would prolong the throttling
				j.reportFailure(ctx, err)
				sleep(ctx, backoff)
				wait = 0
				// servers end sessions, for example when a token expires; that is only a problem if the next one fails too
			} else if j.succeeded {
				wait = 0
			} else if ctx.Err() == nil {
				j.reportFailure(ctx, err)
			}
		}
	})
}

// updateProgress saves fields on the job's progress record, creating it if necessary. It adds the connection's id to the given map.
func (j *job) updateProgress(ctx context.Context, fields map[string]record.Value) error {
	fields[connection.FieldConnection] = record.Ref(j.connection.ID)
	return j.upsert(ctx, desk.Creation{ID: j.id, Kind: connection.KindProgress, Fields: fields})
}

// reportSuccess clears the last error on the job's progress record. It also saves position there, which tells the next run where to
// continue, such as the bookmark of a mailbox.
func (j *job) reportSuccess(ctx context.Context, position any) error {
	j.succeeded = true
	return j.updateProgress(ctx, map[string]record.Value{
		connection.FieldError: nil, connection.FieldLastResponse: nil, connection.FieldPosition: connection.EncodePosition(position),
	})
}

// reportFailure stores and logs an error, unless the progress record already shows it.
func (j *job) reportFailure(ctx context.Context, failure error) {
	sentence := fault.SentenceOf(failure)
	if before := j.progress(); before != nil && before.Text(connection.FieldError) == sentence && before.Changed.At >= j.configuredAt {
		return
	}
	fields := map[string]record.Value{
		connection.FieldError: record.Text(sentence), connection.FieldLastResponse: j.sanitiseResponse(errors.Unwrap(failure)),
	}
	if err := j.updateProgress(ctx, fields); ctx.Err() == nil {
		j.Log.Warn("a connection failed", "connection", j.connection.ID, "reason", sentence, "recorded", err == nil)
	}
}

// progress returns the record in which the job saves its position and last error, or nil if there is none yet.
func (j *job) progress() *record.State { return j.desk.Records().Get(j.id) }

const responseBytesMax = 400

// sanitiseResponse prepares a server's response for storage: it is shortened, and secrets are removed in case the server repeats them.
func (j *job) sanitiseResponse(response any) record.Value {
	if response == nil {
		return nil
	}
	words := fmt.Sprint(response)
	for _, holder := range connection.SecretHolders(j.connection) {
		if secret, err := j.Secret(holder); err == nil {
			words = strings.ReplaceAll(words, secret, "…")
		}
	}
	return record.Text(strings.ToValidUTF8(strings.Join(strings.Fields(words[:min(len(words), responseBytesMax)]), " "), ""))
}
