package pager

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
)

// lane is a queue of work that runs in one goroutine at a time. Each page has its own on each channel, so that a slow provider or a long
// mailing list delays no page. A channel's updates share one, which keeps their order. A modem has a single lane for everything.
type lane struct {
	channel, page              record.ID
	isForReplies, isForReports bool
}

const (
	// batchMax is the number of messages that a lane sends before the log is read again.
	batchMax       = 10
	reasonRunesMax = 300
)

// result is how this device's last try of an attempt ended.
type result struct {
	entry     paging.Entry
	ticket    record.ID
	isWritten bool // entry is in the ticket's log
	failures  int
	retryAt   time.Time // zero after success or a permanent refusal
}

// startSending starts sending messages in the background, up to batchMax in each queue (lane) that is not busy. It skips what this device
// has sent, was permanently refused, or has tried too recently. It first saves any earlier results that the alert logs still lack.
func (p *Pager) startSending(ctx context.Context, r *round, attempts []outbound.Attempt) {
	p.writeResults(ctx)
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.results, func(_ outbound.Key, last result) bool { return r.now.Sub(last.entry.At) > 2*outbound.AgeMax })
	batches := map[lane][]outbound.Attempt{}
	for _, attempt := range attempts {
		l := lane{channel: attempt.Channel}
		if attempt.Candidate.IsPage && r.config(attempt.Channel).Type != channel.Modem {
			l.page = attempt.Alert
		}
		last, tried := p.results[attempt.Key]
		if len(batches[l]) < batchMax && (!tried || !last.retryAt.IsZero() && !last.retryAt.After(r.now)) {
			batches[l] = append(batches[l], attempt)
		}
	}
	for l, batch := range batches {
		state := r.committed.Get(l.channel)
		if r.config(l.channel).Type == channel.WebPush { // a page has one route to each phone
			incident := r.records.Get(batch[0].Candidate.Ticket)
			p.startLane(l, func() { p.push(ctx, &batch[0], r.pushAccess, state, incident) })
		} else {
			p.startLane(l, func() { p.sendBatch(ctx, state, batch) })
		}
	}
}

// hasSent reports whether this device has successfully sent the message with the key, according to the results in its memory.
func (p *Pager) hasSent(key outbound.Key) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.results[key].entry.Event == paging.Sent
}

// startLane runs work in a goroutine and reports true, unless earlier work in the same queue l is still running. When work ends, it wakes
// the sending loop. The caller holds mu.
func (p *Pager) startLane(l lane, work func()) bool {
	if p.busy[l] {
		return false
	}
	p.busy[l] = true
	p.running.Go(func() {
		work()
		p.mu.Lock()
		delete(p.busy, l)
		p.mu.Unlock()
		wakeup.Signal(p.wake)
	})
	return true
}

// secretOf decrypts a channel's secret. It fails if none has been entered, or it was not encrypted for this device.
func (p *Pager) secretOf(state *record.State) (channel.Secret, error) {
	plain, err := p.Secret(state)
	if err != nil {
		return channel.Secret{}, err
	}
	return channel.ParseSecret(plain)
}

// open decrypts the secret of a channel record and returns it with a client for the channel's provider, without connecting. It fails if
// this device cannot decrypt the secret or the settings are invalid.
func (p *Pager) open(state *record.State) (channels.Client, channel.Secret, error) {
	secret, err := p.secretOf(state)
	if err != nil {
		return nil, secret, err
	}
	client, err := channels.Open(channel.ConfigOf(state), secret.Credential)
	return client, secret, err
}

// sendBatch sends messages in order through the channel with the record state, and records each result before it sends the next. If the
// channel cannot be opened, all are recorded as failed. When ctx ends, the current message gets a moment to finish and the rest are left.
func (p *Pager) sendBatch(ctx context.Context, state *record.State, batch []outbound.Attempt) {
	client, secret, err := p.open(state)
	if err != nil {
		for i := range batch {
			p.recordResult(ctx, &batch[i], "", err)
		}
		return
	}
	config := channel.ConfigOf(state)
	for i := 0; i < len(batch) && ctx.Err() == nil; i++ {
		graceCtx, release := remote.WithShutdownGrace(ctx)
		sending, cancel := outbound.WithSendTimeout(graceCtx, config.Type)
		receipt, err := client.Send(sending, p.message(&batch[i], config, secret.AckKey))
		p.recordResult(ctx, &batch[i], receipt, err)
		cancel()
		release()
	}
}

// message builds the notification to send through channel c, with the same id for every retry. An on-call page also gets the link and the
// code that acknowledge it, signed with ackKey.
func (p *Pager) message(a *outbound.Attempt, c channel.Config, ackKey []byte) channel.Message {
	m := channel.Message{
		ID: uuid.NewSHA1(a.Alert, slices.Concat(a.Person[:], a.Channel[:], []byte{byte(a.Repeat)})), To: a.Route.Address,
		Title: a.Candidate.Title, Text: a.Candidate.Text, Language: a.Candidate.Language, Urgent: a.Candidate.IsPage,
	}
	if a.Candidate.IsPage {
		m.AckLink = outbound.AckLink(cmp.Or(p.AckURL(), c.AckURL), outbound.AckToken(ackKey, a.Candidate.Ticket, a.Alert, a.Person))
		m.AckCode = outbound.AckCode(c.Type, ackKey, a.Alert, a.Person)
	}
	return m
}

// recordResult remembers that a message was sent, or failed with failure. It schedules a retry with backoff unless the provider's refusal
// is permanent. A success, and the first of a series of failures, are saved in the ticket's alert log.
func (p *Pager) recordResult(ctx context.Context, a *outbound.Attempt, receipt string, failure error) {
	now := p.Now()
	p.mu.Lock()
	last := p.results[a.Key]
	next := result{ticket: a.Candidate.Ticket, entry: paging.Entry{
		Event: paging.Sent, Alert: a.Alert, Person: a.Person, Channel: a.Channel, Repeat: a.Repeat, IsUpdate: !a.Candidate.IsPage,
		At: now, Device: p.Device, Receipt: receipt,
	}}
	if failure != nil {
		next.entry.Event, next.entry.Reason, next.failures, next.isWritten = paging.Failed, reasonOf(failure), last.failures+1,
			last.isWritten
		next.retryAt = now.Add(outbound.Backoff(next.failures))
		if rejection, is := errors.AsType[*remote.Rejection](failure); is && rejection.Permanent {
			next.retryAt = time.Time{}
		} else if is && now.Add(rejection.RetryAfter).After(next.retryAt) {
			next.retryAt = now.Add(rejection.RetryAfter)
		}
		p.Log.Warn("a page or update was not sent", "channel", a.Channel, "error", failure)
	}
	p.results[a.Key] = next
	p.mu.Unlock()
	p.writeResults(ctx)
}

// reasonOf returns why a message was not sent: the provider's response, shortened, or else the fault's message.
func reasonOf(failure error) i18n.Text {
	rejection, is := errors.AsType[*remote.Rejection](failure)
	if !is {
		return fault.MessageOf(failure)
	}
	response := []rune(strings.Join(strings.Fields(rejection.Response), " "))
	return i18n.Verbatim(string(response[:min(len(response), reasonRunesMax)]))
}
