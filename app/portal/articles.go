package portal

import (
	"cmp"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/knowledge"
)

// publishedArticle returns the committed state of an article that is published in the portal. It returns nil otherwise, and for
// visitors who are not members.
func (v *visit) publishedArticle(id record.ID) *record.State {
	state := v.services.Desk.CommittedRecords().Get(id)
	if state == nil || state.Archived || !v.IsMember() || state.Text(knowledge.FieldStatus) != knowledge.Published ||
		!state.Shown(knowledge.FieldInPortal).AsFlag() {
		return nil
	}
	return state
}

// articleListPage lists up to 50 articles that are published in the portal, filtered by the search text in "q" if there is one.
func (v *visit) articleListPage() error {
	table := v.services.Tables.For(knowledge.Article)
	ids := table.Matching(map[string][]string{knowledge.FieldInPortal: {query.Yes}})
	if words := v.FormValue("q"); words != "" {
		hits, err := v.services.Search.Search(v.r.Context(), search.Request{
			Text: words, Kinds: []string{knowledge.Article}, Limit: table.Len(),
		})
		if err != nil {
			return err
		}
		ids = nil
		for _, hit := range hits {
			ids = append(ids, hit.ID)
		}
	}
	var rows []listRow
	for i := 0; i < len(ids) && len(rows) < 2*pageSize; i++ {
		if state := v.publishedArticle(ids[i]); state != nil {
			rows = append(rows, v.newListRow(state))
		}
	}
	return v.render("articles", v.Localize(i18n.T("portal.articles", "Knowledge base")), rows)
}

// articlePage shows a published article with its attachments, or fails with errPageNotFound.
func (v *visit) articlePage() error {
	state := v.publishedArticle(cmp.Or(v.requestedRecord(), &record.State{}).ID)
	if state == nil {
		return errPageNotFound
	}
	return v.render("article", state.Text(knowledge.FieldTitle), message{
		RecordID: state.ID, Text: state.Text(knowledge.FieldBody), Files: attachment.Of(state),
	})
}
