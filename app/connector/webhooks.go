package connector

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"time"

	"holdfast/app/remote"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
)

// happening is the body of a call. It holds nothing that people typed, so what is removed for good never waits in a delivery.
type happening struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      struct {
		ID      record.ID `json:"id"`
		Number  string    `json:"number,omitempty"`
		Site    string    `json:"site,omitempty"`
		Action  string    `json:"action"`
		Status  string    `json:"status,omitempty"` // where it changed
		Changed []string  `json:"changed"`
	} `json:"data"`
}

func happeningOf(state *record.State, edit *record.Edit, outcome *record.Outcome) string {
	h := happening{Type: state.Kind + ".changed", Timestamp: outcome.Effective.Time().UTC()}
	if state.Created.Edit == edit.ID {
		h.Type = state.Kind + ".created"
	}
	h.Data.ID, h.Data.Number, h.Data.Site, h.Data.Action = state.ID, state.Text(trait.FieldNumber), state.Space.Site(), edit.Action
	h.Data.Changed = []string{}
	for _, write := range outcome.Writes {
		if write.Record != state.ID || write.State == nil {
			continue
		}
		if h.Data.Changed = append(h.Data.Changed, write.Field); write.State.Rule == record.RuleState && len(write.State.Values) > 0 {
			h.Data.Status = write.State.Values[0].Value.AsText()
		}
	}
	body, _ := json.Marshal(h) // plain data
	return string(body)
}

const gone = "The address says that it is gone (410). Change the webhook to have it called again."

func (j *job) callWebhook(ctx context.Context) error {
	secret, unsealed := j.Secret(j.of)
	trust, err := remote.Trusting(j.of.Text(connection.FieldCertificate))
	if err := cmp.Or(unsealed, err); err != nil {
		return err
	}
	hook := remote.Webhook{URL: j.of.Text(connection.FieldURL), Secret: secret, Trust: trust}
	if before := j.progress(); before == nil || before.Changed.At < j.changed {
		err = j.works(ctx, nil)
	} else if before.Text(connection.FieldTrouble) == gone {
		return fault.New(fault.NotFound, "connector.callWebhook", gone)
	}
	for err == nil && pause(ctx, j.PollInterval) {
		for _, delivery := range j.waiting(j.desk.AgreedShelf()) {
			if err = j.call(ctx, hook, delivery); err != nil {
				break
			}
		}
	}
	j.worked = false
	return err
}

// call fails where the other calls had better wait too.
func (j *job) call(ctx context.Context, hook remote.Webhook, delivery *record.State) error {
	lasting, end := withGrace(ctx)
	defer end()
	one := []*record.State{delivery}
	answer, trouble := hook.Call(lasting, delivery.ID.String(), []byte(delivery.Text(connection.FieldTells)), j.Services.Now())
	if trouble == nil {
		return cmp.Or(j.settle(ctx, one, connection.Sent, answer, time.Time{}), j.works(ctx, nil))
	}
	refusal, answered := errors.AsType[*remote.Refusal](trouble)
	if !answered {
		return trouble // the node may be cut off, which costs no try
	}
	if _, err := j.putOff(ctx, one, refusal); err != nil || !refusal.Final {
		pause(ctx, min(refusal.After, retryMax))
		return err
	}
	return fault.Wrap(refusal, fault.NotFound, "connector.call", gone)
}
