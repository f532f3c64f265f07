package httpapi

import (
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// ChangeOutcome lists the incidents that followed a change, and its review deadline.
type ChangeOutcome struct {
	Suspects []site.RecordSummary `json:"suspects" doc:"the first 20 incidents on impacted records, from its start until three days after its end"`
	More     int                  `json:"more" doc:"the number of further incidents"`
	Caused   int                  `json:"caused" doc:"incidents that are linked as caused by it"`
	ReviewBy *time.Time           `json:"reviewBy,omitempty" doc:"the deadline, for an emergency change that awaits review"`
}

// RecentChanges lists the changes that may have caused a ticket.
type RecentChanges struct {
	Changes []site.RecordSummary `json:"changes"`
}

// DueReview is an emergency change that needs a post-implementation review.
type DueReview struct {
	Change site.RecordSummary `json:"change"`
	By     *time.Time         `json:"by"`
}

// DueReviews lists the reviews for which the user is responsible.
type DueReviews struct {
	Reviews []DueReview `json:"reviews" doc:"earliest deadline first"`
}

type successInput struct {
	Days int `query:"days" minimum:"1" maximum:"3660" default:"90" doc:"the number of days, including today, in which they were closed"`
}

// registerOutcomes adds the routes that relate changes to the incidents that they may have caused, and return due reviews and the success
// rate.
func (s routes) registerOutcomes(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/changes/{id}/aftermath", "get-aftermath", "List the incidents that a change may have caused",
		s.getChangeOutcome,
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}/recent-changes", "list-recent-changes", "List the changes that may have caused a ticket",
		s.listRecentChanges,
	)
	web.Handle(
		router, http.MethodGet, "/changes/reviews", "list-due-reviews",
		"List your emergency changes that await their post-implementation review",
		s.listDueReviews,
	)
	web.Handle(router, http.MethodGet, "/changes/success", "change-success", "Get the change success rate", s.getSuccessRate)
}

// maxSuspects limits the incidents suggested as caused by a change.
const maxSuspects = 20

// getChangeOutcome returns up to maxSuspects incidents that a change may have caused: those on impacted records that were created during or
// soon after its implementation and have no change linked as their cause yet. It also returns the number of incidents already linked as
// caused by it, and its review deadline.
func (s routes) getChangeOutcome(ctx context.Context, in *web.ByID) (*web.Body[ChangeOutcome], error) {
	v, state, err := s.loadChange(ctx, "api.aftermath", in.ID)
	if err != nil {
		return nil, err
	}
	view := ChangeOutcome{
		Suspects: []site.RecordSummary{}, Caused: changeservice.IncidentsCausedBy(v, state.ID),
		ReviewBy: changeservice.ReviewDeadline(v, state),
	}
	began, ended, err := changeservice.ImplementationPeriod(ctx, v, state)
	if err != nil || began == 0 {
		return web.Respond(view, err)
	}
	incidents, err := site.AllIDs(v.Tables.For(ticket.Incident), query.Request{
		Order:  query.OrderCreated,
		Ranges: map[string][]query.Range{query.OrderCreated: {{From: began, To: ended.Add(change.IncidentAttributionWindow)}}},
	})
	if err != nil {
		return nil, err
	}
	impacted := map[record.ID]bool{}
	for _, id := range changeservice.ImpactedRecords(v, state) {
		impacted[id] = true
	}
	for _, id := range incidents {
		incident, err := v.Store.View(id)
		var about []record.ID
		if err == nil && incident != nil && incident.Kind == ticket.Incident {
			about, err = changeservice.AffectedItems(v, incident)
		}
		switch {
		case err != nil:
			return nil, err
		case !slices.ContainsFunc(about, func(thing record.ID) bool { return impacted[thing] }):
		case len(view.Suspects) < maxSuspects:
			view.Suspects = append(view.Suspects, v.RecordSummary(id))
		default:
			view.More++
		}
	}
	return web.Respond(view, nil)
}

// listRecentChanges returns the changes that may have caused a ticket: those on its services, assets or their dependencies that were
// being implemented when it was created, or shortly before. It returns none if a change is already linked as the cause.
func (s routes) listRecentChanges(ctx context.Context, in *web.ByID) (*web.Body[RecentChanges], error) {
	v, state, err := s.LoadRecord(ctx, "api.recentChanges", in.ID)
	if err != nil {
		return nil, err
	}
	found := RecentChanges{Changes: []site.RecordSummary{}}
	about, err := changeservice.AffectedItems(v, state)
	if err != nil || len(about) == 0 {
		return web.Respond(found, err)
	}
	var needed []string
	for _, id := range impact.Reach(about, impact.Needs, v.Tables.Relations) {
		needed = append(needed, id.String())
	}
	reported, table := state.Created.When(), v.Tables.For(change.Change)
	for _, id := range changeservice.ChangesReferencing(
		v, needed, []string{change.Implement, change.Review, change.Closed}, change.FieldAssets, change.FieldServices,
	) {
		row, _ := table.Row(id)
		if row.Edited.Add(change.IncidentAttributionWindow) < reported &&
			!slices.Contains(table.Values(&row, trait.FieldStatus), change.Implement) {
			continue
		}
		candidate, err := v.Store.View(id)
		var began, ended clock.Stamp
		if err == nil && candidate != nil {
			began, ended, err = changeservice.ImplementationPeriod(ctx, v, candidate)
		}
		if err != nil {
			return nil, err
		}
		if began != 0 && began <= reported && reported < ended.Add(change.IncidentAttributionWindow) {
			found.Changes = append(found.Changes, v.RecordSummary(id))
		}
	}
	return web.Respond(found, nil)
}

// listDueReviews returns the emergency changes in review that the user owns or implements, earliest deadline first.
func (s routes) listDueReviews(ctx context.Context, _ *web.None) (*web.Body[DueReviews], error) {
	v, err := s.Services(ctx, "api.dueReviews")
	if err != nil {
		return nil, err
	}
	due := DueReviews{Reviews: []DueReview{}}
	for _, id := range changeservice.ChangesReferencing(
		v, []string{v.Actor.Person.String()}, []string{change.Review}, trait.FieldOwner, change.FieldImplementer,
	) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state != nil && change.IsEmergency(state.Shown) {
			due.Reviews = append(due.Reviews, DueReview{Change: v.RecordSummary(id), By: changeservice.ReviewDeadline(v, state)})
		}
	}
	slices.SortStableFunc(due.Reviews, func(a, b DueReview) int { return site.CompareDeadlines(a.By, b.By) })
	return web.Respond(due, nil)
}

// getSuccessRate counts the changes that were closed in the last in.Days days, and the successful ones.
func (s routes) getSuccessRate(ctx context.Context, in *successInput) (*web.Body[changeservice.TrackRecordView], error) {
	v, err := s.Services(ctx, "api.changeSuccess")
	if err != nil {
		return nil, err
	}
	return web.Respond(changeservice.SuccessRate(ctx, v, in.Days))
}
