package service

import (
	"context"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/site"
)

// listDelays counts the pages and major incident updates that wait to be sent through a notification channel.
func listDelays(_ context.Context, r *site.ReadContext, _ time.Time) (all []site.Delay, _ error) {
	if len(connectionservice.Active(r.Cache, channel.Kind)) > 0 {
		pages, updates := Pending(r.Cache, r.AsOf)
		pagesLabel := i18n.T("integration.delayPages", "Pages that are not sent through a notification channel yet")
		updatesLabel := i18n.T("integration.delayUpdates", "Major incident updates that are not sent through a notification channel yet")
		all = []site.Delay{{Key: "pages", Label: pagesLabel, Count: &pages}, {Key: "channel_updates", Label: updatesLabel, Count: &updates}}
	}
	return all, r.Cache.Err()
}

// listCapabilities says, for each active notification channel that has emergency senders, which of them are within reach to send without a
// leader. If no channel has any, it returns one entry that says so. It adds the reason of a channel's standing failure.
func listCapabilities(r *site.ReadContext) (all []site.Capability) {
	failures := sync.OnceValue(func() map[record.ID]loggedDelivery { return standingFailures(r.Cache, r.AsOf) })
	for _, config := range channel.Active(r.Cache.Find(channel.Kind, nil)) {
		senders := SendersOf(r.Cache, config)
		if len(senders) == 0 {
			continue
		}
		name, inReach := r.Cache.Get(config.ID).Text(trait.FieldTitle), r.NamesInReach(senders)
		capability := site.Capability{Key: "emergency_sender", Available: len(inReach) > 0, Failure: failures()[config.ID].Reason}
		switch {
		case !r.IsOutage():
			capability.Sentence = i18n.T(
				"integration.sendersDesignated", "Emergency senders of the channel “{{.channel}}”: {{.devices}}.", "channel", name,
				"devices", strings.Join(inReach, ", "),
			)
		case capability.Available:
			capability.Sentence = i18n.T(
				"integration.senderInReach", "The channel “{{.channel}}” has an emergency sender within reach: {{.devices}}.", "channel",
				name, "devices", strings.Join(inReach, ", "),
			)
		default:
			capability.Sentence = i18n.T(
				"integration.senderOutOfReach", "No emergency sender of the channel “{{.channel}}” is connected to this device.", "channel",
				name,
			)
		}
		all = append(all, capability)
	}
	if len(all) == 0 {
		return []site.Capability{{Key: "emergency_sender", Sentence: i18n.T(
			"integration.noEmergencySender",
			"No laptop is set up as an emergency sender, so no SMS, call, chat message or email is sent while the nodes are down.",
		)}}
	}
	return all
}
