package service

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote"
	"holdfast/backend/site"
)

// ReportedOutcome returns the status and the response with which a delivery record stores a provider's final report.
func ReportedOutcome(status channel.DeliveryStatus) (outcome, response string) {
	if status.State == channel.Undelivered {
		return connection.Failed, status.Reason.String()
	}
	return connection.Sent, connection.DeliveryConfirmed.String()
}

// testDeliveryID returns the id of the delivery record of the test message with a receipt.
func testDeliveryID(via record.ID, receipt string) record.ID {
	return uuid.NewSHA1(via, []byte(channel.TestTopic+receipt))
}

// recordAcceptedTest saves a test message that this device has sent, in the same form as one that the leader has sent.
func recordAcceptedTest(ctx context.Context, r *site.ReadContext, via record.ID, to, receipt string) error {
	delivery := testDelivery(via, to)
	delivery.Fields[connection.FieldDeliveryStatus] = record.Text(connection.Sent)
	if receipt != "" {
		delivery.ID = testDeliveryID(via, receipt)
	}
	_, err := r.Desk.Create(ctx, r.Actor, delivery)
	return err
}

// recordFailedTest saves the delivery of a test message that this device could not send. A provider's response may repeat the credential
// in plainSecret, which is therefore removed from it.
func recordFailedTest(ctx context.Context, r *site.ReadContext, delivery desk.Creation, cause error, plainSecret string) error {
	response := fault.SentenceOf(cause)
	if rejection, is := errors.AsType[*remote.Rejection](cause); is {
		response = rejection.Response
	}
	if secret, _ := channel.ParseSecret(plainSecret); secret.Credential != "" {
		response = strings.ReplaceAll(response, secret.Credential, "…")
	}
	delivery.Fields[connection.FieldDeliveryStatus] = record.Text(connection.Failed)
	delivery.Fields[connection.FieldLastResponse] = record.Text(strings.ToValidUTF8(strings.Join(strings.Fields(response), " "), ""))
	_, err := r.Desk.Create(ctx, r.Actor, delivery)
	return err
}

// recordTestReport saves the first final status of a test message. It ignores the receipt of any other message.
func recordTestReport(ctx context.Context, r *site.ReadContext, via record.ID, receipt string, status channel.DeliveryStatus) error {
	delivery := r.Cache.Get(testDeliveryID(via, receipt))
	if status.State == channel.Accepted || delivery == nil || delivery.Text(connection.FieldLastResponse) != "" {
		return nil
	}
	outcome, response := ReportedOutcome(status)
	drafts, err := r.Desk.EditDrafts(r.Actor, desk.Intent{Record: delivery.ID, Action: "edit", Mutations: []record.Mutation{
		delivery.SetMutation(connection.FieldDeliveryStatus, record.Text(outcome)),
		delivery.SetMutation(connection.FieldLastResponse, record.Text(response)),
	}})
	if err != nil {
		return err
	}
	return connectionservice.SaveAsOneEdit(ctx, r, drafts)
}

// finishedTests returns a channel's accepted, delivered and failed test messages after a time, oldest first, without missed calls. Each
// counts from when it was requested, so that asking about an old one clears no newer failure.
func finishedTests(records *desk.RecordCache, via record.ID, since time.Time) (tests []loggedDelivery) {
	page, err := records.Desk().Tables().For(connection.KindDelivery).List(query.Request{
		Filters: map[string][]string{connection.FieldConnection: {via.String()}, connection.FieldAbout: {query.None}},
		Order:   query.OrderCreated, Descending: true, Limit: recentRecordsMax,
	})
	records.Fail(err)
	for _, row := range slices.Backward(page.Rows) {
		delivery := records.Get(row.ID)
		if delivery == nil || !delivery.Created.At.Time().After(since) ||
			!strings.HasPrefix(delivery.Shown(connection.FieldTopic).AsText(), channel.TestTopic) {
			continue
		}
		entry := paging.Entry{Event: paging.Sent, Channel: via, At: delivery.Created.At.Time()}
		status, response := delivery.Text(connection.FieldDeliveryStatus), delivery.Text(connection.FieldLastResponse)
		reason := connection.StoredMessage(response, append(remote.Messages(), channel.LineBusy, channel.NoAnswer)...)
		switch {
		case status == connection.Failed && response == "":
			entry.Event, entry.Reason = paging.Failed, i18n.T("channel.testUnanswered", "The provider did not answer.")
		case status == connection.Failed && !channel.IsMissedCall(reason):
			entry.Event, entry.Reason = paging.Failed, reason
		case status != connection.Sent:
			continue
		case response == connection.DeliveryConfirmed.String():
			entry.Event = paging.Delivered
		}
		tests = append(tests, loggedDelivery{Entry: entry, isTest: true})
	}
	return tests
}
