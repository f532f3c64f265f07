package service

import (
	"cmp"

	"github.com/google/uuid"

	"holdfast/backend/engine/query"
	"holdfast/backend/site"
)

// ListedValue returns the label of a record's value in a facet of its list, or "".
func ListedValue(r *site.ReadContext, of site.RecordSummary, facet string, localizer site.Localizer) string {
	table := r.Tables.For(of.Kind)
	if table == nil {
		return ""
	}
	row, listed := table.Row(uuid.MustParse(of.ID))
	if !listed {
		return ""
	}
	key := cmp.Or(table.Values(&row, facet)...)
	if id, err := uuid.Parse(key); err == nil || key == query.None {
		return r.Ref(id).TitleOrEmpty()
	}
	return localizer.Term(r.Label(of.Kind, facet, key))
}
