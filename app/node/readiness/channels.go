package readiness

import (
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/site"
)

// maxDeliveryAge is how long a delivery proves that a channel works.
const maxDeliveryAge = 30 * 24 * time.Hour

// channelDigest identifies the version of a channel's connection settings and encrypted secret. All releases must compute it alike.
func channelDigest(r *site.ReadContext, id record.ID) uint32 {
	var c content
	lines := c.describe(r.Cache.Get(id), channel.ConnectionFields()...)
	if secret := r.Cache.Get(connection.SecretID(id)); secret != nil {
		lines = append(lines, c.describe(secret, connection.FieldSealed)...)
	}
	return digest(lines)
}

// assessChannels adds the paging channels and their gaps. It returns their emergency senders.
func (a *assessment) assessChannels(reports map[record.ID]*signedReport, check check, responders []*observed) (senders []*observed) {
	delivered := lastDeliveries(a.r, reports)
	for _, track := range pagingRecords(a.r) {
		view := ChannelReadiness{
			Channel: *a.r.Ref(track.Channel.ID), LastDelivery: delivered[track.Channel.ID], Senders: []string{}, ReadySenders: []string{},
			IsConfirmed: track.Channel.Type.ReportsDelivery(),
		}
		before := len(a.Gaps)
		if !track.Failure.IsZero() {
			a.add(failedChannelGap(&view.Channel, track.Failure, track.IsTest))
		} else if a.r.AsOf.Sub(view.LastDelivery) >= maxDeliveryAge {
			a.add(unprovenChannelGap(&view.Channel, a.r.AsOf.Sub(track.Since) < maxDeliveryAge))
		}
		var causes []ReadinessGap
		for _, device := range pagingservice.SendersOf(a.r.Cache, track.Channel) {
			sender := observe(a.r, device, reports[device.ID], check)
			gaps := a.senderGaps(sender, track.Channel.ID, responders)
			if len(gaps) == 0 {
				view.ReadySenders = append(view.ReadySenders, sender.name)
			}
			senders, view.Senders, causes = append(senders, sender), append(view.Senders, sender.name), append(causes, gaps...)
		}
		if len(view.Senders) > 0 && len(view.ReadySenders) == 0 {
			a.add(noReadySenderGap(&view.Channel, causes))
		}
		view.IsReady = len(a.Gaps) == before
		a.Channels = append(a.Channels, view)
	}
	if len(a.Channels) == 0 {
		a.add(noChannelGap())
	} else if len(senders) == 0 {
		a.add(noSenderGap(&a.Channels[0].Channel))
	}
	return senders
}

// senderGaps returns why an emergency sender may fail to send, through the channel via, a page that is raised on a responder's device.
func (a *assessment) senderGaps(sender *observed, via record.ID, responders []*observed) []ReadinessGap {
	if gaps := a.reportGaps(sender); gaps != nil {
		return gaps
	}
	if sender.Channels[via] != channelDigest(a.r, via) {
		return []ReadinessGap{outdatedSenderGap(sender)}
	}
	return a.contactGaps(sender, responders)
}
