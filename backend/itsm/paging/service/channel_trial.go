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
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/paging/channel"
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
	Queued  bool   `json:"queued" doc:"the leader will send it, and the channel's traffic shows the result; otherwise the provider has accepted it"`
	Receipt string `json:"receipt,omitempty" doc:"identifies the message if its provider reports deliveries"`
}

// SendTestMessage sends a test message from this device if it can decrypt the channel's secret, and otherwise saves a delivery for the
// leader to send. A modem can be tested only on its own device. The user needs the permission to manage integrations.
func SendTestMessage(ctx context.Context, r *site.ReadContext, state *record.State, in *TestMessageRequest) (TestMessageResult, error) {
	const op = "api.sendTestMessage"
	c := channel.ConfigOf(state)
	to, addressErr := c.Type.ParseAddress(cmp.Or(in.To, c.To))
	delivery := testDelivery(c.ID, to)
	if err := cmp.Or(checkMayCreate(r, op, delivery), addressErr, checkModemIsHere(r, op, c)); err != nil {
		return TestMessageResult{}, err
	}
	plain, err := r.Unseal(state)
	if err == nil {
		var receipt string
		client, err := channels.OpenWithSecret(c, plain)
		if err == nil {
			receipt, err = client.Send(ctx, channel.TestMessage(c, uuid.New(), to, r.Cache.Get(r.Actor.Person)))
		}
		if err != nil {
			return TestMessageResult{}, cmp.Or(recordFailedTest(ctx, r, delivery, err, plain), ExplainRejection(op, err))
		}
		return TestMessageResult{Receipt: receipt}, recordAcceptedTest(ctx, r, c.ID, to, receipt)
	}
	if c.Type == channel.Modem {
		return TestMessageResult{}, err
	}
	_, err = r.Desk.Create(ctx, r.Actor, delivery)
	return TestMessageResult{Queued: true}, err
}

// testDelivery returns the delivery with which the leader sends a test message. Whoever may create it may test the channel.
func testDelivery(via record.ID, to string) desk.Creation {
	return desk.Creation{Kind: connection.KindDelivery, Fields: map[string]record.Value{
		connection.FieldConnection: record.Ref(via), connection.FieldTopic: record.Text(channel.TestTopic + to),
		connection.FieldDeliveryStatus: record.Text(connection.Waiting),
	}}
}

// checkMayCreate fails unless the user may create a record. It saves nothing.
func checkMayCreate(r *site.ReadContext, op string, creation desk.Creation) error {
	draft, _, err := r.Desk.CreationDraft(r.Actor, creation)
	if err != nil {
		return err
	}
	return r.Desk.CheckLocally(op, draft)
}

// TestStatusRequest names a test message that this device has sent.
type TestStatusRequest struct {
	Receipt string `json:"receipt" maxLength:"64"`
}

// TestMessageStatus asks a channel's provider whether a test message was delivered, and saves a final answer. It needs the same
// permission as SendTestMessage.
func TestMessageStatus(
	ctx context.Context, r *site.ReadContext, state *record.State, in *TestStatusRequest,
) (status channel.DeliveryStatus, err error) {
	const op = "api.testMessageStatus"
	c := channel.ConfigOf(state)
	if err := cmp.Or(checkMayCreate(r, op, testDelivery(c.ID, "")), checkModemIsHere(r, op, c)); err != nil {
		return status, err
	}
	plain, err := r.Unseal(state)
	if err != nil {
		return status, err
	}
	client, err := channels.OpenWithSecret(c, plain)
	if err != nil {
		return status, err
	}
	if status, err = client.Status(ctx, in.Receipt); err != nil {
		return status, ExplainRejection(op, err)
	}
	return status, recordTestReport(ctx, r, c.ID, in.Receipt, status)
}

// checkModemIsHere fails for a modem that is plugged into another device.
func checkModemIsHere(r *site.ReadContext, op string, c channel.Config) error {
	if c.Type == channel.Modem && c.ModemDevice != identity.DeviceRecord(r.Device) {
		return fault.New(fault.Invalid, op, i18n.T(
			"channel.testOnModemDevice", "Send the test message from “{{.device}}”, which has the modem.",
			"device", r.Ref(c.ModemDevice).TitleOrEmpty(),
		))
	}
	return nil
}
