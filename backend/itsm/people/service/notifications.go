package service

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// Notifications holds the user's recent notifications and their preferences.
type Notifications struct {
	Wishes notification.Preferences `json:"wishes"`
	Quiet  bool                     `json:"quiet" doc:"the user's quiet hours are in effect"`
	Email  string                   `json:"email" doc:"the user's email address; empty if there is none"`
	News   []Notification           `json:"news" doc:"notifications of the last day, newest first, one per record; SLA notices are at /clock-notices"`
	Pages  []OpenPage               `json:"pages" doc:"the user's on-call pages that nobody has acknowledged, oldest incident first"`

	Conflict *conflict.ConflictNotice `json:"conflict,omitempty" doc:"the open sync conflict that went to the user last"`
}

// Notification is the newest notification about one record.
type Notification struct {
	ID       string    `json:"id" doc:"a stable id, so that clients do not notify twice"`
	Record   site.Ref  `json:"record"`
	Occasion string    `json:"occasion" enum:"assigned,reply,mention,approval,call_out,shifts,role,restriction"`
	Text     string    `json:"text,omitempty" doc:"for a restriction: which record has left the team, and who or which rule did it"`
	Side     bool      `json:"side,omitempty" doc:"the reply is an answer in a side conversation"`
	Role     i18n.Text `json:"role,omitzero" doc:"for a role in a major incident: the labels of all the roles that the user has in it"`
	By       string    `json:"by"`
	At       time.Time `json:"at"`
}

const maxNotificationAge = 24 * time.Hour

// maxRecordsScanned bounds how many records are searched for notifications, the most recently edited first.
const maxRecordsScanned = 100

// ListNotifications returns the user's preferences, their open pages, and their newest notification of the last day for each other record,
// whether or not its cause is committed. It leaves out SLA warnings, notifications for requesters and those about imported entries, and
// examines at most maxRecordsScanned records.
func ListNotifications(ctx context.Context, r *site.ReadContext) (Notifications, error) {
	me := r.Cache.Get(r.Actor.Person)
	all := Notifications{Wishes: notification.PreferencesOf(me), Email: identity.Address(me), News: []Notification{}, Pages: []OpenPage{}}
	all.Quiet = all.Wishes.IsHeldBack(notification.Reply, r.AsOf)
	paged := map[record.ID]bool{}
	for _, page := range actorsPages(r) {
		shown := notificationOf(r, new(PageNotice(r.Cache, page)), page.Incident)
		all.News, all.Pages = append(all.News, shown), append(all.Pages, openPage(r, page))
		paged[page.Incident] = true
	}
	for _, row := range recentRowsForActor(r) {
		state := r.Cache.Get(row.ID)
		if state == nil || paged[row.ID] {
			continue
		}
		for _, notice := range slices.Backward(CurrentNotices(r.Cache, state, r.AsOf)) {
			if notice.Person == r.Actor.Person && notice.Source == state.ID && notice.On == 0 &&
				r.AsOf.Sub(notice.At.Time()) < maxNotificationAge && notice.Occasion != notification.SLAWarning &&
				!notification.IsForRequester(notice.Occasion) {
				all.News = append(all.News, notificationOf(r, &notice, state.ID))
				if notice.Occasion != notification.Restriction { // each of those is about another record
					break
				}
			}
		}
	}
	slices.SortStableFunc(all.News, func(a, b Notification) int { return b.At.Compare(a.At) })
	var err error
	all.Conflict, err = conflict.Newest(ctx, conflict.For(r.Services), r.AsOf)
	return all, err
}

// notificationOf converts a notice about a record to its API form. A page, an approval request or a major incident role gets an id that
// stays the same when the leader commits it, so that clients do not notify twice.
func notificationOf(r *site.ReadContext, notice *notification.Notice, about record.ID) Notification {
	shown := Notification{
		ID: notice.Key(), Record: *r.Ref(about), Occasion: notice.Category(), By: r.Desk.NameOf(notice.Author), At: notice.At.Time(),
	}
	switch notice.Occasion {
	case notification.Mention:
		shown.Side = notice.Outside && slices.ContainsFunc(r.Cache.Get(about).Fields[trait.FieldNotes].Items, func(note record.Item) bool {
			return note.ID == notice.Item && len(note.Value.AsNamed()[trait.ItemSide]) > 0
		})
	case notification.Page, notification.Approval:
		shown.ID = notice.AlertID().String()
	case notification.Restriction:
		for _, item := range r.Cache.Get(about).Fields[identity.FieldLiftedRestrictions].Items {
			if item.ID == notice.Item {
				shown.Text = item.Value.AsNamed()[trait.ItemText].AsText()
			}
		}
	case notification.Role:
		shown.ID, shown.Role = notice.AlertID().String(), rolesOf(r, r.Cache.Get(about), notice.Person)
	}
	return shown
}

// rolesOf lists the labels of a person's roles in a major incident. A record has only one notification, so that names them all.
func rolesOf(r *site.ReadContext, majorIncident *record.State, person record.ID) i18n.Text {
	kind, _ := r.Kinds.Kind(major.Kind)
	var labels []i18n.Text
	for _, name := range major.RoleFields {
		if field, _ := kind.Field(name); majorIncident.Ref(name) == person {
			labels = append(labels, i18n.Term(field.Label))
		}
	}
	return i18n.Join(", ", labels...)
}

// recentRowsForActor returns the newest maxRecordsScanned of the list rows that may hold notifications for the user, newest first: rotas,
// their teams, and recently edited records whose approval round the leader has not started yet or on which the user is the assignee, a
// watcher, mentioned, an approver or the holder of a major incident role.
func recentRowsForActor(r *site.ReadContext) (rows []query.Row) {
	addRecent := func(ids []record.ID) {
		for _, id := range ids {
			if row, listed := r.Tables.Row(id); listed && r.AsOf.Sub(row.Changed.Time()) < maxNotificationAge {
				rows = append(rows, row)
			}
		}
	}
	addRecent(approvals.Unrouted(r.Desk))
	addRecent(knowledgeservice.InReview(r.Desk))
	addRecent(returnedToActorsTeams(r))
	addRecent(slices.DeleteFunc(r.Tables.For(identity.Team).Matching(nil), func(team record.ID) bool {
		return !identity.IsMember(r.Cache.Reader(), r.Actor.Person, team)
	}))
	for _, field := range append([]string{trait.FieldAssignee, trait.FieldWatchers, trait.FieldMentioned, trait.FieldDeciders},
		major.RoleFields...) {
		addRecent(r.Tables.ReferringTo(field, r.Actor.Person))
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

// PutPreferences checks the time zone and saves the notification preferences on the user's person record.
func PutPreferences(ctx context.Context, r *site.ReadContext, in *notification.Preferences) (notification.Preferences, error) {
	me, findErr := r.Find(ctx, identity.Person, r.Actor.Person.String())
	_, err := r.ZoneByName(in.Zone)
	if err = cmp.Or(findErr, err); err == nil {
		_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldNotificationPreferences, in.Value()))
	}
	return *in, err
}
