package service

import (
	"cmp"
	"context"
	"slices"
	"time"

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
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// TrackRecordView counts completed and successful changes.
type TrackRecordView struct {
	Done       int `json:"done"`
	Successful int `json:"successful" doc:"closed as successful, with or without issues, and not the cause of any incident"`
}

// implementationPeriod returns when the implementation of a change began and ended, according to its history. An earlier planned start
// counts as the beginning, and an ongoing implementation ends now. For a change that was implemented outside Holdfast, it uses the planned
// times. Both are zero if it has not begun.
func implementationPeriod(ctx context.Context, v *site.Services, state *record.State) (began, ended clock.Stamp, err error) {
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
func impactedRecords(v *site.Services, state *record.State) []record.ID {
	return impact.Reach(state.Refs(change.FieldAssets, change.FieldServices), impact.Breaks, v.Tables.Relations)
}

// affectedItems returns the services and assets that a ticket refers to. It returns none if a change is already linked as the cause.
func affectedItems(v *site.Services, state *record.State) ([]record.ID, error) {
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

// changesReferencing returns the changes in the given states that have one of keys in one of fields, newest first and without
// duplicates.
func changesReferencing(v *site.Services, keys, states []string, fields ...string) []record.ID {
	var ids []record.ID
	for _, field := range fields {
		ids = append(ids, v.Tables.For(change.Change).Matching(map[string][]string{field: keys, trait.FieldStatus: states})...)
	}
	slices.SortFunc(ids, func(a, b record.ID) int { return v.CompareCreated(b, a) })
	return slices.Compact(ids)
}

// reviewDeadline returns the review deadline of an emergency change that awaits review, counted from its planned end. It returns nil for
// any other change, and for one without a planned end.
func reviewDeadline(v *site.Services, state *record.State) *time.Time {
	end := state.Shown(trait.FieldEnd).AsInstant()
	if !change.IsEmergency(state.Shown) || state.Shown(trait.FieldStatus).AsText() != change.Review || end == 0 {
		return nil
	}
	return new(changeconfig.Rules(v.Config.Published().Configuration()).ReviewDue(end.Time()))
}

// incidentsCausedBy counts the incidents that are linked to a change as caused by it.
func incidentsCausedBy(v *site.Services, id record.ID) int {
	return v.Tables.For(change.Change).CountLinked(id, new(change.IncidentCount()))
}

// TrackRecord counts the outcomes of the given changes that have a closure code.
func TrackRecord(v *site.Services, ids []record.ID) (past change.TrackRecord) {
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

// SuccessRate counts the changes that the metric change_success covers in the last days, including today.
func SuccessRate(ctx context.Context, v *site.Services, days int) (TrackRecordView, error) {
	today := metrics.Calendar{}.Interval(v.Now().In(v.ZoneOfSite(v.Actor.Site)), "day")
	from, to := today.To.AddDate(0, 0, -days).UnixMilli(), today.To.UnixMilli()
	var closed []record.ID
	err := v.MetricCache.WithFacts(ctx, func(facts *metrics.Facts) {
		for i := range facts.Packed {
			if f := &facts.Packed[i]; f.Tells&(1<<metrics.ChangeClosed) != 0 {
				for p := range facts.Points(f, metrics.ChangeClosed) {
					if from <= p.At && p.At < to {
						closed = append(closed, f.ID)
					}
				}
			}
		}
	})
	return TrackRecordView(TrackRecord(v, closed)), err
}

// worstTrackRecord compares the success of the recent changes that share this change's procedure with that of those by its team. It returns
// the worse track record and the name of the shared field, or zero values if neither group has enough finished changes to judge.
func worstTrackRecord(v *site.Services, state *record.State) (past change.TrackRecord, by string) {
	worst := -1
	for _, same := range [][2]string{
		{change.FieldProcedure, state.Shown(change.FieldProcedure).AsText()},
		{trait.FieldTeam, state.Shown(trait.FieldTeam).AsRef().String()},
	} {
		if len(state.Shown(same[0])) == 0 {
			continue
		}
		ids := slices.DeleteFunc(changesReferencing(
			v, same[1:], []string{change.Review, change.Closed, change.Cancelled}, same[0],
		), func(id record.ID) bool { return id == state.ID || TrackRecord(v, []record.ID{id}).Done == 0 })
		history := TrackRecord(v, ids[:min(len(ids), change.MaxHistory)])
		if answer, known := history.SuggestedAnswer(); known && answer > worst {
			past, by, worst = history, same[0], answer
		}
	}
	return past, by
}

// ChangeOutcome lists the incidents that followed a change, and its review deadline.
type ChangeOutcome struct {
	Suspects []site.RecordSummary `json:"suspects" doc:"the first 20 incidents on impacted records, from its start until three days after its end"`
	More     int                  `json:"more" doc:"the number of further incidents"`
	Caused   int                  `json:"caused" doc:"incidents that are linked as caused by it"`
	ReviewBy *time.Time           `json:"reviewBy,omitempty" doc:"the deadline, for an emergency change that awaits review"`
}

// maxSuspects limits the incidents suggested as caused by a change.
const maxSuspects = 20

// GetChangeOutcome returns up to maxSuspects incidents that a change may have caused: those on impacted records that were created during or
// soon after its implementation and have no change linked as their cause yet. It also returns the number of incidents already linked as
// caused by it, and its review deadline.
func GetChangeOutcome(ctx context.Context, r *site.ReadContext, state *record.State) (none ChangeOutcome, err error) {
	view := ChangeOutcome{
		Suspects: []site.RecordSummary{}, Caused: incidentsCausedBy(r.Services, state.ID),
		ReviewBy: reviewDeadline(r.Services, state),
	}
	began, ended, err := implementationPeriod(ctx, r.Services, state)
	if err != nil || began == 0 {
		return view, err
	}
	incidents, err := site.AllIDs(r.Tables.For(ticket.Incident), query.Request{
		Order:  query.OrderCreated,
		Ranges: map[string][]query.Range{query.OrderCreated: {{From: began, To: ended.Add(change.IncidentAttributionWindow)}}},
	})
	if err != nil {
		return none, err
	}
	impacted := map[record.ID]bool{}
	for _, id := range impactedRecords(r.Services, state) {
		impacted[id] = true
	}
	for _, id := range incidents {
		incident, err := r.Store.View(id)
		var about []record.ID
		if err == nil && incident != nil && incident.Kind == ticket.Incident {
			about, err = affectedItems(r.Services, incident)
		}
		switch {
		case err != nil:
			return none, err
		case !slices.ContainsFunc(about, func(thing record.ID) bool { return impacted[thing] }):
		case len(view.Suspects) < maxSuspects:
			view.Suspects = append(view.Suspects, r.RecordSummary(id))
		default:
			view.More++
		}
	}
	return view, nil
}

// RecentChanges lists the changes that may have caused a ticket.
type RecentChanges struct {
	Changes []site.RecordSummary `json:"changes"`
}

// ListRecentChanges returns the changes that may have caused a ticket: those on its services, assets or their dependencies that were
// being implemented when it was created, or shortly before. It returns none if a change is already linked as the cause.
func ListRecentChanges(ctx context.Context, r *site.ReadContext, state *record.State) (none RecentChanges, err error) {
	found := RecentChanges{Changes: []site.RecordSummary{}}
	about, err := affectedItems(r.Services, state)
	if err != nil || len(about) == 0 {
		return found, err
	}
	var needed []string
	for _, id := range impact.Reach(about, impact.Needs, r.Tables.Relations) {
		needed = append(needed, id.String())
	}
	reported, table := state.Created.When(), r.Tables.For(change.Change)
	for _, id := range changesReferencing(
		r.Services, needed, []string{change.Implement, change.Review, change.Closed}, change.FieldAssets, change.FieldServices,
	) {
		row, _ := table.Row(id)
		if row.Edited.Add(change.IncidentAttributionWindow) < reported &&
			!slices.Contains(table.Values(&row, trait.FieldStatus), change.Implement) {
			continue
		}
		candidate, err := r.Store.View(id)
		var began, ended clock.Stamp
		if err == nil && candidate != nil {
			began, ended, err = implementationPeriod(ctx, r.Services, candidate)
		}
		if err != nil {
			return none, err
		}
		if began != 0 && began <= reported && reported < ended.Add(change.IncidentAttributionWindow) {
			found.Changes = append(found.Changes, r.RecordSummary(id))
		}
	}
	return found, nil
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

// ListDueReviews returns the emergency changes in review that the user owns or implements, earliest deadline first.
func ListDueReviews(_ context.Context, r *site.ReadContext) (DueReviews, error) {
	due := DueReviews{Reviews: []DueReview{}}
	for _, id := range changesReferencing(
		r.Services, []string{r.Actor.Person.String()}, []string{change.Review}, trait.FieldOwner, change.FieldImplementer,
	) {
		state := r.Cache.Get(id)
		if state != nil && change.IsEmergency(state.Shown) {
			due.Reviews = append(due.Reviews, DueReview{Change: r.RecordSummary(id), By: reviewDeadline(r.Services, state)})
		}
	}
	slices.SortStableFunc(due.Reviews, func(a, b DueReview) int { return site.CompareDeadlines(a.By, b.By) })
	return due, nil
}
