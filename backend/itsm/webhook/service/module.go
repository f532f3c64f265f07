// Package service decides which edits a webhook is told about, and calls it.
package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/webhook"
	"holdfast/backend/site"
)

// Module returns what the webhook area adds to the desk.
func Module() desk.Module {
	return desk.Module{Kinds: []record.Kind{webhook.Definition()}, Guards: []desk.Guard{{Stage: desk.ProtectedFacts, Check: guardTeams}}}
}

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension { return site.Extension{Delays: listDelays} }

// listDelays counts the webhook calls that wait for a leader.
func listDelays(_ context.Context, r *site.ReadContext, _ time.Time) (all []site.Delay, _ error) {
	if hooks := connectionservice.Active(r.Cache, connection.KindWebhook); len(hooks) > 0 {
		label := i18n.T("integration.delayWebhooks", "Webhook calls that are not made yet")
		count := connectionservice.CountWaiting(r, hooks) + countExpectedCalls(r, hooks)
		all = append(all, site.Delay{Key: "webhooks", Label: label, Count: &count})
	}
	return all, r.Cache.Err()
}

// countExpectedCalls counts the webhook calls that the tentative edits will trigger: one for each edit and each webhook subscribed to the
// record's kind. Records of internal kinds and edits that notify nobody, such as imports, do not count.
func countExpectedCalls(r *site.ReadContext, hooks []*record.State) (count int) {
	for _, state := range r.TentativeRecords() {
		edits := slices.DeleteFunc(r.Store.PendingOf(state.ID), connectionservice.IsSilent)
		for _, hook := range hooks {
			if !r.Kinds.Has(state.Kind, trait.Internal) && isSubscribed(r.Desk, hook, state.Kind) {
				count += len(edits)
			}
		}
	}
	return count
}
