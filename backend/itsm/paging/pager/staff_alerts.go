package pager

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/staffalert"
	staffservice "holdfast/backend/itsm/staffalert/service"
	"holdfast/backend/scheduler"
)

// staffSender sends staff alerts and collects their answers. It has a loop of its own, so that reading thousands of recipients never
// delays a page.
type staffSender struct {
	pager   *Pager
	wake    chan struct{}
	running sync.WaitGroup

	// Only runOnce uses these.
	watch    watch
	parsed   map[record.ID]parsedAlert
	seen     map[staffalert.Key]time.Time // by round and channel, with the staff alert as the person; in the device's present role
	channels map[record.ID]*staffChannel

	mu        sync.Mutex
	tries     map[staffMessageKey]staffTry
	unwritten map[record.ID][]paging.Entry // by staff alert
}

// parsedAlert spares parsing a long log in every pass.
type parsedAlert struct {
	*staffalert.Alert
	version [4]any
}

// staffChannel is the state of one channel. Each group of fields belongs to whoever holds the lock above it.
type staffChannel struct {
	othersSent    int
	otherActivity time.Time

	sending  sync.Mutex
	nextSend time.Time // in real time

	polling  sync.Mutex
	polledAt time.Time // in real time
	replies  replyCursor

	inquiring  sync.Mutex
	inquiredAt time.Time            // in real time
	askedAt    map[string]time.Time // by receipt, in real time
}

// StaffAlertJob returns the job that sends staff alerts and fetches their answers. It needs no leader.
func (p *Pager) StaffAlertJob() scheduler.Job {
	s := &staffSender{
		pager: p, wake: make(chan struct{}, 1), seen: map[staffalert.Key]time.Time{}, channels: map[record.ID]*staffChannel{},
		tries: map[staffMessageKey]staffTry{}, unwritten: map[record.ID][]paging.Entry{},
	}
	return scheduler.Job{
		Name: "staff-alerts", Label: i18n.T("jobs.staffAlerts", "Sending staff alerts"),
		On: scheduler.OnEveryDevice, AtStart: true, Pause: p.PollInterval, Wake: s.wake,
		Run: scheduler.WithoutEnv(s.runOnce), Stopped: s.running.Wait,
	}
}

// runOnce starts the sending, the polls and the inquiries that are due, without waiting for them.
func (s *staffSender) runOnce(ctx context.Context) error {
	p := s.pager
	r := &round{now: p.Now(), device: p.device, committed: p.Desk.CommittedRecords(), records: p.Desk.Records()}
	r.active, r.senders = channel.Active(r.committed.Find(channel.Kind, nil)), map[record.ID][]*record.State{}
	for _, c := range r.active {
		r.senders[c.ID] = pagingservice.SendersOf(r.committed, c)
	}
	s.watch.noticeSleep(time.Now(), r.now)
	hasChannel := slices.ContainsFunc(r.active, func(c channel.Config) bool { return r.isSender(c.ID) })
	if !p.IsNode && !hasChannel {
		return r.committed.Err()
	}
	r.contact = p.Contact()
	var isNewRole bool
	if r.situation, isNewRole = s.watch.observe(r.contact, r.now); isNewRole {
		clear(s.seen)
	}
	if !r.contact.IsLeader && !hasChannel {
		return r.committed.Err()
	}
	unsaved := s.writeResults(ctx)
	alerts := s.currentAlerts(r)
	r.now = p.Now() // After a stall, the earlier time would let this device continue with a newer alert beside the leader.
	if err := cmp.Or(r.committed.Err(), r.records.Err()); err != nil {
		return err // a log that could not be read would make everything look unsent
	}
	for _, c := range r.active {
		using := slices.DeleteFunc(slices.Clone(alerts), func(a *staffalert.Alert) bool { return !slices.Contains(a.Channels, c.ID) })
		if len(using) == 0 {
			continue
		}
		turn := s.turnAt(r, c, using)
		s.startSending(ctx, r, c, using, turn)
		s.startPolling(ctx, r, c, using, !turn.OwnActivity.IsZero())
		s.startInquiries(ctx, r, c, using)
	}
	return cmp.Or(unsaved, r.records.Err())
}

