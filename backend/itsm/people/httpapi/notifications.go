package httpapi

import (
	"bytes"
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/rota"
)

// Notifications holds the user's recent notifications and their preferences.
type Notifications struct {
	Wishes notification.Preferences `json:"wishes"`
	Quiet  bool                     `json:"quiet" doc:"the user's quiet hours are in effect"`
	Email  string                   `json:"email" doc:"the user's email address; empty if there is none"`
	News   []Notification           `json:"news" doc:"notifications of the last day, newest first, one per record; SLA notices are at /clock-notices"`
}

// Notification is the newest notification about one record.
type Notification struct {
	ID       string    `json:"id" doc:"a stable id, so that clients do not notify twice"`
	Record   api.Ref   `json:"record"`
	Occasion string    `json:"occasion" enum:"assigned,reply,mention,approval,call_out,shifts"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
}

const maxNotificationAge = 24 * time.Hour

// maxRecordsScanned bounds how many records are searched for notifications, the most recently edited first.
const maxRecordsScanned = 100

// registerNotifications adds the routes that list the user's notifications, and save their notification preferences.
func (s routes) registerNotifications(router huma.API) {
	api.Handle(
		router, http.MethodGet, "/notifications", "list-notifications", "List the user's notifications and notification preferences",
		api.WithReadContext(s.Server, listNotifications),
	)
	api.Handle(
		router, http.MethodPut, "/notifications/wishes", "set-wishes", "Set the user's notification preferences",
		api.WithReadContext(s.Server, putPreferences),
	)
}

// listNotifications returns the user's preferences and their newest notification of the last day for each record. It leaves out SLA
// warnings and notifications for requesters.
func listNotifications(_ context.Context, r *api.ReadContext, _ *api.None) (Notifications, error) {
	me := r.Cache.Get(r.Actor.Person)
	all := Notifications{Wishes: notification.PreferencesOf(me), Email: identity.Address(me), News: []Notification{}}
	all.Quiet = all.Wishes.IsHeldBack(notification.Reply, r.AsOf)
	for _, row := range recentRowsForActor(r) {
		state := r.Cache.Get(row.ID)
		if state == nil {
			continue
		}
		for _, notice := range slices.Backward(notification.ForRecord(state, r.Desk.PhaseOf(state))) {
			if notice.Person == r.Actor.Person && notice.On == 0 && r.AsOf.Sub(notice.At.Time()) < maxNotificationAge &&
				notice.Occasion != notification.SLAWarning && !notification.IsForRequester(notice.Occasion) {
				by := r.Desk.NameOf(notice.Author)
				all.News = append(all.News, Notification{notice.Key(), *r.Ref(state.ID), notice.Category(), by, notice.At.Time()})
				break
			}
		}
	}
	return all, nil
}

// recentRowsForActor returns the recently edited records that refer to the actor, and all rotas, newest first.
func recentRowsForActor(r *api.ReadContext) (rows []query.Row) {
	for _, field := range []string{trait.FieldAssignee, trait.FieldWatchers, trait.FieldMentioned, trait.FieldDeciders} {
		for _, id := range r.Tables.ReferringTo(field, r.Actor.Person) {
			if row, listed := r.Tables.Row(id); listed && r.AsOf.Sub(row.Changed.Time()) < maxNotificationAge {
				rows = append(rows, row)
			}
		}
	}
	for _, id := range r.Tables.For(rota.Kind).Matching(nil) { // including rotas that the actor has just left
		if row, listed := r.Tables.Row(id); listed {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b query.Row) int {
		return cmp.Or(cmp.Compare(b.Changed, a.Changed), bytes.Compare(a.ID[:], b.ID[:]))
	})
	rows = slices.CompactFunc(rows, func(a, b query.Row) bool { return a.ID == b.ID })
	return rows[:min(len(rows), maxRecordsScanned)]
}

// putPreferences checks the time zone and saves the notification preferences on the user's person record.
func putPreferences(ctx context.Context, r *api.ReadContext, in *api.Body[notification.Preferences]) (notification.Preferences, error) {
	me, findErr := r.Find(ctx, identity.Person, r.Actor.Person.String())
	_, err := r.ZoneByName(in.Body.Zone)
	if err = cmp.Or(findErr, err); err == nil {
		_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldNotificationPreferences, in.Body.Value()))
	}
	return in.Body, err
}
