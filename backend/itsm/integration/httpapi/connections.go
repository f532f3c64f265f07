package httpapi

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/remote"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/people"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// ConnectionBoard lists all mailboxes, directories, webhooks and portals.
type ConnectionBoard struct {
	Connections []ConnectionView `json:"connections"`
}

// ConnectionView is the status of a connection, as last reported by the leader.
type ConnectionView struct {
	Connection api.RecordSummary    `json:"connection"`
	Paused     bool                 `json:"paused"`
	HasSecret  bool                 `json:"hasSecret"`
	Jobs       []ConnectionJob      `json:"jobs"`
	Waiting    int                  `json:"waiting" doc:"the number of emails or webhook calls not sent yet"`
	Run        *people.DirectoryRun `json:"run,omitempty" doc:"for a directory: the last sync"`
}

// ConnectionJob is the status of a connection's inbound or outbound job.
type ConnectionJob struct {
	Direction string    `json:"direction" enum:"in,out"`
	Tried     bool      `json:"tried"`
	Trouble   string    `json:"trouble,omitempty"`
	Answer    string    `json:"answer,omitempty" doc:"the remote system's response"`
	Since     time.Time `json:"since,omitzero"`
}

// Traffic lists inbound and outbound messages, newest first.
type Traffic struct {
	Lines []TrafficLine `json:"lines" doc:"the last 20 each way"`
}

// TrafficLine is one email or webhook call.
type TrafficLine struct {
	Record  api.Ref   `json:"record"`
	About   *api.Ref  `json:"about,omitempty"`
	Who     string    `json:"who" doc:"sender or recipient"`
	Outcome string    `json:"outcome" doc:"as display text"`
	Bad     bool      `json:"bad"`
	Answer  string    `json:"answer,omitempty"`
	At      time.Time `json:"at"`
	NextTry time.Time `json:"nextTry,omitzero"`
	Start   time.Time `json:"start,omitzero" doc:"for an invitation: its start"`
	End     time.Time `json:"end,omitzero"`
}

// ConnectionSecret is a connection's secret. One that Holdfast generates is shown only once.
type ConnectionSecret struct {
	Secret string `json:"secret,omitempty" maxLength:"16384" doc:"made by Holdfast for webhooks and script tokens"`
}

type secretInput struct {
	api.ByID
	Body ConnectionSecret
}

const maxTrafficLines = 20

// registerConnections adds the routes that list the integrations with their status, set a secret, and list the messages that they
// exchanged.
func (s routes) registerConnections(router huma.API) {
	api.Handle(
		router, http.MethodGet, "/connections", "list-connections", "How mailboxes, directories and webhooks stand",
		api.WithReadContext(s.Server, listConnections),
	)
	api.Handle(
		router, http.MethodPost, "/connections/{id}/secret", "set-secret", "Give a connection or a script token its secret",
		api.WithReadContext(s.Server, setSecret),
	)
	api.Handle(
		router, http.MethodGet, "/records/{id}/traffic", "traffic", "The mails and calls of a connection, or the mails about a record",
		api.WithReadContext(s.Server, listTraffic),
	)
}

// listConnections returns each connection with the status of its jobs, its number of waiting deliveries and, for a directory, its last
// sync.
func listConnections(_ context.Context, r *api.ReadContext, _ *api.None) (ConnectionBoard, error) {
	board := ConnectionBoard{Connections: []ConnectionView{}}
	for _, state := range integrationservice.Connections(r.Cache) {
		view := ConnectionView{
			Connection: r.RecordSummary(state.ID), Paused: !connection.IsActive(state),
			HasSecret: r.Cache.Get(connection.SecretID(state.ID)) != nil,
			Jobs:      []ConnectionJob{},
			Waiting:   len(r.Tables.For(connection.KindDelivery).Matching(connection.WaitingDeliveriesFilter(state.ID))),
		}
		for _, direction := range connection.Jobs(state) {
			view.Jobs = append(view.Jobs, connectionJob(r, state, direction))
		}
		if state.Kind == connection.KindDirectory {
			view.Run = connection.DecodePosition[*people.DirectoryRun](r.Cache.Get(connection.ProgressID(state.ID, connection.Inbound)))
		}
		board.Connections = append(board.Connections, view)
	}
	return board, nil
}

