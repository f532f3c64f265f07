package pager

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/remote"
)

const (
	// batchTime is how long a device sends before it reads the staff alert again.
	batchTime = time.Second
	// unsavedMax is how many messages a device sends before it saves their results. A kill repeats no more than that.
	unsavedMax = 5
	// throttlePause is the pause after a provider has refused a message as too frequent without naming a time.
	throttlePause = 5 * time.Second
	// pageRetryMargin is how long before and after the retry of a page the channel is kept free for it.
	pageRetryMargin = 2 * time.Second
	// throttlesMax is how often one message is refused as too frequent before that counts as a failure.
	throttlesMax = 3
	inquiriesMax = 10
)

type staffMessageKey struct {
	alert record.ID
	staffalert.Key
}

// staffTry is how this device's last try of a message ended. It holds even if the log cannot be written.
type staffTry struct {
	at       time.Time
	address  string // empty for a chat room, and if the device lacks the person's record
	isSent   bool
	failures int
	retryAt  time.Time // zero after success or a permanent refusal
	// hasFailed says that the log shows a failure. It is false while the provider has only asked to wait.
	hasFailed bool
}

// staffMessage is a message that is due.
type staffMessage struct {
	alert   *staffalert.Alert
	key     staffalert.Key
	address string
	locale  i18n.Locale
}

// startSending starts the next batch through a channel, if it is this device's turn. Real staff alerts go before exercises, and newer
// ones before older ones.
func (s *staffSender) startSending(ctx context.Context, r *round, c channel.Config, alerts []*staffalert.Alert, turn staffalert.Turn) {
	var due []*staffalert.Alert
	for _, isExercise := range []bool{false, true} {
		for _, a := range slices.Backward(alerts) {
			if a.IsExercise == isExercise && a.Sends(r.now) && slices.Contains(a.Round.Channels, c.ID) && s.hasTurn(r, c, a, turn) {
				due = append(due, a)
			}
		}
	}
	state := s.channels[c.ID]
	if len(due) == 0 || !state.sending.TryLock() {
		return
	}
	var batch []staffMessage
	if time.Until(state.nextSend) < batchTime && !s.pager.isPaging(c.ID) {
		batch = s.nextBatch(r, c, due, int(batchTime/turn.Interval)+1)
	}
	if len(batch) == 0 {
		state.sending.Unlock()
		return
	}
	settings := r.committed.Get(c.ID)
	s.start(&state.sending, func() { s.sendBatch(ctx, settings, state, batch) })
}

func (s *staffSender) hasTurn(r *round, c channel.Config, a *staffalert.Alert, turn staffalert.Turn) bool {
	key, device := staffalert.Key{Round: a.Round.Number, Person: a.ID, Channel: c.ID}, s.pager.Device
	s.seen[key] = paging.Earlier(s.seen[key], r.now)
	turn.Round, turn.Seen = a.Round, s.seen[key]
	turn.IsOwn = a.Round.Edit.Device == device ||
		slices.ContainsFunc(a.Log, func(e paging.Entry) bool { return e.Device == device && e.Repeat == a.Round.Number })
	return turn.MaySend(r.now)
}

// nextBatch returns up to size messages that are due. Retries come last, so that bad numbers hold up nobody.
func (s *staffSender) nextBatch(r *round, c channel.Config, alerts []*staffalert.Alert, size int) (batch []staffMessage) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, isRetry := range []bool{false, true} {
		for _, a := range alerts {
			people := []record.ID{{}}
			if !c.Type.IsChat() {
				people = a.Unsent(c.ID)
			}
			for _, id := range people {
				key := staffalert.Key{Round: a.Round.Number, Person: id, Channel: c.ID}
				try, isTried := s.tries[staffMessageKey{a.ID, key}]
				if a.IsSent(key) || try.isSent {
					continue
				}
				person := r.records.Get(id)
				if person == nil && !c.Type.IsChat() && !isTried && r.records.Err() == nil {
					s.noteMissingRecord(a, key, r.now)
				}
				address := staffalert.AddressOf(person, c)
				if address != try.address { // a corrected number is tried at once, even after a permanent refusal
					try, isTried = staffTry{}, false
				}
				if try.hasFailed != isRetry || isTried && (try.retryAt.IsZero() || try.retryAt.After(r.now)) {
					continue
				}
				if address != "" || c.Type.IsChat() {
					if batch = append(batch, staffMessage{a, key, address, s.pager.Desk.LocaleFor(person)}); len(batch) == size {
						return batch
					}
				}
			}
		}
	}
	return batch
}

