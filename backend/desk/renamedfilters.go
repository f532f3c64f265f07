package desk

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// renamedFilter is a filter of a saved view or report that has a record's former name between prefix and detail.
type renamedFilter struct {
	text, prefix, detail string
	target               record.ID
}

// renamedFilters returns the filters in a field of holder that name a record by a former name.
func renamedFilters(d *Desk, holder *record.State, filters *record.Definition) (renamed []renamedFilter) {
	if filters.Query == nil {
		return nil
	}
	kinds, listed := d.Kinds(), strings.Fields(holder.Text(filters.Query.Kinds))
	for _, text := range holder.Texts(filters.Name) {
		at := strings.IndexAny(text, ":=")
		for k := 0; at > 0 && k < len(kinds); k++ {
			if !slices.Contains(listed, kinds[k].Name) && (len(listed) > 0 || !kinds[k].Has(trait.HasSLA)) {
				continue
			}
			if field, _ := kinds[k].Field(text[:at]); NamesRecord(&field) {
				if id, detail := renamedInText(d, holder, &field, text[at+1:], holder.Changed.At); id != (record.ID{}) {
					renamed = append(renamed, renamedFilter{text, text[:at+1], detail, id})
				}
				break
			}
		}
	}
	return renamed
}

// mutations replaces the filter in a set of holder by one with the current name.
func (f renamedFilter) mutations(records *RecordCache, holder *record.State, set string) []record.Mutation {
	target := records.Get(f.target)
	if target == nil {
		return nil
	}
	name, _ := records.desk.NameInTexts(target)
	current := f.prefix + name + f.detail
	if current == f.text || name == record.Removed {
		return nil
	}
	return []record.Mutation{Removal(holder, set, record.Text(f.text)), Addition(holder, set, record.Text(current))}
}
