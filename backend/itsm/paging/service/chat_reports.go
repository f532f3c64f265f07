package service

import (
	"context"
	"maps"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/remote/channels"
)

// channelSession is an open channel with the deliveries whose outcome its provider has yet to report.
type channelSession struct {
	channels.Client
	awaited map[record.ID]*awaitedReport
}

// awaitedReport is a test message or a rule's post that a provider has accepted.
type awaitedReport struct {
	delivery        *record.State // as it was before sending, so that the report counts as the same attempt
	receipt         string
	sentAt, askedAt time.Time
}

// recordReports asks the provider about the awaited deliveries, and saves each final status. It fails only if saving does.
func (j chatJob) recordReports(ctx context.Context, via *channelSession) error {
	maps.DeleteFunc(via.awaited, func(_ record.ID, a *awaitedReport) bool { return time.Since(a.sentAt) > outbound.ReportAgeMax })
	for id, a := range via.awaited {
		if time.Since(a.askedAt) < outbound.ReportInterval(time.Since(a.sentAt), j.PollInterval) {
			continue
		}
		status, err := via.Status(ctx, a.receipt)
		if a.askedAt = time.Now(); err != nil || status.State == channel.Accepted {
			continue
		}
		outcome, response := ReportedOutcome(status)
		if err := j.RecordAttempt(ctx, []*record.State{a.delivery}, outcome, response, time.Time{}); err != nil {
			return err
		}
		delete(via.awaited, id)
	}
	return nil
}
