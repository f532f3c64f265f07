package connector

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
	"holdfast/backend/service/automation"
)

// addChatDeliveries queues the chat posts of each automation rule that, according to edit, has just run successfully on the record state.
// Posts to a channel that is unknown or that the leader does not serve are skipped.
func (b *deliveryBatch) addChatDeliveries(state *record.State, edit *record.Edit) {
	for i := range edit.Mutations {
		m := &edit.Mutations[i]
		if m.Record != state.ID || m.Field != automation.Field {
			continue
		}
		run, rules := automation.DecodeRun(m.Item, m.Value), b.desk.Rulebook().Automation
		at := slices.IndexFunc(rules, func(rule automation.Rule) bool { return rule.Key == run.Rule })
		if at < 0 || run.Completes == (record.ID{}) || run.Failure != "" {
			continue
		}
		for n, post := range rules[at].Do.Chat {
			via := b.records.Get(cmp.Or(b.desk.Referenced(channel.Kind, rules[at].Do.File, post.Channel)...))
			if via != nil && len(connection.Jobs(via)) > 0 {
				id := uuid.NewSHA1(run.Completes, []byte("chat "+strconv.Itoa(n)))
				b.addDelivery(via, state, id, record.ID{}, channel.PostTopic+post.Text)
			}
		}
	}
}

// runChannel sends a channel's rule posts and test messages every poll interval, until an error occurs or ctx ends. Pages and major
// incident updates do not pass through here; package pager sends them.
func (j *job) runChannel(ctx context.Context) error {
	secret, err := j.Secret(j.connection)
	if err != nil {
		return err
	}
	client, err := channels.OpenWithSecret(channel.ConfigOf(j.connection), secret)
	if err != nil {
		return err
	}
	via := &channelSession{Client: client, awaited: map[record.ID]*awaitedReport{}}
	// With deliveries waiting, only a successful one clears an error.
	if len(j.dueDeliveries(j.desk.CommittedRecords())) == 0 {
		err = j.reportSuccess(ctx, nil)
	}
	for err == nil && wakeup.Sleep(ctx, j.PollInterval) {
		records := j.desk.CommittedRecords()
		for _, delivery := range j.dueDeliveries(records) {
			if err = j.sendToChannel(ctx, via, delivery, records.Get(delivery.Ref(connection.FieldAbout))); err != nil {
				break
			}
		}
		err = cmp.Or(err, j.recordReports(ctx, via))
	}
	j.succeeded = false
	return err
}

// sendToChannel sends one queued test message, or a rule's post about the record about, through the job's notification channel and records
// the result. A refused post is retried later, after waiting here as long as the provider asks; a failed test message is not. A post about
// a missing or archived record is dropped, and one about a restricted record gives only its number. It only returns an error if the
// other deliveries should wait as well.
func (j *job) sendToChannel(ctx context.Context, via *channelSession, delivery, about *record.State) error {
	c, deliveries, topic := channel.ConfigOf(j.connection), []*record.State{delivery}, delivery.Shown(connection.FieldTopic).AsText()
	var message channel.Message
	template, isPost := strings.CutPrefix(topic, channel.PostTopic)
	switch {
	case !isPost:
		author := j.desk.Records().Get(delivery.Created.Author)
		message = channel.TestMessage(c, delivery.ID, strings.TrimPrefix(topic, channel.TestTopic), author)
	case about == nil || about.Archived:
		return j.recordAttempt(ctx, deliveries, connection.Dropped, nil, time.Time{})
	case about.RestrictedTo() != record.ID{}:
		text := j.desk.Locale().Text(integrationservice.RestrictedTitle)
		message = channel.Message{ID: delivery.ID, Title: about.Text(trait.FieldNumber), Text: text}
	default:
		text := automation.ExpandPlaceholders(template, j.desk.Placeholders(about))
		message = channel.Message{ID: delivery.ID, Title: about.Text(trait.FieldNumber), Text: text}
	}
	graceCtx, cancel := remote.WithShutdownGrace(ctx)
	defer cancel()
	receipt, err := via.Send(graceCtx, message)
	if receipt != "" {
		via.awaited[delivery.ID] = &awaitedReport{delivery: delivery, receipt: receipt, sentAt: time.Now()}
	}
	rejection, answered := errors.AsType[*remote.Rejection](err)
	switch {
	case err == nil:
		return cmp.Or(j.recordAttempt(ctx, deliveries, connection.Sent, nil, time.Time{}), j.reportSuccess(ctx, nil))
	case !isPost && answered:
		return j.recordAttempt(ctx, deliveries, connection.Failed, rejection, time.Time{})
	case !isPost:
		return cmp.Or(j.recordAttempt(ctx, deliveries, connection.Failed, nil, time.Time{}), err)
	case !answered:
		return err // the node may be offline, which does not count as an attempt
	}
	_, err = j.scheduleRetry(ctx, deliveries, rejection)
	wakeup.Sleep(ctx, min(rejection.RetryAfter, retryMax))
	return err
}
