// Package overview serves the page that lists the connections of all areas: their status, their traffic and the entry of their secrets.
package overview

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people"
	"holdfast/backend/itsm/webhook"
	"holdfast/backend/remote"
	"holdfast/backend/remote/clouddirectory"
	"holdfast/backend/remote/refusal"
	"holdfast/backend/site"
)

// ConnectionBoard lists all mailboxes, directories, webhooks, portals and notification channels.
type ConnectionBoard struct {
	Connections []ConnectionView `json:"connections"`
}

// ConnectionView is the status of a connection, as last reported by the leader.
type ConnectionView struct {
	Connection     site.RecordSummary   `json:"connection"`
	Paused         bool                 `json:"paused"`
	HasSecret      bool                 `json:"hasSecret"`
	HasRelaySecret bool                 `json:"hasRelaySecret,omitempty" doc:"for a mailbox: the password of its relay is saved"`
	Jobs           []ConnectionJob      `json:"jobs"`
	Waiting        int                  `json:"waiting" doc:"the number of emails or webhook calls not sent yet"`
	Run            *people.DirectoryRun `json:"run,omitempty" doc:"for a directory: the last sync"`
	RunSince       time.Time            `json:"runSince,omitzero" doc:"when run last changed; a sync with the same result writes nothing"`
	Unconfirmed    bool                 `json:"unconfirmed,omitempty" doc:"no administrator has chosen or confirmed its servers"`
}

// ConnectionJob is the status of a connection's inbound or outbound job.
type ConnectionJob struct {
	Direction   string    `json:"direction" enum:"in,out"`
	Tried       bool      `json:"tried"`
	Trouble     i18n.Text `json:"trouble,omitzero"`
	Answer      string    `json:"answer,omitempty" doc:"the remote system's response"`
	Since       time.Time `json:"since,omitzero"`
	Stale       bool      `json:"stale,omitempty" doc:"this device has no working leader, so the other fields may be out of date"`
	NeedsSecret bool      `json:"needsSecret,omitempty" doc:"the only trouble is that no secret has been entered yet"`
	Throttled   bool      `json:"throttled,omitempty" doc:"the only trouble is that the server has asked for a pause"`
	Unproven    bool      `json:"unproven,omitempty" doc:"for a channel: no message is known to have been sent since its connection settings or secret changed, or a test failed"`
}

// ListConnections returns each connection with the status of its jobs, its number of waiting deliveries and, for a directory, its last
// sync.
func ListConnections(_ context.Context, r *site.ReadContext) (ConnectionBoard, error) {
	board := ConnectionBoard{Connections: []ConnectionView{}}
	isStale := r.Sync.Status().Outage != nil
	tracks := pagingservice.TrackRecords(r.Cache, r.AsOf)
	for _, state := range connectionservice.Connections(r.Cache) {
		view := ConnectionView{
			Connection: r.RecordSummary(state.ID), Paused: !connection.IsActive(state),
			HasSecret:      r.Cache.Get(connection.SecretID(state.ID)) != nil,
			HasRelaySecret: r.Cache.Get(connection.SecretID(connection.RelayOf(state).ID)) != nil,
			Unconfirmed:    !accessservice.AuthorityOf(r.Cache, state).IsTrusted(),
			Jobs:           []ConnectionJob{},
			Waiting:        len(r.Tables.For(connection.KindDelivery).Matching(connection.WaitingDeliveriesFilter(state.ID))),
		}
		for _, direction := range connection.Jobs(state) {
			job := connectionJob(r, state, direction)
			at := slices.IndexFunc(tracks, func(track pagingservice.TrackRecord) bool { return track.Channel.ID == state.ID })
			if at >= 0 && job.Trouble.IsZero() { // pages and most test messages bypass the job
				job.Trouble, job.Since = tracks[at].Failure, tracks[at].FailedAt
				job.Unproven = job.Trouble.IsZero() && !tracks[at].HasSent
			}
			job.Stale = isStale
			view.Jobs = append(view.Jobs, job)
		}
		if connection.IsDirectory(state.Kind) {
			progress := r.Cache.Get(connection.ProgressID(state.ID, connection.Inbound))
			if view.Run = connection.DecodePosition[*people.DirectoryRun](progress); view.Run != nil {
				view.RunSince = progress.Origin(connection.FieldPosition).At.Time()
			}
		}
		if view.Run != nil && view.Run.Devices != nil {
			view.Run.Devices.DecodeReasons()
		}
		board.Connections = append(board.Connections, view)
	}
	return board, nil
}

// connectionJob returns the status of a connection's job in one direction. It reports the job's last error, or else a delivery that
// awaits a retry, or else an unknown record kind in the settings.
func connectionJob(r *site.ReadContext, conn *record.State, direction string) ConnectionJob {
	progress := r.Cache.Get(connection.ProgressID(conn.ID, direction))
	job := ConnectionJob{Direction: direction, Tried: progress != nil}
	if job.Tried && progress.Text(connection.FieldError) != "" {
		job.Trouble = connectionservice.TroubleOf(progress)
		job.NeedsSecret = job.Trouble.ID() == connection.SecretMissing.ID() || job.Trouble.ID() == connection.RelaySecretMissing.ID()
		job.Throttled = remote.IsThrottling(job.Trouble) || clouddirectory.IsThrottling(job.Trouble)
		job.Answer, job.Since = progress.Text(connection.FieldLastResponse), progress.Origin(connection.FieldError).At.Time()
		return job
	}
	for _, word := range conn.Texts(webhook.FieldKinds) {
		if !slices.ContainsFunc(r.Kinds, func(kind record.Kind) bool { return webhook.MatchesKind(word, &kind) }) {
			job.Trouble, job.Answer = i18n.T(
				"integration.unknownRecordType",
				"The webhook refers to an unknown record type. Enter record types by key, such as incident or change, or by prefix, such as INC.",
			),
				word
		}
	}
	deferred := r.Tables.For(connection.KindDelivery).WithDate(connection.FieldNextAttempt, connection.WaitingDeliveriesFilter(conn.ID))
	if message := r.Cache.Get(cmp.Or(deferred...)); message != nil && direction == connection.Outbound {
		job.Trouble, job.Answer, job.Since = i18n.T(
			"integration.deliveryRejected", "The server rejected a delivery. Holdfast retries it for three days.",
		),
			message.Text(connection.FieldLastResponse), message.Created.At.Time()
		if explanation, known := refusal.OfProvider(job.Answer); known && conn.Kind == connection.KindMailbox {
			job.Trouble = explanation
		} else if conn.Kind == connection.KindMailbox && mail.LimitsSender(mail.StatusIn(job.Answer)) {
			job.Trouble = i18n.T(
				"integration.sendingLimited",
				"The mail server limits sending from this mailbox, for example by a daily quota. Mail is retried for three days.",
			)
		}
	}
	return job
}
