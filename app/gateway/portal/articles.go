package portal

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/knowledge"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
)

// articleRow is an article as a list shows it.
type articleRow struct {
	ID             record.ID
	Title, Excerpt string
}

// publishedArticle returns the committed state of an article that is published in the portal. It returns nil otherwise, and for
// visitors who are not members.
func (v *visit) publishedArticle(id record.ID) *record.State {
	state := v.services.Desk.CommittedRecords().Get(id)
	if state == nil || !knowledge.IsInPortal(state) || !v.IsMember() || !v.mayRead(state) {
		return nil
	}
	return state
}

// articleRows returns the first articles among ids that the visitor may read, each once, up to limit.
func (v *visit) articleRows(ids []record.ID, limit int) (rows []articleRow) {
	for i := 0; i < len(ids) && len(rows) < limit; i++ {
		listed := slices.ContainsFunc(rows, func(row articleRow) bool { return row.ID == ids[i] })
		if state := v.publishedArticle(ids[i]); state != nil && !listed {
			rows = append(rows, articleRow{state.ID, state.Text(knowledge.FieldTitle), excerpt(state.Text(knowledge.FieldBody))})
		}
	}
	return rows
}

// findArticles returns up to limit articles that the visitor may read: those with all words of a text or of its correction, followed by
// those that share their keywords, so that a whole sentence finds something too. If exact is set, no word matches a merely similar one.
func (v *visit) findArticles(text string, limit int, exact bool) ([]articleRow, error) {
	var failure error
	withAllWords := func(words string, exact bool) (ids []record.ID) {
		hits, err := v.services.Search.Search(v.r.Context(), search.Request{
			Text: words, Kinds: []string{knowledge.Article}, Limit: v.services.Tables.For(knowledge.Article).Len(), Exact: exact,
		})
		failure = cmp.Or(failure, err)
		for _, hit := range hits {
			ids = append(ids, hit.ID)
		}
		return ids
	}
	correction := corrected(text, func(word string) bool { return len(v.articleRows(withAllWords(word, true), 1)) > 0 })
	var best, related []record.ID
	for _, words := range []string{text, correction} {
		if words != "" {
			ids, err := knowledgeservice.RelatedArticles(v.r.Context(), v.services, words)
			failure = cmp.Or(failure, err)
			best, related = append(best, withAllWords(words, exact)...), append(related, ids...)
		}
	}
	return v.articleRows(append(best, related...), limit), failure
}

// excerpt returns the start of the first paragraph of a Markdown text as plain text. It skips headings.
func excerpt(text string) string {
	const runesMax = 140
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		if paragraph = strings.TrimSpace(paragraph); strings.HasPrefix(paragraph, "#") {
			_, paragraph, _ = strings.Cut(paragraph, "\n")
		}
		plain := []rune(markdown.Words(paragraph))
		if len(plain) > runesMax {
			start := string(plain[:runesMax])
			return cmp.Or(start[:max(strings.LastIndex(start, " "), 0)], start) + "…"
		}
		if len(plain) > 0 {
			return string(plain)
		}
	}
	return ""
}

// articleListPage lists up to 50 articles that are published in the portal, filtered by the search text in "q" if there is one.
func (v *visit) articleListPage() (err error) {
	var rows []articleRow
	if text := v.searchText("q"); text == "" {
		inPortal := v.services.Tables.For(knowledge.Article).Matching(map[string][]string{knowledge.FieldInPortal: {query.Yes}})
		titles := make(map[record.ID]string, len(inPortal))
		for _, id := range inPortal {
			row, _ := v.services.Tables.Row(id)
			titles[id] = row.Title
		}
		slices.SortFunc(inPortal, func(a, b record.ID) int { return v.compareNames(titles[a], titles[b]) })
		rows = v.articleRows(inPortal, 2*pageSize)
	} else if rows, err = v.findArticles(text, 2*pageSize, false); err != nil {
		return err
	}
	return v.render("articles", v.Localize(i18n.T("portal.navArticles", "Articles")), rows)
}

// articlePage shows a published article with its attachments, or fails with errPageNotFound.
func (v *visit) articlePage() error {
	state := v.publishedArticle(cmp.Or(v.requestedRecord(), &record.State{}).ID)
	if state == nil {
		return errPageNotFound
	}
	return v.render("article", state.Text(knowledge.FieldTitle), message{
		RecordID: state.ID, Text: state.Text(knowledge.FieldBody), Files: knowledgeservice.PublishedFiles(v.services.Desk, state),
	})
}
