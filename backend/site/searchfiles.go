package site

import (
	"context"
	"html"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/site/filesearch"
)

// searchFiles returns the records that have a matching attachment which the reader may open.
func searchFiles(ctx context.Context, v *Services, q search.Request) ([]filesearch.Hit, error) {
	return v.FileSearch.Search(ctx, q, func(id record.ID) *record.State {
		if row, listed := v.Tables.Row(id); !listed || v.scope != nil && !v.scope.Covers(row.Kind) {
			return nil
		}
		state, _ := v.Store.View(id) // the files of an unreadable record cannot be opened either
		return v.WithoutEarlierVersions(state)
	})
}

// withFileHits adds the records that match only in an attachment to the hits of a search. They follow the exact hits, and precede those
// with a typo.
func withFileHits(ctx context.Context, v *Services, in *SearchInput, hits []SearchHit) ([]SearchHit, error) {
	hasFiles := func(kind string) bool { return v.Desk.RulesOf(kind).SearchedFiles != nil }
	if in.Complete && (len(in.Kind) == 0 || slices.ContainsFunc(in.Kind, hasFiles)) {
		if err := v.FileSearch.Await(ctx); err != nil {
			return nil, err
		}
	}
	q := search.Request{Text: in.Q, Kinds: in.Kind, Limit: in.Limit, Exact: len(hits) > 0}
	files, err := searchFiles(ctx, v, q)
	if err != nil || len(files) == 0 {
		return hits, err
	}
	q.Text = v.Desk.NormaliseNumberQuery(in.Q)
	exact, err := v.Search.Search(ctx, q)
	at := min(len(exact), len(hits))
	if at < len(hits) && hits[0].Placeholder {
		at++
	}
	for i := 0; i < len(files) && at < in.Limit; i++ {
		file := &files[i]
		view, listed := SearchHitView(v, file.Hit, in.Q)
		isSame := func(hit SearchHit) bool { return hit.ID == view.ID }
		if listed && !slices.ContainsFunc(hits[:at], isSame) {
			view.File = file.File.Name
			view.Snippet = html.EscapeString(view.File) + ": " + plainSnippet(v.FileSearch.Text(file), in.Q)
			hits = slices.Insert(slices.DeleteFunc(hits, isSame), at, view)
			at++
		}
	}
	return hits[:min(len(hits), in.Limit)], err
}
