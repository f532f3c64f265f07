package api

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ConflictReview lists the sync conflicts and parked edits that need a decision.
type ConflictReview struct {
	Conflicts []site.ConflictView `json:"conflicts"`
	Parked    []site.ParkedEdit   `json:"parked"`
	Total     int                 `json:"total"`

	DoubleWork []site.DoubleWork `json:"doubleWork,omitempty" doc:"what people did twice while apart; it counts towards the total"`
}

type reviewInput struct {
	Mine bool `query:"mine"`
}

// registerConflictsAndActivity adds the routes that list and settle sync conflicts, and the recent activity on all records.
func (s *routes) registerConflictsAndActivity(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/conflicts", "list-conflicts", "List sync conflicts and edits that were not applied",
		web.WithReadContext(s.Server, listConflicts),
	)
	web.Handle(
		router, http.MethodPost, "/conflicts/settle", "settle-conflicts", "Settle one or many sync conflicts",
		web.WithBody(s.Server, settleConflicts),
	)
	web.Handle(
		router, http.MethodGet, "/conflicts/settled", "list-settled-conflicts", "List the parked edits that were applied or dismissed",
		web.WithReadContext(s.Server, listSettledConflicts),
	)
	web.Handle(
		router, http.MethodPost, "/conflicts/files/{item}/fetch", "fetch-conflict-file", "Fetch a parked edit's file from another device",
		web.WithReadContext(s.Server, fetchParkedFile),
	)
	web.HandleStream(
		router, http.MethodGet, "/conflicts/files/{item}/content", "conflict-file-content", "Download a parked edit's file",
		attachment.OctetStream, web.WithDownload(s.Server, parkedFileContent),
	)
	web.Handle(
		router, http.MethodGet, "/history", "history", "List the latest edits of all records",
		web.WithReadContext(s.Server, listRecentActivity),
	)
	s.registerDoubleWork(router)
}

// listConflicts responds with the conflicting fields and the parked edits that the actor can review. With in.Mine it keeps only those
// that involve the actor or have been escalated to them.
func listConflicts(ctx context.Context, r *site.ReadContext, in *reviewInput) (ConflictReview, error) {
	review := ConflictReview{Conflicts: []site.ConflictView{}, Parked: []site.ParkedEdit{}}
	fields, actions, err := site.OpenConflicts(ctx, r.Services)
	if err != nil {
		return ConflictReview{}, err
	}
	for _, conflict := range fields {
		if delivery := site.PartiesToField(r.Services, conflict).DeliveryAt(r.Services, r.Cache, r.AsOf); delivery.IsDue || !in.Mine {
			view := site.BuildConflictView(r.Services, conflict)
			view.Escalated = delivery.IsEscalated
			review.Conflicts = append(review.Conflicts, view)
		}
	}
	for _, action := range actions {
		if delivery := site.PartiesToAction(r.Services, r.Cache, action).DeliveryAt(r.Services, r.Cache, r.AsOf); delivery.IsDue || !in.Mine {
			view, err := site.OpenActionView(ctx, r.Services, action)
			if err != nil {
				return ConflictReview{}, err
			}
			view.Escalated = delivery.IsEscalated
			review.Parked = append(review.Parked, view)
		}
	}
	if review.DoubleWork, err = site.FindDoubleWork(r.Services); err != nil {
		return ConflictReview{}, err
	}
	review.DoubleWork = slices.DeleteFunc(review.DoubleWork, func(w site.DoubleWork) bool { return in.Mine && !w.Mine && !w.Escalated })
	review.Total = len(review.Conflicts) + len(review.Parked) + len(review.DoubleWork)
	return review, nil
}

type recentActivityInput struct {
	Limit int `query:"limit" default:"50" minimum:"1" maximum:"200"`
}

// ActivityEntry is a history entry with its record.
type ActivityEntry struct {
	site.HistoryEntry
	Record site.Ref `json:"record"`
}

// RecentActivity lists the newest history entries of all records, newest first.
type RecentActivity struct {
	Changes []ActivityEntry `json:"changes"`
}

// listRecentActivity responds with the newest history entries of the most recently edited records, newest first. It leaves out the kinds
// that KindsHiddenFromActivity names, the entries that a record's own history leaves out, and those that hint at a restricted record.
func listRecentActivity(ctx context.Context, r *site.ReadContext, in *recentActivityInput) (RecentActivity, error) {
	newest := RecentActivity{Changes: []ActivityEntry{}}
	for _, row := range r.Tables.Newest(min(in.Limit, limit.PageRowsMax), site.KindsHiddenFromActivity(r.Services)...) {
		changes, err := r.Store.History(ctx, row.ID)
		if err != nil {
			return RecentActivity{}, err
		}
		for i := range changes {
			if !isShownInHistory(r.Services, row.Kind, &changes[i]) {
				continue
			}
			if entry := site.BuildHistoryEntry(r.Services, row.Kind, &changes[i]); !hintsAtRestrictedRecord(row.Kind, &entry) {
				newest.Changes = append(newest.Changes, ActivityEntry{entry, *r.Ref(row.ID)})
			}
		}
	}
	slices.SortStableFunc(newest.Changes, func(a, b ActivityEntry) int { return b.At.Compare(a.At) })
	newest.Changes = newest.Changes[:min(len(newest.Changes), in.Limit)]
	return newest, nil
}

// hintsAtRestrictedRecord reports whether the time of a history entry could link a restricted record to a team or person. This covers a
// team's first restriction, and to the people whom an email or the portal adds or updates.
func hintsAtRestrictedRecord(kind string, entry *site.HistoryEntry) bool {
	return entry.Field == identity.FieldHoldsRestricted || kind == identity.Person && (entry.Action == "mail" || entry.Action == "portal")
}