// noteMissingRecord notes for the log that this device cannot send to a person whose record it lacks. The message stays due, for other
// devices and for this one once the record arrives. The caller holds s.mu.
func (s *staffSender) noteMissingRecord(a *staffalert.Alert, key staffalert.Key, now time.Time) {
	s.tries[staffMessageKey{a.ID, key}] = staffTry{at: now}
	if _, isLogged := a.Outcomes[key]; !isLogged {
		entry := a.Entry(key, paging.Failed)
		entry.AddressMark = staffalert.NoRecord
		s.unwritten[a.ID] = append(s.unwritten[a.ID], entry)
	}
}

// isPaging reports whether this device is sending a page through a channel, or is about to repeat one.
func (p *Pager) isPaging(id record.ID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for l := range p.busy {
		if l.channel == id && !l.isForReplies && !l.isForReports {
			return true
		}
	}
	now := p.Now()
	for key, last := range p.results {
		if key.Channel == id && !last.entry.IsUpdate && now.Sub(last.retryAt).Abs() < pageRetryMargin {
			return true
		}
	}
	return false
}

// sendBatch sends messages at the channel's rate for up to batchTime, and saves the results. It gives way to any page.
func (s *staffSender) sendBatch(ctx context.Context, settings *record.State, state *staffChannel, batch []staffMessage) {
	defer func() { _ = s.writeResults(ctx) }() // the next pass tries again and reports the failure
	c, deadline := channel.ConfigOf(settings), time.Now().Add(batchTime)
	client, secret, openErr := s.pager.open(settings)
	for i, m := range batch {
		if i > 0 && clock.Later(state.nextSend, time.Now()).After(deadline) {
			return
		}
		select {
		case <-time.After(time.Until(state.nextSend)):
		case <-ctx.Done():
		}
		if ctx.Err() != nil || s.pager.isPaging(c.ID) {
			return
		}
		receipt, err := "", openErr
		if err == nil {
			state.nextSend = time.Now().Add(staffalert.Interval(c))
			graceCtx, release := remote.WithShutdownGrace(ctx)
			sending, cancel := outbound.WithSendTimeout(graceCtx, c.Type)
			receipt, err = client.Send(sending, s.compose(m, c, secret.AckKey))
			cancel()
			release()
		}
		if pause := throttling(err); pause > 0 {
			state.nextSend = clock.Later(state.nextSend, time.Now().Add(pause))
		}
		if s.recordResult(m, receipt, err); (i+1)%unsavedMax == 0 {
			_ = s.writeResults(ctx) // sending continues even if the disk is full
		}
	}
}

func (s *staffSender) compose(m staffMessage, c channel.Config, key []byte) channel.Message {
	id, person := m.alert.ID, m.key.Person
	link := outbound.AckLink(cmp.Or(s.pager.AckURL(), c.AckURL), outbound.AckToken(key, id, id, person))
	message := m.alert.Compose(c, m.locale, link, outbound.AckCode(channel.Ntfy, key, id, person))
	message.ID, message.To = uuid.NewSHA1(id, slices.Concat(person[:], c.ID[:], []byte{byte(m.key.Round)})), m.address
	return message
}

