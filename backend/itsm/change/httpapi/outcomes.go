package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/itsm/ticket"
)

// ChangeOutcome lists the incidents that followed a change, and its review deadline.
type ChangeOutcome struct {
	Suspects []api.RecordSummary `json:"suspects" doc:"the first 20 incidents on impacted records, from its start until three days after its end"`
	More     int                 `json:"more" doc:"the number of further incidents"`
	Caused   int                 `json:"caused" doc:"incidents that are linked as caused by it"`
	ReviewBy *time.Time          `json:"reviewBy,omitempty" doc:"the deadline, for an emergency change that awaits review"`
}

// RecentChanges lists the changes that may have caused a ticket.
type RecentChanges struct {
	Changes []api.RecordSummary `json:"changes"`
}

// DueReview is an emergency change that needs a post-implementation review.
type DueReview struct {
	Change api.RecordSummary `json:"change"`
	By     *time.Time        `json:"by"`
}

// DueReviews lists the reviews for which the user is responsible.
type DueReviews struct {
	Reviews []DueReview `json:"reviews" doc:"earliest deadline first"`
}

// TrackRecordView counts completed and successful changes.
type TrackRecordView struct {
	Done       int `json:"done"`
	Successful int `json:"successful" doc:"closed as successful, with or without issues, and not the cause of any incident"`
}

type successInput struct {
	Days int `query:"days" minimum:"1" maximum:"3660" default:"90" doc:"how far back their planned end may be"`
}

// registerOutcomes adds the routes that relate changes to the incidents that they may have caused, and return due reviews and the success
// rate.
func (s routes) registerOutcomes(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/changes/{id}/aftermath", "get-aftermath", "List the incidents that a change may have caused",
		s.getChangeOutcome,
	)
	api.Handle(
		router, http.MethodGet, "/tickets/{id}/recent-changes", "list-recent-changes", "List the changes that may have caused a ticket",
		s.listRecentChanges,
	)
	api.Handle(
		router, http.MethodGet, "/changes/reviews", "list-due-reviews",
		"List your emergency changes that await their post-implementation review",
		s.listDueReviews,
	)
	api.Handle(router, http.MethodGet, "/changes/success", "change-success", "Get the change success rate", s.getSuccessRate)
}

// implementationPeriod returns when the implementation of a change began and ended, according to its history. An earlier planned start
// counts as the beginning, and an ongoing implementation ends now. For a change that was implemented outside Holdfast, it uses the planned
// times. Both are zero if it has not begun.
func implementationPeriod(ctx context.Context, v *api.Services, state *record.State) (began, ended clock.Stamp, err error) {
	rows, err := v.Store.History(ctx, state.ID)
	for _, row := range rows {
		switch {
		case row.Field != trait.FieldStatus || row.Result == record.Parked:
		case row.To.AsText() == change.Implement:
			began, ended = cmp.Or(began, row.At), clock.At(v.Now())
		case row.From.AsText() == change.Implement:
			ended = row.At
		}
	}
	start := state.Shown(trait.FieldStart).AsInstant()
	if began == 0 && len(state.Shown(change.FieldClosureCode)) > 0 {
		return start, max(start, state.Shown(trait.FieldEnd).AsInstant()), err
	}
	if began != 0 && start != 0 {
		began = min(began, start) // users often record the start late
	}
	return began, ended, err
}

// impactedRecords returns the assets and services of a change, and everything that depends on them.
func impactedRecords(v *api.Services, state *record.State) []record.ID {
	return impact.Reach(state.Refs(change.FieldAssets, change.FieldServices), impact.Breaks, v.Tables.Relations)
}

