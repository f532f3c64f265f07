package pager

import (
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
)

const (
	// A provider is asked for replies every quickPolls poll intervals for quickPollTime after a page, and then every slowPolls. The
	// public ntfy server allows one request in five seconds.
	quickPolls    = 5
	slowPolls     = 30
	quickPollTime = 15 * time.Minute
	// replySkew allows for a provider's clock that is behind this device's.
	replySkew = time.Minute
)

// startPolling starts fetching, in the background, the replies on each channel that supports them, while one of the open pages has been
// sent. It skips channels that were polled recently. Only the leader polls, a modem's device, and an emergency sender that has no leader or
// has sent one of the pages.
func (p *Pager) startPolling(ctx context.Context, r *round, pages []outbound.Candidate) {
	var since, lastSent time.Time
	var hasSent bool
	for i := range pages {
		for _, entry := range p.logOf(r.records, r.records.Get(pages[i].Ticket)) {
			if entry.Event == paging.Sent && entry.Alert == pages[i].Alert {
				since, hasSent = paging.Earlier(since, pages[i].Due), hasSent || entry.Device == p.Device
				lastSent = clock.Later(lastSent, entry.At)
			}
		}
	}
	if since.IsZero() {
		return
	}
	interval := quickPolls * p.PollInterval
	if r.now.Sub(lastSent) > quickPollTime {
		interval = slowPolls * p.PollInterval
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range r.active {
		isModem := c.Type == channel.Modem
		isResponsible := r.contact.IsLeader && !isModem || r.isSender(c.ID) && (isModem || hasSent || !r.contact.NoLeaderSince.IsZero())
		if !c.Type.HasReplies() || !isResponsible || time.Since(p.polling[c.ID]) < interval {
			continue
		}
		state := r.committed.Get(c.ID)
		if p.startLane(lane{channel: c.ID, isForReplies: !isModem}, func() { p.fetchReplies(ctx, state, since.Add(-replySkew)) }) {
			p.polling[c.ID] = time.Now()
		}
	}
}

// fetchReplies reads the replies since a time on the channel with the record state, and acknowledges the open pages whose codes they give.
// A failure is only logged, and the next poll tries again.
func (p *Pager) fetchReplies(ctx context.Context, state *record.State, since time.Time) {
	ctx, cancel := context.WithTimeout(ctx, outbound.SendTimeout)
	defer cancel()
	client, _, err := p.open(state)
	if err == nil {
		err = client.ReadReplies(ctx, since, p.channelReplyHandler(ctx, channel.ConfigOf(state)))
	}
	if err != nil {
		p.Log.Debug("replies cannot be fetched", "channel", state.ID, "error", err)
	}
}

// replyHandler returns the function that acknowledges the open pages which a reply through a channel answers. It reads the pages once, at
// the first reply. It fails if they cannot be read or an acknowledgement cannot be saved, so that a modem keeps the reply.
func (p *Pager) replyHandler(ctx context.Context, via channel.Config) func(channel.Reply) error {
	var records *desk.RecordCache
	var pages []paging.Page
	return func(reply channel.Reply) (err error) {
		if records == nil {
			records = p.Desk.Records()
			pages, _ = peopleservice.OpenPages(records, p.Now())
		}
		for _, page := range pages {
			if sent, isAnswer := p.answeredPage(records, page, via, reply); isAnswer {
				_, saveErr := p.acknowledge(ctx, page.Incident, sent, via.ID)
				err = errors.Join(err, saveErr)
			}
		}
		if err = errors.Join(err, records.Err()); err != nil {
			p.Log.Error("an acknowledgement cannot be saved", "error", err)
		}
		return err
	}
}

// answeredPage returns the log entry of the unacknowledged message to an open page's person that a reply through a channel answers. The
// reply must come from one of their addresses, not predate the page, and give the message's code in the form that AckCode gives it for the
// reply's channel. The code may be from an earlier round of the escalation, or from another channel, such as a voice call.
func (p *Pager) answeredPage(records *desk.RecordCache, page paging.Page, via channel.Config, reply channel.Reply) (paging.Entry, bool) {
	if !reply.At.IsZero() && reply.At.Before(page.Due.Add(-replySkew)) || !isFrom(records, records.Get(page.Person), via.ID, reply) {
		return paging.Entry{}, false
	}
	log := p.logOf(records, records.Get(page.Incident))
	for _, entry := range log {
		isUsed := func(other paging.Entry) bool { return other.Event == paging.Acknowledged && other.Alert == entry.Alert }
		if entry.Event != paging.Sent || entry.Person != page.Person || slices.ContainsFunc(log, isUsed) {
			continue
		}
		if key := p.ackKey(records, entry.Channel); key != nil &&
			outbound.ContainsCode(reply.Text, outbound.AckCode(via.Type, key, entry.Alert, entry.Person)) {
			return entry, true
		}
	}
	return paging.Entry{}, false
}

// isFrom reports whether a reply through a channel comes from one of a person's phones, or from an address at which they are paged.
func isFrom(records *desk.RecordCache, person *record.State, via record.ID, reply channel.Reply) bool {
	addresses := identity.PhoneNumbers(person)
	for _, route := range channel.RoutesOf(person, channel.Active(records.Find(channel.Kind, nil))) {
		if route.Channel == via || channel.PhoneNumber(route.Address) != "" {
			addresses = append(addresses, route.Address)
		}
	}
	return slices.ContainsFunc(addresses, func(address string) bool { return channel.SameAddress(address, reply.From) })
}

// ackKey returns the key that signs a channel's links and codes, or nil if this device cannot decrypt it. It is cached in records.
func (p *Pager) ackKey(records *desk.RecordCache, id record.ID) []byte {
	type keyOf struct{ channel record.ID }
	return desk.Memoise(records, keyOf{id}, func() []byte {
		state, err := p.Desk.Store().Committed(id)
		if err != nil || state == nil {
			return nil
		}
		secret, _ := p.secretOf(state) // a device that is not one of the channel's senders has none
		return secret.AckKey
	})
}

// isPaged reports whether an incident has an open page for a person.
func (p *Pager) isPaged(records *desk.RecordCache, incident *record.State, person record.ID) bool {
	return slices.ContainsFunc(peopleservice.CurrentNotices(records, incident, p.Now()), func(n notification.Notice) bool {
		return n.Occasion == notification.Page && n.Person == person
	})
}

// acknowledge saves in an incident's alert log that the recipient of the page sent has acknowledged it through the channel via, which stops
// the escalation. The leader then assigns the incident to them if they are an agent. It reports false, and saves nothing, if they are no
// longer being paged.
func (p *Pager) acknowledge(ctx context.Context, incident record.ID, sent paging.Entry, via record.ID) (bool, error) {
	p.mu.Lock() // so that two replies log one acknowledgement
	defer p.mu.Unlock()
	records := p.Desk.Records()
	if state := records.Get(incident); state == nil || !p.isPaged(records, state, sent.Person) {
		return false, records.Err()
	}
	return true, p.appendEntry(ctx, incident, paging.Entry{
		Event: paging.Acknowledged, Alert: sent.Alert, Person: sent.Person, Channel: via,
	})
}
