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
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/remote"
	"holdfast/backend/remote/clouddirectory"
	"holdfast/backend/scheduler"
)

// job handles one direction, incoming or outgoing, of one connection.
type job struct {
	*Connector
	id           record.ID
	connection   *record.State
	configuredAt clock.Stamp
	responsible  record.ID // on whose behalf the current directory sync writes
	succeeded    bool      // it has succeeded since it was last started
	entraCache   *clouddirectory.EntraCache
}

const retryMax = time.Minute

// connectionJob returns the job that has a worker for one direction of each active connection of some kinds. A worker restarts when its
// connection or secret changes, or its directory is confirmed. The job fails while one of the connections shows an error.
func (c *Connector) connectionJob(name string, label i18n.Text, serves func(kind string) bool, direction string) scheduler.Job {
	var caches map[record.ID]*clouddirectory.EntraCache // editing a setting does not read the whole tenant again
	list := func(ctx context.Context) (workers scheduler.Workers, failure error) {
		c.CatchUp(ctx)
		records, previous := c.desk.CommittedRecords(), caches
		workers, caches = scheduler.Workers{}, map[record.ID]*clouddirectory.EntraCache{}
		for _, state := range integrationservice.Connections(records) {
			if !serves(state.Kind) || !connection.IsActive(state) || !slices.Contains(connection.Jobs(state), direction) {
				continue
			}
			j := &job{Connector: c, id: connection.ProgressID(state.ID, direction), connection: state, configuredAt: state.Changed.At}
			j.entraCache = cmp.Or(previous[j.id], &clouddirectory.EntraCache{})
			caches[j.id] = j.entraCache
			for _, holder := range connection.SecretHolders(state) {
				if secret := records.Get(connection.SecretID(holder.ID)); secret != nil {
					j.configuredAt = max(j.configuredAt, secret.Changed.At)
				}
			}
			isConfirmed := connection.IsDirectory(state.Kind) && integrationservice.AuthorityOf(records, state).IsConfirmed()
			workers[[...]any{j.id, state.Changed, j.configuredAt, isConfirmed}] = j.worker(direction)
			if progress := records.Get(j.id); progress != nil && progress.Text(connection.FieldError) != "" {
				failure = j.failure(integrationservice.TroubleOf(progress))
			}
		}
		return workers, cmp.Or(records.Err(), failure)
	}
	return scheduler.Job{Name: name, Label: label, Pause: c.PollInterval, Retry: c.PollInterval, Workers: list, SharesCause: true}
}

// failure returns an error that names the connection. It leaves out the server's response, which may repeat a secret.
func (j *job) failure(cause i18n.Text) error {
	return scheduler.FailureOf(j.connection.Text(trait.FieldTitle), fault.Unavailable, cause)
}

// worker returns the function that serves the connection until that fails, and then records the failure. direction is connection.Inbound
// or connection.Outbound, and selects for example whether a mailbox receives or sends.
func (j *job) worker(direction string) func(context.Context) error {
	work := j.runDirectorySync
	switch j.connection.Kind + direction {
	case connection.KindMailbox + connection.Inbound:
		work = newMailReader(j).run
	case connection.KindMailbox + connection.Outbound:
		work = newMailSender(j).run
	case connection.KindWebhook + connection.Outbound:
		work = j.runWebhook
	case connection.KindChannel + connection.Outbound:
		work = j.runChannel
	}
	return func(ctx context.Context) error {
		j.succeeded = false
		err := work(ctx)
		if backoff := remote.Backoff(err); backoff > 0 { // retrying sooner would prolong the throttling
			j.reportFailure(ctx, err)
			wakeup.Sleep(ctx, backoff)
			return nil
		}
		// Servers end sessions, for example when a token expires. That is only a problem if the next one fails too.
		if j.succeeded || ctx.Err() != nil {
			return nil
		}
		j.reportFailure(ctx, err)
		return j.failure(fault.MessageOf(err))
	}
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
