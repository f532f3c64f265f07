package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// SearchResult holds the best hits.
type SearchResult struct {
	Hits []site.SearchHit `json:"hits"`
	Took string           `json:"took"`
}

type searchInput struct {
	Q     string   `query:"q"`
	Kind  []string `query:"kind,explode" doc:"defaults to all kinds except alerts"`
	Limit int      `query:"limit" default:"20" minimum:"1" maximum:"100"`

	Complete bool `query:"complete" doc:"wait until the index has every record; by default, a search during a rebuild may miss some"`
}

func (s *routes) registerSearch(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/search", "search", "Search all records by text, number or address",
		web.WithReadContext(s.Server, searchRecords),
	)
}

// searchRecords responds with the best full-text matches and their snippets. Kinds that are hidden from search are left out unless
// requested, and a bare number ranks the preferred kinds first among equal scores. The whole number of a restricted record finds its
// placeholder.
func searchRecords(ctx context.Context, r *site.ReadContext, in *searchInput) (_ SearchResult, err error) {
	start := r.Now()
	if len(in.Kind) == 0 {
		in.Kind = site.DefaultSearchKinds(r.Services)
	}
	var hits []search.Hit
	find := func() (err error) {
		hits, err = r.Search.Search(ctx, search.Request{Text: r.Desk.NormaliseNumberQuery(in.Q), Kinds: in.Kind, Limit: in.Limit})
		return err
	}
	if in.Complete {
		err = r.WithCompleteIndex(ctx, find)
	} else {
		err = find()
	}
	if err != nil {
		return SearchResult{}, err
	}
	result := SearchResult{Hits: make([]site.SearchHit, 0, len(hits))}
	if strings.Trim(in.Q, " #0123456789") == "" {
		sortPreferredFirst(hits, func(id record.ID) bool { return r.Presenter(r.KindOf(id)).PreferredByNumber })
	}
	if hit, found := placeholderHit(r.Services, in); found {
		result.Hits = append(result.Hits, hit)
		hits = hits[:min(len(hits), in.Limit-1)]
	}
	for _, hit := range hits {
		if view, ok := site.SearchHitView(r.Services, hit, in.Q); ok {
			result.Hits = append(result.Hits, view)
		}
	}
	result.Took = r.Now().Sub(start).Round(100 * time.Microsecond).String()
	return result, nil
}

// placeholderHit returns the hit for a search that is the number of a restricted record which the reader may not see.
func placeholderHit(v *site.Services, in *searchInput) (site.SearchHit, bool) {
	placeholder := site.PlaceholderByNumber(v, strings.ToUpper(strings.TrimSpace(v.Desk.NormaliseNumberQuery(in.Q))))
	if placeholder == nil || len(in.Kind) > 0 && !slices.Contains(in.Kind, placeholder.Kind) {
		return site.SearchHit{}, false
	}
	view := site.PlaceholderView(v, placeholder)
	return site.SearchHit{
		ID: view.ID, Kind: view.Kind, Number: view.Number, Provisional: view.Provisional, Title: view.Title, Placeholder: true,
	}, true
}

// sortPreferredFirst sorts hits by score, and the preferred ones first among those with the same score.
func sortPreferredFirst(hits []search.Hit, preferred func(record.ID) bool) {
	slices.SortStableFunc(hits, func(a, b search.Hit) int {
		if a.Score != b.Score {
			return cmp.Compare(b.Score, a.Score)
		}
		rank := func(hit search.Hit) int {
			if preferred(hit.ID) {
				return 0
			}
			return 1
		}
		return cmp.Compare(rank(a), rank(b))
	})
}
