package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/connection/connector"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/remote"
	"holdfast/backend/remote/channels"
	"holdfast/backend/scheduler"
	"holdfast/backend/service/automation"
)

// chatJob sends the deliveries of one channel.
type chatJob struct {
	*connector.Runner
	*connector.Worker
}

// ChatJob returns the leader's job that sends rules' posts and test messages. ChatSource supplies the posts.
func ChatJob(r *connector.Runner) scheduler.Job {
	send := func(w *connector.Worker) connector.Work { return chatJob{r, w}.runChannel }
	return r.ConnectionJob("chat", i18n.T("jobs.chat", "Posting chat messages"), connection.Outbound, send, channel.Kind)
}

// ChatSource returns the rules by which edits cause chat posts.
func ChatSource() connector.Source {
	all := func(records *desk.RecordCache) []*record.State { return records.Find(channel.Kind, nil) }
	return connector.Source{Connections: all, Add: addChatDeliveries}
}

// addChatDeliveries queues the chat posts of each automation rule that has just run successfully on a record.
// Posts to a channel that is unknown or that the leader does not serve are skipped.
func addChatDeliveries(b *connector.Batch, change *connector.Change, _ []*record.State) {
	state, edit := change.State, change.Edit
	for i := range edit.Mutations {
		m := &edit.Mutations[i]
		if m.Record != state.ID || m.Field != automation.Field {
			continue
		}
		run, rules := automation.DecodeRun(m.Item, m.Value), b.Records.Desk().Rulebook().Automation
		at := slices.IndexFunc(rules, func(rule automation.Rule) bool { return rule.Key == run.Rule })
		if at < 0 || run.Completes == (record.ID{}) || run.Failure != "" {
			continue
		}
		for n, post := range rules[at].Do.Chat {
			via := b.Records.Get(cmp.Or(b.Records.Desk().Referenced(channel.Kind, rules[at].Do.File, post.Channel)...))
			if via != nil && len(connection.Jobs(via)) > 0 {
				id := uuid.NewSHA1(run.Completes, []byte("chat "+strconv.Itoa(n)))
				b.Add(via, state, id, record.ID{}, channel.PostTopic+post.Text)
			}
		}
	}
}

// runChannel sends a channel's rule posts and test messages every poll interval, until an error occurs or ctx ends. Pages and major
// incident updates do not pass through here; package pager sends them.
func (j chatJob) runChannel(ctx context.Context) error {
	secret, err := j.Secret(j.Connection)
	if err != nil {
		return err
	}
	client, err := channels.OpenWithSecret(channel.ConfigOf(j.Connection), secret)
	if err != nil {
		return err
	}
	via := &channelSession{Client: client, awaited: map[record.ID]*awaitedReport{}}
	// With deliveries waiting, only a successful one clears an error.
	if len(j.DueDeliveries(j.Desk.CommittedRecords())) == 0 {
		err = j.ReportSuccess(ctx, nil)
	}
	for err == nil && wakeup.Sleep(ctx, j.PollInterval) {
		records := j.Desk.CommittedRecords()
		for _, delivery := range j.DueDeliveries(records) {
			if err = j.sendToChannel(ctx, via, delivery, records.Get(delivery.Ref(connection.FieldAbout))); err != nil {
				break
			}
		}
		err = cmp.Or(err, j.recordReports(ctx, via))
	}
	j.Succeeded = false
	return err
}

// sendToChannel sends one queued test message, or a rule's post about the record about, through the job's notification channel and records
// the result. A refused post is retried later, after waiting here as long as the provider asks; a failed test message is not. A post about
// a missing or archived record is dropped, and one about a restricted record gives only its number. It only returns an error if the
// other deliveries should wait as well.
func (j chatJob) sendToChannel(ctx context.Context, via *channelSession, delivery, about *record.State) error {
	c, deliveries, topic := channel.ConfigOf(j.Connection), []*record.State{delivery}, delivery.Shown(connection.FieldTopic).AsText()
	var message channel.Message
	template, isPost := strings.CutPrefix(topic, channel.PostTopic)
	switch {
	case !isPost:
		author := j.Desk.Records().Get(delivery.Created.Author)
		message = channel.TestMessage(c, delivery.ID, strings.TrimPrefix(topic, channel.TestTopic), author)
	case about == nil || about.Archived:
		return j.RecordAttempt(ctx, deliveries, connection.Dropped, nil, time.Time{})
	case about.RestrictedTo() != record.ID{}:
		text := j.Desk.Locale().Text(RestrictedTitle)
		message = channel.Message{ID: delivery.ID, Title: about.Text(trait.FieldNumber), Text: text}
	default:
		text := automation.ExpandPlaceholders(template, j.Desk.Placeholders(about))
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
		return cmp.Or(j.RecordAttempt(ctx, deliveries, connection.Sent, nil, time.Time{}), j.ReportSuccess(ctx, nil))
	case !isPost && answered:
		return j.RecordAttempt(ctx, deliveries, connection.Failed, rejection, time.Time{})
	case !isPost:
		return cmp.Or(j.RecordAttempt(ctx, deliveries, connection.Failed, nil, time.Time{}), err)
	case !answered:
		return err // the node may be offline, which does not count as an attempt
	}
	_, err = j.ScheduleRetry(ctx, deliveries, rejection)
	wakeup.Sleep(ctx, min(rejection.RetryAfter, connector.RetryMax))
	return err
}
