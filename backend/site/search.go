package site

import (
	"cmp"
	"context"
	"html"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"holdfast/backend/core/collation"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/format/markdown"
)

// SearchHit is one record found.
type SearchHit struct {
	ID           string    `json:"id"`
	Kind         string    `json:"kind"`
	Number       *string   `json:"number"`
	Provisional  string    `json:"provisional"`
	Title        string    `json:"title"`
	Formerly     []string  `json:"formerly,omitempty" doc:"its former numbers, from an import or from before a move"`
	Snippet      string    `json:"snippet" doc:"escaped HTML with <mark> around the matches"`
	File         string    `json:"file,omitempty" doc:"the name of the attachment that matches, if the record itself does not"`
	Status       string    `json:"status,omitempty"`
	ChangedAt    time.Time `json:"changedAt"`
	Score        float64   `json:"score"`
	RestrictedTo *Ref      `json:"restrictedTo,omitempty" doc:"the team whose members alone can read the record"`
	Placeholder  bool      `json:"placeholder,omitempty" doc:"the record is restricted, and the reader may know only its kind and number"`
}

// DefaultSearchKinds returns the kinds that a search covers when it names none. It returns nil, which stands for all kinds and
// spares the index a filter, unless there are records to hide.
func DefaultSearchKinds(v *Services) []string {
	var kinds []string
	hides := false
	for i := range v.Kinds {
		if name := v.Kinds[i].Name; !v.Presenter(name).HiddenFromSearch {
			kinds = append(kinds, name)
		} else if v.Tables.For(name).Len() > 0 {
			hides = true
		}
	}
	if !hides {
		return nil
	}
	return kinds
}

// SearchHitView returns a hit with its title, status, former numbers and a snippet around the search text. It returns false if the
// record is no longer listed.
func SearchHitView(v *Services, hit search.Hit, text string) (SearchHit, bool) {
	row, ok := v.Tables.Row(hit.ID)
	if !ok {
		return SearchHit{}, false
	}
	view := SearchHit{
		ID: row.ID.String(), Kind: row.Kind, Provisional: row.Provisional, Title: row.Title, Score: hit.Score,
		ChangedAt: row.Changed.Time(),
	}
	if row.Number != "" {
		view.Number = &row.Number
	}
	if state, err := v.Store.View(hit.ID); err == nil && state != nil {
		names, source := desk.SearchNames(v.Desk, state), desk.SearchableMarkdown(v.Desk, state, v.Desk.Records().Duplicates(state)...)
		view.Snippet, view.RestrictedTo = Snippet(source, text), v.Ref(state.RestrictedTo())
		view.Formerly = slices.DeleteFunc(names, func(name string) bool { return name == row.Number || name == row.Provisional })
		if status := cmp.Or(state.Shown("status").AsText(), state.Shown("stage").AsText()); status != "" {
			if kind, known := v.Kinds.Kind(row.Kind); known {
				status = kind.StatusAlias.Apply(state, status)
			}
			view.Status = v.Label(row.Kind, "status", status)
		} else if statusOf := v.Presenter(row.Kind).SearchStatus; statusOf != nil {
			view.Status = statusOf(v, state)
		}
	}
	return view, true
}

// snippetBytes is the approximate length of a snippet, and snippetBefore is how much of it precedes the first match.
const (
	snippetBytes  = 160
	snippetBefore = 40
)

// Snippet returns an HTML excerpt of a Markdown text around the first match of the search words in request, with the matches in <mark>
// elements. Without a match it returns the start of the text.
func Snippet(text, request string) string {
	text = markdown.WithoutCellBreaks(text) // The excerpt of a table is no table.
	return plainSnippet(markdown.Words(aroundFirstMatch(text, request)), request)
}

// plainSnippet is like Snippet, for a text without markup.
func plainSnippet(text, request string) string {
	part := text
	for from := range search.Highlights(text, request) {
		part = text[nextWordStart(text, from-snippetBefore, from):]
		break
	}
	if len(part) > snippetBytes {
		end := runeStart(part, snippetBytes)
		if space := strings.LastIndexAny(part[:end], " \n"); space > snippetBytes/2 {
			end = space
		}
		part = part[:end]
	}
	var out strings.Builder
	written := 0
	for from, to := range search.Highlights(part, request) {
		out.WriteString(html.EscapeString(part[written:from]) + "<mark>" + html.EscapeString(part[from:to]) + "</mark>")
		written = to
	}
	out.WriteString(html.EscapeString(part[written:]))
	return strings.Join(strings.Fields(out.String()), " ")
}

// aroundFirstMatch returns the surroundings of the first match of request, or the start of the text without a match, so that the cost
// of stripping Markdown does not grow with the text.
func aroundFirstMatch(text, request string) string {
	const margin = 1000
	first := 0
	for from := range search.Highlights(text, request) {
		first = from
		break
	}
	from, to := nextWordStart(text, first-margin, first), runeStart(text, min(first+margin, len(text)))
	if strings.Count(text[:from], "```")%2 == 1 { // the part begins within a code block
		return "```\n" + text[from:to]
	}
	return text[from:to]
}