// connectionJob returns the status of a connection's job in one direction. It reports the job's last error, or else a delivery that
// awaits a retry, or else an unknown record kind in the settings.
func connectionJob(r *api.ReadContext, conn *record.State, direction string) ConnectionJob {
	progress := r.Cache.Get(connection.ProgressID(conn.ID, direction))
	job := ConnectionJob{Direction: direction, Tried: progress != nil}
	if job.Tried && progress.Text(connection.FieldError) != "" {
		job.Trouble, job.Answer, job.Since = progress.Text(connection.FieldError), progress.Text(connection.FieldLastResponse),
			progress.Origin(connection.FieldError).At.Time()
		return job
	}
	for _, word := range conn.Texts(connection.FieldKinds) {
		if !slices.ContainsFunc(r.Kinds, func(kind record.Kind) bool { return connection.MatchesKind(word, &kind) }) {
			job.Trouble, job.Answer = "It names a kind of records that there is not. Write them as incident, change, or by their letters: INC.",
				word
		}
	}
	deferred := r.Tables.For(connection.KindDelivery).WithDate(connection.FieldNextAttempt, connection.WaitingDeliveriesFilter(conn.ID))
	if message := r.Cache.Get(cmp.Or(deferred...)); message != nil && direction == connection.Outbound {
		job.Trouble, job.Answer, job.Since = "Something was refused. It is tried again for three days.",
			message.Text(connection.FieldLastResponse), message.Created.At.Time()
		if conn.Kind == connection.KindMailbox && mail.LimitsSender(mail.StatusIn(job.Answer)) {
			job.Trouble = "The mail server limits sending from this mailbox, for example by a daily quota. Mail is retried for three days."
		}
	}
	return job
}

// setSecret generates and returns a secret for a script token or webhook, or takes the supplied one for another connection. It stores
// only the hash of a token; other secrets are stored encrypted in a separate record.
func setSecret(ctx context.Context, r *api.ReadContext, in *secretInput) (generated ConnectionSecret, err error) {
	const op = "api.setSecret"
	id, err := api.ParseID(in.ID)
	if err != nil {
		return generated, err
	}
	conn := r.Cache.Get(id)
	switch {
	case conn == nil:
		return generated, r.NotFoundError(ctx, op, id)
	case conn.Kind == connection.KindToken:
		generated.Secret = connection.FormatToken(id, rand.Text())
		_, err = r.Edit(ctx, id, "edit", conn.SetMutation(alert.FieldToken, alert.HashToken(generated.Secret)))
		return generated, err
	case conn.Kind == connection.KindWebhook:
		generated.Secret = remote.NewWebhookSecret()
	case !slices.Contains(connection.ServedKinds(), conn.Kind) || in.Body.Secret == "":
		return generated, fault.New(fault.Invalid, op, "Name a mailbox, a directory or a portal, and give its secret.")
	}
	sealed, err := r.Seal(conn, cmp.Or(generated.Secret, in.Body.Secret))
	if err != nil {
		return generated, err
	}
	if existing := r.Cache.Get(connection.SecretID(id)); existing != nil {
		_, err = r.Edit(ctx, existing.ID, "edit", existing.SetMutation(connection.FieldSealed, sealed))
		return generated, err
	}
	_, err = r.Desk.Create(ctx, r.Actor, desk.Creation{
		ID: connection.SecretID(id), Kind: connection.KindSecret,
		Fields: map[string]record.Value{
			trait.FieldTitle: conn.Shown(trait.FieldTitle), connection.FieldConnection: record.Ref(id), connection.FieldSealed: sealed,
		},
	})
	return generated, err
}

// listTraffic returns the latest emails and deliveries of a connection or, for any other record, the emails about it and the tickets
// merged into it, newest first.
func listTraffic(_ context.Context, r *api.ReadContext, in *api.ByID) (Traffic, error) {
	all := Traffic{Lines: []TrafficLine{}}
	id, err := api.ParseID(in.ID)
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
func trafficLine(r *api.ReadContext, message *record.State, outcomeField string) TrafficLine {
	return TrafficLine{
		Record: *r.Ref(message.ID), About: r.Ref(message.Ref(connection.FieldAbout)), At: message.Created.At.Time(),
		Who:     cmp.Or(message.Text(connection.FieldSender), r.Ref(message.Ref(connection.FieldRecipient)).TitleOrEmpty()),
		Outcome: r.Label(message.Kind, outcomeField, message.Text(outcomeField)), Bad: message.Text(outcomeField) == connection.Failed,
		Answer: message.Text(connection.FieldLastResponse), NextTry: message.Time(connection.FieldNextAttempt),
		Start: message.Time(trait.FieldStart),
		End:   message.Time(trait.FieldEnd),
	}
}
