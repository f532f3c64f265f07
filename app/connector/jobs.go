package connector

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/app/remote"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// crew runs the jobs of all connections, and begins one anew when its connection or its secret changes.
type crew struct {
	*Connector
	jobs map[record.ID]*job // by the id of their progress
}

// job is one direction of one connection.
type job struct {
	*Connector
	id      record.ID
	of      *record.State
	changed clock.Stamp
	worked  bool // since it was begun last
	stop    context.CancelFunc
	done    sync.WaitGroup
}

const retryMax = time.Minute

func (c *crew) muster(ctx context.Context) error {
	shelf, wanted := c.desk.AgreedShelf(), map[record.ID]*job{}
	for _, state := range slices.DeleteFunc(integrationservice.Connections(shelf), func(one *record.State) bool { return !connection.Runs(one) }) {
		changed := state.Changed.At
		if secret := shelf.One(connection.SecretOf(state.ID)); secret != nil {
			changed = max(changed, secret.Changed.At)
		}
		for _, direction := range connection.Jobs(state) {
			id := connection.ProgressOf(state.ID, direction)
			j := c.jobs[id]
			if j == nil || j.changed != changed || j.of.Changed != state.Changed {
				j.end()
				j = &job{Connector: c.Connector, id: id, of: state, changed: changed}
				j.begin(ctx, direction)
			}
			wanted[id] = j
			delete(c.jobs, id)
		}
	}
	c.dismiss()
	c.jobs = wanted
	return shelf.Err()
}

func (c *crew) dismiss() {
	for _, j := range c.jobs {
		j.end()
	}
}

func (j *job) end() {
	if j != nil {
		j.stop()
		j.done.Wait()
	}
}

func (j *job) begin(ctx context.Context, direction string) {
	work := map[string]func(context.Context) error{
		connection.KindMailbox + connection.In:   newMailReader(j).work,
		connection.KindMailbox + connection.Out:  newPostman(j).work,
		connection.KindDirectory + connection.In: j.readDirectory,
		connection.KindWebhook + connection.Out:  j.callWebhook,
	}[j.of.Kind+direction]
	ctx, j.stop = context.WithCancel(ctx)
	j.done.Go(func() {
		for wait := time.Duration(0); pause(ctx, wait); wait = min(4*wait+j.PollInterval, retryMax) {
			j.worked = false
			err := work(ctx)
			if backoff := remote.Backoff(err); backoff > 0 { // asking again sooner prolongs the throttling
				j.complain(ctx, err)
				pause(ctx, backoff)
				wait = 0
			} else if j.worked { // servers end sessions, for instance with their token; it is trouble only if the next one fails too
				wait = 0
			} else if ctx.Err() == nil {
				j.complain(ctx, err)
			}
		}
	})
}

func (j *job) note(ctx context.Context, fields map[string]record.Value) error {
	fields[connection.FieldConnection] = record.Ref(j.of.ID)
	return j.keep(ctx, desk.Creation{ID: j.id, Kind: connection.KindProgress, Fields: fields})
}

// works notes that nothing is in the way, and how far the job has come.
func (j *job) works(ctx context.Context, position any) error {
	j.worked = true
	return j.note(ctx, map[string]record.Value{connection.FieldTrouble: nil, connection.FieldAnswer: nil, connection.FieldPosition: connection.Position(position)})
}

func (j *job) complain(ctx context.Context, trouble error) {
	sentence := fault.SentenceOf(trouble)
	if before := j.progress(); before != nil && before.Text(connection.FieldTrouble) == sentence && before.Changed.At >= j.changed {
		return
	}
	told := map[string]record.Value{connection.FieldTrouble: record.Text(sentence), connection.FieldAnswer: j.answer(errors.Unwrap(trouble))}
	if err := j.note(ctx, told); ctx.Err() == nil {
		j.Log.Warn("a connection does not work", "connection", j.of.ID, "why", sentence, "noted", err == nil)
	}
}

func (j *job) progress() *record.State { return j.desk.Shelf().One(j.id) }

const answerBytesMax = 400

// answer gives a server's words as they may be kept: short, and without the secret, should it repeat that.
func (j *job) answer(said any) record.Value {
	if said == nil {
		return nil
	}
	words := fmt.Sprint(said)
	if secret, err := j.Secret(j.of); err == nil {
		words = strings.ReplaceAll(words, secret, "…")
	}
	return record.Text(strings.ToValidUTF8(strings.Join(strings.Fields(words[:min(len(words), answerBytesMax)]), " "), ""))
}