// throttling returns for how long a provider wants no further message, or zero.
func throttling(failure error) time.Duration {
	rejection, is := errors.AsType[*remote.Rejection](failure)
	if !is {
		return 0
	}
	if strings.HasPrefix(rejection.Response, "429") {
		return cmp.Or(rejection.RetryAfter, throttlePause)
	}
	return rejection.RetryAfter
}

// recordResult notes a success, or the first of a series of failures, for the log. It schedules a retry unless the refusal is permanent.
func (s *staffSender) recordResult(m staffMessage, receipt string, failure error) {
	entry, key := m.alert.Entry(m.key, paging.Sent), staffMessageKey{m.alert.ID, m.key}
	entry.Receipt, entry.AddressMark = receipt, staffalert.AddressMark(m.address)
	try := staffTry{at: s.pager.Now(), address: m.address, isSent: failure == nil}
	s.mu.Lock()
	last := s.tries[key]
	if last.address != m.address {
		last = staffTry{}
	}
	if failure != nil {
		entry.Event, entry.Reason, try.failures = paging.Failed, reasonOf(failure), last.failures+1
		try.hasFailed = last.hasFailed || throttling(failure) == 0 || try.failures >= throttlesMax
		if throttling(failure) > 0 { // the whole channel waits
			try.retryAt = try.at
		} else if rejection, is := errors.AsType[*remote.Rejection](failure); !is || !rejection.Permanent {
			try.retryAt = try.at.Add(outbound.Backoff(try.failures))
		}
	}
	s.tries[key] = try
	s.mu.Unlock()
	if failure == nil || try.hasFailed && !last.hasFailed {
		s.addResult(m.alert.ID, entry)
	}
}

// startInquiries starts asking a channel's provider about a few of this device's messages that have neither a report nor an answer.
func (s *staffSender) startInquiries(ctx context.Context, r *round, c channel.Config, alerts []*staffalert.Alert) {
	state := s.channels[c.ID]
	if !c.Type.ReportsDelivery() || !state.inquiring.TryLock() {
		return
	}
	var due []paging.Entry
	for _, a := range alerts {
		for key, e := range a.Outcomes {
			if e.Event != paging.Sent || e.Receipt == "" || key.Channel != c.ID || e.Device != s.pager.Device {
				continue
			}
			age := r.now.Sub(e.At)
			isDue := time.Since(state.askedAt[e.Receipt]) > max(quickPolls*s.pager.PollInterval, age/2)
			if isDue && age <= outbound.ReportAgeMax && !a.HasAnswered(key.Person) {
				due = append(due, e)
			}
		}
	}
	if len(due) == 0 || time.Since(state.inquiredAt) < s.pager.PollInterval || s.pager.isPaging(c.ID) {
		state.inquiring.Unlock()
		return
	}
	slices.SortFunc(due, func(a, b paging.Entry) int { return state.askedAt[a.Receipt].Compare(state.askedAt[b.Receipt]) })
	size := min(len(due), inquiriesMax, int(batchTime/staffalert.Interval(c))+1)
	settings := r.committed.Get(c.ID)
	s.start(&state.inquiring, func() { s.inquire(ctx, settings, state, due[:size]) })
}

// inquire records the final status of messages. A provider that cannot be asked says nothing about them.
func (s *staffSender) inquire(ctx context.Context, settings *record.State, state *staffChannel, sent []paging.Entry) {
	ctx, cancel := context.WithTimeout(ctx, outbound.SendTimeout)
	defer cancel()
	client, _, openErr := s.pager.open(settings)
	for _, report := range sent {
		if state.askedAt[report.Receipt], state.inquiredAt = time.Now(), time.Now(); openErr != nil {
			continue
		}
		if status, err := client.Status(ctx, report.Receipt); err == nil && status.State != channel.Accepted {
			if report.Event, report.Reason = paging.Delivered, status.Reason; status.State == channel.Undelivered {
				report.Event = paging.Undelivered
			}
			s.addResult(report.Alert, report)
		}
	}
}
