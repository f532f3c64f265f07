package service

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket/correspondence"
	"holdfast/backend/site"
)

// ListDelays lists the work that waits for a leader in each type of integration that is set up. It counts unsent emails, webhook calls,
// pages and major incident updates, and names incoming email, the portal and the directory without a count.
func ListDelays(_ context.Context, r *site.ReadContext, _ time.Time) (all []site.Delay, err error) {
	active := func(kind string) []*record.State {
		return slices.DeleteFunc(r.Cache.Find(kind, nil), func(state *record.State) bool { return !connection.IsActive(state) })
	}
	if HasOutgoingMailbox(r.Cache) {
		label := i18n.T("integration.delayMail", "Email notifications that are not sent yet")
		count := countWaiting(r, OutgoingMailboxes(r.Cache)) + countExpectedMail(r)
		all = append(all, site.Delay{Key: "mail", Label: label, Count: &count})
	}
	if hooks := active(connection.KindWebhook); len(hooks) > 0 {
		label := i18n.T("integration.delayWebhooks", "Webhook calls that are not made yet")
		all = append(all, site.Delay{Key: "webhooks", Label: label, Count: new(countWaiting(r, hooks) + countExpectedCalls(r, hooks))})
	}
	if len(active(channel.Kind)) > 0 {
		pages, updates := Pending(r.Cache, r.AsOf)
		pagesLabel := i18n.T("integration.delayPages", "Pages that are not sent through a notification channel yet")
		updatesLabel := i18n.T("integration.delayUpdates", "Major incident updates that are not sent through a notification channel yet")
		all = append(
			all, site.Delay{Key: "pages", Label: pagesLabel, Count: &pages},
			site.Delay{Key: "channel_updates", Label: updatesLabel, Count: &updates},
		)
	}
	receives := func(state *record.State) bool { return slices.Contains(connection.Jobs(state), connection.Inbound) }
	if slices.ContainsFunc(active(connection.KindMailbox), receives) {
		all = append(all, site.Delay{Key: "incoming_mail", Label: i18n.T("integration.delayIncomingMail", "Incoming email")})
	}
	if len(active(connection.KindPortal)) > 0 {
		label := i18n.T("integration.delayPortal", "Tickets and approvals from the self-service portal")
		all = append(all, site.Delay{Key: "portal", Label: label})
	}
	if slices.ContainsFunc(connection.DirectoryKinds(), func(kind string) bool { return len(active(kind)) > 0 }) {
		all = append(all, site.Delay{Key: "directory", Label: i18n.T("integration.delayDirectory", "Updates from the directory")})
	}
	return all, r.Cache.Err()
}

// countWaiting counts the deliveries that the leader has queued for the connections and not sent.
func countWaiting(r *site.ReadContext, connections []*record.State) (count int) {
	for _, state := range connections {
		count += len(r.Tables.For(connection.KindDelivery).Matching(connection.WaitingDeliveriesFilter(state.ID)))
	}
	return count
}

// countExpectedMail counts the notices of tentative edits that the leader will mail, except those that an emergency sender has mailed.
// The leader may combine several of them in one email.
func countExpectedMail(r *site.ReadContext) (count int) {
	for _, state := range r.TentativeRecords() {
		for _, m := range correspondence.Messages(state) {
			if m.Outgoing && r.Desk.IsTentative(state.ID, m.Edit) {
				count += len(m.Recipients())
			}
		}
		for _, notice := range peopleservice.CurrentNotices(r.Cache, r.Desk.Approvals().Predicted(state), r.AsOf) {
			edit, isTentative := r.Store.PendingEdit(notice.Edit)
			if isTentative && notice.Source == state.ID && !IsSilent(edit) &&
				ShouldMail(r.Cache, &notice, state) && !IsMailedByFallback(r.Cache, &notice) {
				count++
			}
		}
	}
	return count
}

// countExpectedCalls counts the webhook calls that the tentative edits will trigger: one for each edit and each webhook subscribed to the
// record's kind. Records of internal kinds and edits that notify nobody, such as imports, do not count.
func countExpectedCalls(r *site.ReadContext, hooks []*record.State) (count int) {
	for _, state := range r.TentativeRecords() {
		edits := slices.DeleteFunc(r.Store.PendingOf(state.ID), IsSilent)
		for _, hook := range hooks {
			if !r.Kinds.Has(state.Kind, trait.Internal) && IsSubscribed(r.Desk, hook, state.Kind) {
				count += len(edits)
			}
		}
	}
	return count
}

// ListCapabilities says, for each active notification channel that has emergency senders, which of them are within reach to send without a
// leader. If no channel has any, it returns one entry that says so. It adds the reason of a channel's standing failure.
func ListCapabilities(r *site.ReadContext) (all []site.Capability) {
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
