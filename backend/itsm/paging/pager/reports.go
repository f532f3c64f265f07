package pager

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/ticket"
)

// inquiry is this device's effort to learn whether one accepted message was delivered. Pager.mu guards all but ticket and sent.
type inquiry struct {
	ticket     record.ID
	sent       paging.Entry
	askedAt    time.Time // in real time
	isAnswered bool
	unwritten  *paging.Entry // the report, until it is in the ticket's log
}

// startInquiries starts asking providers, in the background, about the accepted messages that have no delivery report. It finds them in the
// alert logs, so any device with the channel's secret can continue after a restart or a change of leader.
func (p *Pager) startInquiries(ctx context.Context, r *round, candidates []outbound.Candidate) {
	hasReports := slices.ContainsFunc(r.active, func(c channel.Config) bool { return c.Type.ReportsDelivery() })
	if !hasReports || time.Since(p.reportsSoughtAt) < p.PollInterval {
		return
	}
	p.reportsSoughtAt = time.Now()
	open := p.openInquiries(r, candidates)
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.inquiries, func(_ string, q *inquiry) bool { return r.now.Sub(q.sent.At) > outbound.AgeMax })
	due := map[record.ID][]*inquiry{}
	for _, found := range open {
		q := cmp.Or(p.inquiries[found.sent.Receipt], found)
		p.inquiries[q.sent.Receipt] = q
		if !q.isAnswered && time.Since(q.askedAt) >= outbound.ReportInterval(r.now.Sub(q.sent.At), p.PollInterval) {
			due[q.sent.Channel] = append(due[q.sent.Channel], q)
		}
	}
	for id, batch := range due {
		slices.SortFunc(batch, func(a, b *inquiry) int { return a.askedAt.Compare(b.askedAt) })
		state, l, size := r.committed.Get(id), lane{channel: id, isForReports: true}, min(len(batch), batchMax)
		if r.config(id).Type == channel.Modem { // pages wait for the same serial port
			l, size = lane{channel: id}, 1
		}
		p.startLane(l, func() {
			for _, q := range batch[:size] {
				p.inquire(ctx, state, q)
			}
		})
	}
}

// openInquiries returns the messages without a report that this device may ask about. They include pages that have been acknowledged.
func (p *Pager) openInquiries(r *round, candidates []outbound.Candidate) (open []*inquiry) {
	tickets := map[record.ID]bool{}
	for i := range candidates {
		tickets[candidates[i].Ticket] = true
	}
	for _, incident := range pagingservice.RecentlyEdited(r.records, ticket.Incident, r.now.Add(-outbound.ReportAgeMax)) {
		tickets[incident.ID] = true
	}
	for id := range tickets {
		for _, sent := range outbound.AwaitingReport(p.logOf(r.records, r.records.Get(id)), r.now) {
			c := r.config(sent.Channel)
			duty := outbound.Duty{
				IsModem: c.Type == channel.Modem, IsSender: r.isSender(c.ID),
				HasSenders: slices.ContainsFunc(r.senders[c.ID], func(device *record.State) bool { return device.ID != r.device }),
			}
			if c.Type.ReportsDelivery() && r.situation.MayAskForReport(sent.At, sent.Device == p.Device, duty, r.now) {
				open = append(open, &inquiry{ticket: id, sent: sent})
			}
		}
	}
	return open
}

// inquire asks the provider of the channel with the record state about a message, and records a final status. A provider that cannot be
// asked says nothing about the message, so that is only logged.
func (p *Pager) inquire(ctx context.Context, state *record.State, q *inquiry) {
	ctx, cancel := context.WithTimeout(ctx, outbound.SendTimeout)
	defer cancel()
	var status channel.DeliveryStatus
	client, _, err := p.open(state)
	if err == nil {
		status, err = client.Status(ctx, q.sent.Receipt)
	}
	if err != nil {
		p.Log.Debug("a delivery status cannot be fetched", "channel", state.ID, "error", err)
	}
	report := q.sent
	report.Event, report.Reason, report.At = paging.Delivered, status.Reason, p.Now()
	if status.State == channel.Undelivered {
		report.Event = paging.Undelivered
		p.Log.Warn("a page or update was not delivered", "channel", state.ID, "reason", status.Reason.String())
	}
	p.mu.Lock()
	if q.askedAt = time.Now(); err == nil && status.State != channel.Accepted {
		q.isAnswered, q.unwritten = true, &report
	}
	p.mu.Unlock()
	p.writeResults(ctx)
}
