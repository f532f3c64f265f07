package httpapi

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/outbound"
	"holdfast/backend/itsm/people/paging"
)

// AlertLog lists what was sent about a ticket through notification channels, and the acknowledgements of its pages, newest first.
type AlertLog struct {
	Lines []AlertLogLine `json:"lines"`
}

// AlertLogLine is one message that was sent or could not be sent, or one acknowledgement.
type AlertLogLine struct {
	Event    string    `json:"event" enum:"sent,failed,acknowledged"`
	IsUpdate bool      `json:"isUpdate" doc:"it is a major incident update, not a page"`
	Person   *api.Ref  `json:"person,omitempty" doc:"absent for a chat room or a channel's default recipient"`
	Channel  *api.Ref  `json:"channel,omitempty" doc:"absent for an acknowledgement in Holdfast"`
	Sender   string    `json:"sender,omitempty" doc:"the name of the desktop that sent it; absent if a node did"`
	Reason   i18n.Text `json:"reason,omitzero" doc:"why it could not be sent"`
	At       time.Time `json:"at"`
}

// registerAlertLog adds the route that lists a ticket's alert log.
func (s routes) registerAlertLog(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/records/{id}/alert-log", "alert-log",
		"List the pages and major incident updates that were sent about a ticket through notification channels",
		api.WithReadContext(s.Server, listAlertLog),
	)
}

// listAlertLog returns the lines of a ticket's alert log. A failure is left out once the same message has been sent.
func listAlertLog(ctx context.Context, r *api.ReadContext, in *api.ByID) (AlertLog, error) {
	all := AlertLog{Lines: []AlertLogLine{}}
	id, err := api.ParseID(in.ID)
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
		if entry.Event == paging.Failed && sent[outbound.KeyOf(entry)] {
			continue
		}
		line := AlertLogLine{
			Event: string(entry.Event), IsUpdate: entry.IsUpdate, Person: r.Ref(entry.Person), Channel: r.Ref(entry.Channel),
			Reason: entry.Reason, At: entry.At,
		}
		if entry.Event != paging.Acknowledged && entry.Author != (record.ID{}) {
			line.Sender = r.Desk.NameOf(identity.DeviceRecord(entry.Device))
		}
		all.Lines = append(all.Lines, line)
	}
	return all, nil
}