// currentAlerts returns the staff alerts that collect answers, oldest first, and forgets what concerned others.
func (s *staffSender) currentAlerts(r *round) (alerts []*staffalert.Alert) {
	current := map[record.ID]parsedAlert{}
	for _, state := range staffservice.Recent(r.records, r.now) {
		known := s.parsed[state.ID]
		log, answers := state.Fields[paging.FieldLog].Items, state.Fields[staffalert.FieldAnswers].Items
		rounds := state.Fields[staffalert.FieldRounds].Items
		version := [4]any{state.Changed, state.Pending, len(log) + len(answers) + len(rounds), state.Origin(staffalert.FieldStopped)}
		if known.version != version {
			known = parsedAlert{staffservice.Read(r.records, state), version}
		}
		if current[state.ID] = known; known.Collects(r.now) {
			alerts = append(alerts, known.Alert)
		}
	}
	if s.parsed = current; r.records.Err() != nil {
		s.parsed = nil
	}
	maps.DeleteFunc(s.seen, func(key staffalert.Key, _ time.Time) bool { return current[key.Person].Alert == nil })
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.tries, func(_ staffMessageKey, try staffTry) bool { return r.now.Sub(try.at) > staffalert.AnswerTime })
	return alerts
}

// turnAt returns what decides this device's turn at a channel, apart from what depends on the round.
func (s *staffSender) turnAt(r *round, c channel.Config, alerts []*staffalert.Alert) staffalert.Turn {
	turn := staffalert.Turn{Situation: r.situation, Interval: staffalert.Interval(c)}
	turn.Duty = outbound.Duty{IsModem: c.Type == channel.Modem, HasSenders: len(r.senders[c.ID]) > 0}
	for _, device := range r.senders[c.ID] {
		if turn.IsSender = device.ID == r.device; turn.IsSender {
			break
		}
		if slices.Contains(r.contact.Connected, device.ID) {
			turn.Ahead++
		}
	}
	var others int
	var othersLatest time.Time
	for _, a := range alerts {
		for i := range a.Log {
			switch e := &a.Log[i]; {
			case e.Channel != c.ID || e.Event != paging.Sent:
			case e.Device == s.pager.Device:
				turn.OwnActivity = clock.Later(turn.OwnActivity, e.At)
			default:
				others, othersLatest = others+1, clock.Later(othersLatest, e.At)
			}
		}
	}
	state := s.channels[c.ID]
	if state == nil {
		state = &staffChannel{otherActivity: clock.Earlier(othersLatest, r.now), askedAt: map[string]time.Time{}}
		s.channels[c.ID] = state
	} else if others > state.othersSent { // the arrival counts, because the other clock may be wrong
		state.otherActivity = r.now
	}
	state.othersSent, turn.OtherActivity = others, state.otherActivity
	return turn
}

// start runs work in the background, releases a lock that the caller holds, and starts the next pass.
func (s *staffSender) start(held *sync.Mutex, work func()) {
	s.running.Go(func() {
		work()
		held.Unlock()
		wakeup.Signal(s.wake)
	})
}

// addResult notes an entry for a staff alert's log, which writeResults saves.
func (s *staffSender) addResult(alert record.ID, e paging.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unwritten[alert] = append(s.unwritten[alert], e)
}

// entriesPerEdit keeps an edit small when entries have piled up.
const entriesPerEdit = 200

// writeResults saves the entries that the logs still lack. What cannot be saved, for example on a full disk, waits for the next call.
func (s *staffSender) writeResults(ctx context.Context) (failures error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for alert, entries := range s.unwritten {
		for part := range slices.Chunk(entries, entriesPerEdit) {
			if err := s.writeEntries(ctx, alert, part); err != nil {
				failures = errors.Join(failures, err)
				break
			}
			s.unwritten[alert] = s.unwritten[alert][len(part):]
		}
		if len(s.unwritten[alert]) == 0 {
			delete(s.unwritten, alert)
		}
	}
	return failures
}

func (s *staffSender) writeEntries(ctx context.Context, alert record.ID, entries []paging.Entry) error {
	var mutations []record.Mutation
	for _, e := range entries {
		item, err := s.pager.Desk.NewID()
		if err != nil {
			return err
		}
		mutations = append(mutations, e.Mutation(alert, item))
	}
	return s.pager.saveForStaffAlert(ctx, mutations)
}

// saveForStaffAlert saves results or answers in one edit, in the same name as appendEntry and also after ctx has ended.
func (p *Pager) saveForStaffAlert(ctx context.Context, mutations []record.Mutation) error {
	draft := record.Draft{Space: record.Organisation, Action: paging.ActionLog, Mutations: mutations}
	if !p.IsNode {
		draft.Author = p.Person
	}
	_, err := p.Desk.Store().Append(context.WithoutCancel(ctx), draft)
	return err
}
