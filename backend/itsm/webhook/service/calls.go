package connector

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/remote"
)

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
func (j *job) runWebhook(ctx context.Context) error {
	secret, secretErr := j.Secret(j.connection)
	trust, err := remote.NewTrust(j.connection.Text(connection.FieldCertificate))
	if err := cmp.Or(secretErr, err); err != nil {
		return err
	}
	hook := remote.Webhook{URL: j.connection.Text(connection.FieldURL), Secret: secret, Trust: trust}
	// An error without a response concerns the secret, which is in order now. It may have been stored just after the secret was entered.
	if before := j.progress(); before == nil || before.Changed.At < j.configuredAt ||
		before.Text(connection.FieldError) != "" && before.Text(connection.FieldLastResponse) == "" {
		err = j.reportSuccess(ctx, nil)
	} else if before.Text(connection.FieldError) == connection.WebhookGone {
		return fault.New(fault.NotFound, "connector.callWebhook", i18n.Verbatim(connection.WebhookGone))
	}
	for err == nil && wakeup.Sleep(ctx, j.PollInterval) {
		for _, delivery := range j.dueDeliveries(j.desk.CommittedRecords()) {
			if err = j.sendWebhook(ctx, hook, delivery); err != nil {
				break
			}
		}
	}
	j.succeeded = false
	return err
}

// sendWebhook sends one delivery and records the result, scheduling a retry if the endpoint rejects it. It drops the delivery if its
// record has since been restricted. It only returns an error if the other deliveries should wait as well.
func (j *job) sendWebhook(ctx context.Context, hook remote.Webhook, delivery *record.State) error {
	graceCtx, cancel := remote.WithShutdownGrace(ctx)
	defer cancel()
	deliveries, records := []*record.State{delivery}, j.desk.Records()
	about, settings := records.Get(delivery.Ref(connection.FieldAbout)), records.Get(j.connection.ID)
	if records.Err() != nil {
		return records.Err()
	}
	if about != nil && !integrationservice.MayReport(cmp.Or(settings, j.connection), about) {
		return j.recordAttempt(ctx, deliveries, connection.Dropped, nil, time.Time{})
	}
	response, callErr := hook.Call(graceCtx, delivery.ID.String(), []byte(delivery.Text(connection.FieldTopic)), j.Services.Now())
	if callErr == nil {
		return cmp.Or(j.recordAttempt(ctx, deliveries, connection.Sent, response, time.Time{}), j.reportSuccess(ctx, nil))
	}
	rejection, answered := errors.AsType[*remote.Rejection](callErr)
	if !answered {
		return callErr // the node may be offline, which does not count as an attempt
	}
	if _, err := j.scheduleRetry(ctx, deliveries, rejection); err != nil || !rejection.Permanent {
		wakeup.Sleep(ctx, min(rejection.RetryAfter, retryMax))
		return err
	}
	return fault.Wrap(rejection, fault.NotFound, "connector.call", i18n.Verbatim(connection.WebhookGone))
}