// affectedItems returns the services and assets that a ticket refers to. It returns none if a change is already linked as the cause.
func affectedItems(v *api.Services, state *record.State) ([]record.ID, error) {
	links, err := v.Desk.Links(state)
	var about []record.ID
	for _, linked := range append(links, desk.Linked{To: state.Shown(trait.FieldService).AsRef()}) {
		row, _ := v.Tables.Row(linked.To)
		if row.Kind == change.Change && linked.As == link.CausedBy {
			return nil, err
		}
		if v.Kinds.Has(row.Kind, trait.HasDependencies) {
			about = append(about, linked.To)
		}
	}
	return about, err
}

// maxSuspects limits the incidents suggested as caused by a change.
const maxSuspects = 20

// getChangeOutcome returns up to maxSuspects incidents that a change may have caused: those on impacted records that were created during or
// soon after its implementation and have no change linked as their cause yet. It also returns the number of incidents already linked as
// caused by it, and its review deadline.
func (s routes) getChangeOutcome(ctx context.Context, in *api.ByID) (*api.Body[ChangeOutcome], error) {
	v, state, err := s.loadChange(ctx, "api.aftermath", in.ID)
	if err != nil {
		return nil, err
	}
	view := ChangeOutcome{Suspects: []api.RecordSummary{}, Caused: incidentsCausedBy(v, state.ID), ReviewBy: reviewDeadline(v, state)}
	began, ended, err := implementationPeriod(ctx, v, state)
	if err != nil || began == 0 {
		return api.Respond(view, err)
	}
	incidents, err := api.AllIDs(v.Tables.For(ticket.Incident), query.Request{
		Order:  query.OrderCreated,
		Ranges: map[string][]query.Range{query.OrderCreated: {{From: began, To: ended.Add(change.IncidentAttributionWindow)}}},
	})
	if err != nil {
		return nil, err
	}
	impacted := map[record.ID]bool{}
	for _, id := range impactedRecords(v, state) {
		impacted[id] = true
	}
	for _, id := range incidents {
		incident, err := v.Store.View(id)
		var about []record.ID
		if err == nil && incident != nil && incident.Kind == ticket.Incident {
			about, err = affectedItems(v, incident)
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
	return api.Respond(view, nil)
}

// listRecentChanges returns the changes that may have caused a ticket: those on its services, assets or their dependencies that were
// being implemented when it was created, or shortly before. It returns none if a change is already linked as the cause.
func (s routes) listRecentChanges(ctx context.Context, in *api.ByID) (*api.Body[RecentChanges], error) {
	v, state, err := s.LoadRecord(ctx, "api.recentChanges", in.ID)
	if err != nil {
		return nil, err
	}
	found := RecentChanges{Changes: []api.RecordSummary{}}
	about, err := affectedItems(v, state)
	if err != nil || len(about) == 0 {
		return api.Respond(found, err)
	}
	var needed []string
	for _, id := range impact.Reach(about, impact.Needs, v.Tables.Relations) {
		needed = append(needed, id.String())
	}
	reported, table := state.Created.When(), v.Tables.For(change.Change)
	for _, id := range changesReferencing(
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
			began, ended, err = implementationPeriod(ctx, v, candidate)
		}
		if err != nil {
			return nil, err
		}
		if began != 0 && began <= reported && reported < ended.Add(change.IncidentAttributionWindow) {
			found.Changes = append(found.Changes, v.RecordSummary(id))
		}
	}
	return api.Respond(found, nil)
}

// changesReferencing returns the changes in the given states that have one of keys in one of fields, newest first and without
// duplicates.
func changesReferencing(v *api.Services, keys, states []string, fields ...string) []record.ID {
	var ids []record.ID
	for _, field := range fields {
		ids = append(ids, v.Tables.For(change.Change).Matching(map[string][]string{field: keys, trait.FieldStatus: states})...)
	}
	slices.SortFunc(ids, func(a, b record.ID) int { return v.CompareCreated(b, a) })
	return slices.Compact(ids)
}

// reviewDeadline returns the review deadline of an emergency change that awaits review, counted from its planned end. It returns nil for
// any other change, and for one without a planned end.
func reviewDeadline(v *api.Services, state *record.State) *time.Time {
	end := state.Shown(trait.FieldEnd).AsInstant()
	if !change.IsEmergency(state.Shown) || state.Shown(trait.FieldStatus).AsText() != change.Review || end == 0 {
		return nil
	}
	return new(changeconfig.Rules(v.Config.Published().Configuration()).ReviewDue(end.Time()))
}

// listDueReviews returns the emergency changes in review that the user owns or implements, earliest deadline first.
func (s routes) listDueReviews(ctx context.Context, _ *api.None) (*api.Body[DueReviews], error) {
	v, err := s.Services(ctx, "api.dueReviews")
	if err != nil {
		return nil, err
	}
	due := DueReviews{Reviews: []DueReview{}}
	for _, id := range changesReferencing(
		v, []string{v.Actor.Person.String()}, []string{change.Review}, trait.FieldOwner, change.FieldImplementer,
	) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state != nil && change.IsEmergency(state.Shown) {
			due.Reviews = append(due.Reviews, DueReview{Change: v.RecordSummary(id), By: reviewDeadline(v, state)})
		}
	}
	slices.SortStableFunc(due.Reviews, func(a, b DueReview) int { return api.CompareDeadlines(a.By, b.By) })
	return api.Respond(due, nil)
}

