package portal

import (
	"cmp"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/itsm/knowledge"
)

// offered gives an article as it is agreed, if it is for the portal; otherwise nil.
func (v *visit) offered(id record.ID) *record.State {
	state := v.services.Desk.AgreedShelf().One(id)
	if state == nil || state.Archived || !v.Member() || state.Text(knowledge.FieldStatus) != knowledge.Published || !state.Shown(knowledge.FieldInPortal).AsFlag() {
		return nil
	}
	return state
}

func (v *visit) articles() error {
	table := v.services.Tables.For(knowledge.Article)
	ids := table.Having(map[string][]string{knowledge.FieldInPortal: {query.Yes}})
	if words := v.Typed("q"); words != "" {
		hits, err := v.services.Search.Search(v.r.Context(), search.Request{Text: words, Kinds: []string{knowledge.Article}, Limit: table.Len()})
		if err != nil {
			return err
		}
		ids = nil
		for _, hit := range hits {
			ids = append(ids, hit.ID)
		}
	}
	var lines []line
	for i := 0; i < len(ids) && len(lines) < 2*linesShown; i++ {
		if state := v.offered(ids[i]); state != nil {
			lines = append(lines, v.lineOf(state))
		}
	}
	return v.show("articles", v.Say("Articles"), lines)
}

func (v *visit) article() error {
	state := v.offered(cmp.Or(v.named(), &record.State{}).ID)
	if state == nil {
		return errNotHere
	}
	return v.show("article", state.Text(knowledge.FieldTitle), said{On: state.ID, Text: state.Text(knowledge.FieldBody), Files: attachment.Of(state)})
}
