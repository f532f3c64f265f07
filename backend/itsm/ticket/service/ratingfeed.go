package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// maxListedRatings limits the feed. Reports cover all ratings.
const maxListedRatings = 100

// RatingFeed lists the latest ratings, newest first.
type RatingFeed struct {
	Ratings []RatedTicket `json:"ratings"`
}

// RatedTicket is a ticket with its latest rating.
type RatedTicket struct {
	Ticket    site.Ref      `json:"ticket"`
	Rating    ticket.Rating `json:"rating"`
	At        time.Time     `json:"at"`
	Requester *site.Ref     `json:"requester,omitempty"`
	Assignee  *site.Ref     `json:"assignee,omitempty"`
}

// RatingFilter narrows the feed.
type RatingFilter struct {
	MaxMark int64  `query:"maxMark" minimum:"1" maximum:"5" default:"5" doc:"leaves out better ratings"`
	Site    string `query:"site" doc:"a site's code; defaults to all sites"`
}

// ListRatings returns the latest ratings of the tickets that the reader may see.
func ListRatings(ctx context.Context, r *site.ReadContext, filter *RatingFilter) (RatingFeed, error) {
	type rated struct {
		id record.ID
		at int64
	}
	var found []rated
	err := r.MetricCache.WithFacts(ctx, func(facts *metrics.Facts) {
		for i := range facts.Packed {
			fact := &facts.Packed[i]
			if !fact.Has(metrics.Rated) || filter.Site != "" && facts.Key(fact, metrics.Site) != filter.Site {
				continue
			}
			for point := range facts.Points(fact, metrics.Rated) {
				if point.Value <= filter.MaxMark {
					found = append(found, rated{fact.ID, point.At})
				}
			}
		}
	})
	slices.SortFunc(found, func(a, b rated) int { return cmp.Compare(b.at, a.at) })
	feed := RatingFeed{Ratings: []RatedTicket{}}
	for _, entry := range found[:min(len(found), maxListedRatings)] {
		state := cmp.Or(r.Cache.Get(entry.id), &record.State{})
		if rating, origin := ticket.LatestRating(state); rating != nil {
			feed.Ratings = append(feed.Ratings, RatedTicket{
				Ticket: *r.Ref(state.ID), Rating: *rating, At: origin.When().Time(),
				Requester: r.Ref(state.Ref(trait.FieldCaller)), Assignee: r.Ref(state.Ref(trait.FieldAssignee)),
			})
		}
	}
	return feed, err
}
