package service

import (
	"cmp"
	"context"
	"errors"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
	"holdfast/backend/site"
)

// ExplainRejection turns a provider's refusal into a fault that quotes its response. Other errors are returned unchanged.
func ExplainRejection(op string, err error) error {
	if rejection, is := errors.AsType[*remote.Rejection](err); is {
		return fault.New(fault.Invalid, op, i18n.T(
			"channel.refused", "The provider refused the message: {{.response}}", "response", rejection.Response,
		))
	}
	return err
}

// TestMessageRequest names the recipient of a test message.
type TestMessageRequest struct {
	To string `json:"to,omitempty" maxLength:"254" doc:"the default is the channel's default recipient"`
}

// TestMessageResult says who sends a test message.
type TestMessageResult struct {
	Queued bool `json:"queued" doc:"the leader will send it, and the channel's traffic shows the result; otherwise the provider has accepted it"`
}

// SendTestMessage sends a test message from this device if it can decrypt the channel's secret, and otherwise saves a delivery for the
// leader to send. A modem can be tested only on its own device. The user needs the permission to manage integrations.
func SendTestMessage(ctx context.Context, r *site.ReadContext, state *record.State, in *TestMessageRequest) (TestMessageResult, error) {
	const op = "api.sendTestMessage"
	c := channel.ConfigOf(state)
	to, addressErr := c.Type.ParseAddress(cmp.Or(in.To, c.To))
	delivery := desk.Creation{Kind: connection.KindDelivery, Fields: map[string]record.Value{
		connection.FieldConnection: record.Ref(c.ID), connection.FieldTopic: record.Text(channel.TestTopic + to),
		connection.FieldDeliveryStatus: record.Text(connection.Waiting),
	}}
	draft, _, err := r.Desk.CreationDraft(r.Actor, delivery)
	if err == nil {
		err = cmp.Or(r.Desk.CheckLocally(op, draft), addressErr)
	}
	if err != nil {
		return TestMessageResult{}, err
	}
	if c.Type == channel.Modem && c.ModemDevice != identity.DeviceRecord(r.Device) {
		return TestMessageResult{}, fault.New(fault.Invalid, op, i18n.T(
			"channel.testOnModemDevice", "Send the test message from “{{.device}}”, which has the modem.",
			"device", r.Ref(c.ModemDevice).TitleOrEmpty(),
		))
	}
	plain, err := r.Unseal(state)
	if err == nil {
		m := channel.TestMessage(c, uuid.New(), to, r.Cache.Get(r.Actor.Person))
		return TestMessageResult{}, ExplainRejection(op, channels.SendOnce(ctx, c, plain, m))
	}
	if c.Type == channel.Modem {
		return TestMessageResult{}, err
	}
	_, err = r.Desk.Create(ctx, r.Actor, delivery)
	return TestMessageResult{Queued: true}, err
}
