package overview

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/paging/channel"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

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
		mailmodel.KindMail: mailmodel.FieldOutcome, connection.KindDelivery: connection.FieldDeliveryStatus,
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
	who := cmp.Or(message.Text(mailmodel.FieldSender), r.Ref(message.Ref(connection.FieldRecipient)).TitleOrEmpty())
	if m, position := mailservice.AddressedMessage(r.Cache, message); m != nil {
		who = m.Recipients()[position].Email
	} else if _, _, wasAddressed := mailservice.AddressedBy(message); wasAddressed {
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
