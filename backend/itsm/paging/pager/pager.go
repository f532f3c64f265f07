// Package pager sends pages and status updates through notification channels, and accepts the acknowledgements of pages. It runs on
// every device, but acts only on the leader, on emergency senders and on a device with a modem. It records what it did in the ticket's
// alert log, from which every other device learns what not to repeat. The rules are in package outbound.
package pager

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
)

// Config holds the dependencies of a Pager.
type Config struct {
	Desk   *desk.Desk
	Device record.DeviceID
	Person record.ID // who uses this device
	Now    func() time.Time
	// NewReadContext starts the reading of the status page's views.
	NewReadContext func() *site.ReadContext
	// IsNode says that this device may write as the system. A desktop writes its log entries in its person's name.
	IsNode bool
	// Contact returns the device's present contact with the cluster.
	Contact func() Contact
	// Secret decrypts a channel's committed secret.
	Secret func(*record.State) (string, error)
	// AckURL returns the base URL at which this device serves acknowledgement links, or "" to use the channel's.
	AckURL func() string
	Log    *slog.Logger
	// PollInterval is how often it looks for messages that are due.
	PollInterval time.Duration
}

// Pager is the sending loop of one device. Its methods are safe for concurrent use.
type Pager struct {
	Config
	device  record.ID
	wake    chan struct{} // signalled when a lane has finished, so that the route after a failure starts at once
	running sync.WaitGroup

	// Only RunOnce uses these.
	watch           watch
	seen            outbound.Sightings      // in the device's present role
	polling         map[record.ID]time.Time // when each channel was last asked for replies, in real time
	reportsSoughtAt time.Time               // when the logs were last searched for messages without a delivery report, in real time

	mu        sync.Mutex
	busy      map[lane]bool
	results   map[outbound.Key]result // of this device's own attempts, which holds even if the log cannot be written
	inquiries map[string]*inquiry     // by receipt
}

// New returns a Pager whose work is done by its Job.
func New(c Config) *Pager {
	return &Pager{
		Config: c, device: identity.DeviceRecord(c.Device), wake: make(chan struct{}, 1),
		polling: map[record.ID]time.Time{}, busy: map[lane]bool{}, results: map[outbound.Key]result{},
		inquiries: map[string]*inquiry{},
	}
}

// Job returns the job that sends the pages and updates that are due. It needs no leader. When it stops, it waits briefly for the messages
// that are on their way.
func (p *Pager) Job() scheduler.Job {
	return scheduler.Job{
		Name: "paging", Label: i18n.T("jobs.paging", "Checking for pages to send"),
		On: scheduler.OnEveryDevice, AtStart: true, Pause: p.PollInterval, Wake: p.wake,
		Run: scheduler.WithoutEnv(p.RunOnce), Stopped: p.running.Wait,
	}
}

// round is what one pass of the loop works from.
type round struct {
	now       time.Time
	device    record.ID
	contact   Contact
	situation outbound.Situation
	// Channels and their senders count once they are committed. Tickets and their logs count at once.
	committed, records *desk.RecordCache
	active             []channel.Config
	senders            map[record.ID][]*record.State // by channel or phone
	pushAccess         *record.State                 // the settings of browser access if this device may push pages, or nil
}

// RunOnce starts sending all due pages and updates, and fetching replies, without waiting for either. It sends nothing unless this device
// is the leader, a sender of a channel or a node that pushes to phones, or if records cannot be read, which is its only error. It must not
// run concurrently with itself.
func (p *Pager) RunOnce(ctx context.Context) error {
	r := &round{now: p.Now(), device: p.device, committed: p.Desk.CommittedRecords(), records: p.Desk.Records()}
	r.active, r.senders = channel.Active(r.committed.Find(channel.Kind, nil)), map[record.ID][]*record.State{}
	for _, c := range r.active {
		r.senders[c.ID] = pagingservice.SendersOf(r.committed, c)
	}
	if p.IsNode {
		r.pushAccess = pagingservice.PushAccess(r.committed)
	}
	hasDuty := r.pushAccess != nil || slices.ContainsFunc(r.active, func(c channel.Config) bool { return p.IsNode || r.isSender(c.ID) })
	p.watch.noticeSleep(time.Now(), r.now)
	if !hasDuty && !p.IsNode { // a node must know since when it leads, or it would hold back the first page through a new channel
		return r.committed.Err()
	}
	r.contact = p.Contact()
	var isNewRole bool
	if r.situation, isNewRole = p.watch.observe(r.contact, r.now); isNewRole {
		p.seen = nil
	}
	isSender := r.pushAccess != nil || slices.ContainsFunc(r.active, func(c channel.Config) bool { return r.isSender(c.ID) })
	if !hasDuty || !r.contact.IsLeader && !isSender {
		return r.committed.Err()
	}
	pages := pagingservice.PageCandidates(r.records, r.active, r.now)
	r.addPhones(pages)
	all := slices.Concat(pages, pagingservice.UpdateCandidates(r.records, r.active, r.now))
	all = append(all, pagingservice.DrillCandidates(r.committed, r.active, p.device)...)
	attempts := p.dueAttempts(r, append(all, p.fallbackMails(r)...))
	if err := cmp.Or(r.committed.Err(), r.records.Err()); err != nil {
		return err // a log that could not be read would make everything look unsent
	}
	p.recordUnreachable(ctx, r, pages)
	p.startSending(ctx, r, attempts)
	p.startPolling(ctx, r, pages)
	p.startInquiries(ctx, r, all)
	return nil
}

