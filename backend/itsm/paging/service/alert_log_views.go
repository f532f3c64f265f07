package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/site"
)

// AlertLog lists what was sent about a ticket through notification channels, and the acknowledgements of its pages, newest first.
type AlertLog struct {
	Lines []AlertLogLine `json:"lines"`
}

// AlertLogLine is one message that was sent or could not be sent, a page that had no recipient, or one acknowledgement.
type AlertLogLine struct {
	Event    string                `json:"event" enum:"sent,failed,acknowledged"`
	IsUpdate bool                  `json:"isUpdate" doc:"it is a major incident update, not a page"`
	Person   *site.Ref             `json:"person,omitempty" doc:"absent for a chat room, a channel's default recipient or a page that had no recipient"`
	Channel  *site.Ref             `json:"channel,omitempty" doc:"absent for an acknowledgement in Holdfast or a page that had no recipient"`
	Sender   string                `json:"sender,omitempty" doc:"the name of the desktop that sent it; absent if a node did"`
	Reason   i18n.Text             `json:"reason,omitzero" doc:"why it could not be sent or delivered"`
	Delivery channel.DeliveryState `json:"delivery,omitempty" enum:"accepted,delivered,undelivered" doc:"absent unless a provider accepted it"`
	At       time.Time             `json:"at"`
}

// ListAlertLog returns the lines of a ticket's alert log. A failure is left out once the same message has been sent, and a delivery
// report is shown in the line of its message.
func ListAlertLog(ctx context.Context, r *site.ReadContext, idText string) (AlertLog, error) {
	all := AlertLog{Lines: []AlertLogLine{}}
	id, err := site.ParseID(idText)
	if err != nil {
		return all, err
	}
	if r.Cache.Get(id) == nil {
		return all, r.NotFoundError(ctx, "api.listAlertLog", id)
	}
	log, sent := paging.Log(r.Cache.Get(id)), map[outbound.Key]bool{}
	for _, entry := range log {
		sent[outbound.KeyOf(entry)] = sent[outbound.KeyOf(entry)] || entry.Event == paging.Sent
	}
	for _, entry := range slices.Backward(log) {
		if entry.IsReport() || entry.Event == paging.Failed && sent[outbound.KeyOf(entry)] {
			continue
		}
		line := AlertLogLine{
			Event: string(entry.Event), IsUpdate: entry.IsUpdate, Person: r.Ref(entry.Person), Channel: r.Ref(entry.Channel),
			Reason: entry.Reason, At: entry.At,
		}
		switch report := paging.ReportOn(log, entry); {
		case report.Event == paging.Undelivered:
			line.Event, line.Delivery, line.Reason = string(paging.Failed), channel.Undelivered, report.Reason
		case report.Event == paging.Delivered:
			line.Delivery = channel.Delivered
		case entry.Event == paging.Sent:
			line.Delivery = channel.Accepted
		}
		line.Reason = withNumberProblem(r.Cache, entry, line.Reason)
		if entry.Event != paging.Acknowledged && entry.Author != (record.ID{}) {
			line.Sender = r.Desk.NameOf(identity.DeviceRecord(entry.Device))
		}
		all.Lines = append(all.Lines, line)
	}
	for _, page := range peopleservice.FailedPages(r.Cache, r.Cache.Get(id), r.AsOf) {
		at := len(all.Lines)
		for at > 0 && all.Lines[at-1].At.Before(page.Due) {
			at--
		}
		line := AlertLogLine{Event: string(paging.Failed), Reason: page.Failure.Text(r.Desk.NameOf), At: page.Due}
		all.Lines = slices.Insert(all.Lines, at, line)
	}
	return all, nil
}
