package service

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/remote"
	"holdfast/backend/scheduler"
)

// caller sends the deliveries of one webhook.
type caller struct {
	*connector.Runner
	*connector.Worker
}

// Job returns the leader's job that calls the webhooks. Source supplies the calls.
func Job(r *connector.Runner) scheduler.Job {
	call := func(w *connector.Worker) connector.Work { return caller{r, w}.runWebhook }
	return r.ConnectionJob("webhooks", i18n.T("jobs.webhooks", "Calling webhooks"), connection.Outbound, call, connection.KindWebhook)
}

// Source returns the rules by which edits cause webhook calls.
func Source() connector.Source {
	all := func(records *desk.RecordCache) []*record.State { return records.Find(connection.KindWebhook, nil) }
	return connector.Source{Connections: all, Add: addCalls}
}

// addCalls adds a delivery for each of the webhooks that wants to know of a change, and may.
func addCalls(b *connector.Batch, change *connector.Change, hooks []*record.State) {
	state := change.State
	for _, hook := range hooks {
		if isSubscribed(b.Records.Desk(), hook, state.Kind) && mayReport(hook, state) {
			id := uuid.NewSHA1(state.ID, []byte(hook.ID.String()+change.Edit.ID.String()))
			b.Add(hook, state, id, record.ID{}, webhookPayload(state, change.Edit, change.Outcome))
		}
	}
}

// webhookEvent is the body of a webhook call. It contains no text that people typed, so erased content never remains in a delivery.
type webhookEvent struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      struct {
		ID      record.ID `json:"id"`
		Number  string    `json:"number,omitempty"`
		Site    string    `json:"site,omitempty"`
		Action  string    `json:"action"`
		Status  string    `json:"status,omitempty"` // set if the edit changed it
		Changed []string  `json:"changed"`
	} `json:"data"`
}

// webhookPayload returns the JSON body that describes an edit of a record: the event type and time, the record's id, number and site, the
// action, the names of the changed fields and any new status. It contains no other field values.
func webhookPayload(state *record.State, edit *record.Edit, outcome *record.Outcome) string {
	h := webhookEvent{Type: state.Kind + ".changed", Timestamp: outcome.Effective.Time().UTC()}
	if state.Created.Edit == edit.ID {
		h.Type = state.Kind + ".created"
	}
	h.Data.ID, h.Data.Number, h.Data.Site, h.Data.Action = state.ID, state.Text(trait.FieldNumber), state.Space.Site(), edit.Action
	h.Data.Changed = []string{}
	for _, write := range outcome.Writes {
		if write.Record != state.ID || write.State == nil {
			continue
		}
		if f := write.State; f.Rule == record.RuleState && len(f.Values) > 0 && slices.Contains(f.Values[0].Merged, edit.ID) {
			continue // the edit only repeated the status
		}
		if h.Data.Changed = append(h.Data.Changed, write.Field); write.State.Rule == record.RuleState && len(write.State.Values) > 0 {
			h.Data.Status = write.State.Values[0].Value.AsText()
		}
	}
	body, _ := json.Marshal(h) // plain data always encodes
	return string(body)
}

// runWebhook clears an outdated error from the connection's status, then sends due deliveries every poll interval until an error occurs
// or ctx ends. A rejected delivery is retried later. After a 410 response it sends nothing until the webhook is edited.
func (j caller) runWebhook(ctx context.Context) error {
	secret, secretErr := j.Secret(j.Connection)
	trust, err := remote.NewTrust(j.Connection.Text(connection.FieldCertificate))
	if err := cmp.Or(secretErr, err); err != nil {
		return err
	}
	hook := remote.Webhook{URL: j.Connection.Text(connection.FieldURL), Secret: secret, Trust: trust}
	// An error without a response concerns the secret, which is in order now. It may have been stored just after the secret was entered.
	if before := j.Progress(); before == nil || before.Changed.At < j.ConfiguredAt ||
		before.Text(connection.FieldError) != "" && before.Text(connection.FieldLastResponse) == "" {
		err = j.ReportSuccess(ctx, nil)
	} else if before.Text(connection.FieldError) == connection.WebhookGone {
		return fault.New(fault.NotFound, "connector.callWebhook", i18n.Verbatim(connection.WebhookGone))
	}
	for err == nil && wakeup.Sleep(ctx, j.PollInterval) {
		for _, delivery := range j.DueDeliveries(j.Desk.CommittedRecords()) {
			if err = j.sendWebhook(ctx, hook, delivery); err != nil {
				break
			}
		}
	}
	j.Succeeded = false
	return err
}

// sendWebhook sends one delivery and records the result, scheduling a retry if the endpoint rejects it. It drops the delivery if its
// record has since been restricted. It only returns an error if the other deliveries should wait as well.
func (j caller) sendWebhook(ctx context.Context, hook remote.Webhook, delivery *record.State) error {
	graceCtx, cancel := remote.WithShutdownGrace(ctx)
	defer cancel()
	deliveries, records := []*record.State{delivery}, j.Desk.Records()
	about, settings := records.Get(delivery.Ref(connection.FieldAbout)), records.Get(j.Connection.ID)
	if records.Err() != nil {
		return records.Err()
	}
	if about != nil && !mayReport(cmp.Or(settings, j.Connection), about) {
		return j.RecordAttempt(ctx, deliveries, connection.Dropped, nil, time.Time{})
	}
	response, callErr := hook.Call(graceCtx, delivery.ID.String(), []byte(delivery.Text(connection.FieldTopic)), j.Now())
	if callErr == nil {
		return cmp.Or(j.RecordAttempt(ctx, deliveries, connection.Sent, response, time.Time{}), j.ReportSuccess(ctx, nil))
	}
	rejection, answered := errors.AsType[*remote.Rejection](callErr)
	if !answered {
		return callErr // the node may be offline, which does not count as an attempt
	}
	if _, err := j.ScheduleRetry(ctx, deliveries, rejection); err != nil || !rejection.Permanent {
		wakeup.Sleep(ctx, min(rejection.RetryAfter, connector.RetryMax))
		return err
	}
	return fault.Wrap(rejection, fault.NotFound, "connector.call", i18n.Verbatim(connection.WebhookGone))
}
