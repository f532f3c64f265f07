package pager

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
)

// addPhones gives each person's newest page a route to each of their subscribed phones. A phone counts as a channel of its own, so that it
// has its own log entries and retries. The routes come last and have no delay, so they leave the timing of the person's channels as it is.
func (r *round) addPhones(pages []outbound.Candidate) {
	for i := range pages {
		if r.pushAccess == nil || pages[i].IsReplaced {
			continue
		}
		for _, phone := range pagingservice.SubscribedPhones(r.committed, pages[i].Person, r.now) {
			if latest := r.records.Get(phone.ID); latest == nil || access.IsRevoked(latest) {
				continue // a revocation counts before it is committed
			}
			pages[i].Routes = append(pages[i].Routes, outbound.Route{Route: channel.Route{Channel: phone.ID}})
			r.senders[phone.ID] = pagingservice.PushSenders(r.committed)
		}
	}
}

// push sends a page about an incident to a phone and records the result. It drops a subscription that the push service has ended.
func (p *Pager) push(ctx context.Context, a *outbound.Attempt, settings, phone, incident *record.State) {
	sending, release := remote.WithShutdownGrace(ctx)
	defer release()
	client, err := channels.OpenPush(settings, p.Secret)
	if err == nil {
		err = client.Send(sending, access.PushSubscriptionOf(phone), pagingservice.PushMessageOf(a.Candidate, incident, settings))
	}
	p.recordResult(ctx, a, "", err)
	if fault.Is(err, channels.PushExpired) {
		err = pagingservice.SavePushSubscription(sending, p.Desk, phone, access.PushSubscription{IsExpired: true})
		if err != nil {
			p.Log.Error("an expired push subscription cannot be removed", "phone", phone.ID, "error", err)
		}
	}
}
