package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people"
	ticketservice "holdfast/backend/itsm/ticket/service"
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

// Traffic lists inbound and outbound messages, newest first.
type Traffic struct {
	Lines []TrafficLine `json:"lines" doc:"the last 20 incoming and the last 20 outgoing messages"`
}

// TrafficLine is one email or webhook call.
type TrafficLine struct {
	Record  site.Ref  `json:"record"`
	About   *site.Ref `json:"about,omitempty"`
	Who     string    `json:"who" doc:"sender or recipient"`
	Outcome string    `json:"outcome" doc:"as display text"`
	Bad     bool      `json:"bad"`
	Answer  i18n.Text `json:"answer,omitzero"`
	At      time.Time `json:"at"`
	NextTry time.Time `json:"nextTry,omitzero"`
	Start   time.Time `json:"start,omitzero" doc:"for an invitation: its start"`
	End     time.Time `json:"end,omitzero"`
}

const maxTrafficLines = 20

// ListConnections returns each connection with the status of its jobs, its number of waiting deliveries and, for a directory, its last
// sync.
func ListConnections(_ context.Context, r *site.ReadContext) (ConnectionBoard, error) {
	board := ConnectionBoard{Connections: []ConnectionView{}}
	isStale := r.Sync.Status().Outage != nil
	tracks := trackRecords(r.Cache, r.AsOf)
	for _, state := range Connections(r.Cache) {
		view := ConnectionView{
			Connection: r.RecordSummary(state.ID), Paused: !connection.IsActive(state),
			HasSecret:      r.Cache.Get(connection.SecretID(state.ID)) != nil,
			HasRelaySecret: r.Cache.Get(connection.SecretID(connection.RelayOf(state).ID)) != nil,
			Unconfirmed:    !AuthorityOf(r.Cache, state).IsTrusted(),
			Jobs:           []ConnectionJob{},
			Waiting:        len(r.Tables.For(connection.KindDelivery).Matching(connection.WaitingDeliveriesFilter(state.ID))),
		}
		for _, direction := range connection.Jobs(state) {
			job := connectionJob(r, state, direction)
			at := slices.IndexFunc(tracks, func(track TrackRecord) bool { return track.Channel.ID == state.ID })
			if at >= 0 && job.Trouble.IsZero() { // pages and most test messages bypass the job
				job.Trouble, job.Since = tracks[at].Failure, tracks[at].FailedAt
				job.Unproven = job.Trouble.IsZero() && !tracks[at].hasSent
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

// TroubleOf returns the error on a connection's progress record, translatable if it is a known one.
func TroubleOf(progress *record.State) i18n.Text {
	return connection.StoredMessage(progress.Text(connection.FieldError), slices.Concat(remote.Messages(), clouddirectory.Messages())...)
}

// connectionJob returns the status of a connection's job in one direction. It reports the job's last error, or else a delivery that
// awaits a retry, or else an unknown record kind in the settings.
func connectionJob(r *site.ReadContext, conn *record.State, direction string) ConnectionJob {
	progress := r.Cache.Get(connection.ProgressID(conn.ID, direction))
	job := ConnectionJob{Direction: direction, Tried: progress != nil}
	if job.Tried && progress.Text(connection.FieldError) != "" {
		job.Trouble = TroubleOf(progress)
		job.NeedsSecret = job.Trouble.ID() == connection.SecretMissing.ID() || job.Trouble.ID() == connection.RelaySecretMissing.ID()
		job.Throttled = remote.IsThrottling(job.Trouble) || clouddirectory.IsThrottling(job.Trouble)
		job.Answer, job.Since = progress.Text(connection.FieldLastResponse), progress.Origin(connection.FieldError).At.Time()
		return job
	}
	for _, word := range conn.Texts(connection.FieldKinds) {
		if !slices.ContainsFunc(r.Kinds, func(kind record.Kind) bool { return connection.MatchesKind(word, &kind) }) {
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

// StoreRelaySecret encrypts and saves the password of a mailbox's relay.
func StoreRelaySecret(ctx context.Context, r *site.ReadContext, mailbox *record.State, password string) error {
	if !connection.HasRelay(mailbox) || password == "" {
		return fault.New(
			fault.Invalid, "api.setSecret",
			i18n.T("integration.relayRequired", "Enter the mailbox's SMTP relay first, and then the relay's password."),
		)
	}
	drafts, err := holderSecretDrafts(r, mailbox, connection.RelayOf(mailbox), password)
	if err != nil {
		return err
	}
	return SaveAsOneEdit(ctx, r, drafts)
}

// StoreChannelSecret checks and saves a new credential for the channel with the record state.
func StoreChannelSecret(ctx context.Context, r *site.ReadContext, state *record.State, credential string) error {
	secret := NewChannelSecret(credential)
	if err := channel.ConfigOf(state).Type.ValidateCredential(secret.Credential); err != nil {
		return err
	}
	return StoreSecret(ctx, r, state, secret.Encode())
}

// StoreSecret encrypts a connection's secret and saves it in the connection's secret record.
func StoreSecret(ctx context.Context, r *site.ReadContext, conn *record.State, secret string) error {
	drafts, err := SecretDrafts(r, conn, secret)
	if err != nil {
		return err
	}
	return SaveAsOneEdit(ctx, r, drafts)
}

// SecretDrafts encrypts a connection's secret, and returns the drafts that create or update the connection's secret record.
func SecretDrafts(r *site.ReadContext, conn *record.State, secret string) ([]record.Draft, error) {
	return holderSecretDrafts(r, conn, conn, secret)
}

// holderSecretDrafts is SecretDrafts for one of the connection.SecretHolders of conn.
func holderSecretDrafts(r *site.ReadContext, conn, holder *record.State, secret string) ([]record.Draft, error) {
	sealed, err := r.Seal(holder, secret)
	if err != nil {
		return nil, err
	}
	return BookkeepingDrafts(r, conn, connection.KindSecret, connection.SecretID(holder.ID), connection.FieldSealed, sealed)
}

// BookkeepingDrafts returns the drafts that set one field of a connection's bookkeeping record, and create that record if necessary.
func BookkeepingDrafts(
	r *site.ReadContext, conn *record.State, kind string, id record.ID, field string, value record.Value,
) ([]record.Draft, error) {
	if existing := r.Cache.Get(id); existing != nil {
		return r.Desk.EditDrafts(r.Actor, desk.Intent{
			Record: id, Action: "edit", Mutations: []record.Mutation{existing.SetMutation(field, value)},
		})
	}
	draft, _, err := r.Desk.CreationDraft(r.Actor, desk.Creation{
		ID: id, Kind: kind,
		Fields: map[string]record.Value{
			trait.FieldTitle: conn.Shown(trait.FieldTitle), connection.FieldConnection: record.Ref(conn.ID), field: value,
		},
	})
	return []record.Draft{draft}, err
}

// SaveAsOneEdit checks and saves drafts of the same space as one edit with the action of the first, so that the leader commits all of
// them or none. It does nothing without drafts.
func SaveAsOneEdit(ctx context.Context, r *site.ReadContext, drafts []record.Draft) error {
	if len(drafts) == 0 {
		return nil
	}
	edit := drafts[0]
	for _, draft := range drafts[1:] {
		edit.Mutations = slices.Concat(edit.Mutations, draft.Mutations)
	}
	if err := r.Desk.CheckLocally("api.saveConnection", edit); err != nil {
		return err
	}
	_, err := r.Desk.Store().Append(ctx, edit)
	return err
}

// ListTraffic returns the latest emails and deliveries of a connection or, for any other record, the emails about it and the tickets
// merged into it, newest first.
func ListTraffic(_ context.Context, r *site.ReadContext, idText string) (Traffic, error) {
	all := Traffic{Lines: []TrafficLine{}}
	id, err := site.ParseID(idText)
	if err != nil {
		return all, err
	}
	mailboxes := uuid.UUIDs(r.Tables.For(connection.KindMailbox).Matching(nil)).Strings()
	about := []string{id.String()}
	for _, merged := range ticketservice.MergedTickets(r.Cache, r.Cache.Get(id)) {
		about = append(about, merged.ID.String())
	}
	filters := map[string][]string{connection.FieldAbout: about, connection.FieldConnection: append(mailboxes, query.None)}
	if slices.Contains(connection.ServedKinds(), r.KindOf(id)) {
		filters = map[string][]string{connection.FieldConnection: {id.String()}}
	}
	for kind, outcomeField := range map[string]string{
		connection.KindMail: connection.FieldOutcome, connection.KindDelivery: connection.FieldDeliveryStatus,
	} {
		page, err := r.Tables.For(kind).List(query.Request{
			Filters: filters, Order: query.OrderCreated, Descending: true, Limit: maxTrafficLines,
		})
		if err != nil {
			return all, err
		}
		for _, row := range page.Rows {
			if message := r.Cache.Get(row.ID); message != nil {
				all.Lines = append(all.Lines, trafficLine(r, message, outcomeField))
			}
		}
	}
	slices.SortFunc(all.Lines, func(a, b TrafficLine) int { return b.At.Compare(a.At) })
	return all, nil
}

// trafficLine converts an email or delivery record to its view. outcomeField names the field that holds its result.
func trafficLine(r *site.ReadContext, message *record.State, outcomeField string) TrafficLine {
	who := cmp.Or(message.Text(connection.FieldSender), r.Ref(message.Ref(connection.FieldRecipient)).TitleOrEmpty())
	if m, position := AddressedMessage(r.Cache, message); m != nil {
		who = m.Recipients()[position].Email
	} else if _, _, wasAddressed := AddressedBy(message); wasAddressed {
		who = "?"
	}
	return TrafficLine{
		Record: *r.Ref(message.ID), About: r.Ref(message.Ref(connection.FieldAbout)), At: message.Created.At.Time(), Who: who,
		Outcome: r.Label(message.Kind, outcomeField, message.Text(outcomeField)), Bad: message.Text(outcomeField) == connection.Failed,
		Answer:  connection.StoredMessage(message.Text(connection.FieldLastResponse), channel.LineBusy, channel.NoAnswer),
		NextTry: message.Time(connection.FieldNextAttempt),
		Start:   message.Time(trait.FieldStart),
		End:     message.Time(trait.FieldEnd),
	}
}