// incidentsCausedBy counts the incidents that are linked to a change as caused by it.
func incidentsCausedBy(v *api.Services, id record.ID) int {
	return v.Tables.For(change.Change).CountLinked(id, new(change.IncidentCount()))
}

// trackRecord counts the outcomes of the given changes that have a closure code.
func trackRecord(v *api.Services, ids []record.ID) (past change.TrackRecord) {
	table := v.Tables.For(change.Change)
	for _, id := range ids {
		if row, listed := table.Row(id); listed {
			if codes := table.Values(&row, change.FieldClosureCode); len(codes) > 0 && codes[0] != query.None {
				past.Add(codes[0], incidentsCausedBy(v, id))
			}
		}
	}
	return past
}

// worstTrackRecord compares the success of the recent changes that share this change's procedure with that of those by its team. It returns
// the worse track record and the name of the shared field, or zero values if neither group has enough finished changes to judge.
func worstTrackRecord(v *api.Services, state *record.State) (past change.TrackRecord, by string) {
	worst := -1
	for _, same := range [][2]string{
		{change.FieldProcedure, state.Shown(change.FieldProcedure).AsText()},
		{trait.FieldTeam, state.Shown(trait.FieldTeam).AsRef().String()},
	} {
		if len(state.Shown(same[0])) == 0 {
			continue
		}
		ids := slices.DeleteFunc(changesReferencing(
			v, same[1:], []string{change.Review, change.Closed}, same[0],
		), func(id record.ID) bool { return id == state.ID })
		history := trackRecord(v, ids[:min(len(ids), change.MaxHistory)])
		if answer, known := history.SuggestedAnswer(); known && answer > worst {
			past, by, worst = history, same[0], answer
		}
	}
	return past, by
}

// getSuccessRate counts the completed and the successful changes whose planned end is at most in.Days ago.
func (s routes) getSuccessRate(ctx context.Context, in *successInput) (*api.Body[TrackRecordView], error) {
	v, err := s.Services(ctx, "api.changeSuccess")
	if err != nil {
		return nil, err
	}
	table, since := v.Tables.For(change.Change), v.Now().AddDate(0, 0, -in.Days)
	ended := slices.DeleteFunc(
		table.Matching(map[string][]string{trait.FieldStatus: {change.Review, change.Closed}}),
		func(id record.ID) bool {
			row, listed := table.Row(id)
			return !listed || clock.TimeOrZero(table.Date(&row, trait.FieldEnd)).Before(since)
		},
	)
	return api.Respond(TrackRecordView(trackRecord(v, ended)), nil)
}