// nextWordStart returns the offset of the first word that starts between at and upTo. If there is none, it returns the start of the
// rune at offset at.
func nextWordStart(text string, at, upTo int) int {
	if at <= 0 {
		return 0
	}
	at = runeStart(text, at)
	if space := strings.IndexAny(text[at:upTo], " \n"); space >= 0 {
		return at + space + 1
	}
	return at
}

// runeStart returns the offset of the rune that contains the byte at offset at.
func runeStart(text string, at int) int {
	for at > 0 && at < len(text) && !utf8.RuneStart(text[at]) {
		at--
	}
	return at
}

// SearchResult holds the best hits.
type SearchResult struct {
	Hits []SearchHit `json:"hits"`
	Took string      `json:"took"`

	MissingSites MissingSites `json:"missingSites,omitempty" doc:"the sites whose records are not included"`
}

type SearchInput struct {
	Q     string   `query:"q"`
	Kind  []string `query:"kind,explode" doc:"defaults to all kinds except alerts"`
	Limit int      `query:"limit" default:"20" minimum:"1" maximum:"100"`

	Complete bool `query:"complete" doc:"wait until the index has every record; by default, a search during a rebuild may miss some"`
}

// SearchRecords returns the best full-text matches and their snippets. Kinds that are hidden from search are left out unless
// requested, and a bare number ranks the preferred kinds first among equal scores. The whole number of a restricted record finds its
// placeholder.
func SearchRecords(ctx context.Context, r *ReadContext, in *SearchInput) (_ SearchResult, err error) {
	start := r.Now()
	in.Q = collation.Normalise(in.Q)
	if len(in.Kind) == 0 {
		in.Kind = DefaultSearchKinds(r.Services)
	}
	var hits []search.Hit
	find := func() (err error) {
		hits, err = searchNumberOrTitle(ctx, r, in)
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
	result := SearchResult{Hits: make([]SearchHit, 0, len(hits)), MissingSites: r.MissingSitesOf(in.Kind, nil)}
	if strings.Trim(in.Q, " #0123456789") == "" {
		sortPreferredFirst(hits, func(id record.ID) bool { return r.Presenter(r.KindOf(id)).PreferredByNumber })
	}
	if hit, found := placeholderHit(r.Services, in); found {
		result.Hits = append(result.Hits, hit)
		hits = hits[:min(len(hits), in.Limit-1)]
	}
	for _, hit := range hits {
		if view, ok := SearchHitView(r.Services, hit, in.Q); ok {
			result.Hits = append(result.Hits, view)
		}
	}
	if result.Hits, err = withFileHits(ctx, r.Services, in, result.Hits); err != nil {
		return SearchResult{}, err
	}
	result.Took = r.Now().Sub(start).Round(100 * time.Microsecond).String()
	return result, nil
}

// searchNumberOrTitle returns the hits of a search. A text such as "Rel1" is read as an abbreviated number, but the records that have
// exactly this title follow the best hit.
func searchNumberOrTitle(ctx context.Context, r *ReadContext, in *SearchInput) ([]search.Hit, error) {
	typed, normalised := strings.TrimSpace(in.Q), r.Desk.NormaliseNumberQuery(in.Q)
	hits, err := r.Search.Search(ctx, search.Request{Text: normalised, Kinds: in.Kind, Limit: in.Limit})
	if err != nil || strings.EqualFold(strings.TrimSpace(normalised), typed) {
		return hits, err
	}
	titled, err := r.Search.Search(ctx, search.Request{Text: typed, Kinds: in.Kind, Limit: in.Limit})
	titled = slices.DeleteFunc(titled, func(hit search.Hit) bool {
		row, _ := r.Tables.Row(hit.ID)
		return !strings.EqualFold(collation.Normalise(row.Title), typed) ||
			slices.ContainsFunc(hits, func(known search.Hit) bool { return known.ID == hit.ID })
	})
	hits = slices.Insert(hits, min(1, len(hits)), titled...)
	return hits[:min(len(hits), in.Limit)], err
}

// placeholderHit returns the hit for a search that is the number of a restricted record which the reader may not see.
func placeholderHit(v *Services, in *SearchInput) (SearchHit, bool) {
	placeholder := PlaceholderByNumber(v, strings.ToUpper(strings.TrimSpace(v.Desk.NormaliseNumberQuery(in.Q))))
	if placeholder == nil || len(in.Kind) > 0 && !slices.Contains(in.Kind, placeholder.Kind) {
		return SearchHit{}, false
	}
	view := PlaceholderView(v, placeholder)
	return SearchHit{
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