// dueAttempts returns the messages for the candidates that this device should send now, each once, leaving out those for which another
// device still has its turn. It also updates p.seen, which holds since when each message has been due.
func (p *Pager) dueAttempts(r *round, candidates []outbound.Candidate) []outbound.Attempt {
	var planned []outbound.Attempt
	isPlanned := map[record.ID]bool{} // two updates with the same text find the same replies
	for i := range candidates {
		c, ticket := &candidates[i], r.records.Get(candidates[i].Ticket)
		if !isPlanned[c.Alert] {
			isAvailable := func(id record.ID) bool { return r.isAvailable(id, ticket) }
			planned = append(planned, outbound.Plan(c, p.logByAlert(r.records, ticket)[c.Alert], isAvailable, r.now)...)
		}
		isPlanned[c.Alert] = true
	}
	// Counting from the start of a slow pass would use up the time that another device has to send a new message.
	now := p.Now()
	p.seen = p.seen.Next(planned, p.hasSent, now)
	return slices.DeleteFunc(planned, func(a outbound.Attempt) bool {
		at, ok := r.situation.StartAt(&a, r.duty(&a), p.seen[a.Key])
		return !ok || at.After(now)
	})
}

// logByAlert returns a ticket's alert log, including this device's unsaved entries, grouped by the id of the page or update. It is cached
// in records.
func (p *Pager) logByAlert(records *desk.RecordCache, ticket *record.State) map[record.ID][]paging.Entry {
	type indexKey struct{ ticket record.ID }
	return desk.Memoise(records, indexKey{ticket.ID}, func() map[record.ID][]paging.Entry {
		return paging.ByAlert(p.logOf(records, ticket))
	})
}

// logOf returns a ticket's alert log, and this device's results that could not be written to it. It is cached in records.
func (p *Pager) logOf(records *desk.RecordCache, ticket *record.State) []paging.Entry {
	type logKey struct{ ticket record.ID }
	return desk.Memoise(records, logKey{ticket.ID}, func() []paging.Entry {
		return append(paging.Log(ticket), p.unwrittenEntries(ticket.ID)...)
	})
}

// config returns the settings of the active notification channel with the id. Any other id in a route is a phone's.
func (r *round) config(id record.ID) channel.Config {
	if at := slices.IndexFunc(r.active, func(c channel.Config) bool { return c.ID == id }); at >= 0 {
		return r.active[at]
	}
	return channel.Config{ID: id, Type: channel.WebPush}
}

// isSender reports whether this device is an emergency sender of the channel with the id, or has its modem.
func (r *round) isSender(id record.ID) bool {
	return slices.ContainsFunc(r.senders[id], func(device *record.State) bool { return device.ID == r.device })
}

// canSend reports whether a channel's sender can be relied on for a ticket: the device is this one, or is connected to it and holds the
// ticket's data.
func (r *round) canSend(device, ticket *record.State) bool {
	return device.ID == r.device || slices.Contains(r.contact.Connected, device.ID) && r.holds(device, ticket)
}

// holds reports whether a ticket is synced to a device.
func (r *round) holds(device, ticket *record.State) bool {
	if space := record.RestrictedSpace(ticket.Space.Site(), ticket.RestrictedTo()); space.IsRestricted() {
		return identity.MayHold(r.committed.Reader(), record.DeviceID(device.ID), space)
	}
	return identity.SyncsSite(device, ticket.Space.Site())
}

// isAvailable reports whether some device can send about a ticket through the channel with the id: the leader, or else this device or a
// connected one that is a sender of the channel and holds the ticket. Only the leader checks that a modem's device is there.
func (r *round) isAvailable(id record.ID, ticket *record.State) bool {
	if r.contact.NoLeaderSince.IsZero() && (r.config(id).Type != channel.Modem || !r.contact.IsLeader) {
		return true // the leader sends, or judges whether the modem's device is there
	}
	return slices.ContainsFunc(r.senders[id], func(device *record.State) bool { return r.canSend(device, ticket) })
}

// duty describes this device's role in sending one message: whether it is a sender of the channel, how many connected senders take
// precedence, whether it has failed already, and whether another sender has yet to try.
func (r *round) duty(a *outbound.Attempt) outbound.Duty {
	senders, ticket := r.senders[a.Channel], r.records.Get(a.Candidate.Ticket)
	isUntried := func(device *record.State) bool { return device.ID != r.device && !a.HasFailedOn(device.ID) }
	duty := outbound.Duty{
		IsModem: r.config(a.Channel).Type == channel.Modem, HasSenders: len(senders) > 0, HasFailed: a.HasFailedOn(r.device),
		HasUntriedSender: slices.ContainsFunc(senders, isUntried),
	}
	for _, device := range senders {
		if duty.IsSender = device.ID == r.device; duty.IsSender {
			break
		}
		if r.canSend(device, ticket) {
			duty.Ahead++
		}
	}
	return duty
}
